"""How pods start, stop and scale is read as Kubernetes reads it, or reported."""

import pytest

from tests.importers.kubernetes.written import cluster, manifest, service, workload

pytestmark = pytest.mark.slow

REQUEST = {"resources": {"requests": {"cpu": "500m"}}}


def rollout(**options):
    found = cluster(workload("web", **options))
    return found.parts["web"]["rollout"], list(found.warned)


def hook(*command):
    return {"preStop": {"exec": {"command": list(command)}}}


def autoscaler(**spec):
    return manifest("HorizontalPodAutoscaler", "web", spec={"scaleTargetRef": {"name": "web"}, "maxReplicas": 9, **spec})


@pytest.mark.parametrize(
    ("lifecycle", "seconds"),
    [
        (hook("sleep", "1m"), 60),
        (hook("/bin/sleep", 15), 15),
        (hook("sleep", "1m", "30s"), 90),
        (hook("/bin/bash", "-ec", "sleep 0.5h"), 1800),
        (hook("sh", "-c", "sleep 5 && nginx -s quit; sleep 2"), 7),
        (hook("sh", "-c", 'sleep "${PAUSE}"'), 12),
        (hook("sh", "-c", 'TIME=30\necho "for $TIME" > /proc/1/fd/1 2>&1;\nsleep $TIME'), 30),
        ({"preStop": {"sleep": {"seconds": 8}}}, 8),
        (hook("sh", "-c", "sleep $OTHER"), None),
        (hook("sh", "-c", "while pgrep nginx; do sleep 1; done"), None),
        (hook("sh", "-c", "sleep 9 &"), None),
        (hook("/drain.sh"), None),
        (hook("sleep 9"), None),
        (hook("sh", "-c", "sleep", "9"), None),
        ({"preStop": {"httpGet": {"path": "/drain"}}}, None),
    ],
)
def test_a_pre_stop_hook_has_its_duration_or_a_warning(lifecycle, seconds):
    expected = ({"pre_stop_s": seconds}, []) if seconds else ({}, ["containers.lifecycle.preStop"])
    assert rollout(env={"PAUSE": "12"}, lifecycle=lifecycle) == expected


def test_the_hook_of_a_sidecar_does_not_delay_the_main_container():
    web = workload("web")
    web["spec"]["template"]["spec"]["containers"].append({"name": "istio-proxy", "image": "proxyv2", "lifecycle": hook("sleep", "9")})
    assert cluster(web).parts["web"]["rollout"] == {}


@pytest.mark.parametrize(
    ("probes", "seconds"),
    [
        ({"readinessProbe": {"initialDelaySeconds": 90}}, 90),
        ({"readinessProbe": {"initialDelaySeconds": 20}, "startupProbe": {"initialDelaySeconds": 45}}, 45),
        ({"readinessProbe": {"initialDelaySeconds": 20, "successThreshold": 3}}, 40),
        ({"readinessProbe": {"initialDelaySeconds": 5}, "livenessProbe": {"initialDelaySeconds": 90}}, None),
    ],
)
def test_a_pod_is_not_ready_before_its_probes_can_pass(probes, seconds):
    web = cluster(workload("web", **probes, **REQUEST), autoscaler()).parts["web"]
    assert web["rollout"].get("startup_s") == web["autoscaling"].get("startup_s") == seconds


def test_probes_that_the_application_answers_are_simulated():
    readiness = {"httpGet": {"path": "/"}, "initialDelaySeconds": 40, "periodSeconds": 5, "successThreshold": 3, "timeoutSeconds": 0}
    liveness = {"grpc": {"port": 80}, "initialDelaySeconds": 60, "timeoutSeconds": 2, "failureThreshold": 10**6}
    web = cluster(workload("web", readinessProbe=readiness, livenessProbe=liveness)).parts["web"]
    assert web["rollout"]["startup_s"] == 40
    assert web["readiness_probe"] == {"period_s": 5, "success_threshold": 3}
    assert web["liveness_probe"] == {"timeout_s": 2, "failure_threshold": 1000, "initial_delay_s": 20, "restart_s": 40}


def test_probes_that_bypass_the_queue_are_not():
    web = cluster(workload("web", readinessProbe={"exec": {"command": ["true"]}}, livenessProbe={"tcpSocket": {"port": 80}})).parts["web"]
    assert not {"readiness_probe", "liveness_probe"} & set(web)


@pytest.mark.parametrize(
    ("kind", "spec", "expected", "warned"),
    [
        ("Deployment", {"strategy": {"type": "Recreate"}, "minReadySeconds": 60}, {"recreate": True, "min_ready_s": 60}, []),
        ("Deployment", {"paused": True, "minReadySeconds": "${SOON}"}, {}, ["minReadySeconds", "paused"]),
        ("DeploymentConfig", {"strategy": {"type": "Rolling", "rollingParams": {"maxSurge": 3}}}, {"max_surge": 3}, []),
        ("StatefulSet", {"updateStrategy": {"rollingUpdate": {"maxUnavailable": 2}}}, {"max_surge": 0, "max_unavailable": 2}, []),
        ("StatefulSet", {"updateStrategy": {"type": "OnDelete"}}, {"max_surge": 0, "max_unavailable": 1}, ["updateStrategy.type"]),
        (
            "Rollout",
            {"strategy": {"canary": {"maxSurge": 4, "maxUnavailable": 0, "steps": [{"setWeight": 5}]}}},
            {"max_surge": 4, "max_unavailable": 0},
            ["strategy.canary.steps"],
        ),
    ],
)
def test_the_strategy_of_each_kind_is_read(kind, spec, expected, warned):
    assert rollout(kind=kind, spec=spec) == (expected, warned)


def test_the_behavior_of_an_autoscaler_is_read():
    policies = [{"type": "Pods", "value": 1, "periodSeconds": 60}, {"type": "Percent", "value": 100, "periodSeconds": 15}]
    up = {"stabilizationWindowSeconds": 300, "selectPolicy": "Min", "policies": policies, "tolerance": "300m"}
    found = cluster(workload("web", **REQUEST), autoscaler(behavior={"scaleUp": up, "scaleDown": {"selectPolicy": "Disabled"}}))
    options = found.parts["web"]["autoscaling"]
    limits = [{"kind": "pods", "value": 1, "period_s": 60}, {"kind": "percent", "value": 100, "period_s": 15}]
    assert options["scale_up"] == {"stabilisation_s": 300, "select": "min", "tolerance": 0.3, "policies": limits}
    assert options["scale_down"] == {"select": "disabled"} and not found.warned


def test_keda_scales_by_its_cpu_trigger():
    triggers = [{"type": "kafka"}, {"type": "cpu", "metricType": "Utilization", "metadata": {"value": "60"}}]
    scaled = manifest("ScaledObject", "web", spec={"scaleTargetRef": {"name": "web"}, "minReplicaCount": 2, "triggers": triggers})
    found = cluster(workload("web", **REQUEST), service("web"), scaled)
    assert found.parts["web"]["autoscaling"] == {"min_instances": 2, "max_instances": 100, "target_utilisation": 0.6, "cpu_request": 0.5}
    assert list(found.warned) == ["triggers[kafka]"]


@pytest.mark.parametrize(("trigger", "kind", "call"), [("redis", "queue", "redis>executor"), ("cron", "cache", "executor>redis")])
def test_a_workload_that_scales_with_a_queue_consumes_it(trigger, kind, call):
    scaled = manifest("ScaledObject", "executor", spec={"scaleTargetRef": {"name": "executor"}, "triggers": [{"type": trigger}]})
    users = [workload(name, {"REDIS_HOST": "redis"}) for name in ("web", "executor")]
    found = cluster(*users, service("web", type="NodePort"), workload("redis", image="redis", **REQUEST), service("redis"), scaled)
    assert found.parts["redis"]["kind"] == kind and call in found.calls
    (request,) = (row for row in found.rows if row["field"].endswith("requests.cpu"))
    assert request["status"] == ("ignored" if kind == "queue" else "used")


@pytest.mark.parametrize("name", ["WORKER_COUNT", "PER_DOMAIN_MAX_INFLIGHT", "PARALLELISM", "DB_CONNECTION_LIMIT"])
def test_a_variable_that_limits_concurrency_warns(name):
    assert list(cluster(workload("web", {name: "5"})).warned) == [f"containers.env[{name}]"]


@pytest.mark.parametrize(
    ("web", "spec", "reason"),
    [
        (workload("web"), {}, "no valid CPU request"),
        (workload("web", image="postgres", **REQUEST), {}, "Databases, caches, queues and proxies are not autoscaled"),
        (workload("web", **REQUEST), {"metrics": [{"resource": {"name": "memory"}}]}, "Only scaling by CPU"),
        (workload("other"), {}, "no workload"),
        (workload("web", kind="Rollout", **REQUEST), {"scaleTargetRef": {"kind": "Deployment", "name": "web"}}, "no workload"),
    ],
)
def test_an_autoscaler_that_is_not_simulated_has_its_real_reason(web, spec, reason):
    found = cluster(web, workload("app"), autoscaler(**spec))
    notes = [note for note in found.warned.values() if not note.startswith("Guessed")]  # of calls and entry points
    assert not any("autoscaling" in part for part in found.parts.values()) and [reason in note for note in notes] == [True]


def test_a_web_server_without_backends_is_autoscaled():
    found = cluster(workload("web", image="nginx", **REQUEST), autoscaler())
    assert found.parts["web"]["autoscaling"]["max_instances"] == 9 and not found.warned


def test_the_sleeps_around_a_loop_are_a_lower_bound():
    script = "sleep 5; while busy; do if idle; then sleep 9; fi; sleep 1; done; sleep 5"
    assert rollout(lifecycle=hook("sh", "-c", script)) == ({"pre_stop_s": 10}, ["containers.lifecycle.preStop"])


def test_a_percentage_that_does_not_follow_the_autoscaler_warns():
    web = workload("web", spec={"strategy": {"rollingUpdate": {"maxSurge": "50%"}}}, **REQUEST)
    found = cluster(web, autoscaler(minReplicas=4))
    assert found.parts["web"]["rollout"] == {"max_surge": 2} and "at 4 instances" in found.warned["strategy.rollingUpdate.maxSurge"]
