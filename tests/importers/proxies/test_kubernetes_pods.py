"""What is read of a Deployment, and what is reported because it is not simulated."""

import json

import pytest

from simulator.engine.clock import S
from simulator.engine.simulation import Plan
from simulator.importers.proxies import PRODUCTS
from simulator.scenarios.mistake import Mistake
from simulator.systems.load_balancer.simulation import LoadBalancer
from tests.importers.proxies.manifests import (
    NGINX,
    SLEEPING,
    deployment,
    hpa,
    ingress,
    list_reasons,
    load,
    make,
    read,
    read_text,
    service,
    write,
)

pytestmark = pytest.mark.slow

REQUESTS = {"resources": {"requests": {"cpu": "250m"}}}
PROXY = {"name": "proxy", "image": "nginx:1", "ports": [{"containerPort": 8080}]}


def hook(**handler):
    return {"lifecycle": {"preStop": handler}}


def script(text):
    return hook(exec={"command": ["sh", "-c", text]})


@pytest.mark.parametrize(
    ("update", "limits"),
    [({}, (3, 2)), ({"maxSurge": "50%", "maxUnavailable": "15%"}, (5, 1)), ({"maxSurge": "2", "maxUnavailable": 0}, (2, 0))],
)
def test_surge_rounds_up_and_unavailable_down(update, limits):
    config = load(deployment(replicas="10", strategy={"rollingUpdate": update}), service()).options
    assert (config.servers[0].count, config.deployment.rollout.limits(10)) == (10, limits)


def test_recreate_and_the_timings_are_read():
    written = deployment(strategy={"type": "Recreate"}, minReadySeconds=7, pod={"terminationGracePeriodSeconds": 0})
    rollout = load(written, service()).options.deployment.rollout
    assert (rollout.recreate, rollout.min_ready_s, rollout.grace_s) == (True, 7, 0)


@pytest.mark.parametrize(
    ("container", "seconds", "reasons"),
    [
        (hook(sleep={"seconds": 12}), 12, set()),
        (hook(exec={"command": ["/bin/sleep", "15"]}), 15, set()),
        (script("sleep $WAIT") | {"env": [{"name": "WAIT", "value": "9"}]}, 9, set()),
        (script("sleep 5; nginx -s quit; sleep 20"), 5, {"partial_hook"}),
        (script("kill -TERM 1; sleep 20"), 0, {"unknown_hook"}),
        (script("/drain.sh"), 0, {"unknown_hook"}),
        (hook(httpGet={"path": "/drain", "port": 8000}), 0, {"unknown_hook"}),
    ],
)
def test_only_a_sleep_before_the_stop_counts_as_pre_stop(container, seconds, reasons):
    document = load(deployment(container=container), service())
    assert document.options.deployment.rollout.pre_stop_s == seconds
    assert list_reasons(document) & {"partial_hook", "unknown_hook"} == reasons


@pytest.mark.parametrize(("handler", "queues"), [("httpGet", True), ("grpc", True), ("tcpSocket", False), ("exec", False)])
def test_only_probes_that_the_application_answers_queue(handler, queues):
    probe = {handler: {"port": 8000}, "initialDelaySeconds": 3, "periodSeconds": "4", "timeoutSeconds": 0, "failureThreshold": 30}
    pods = load(
        deployment(container=dict.fromkeys(("startupProbe", "readinessProbe", "livenessProbe"), probe)), service()
    ).options.deployment
    for own in (pods.startup_probe, pods.readiness_probe, pods.liveness_probe):
        assert (own.queues, own.initial_delay_s, own.period_s, own.timeout_s, own.failure_threshold) == (queues, 3, 4, 1, 30)
    assert pods.rollout.startup_s == 5


@pytest.mark.parametrize(("replicas", "pods", "is_reported"), [(None, 3, False), (1, 3, True), (6, 6, False), (20, 10, False)])
def test_the_replicas_are_within_the_bounds_of_the_autoscaler(replicas, pods, is_reported):
    document = load(deployment(replicas=replicas, container=REQUESTS), service(), hpa(minReplicas=3))
    assert document.options.servers[0].count == document.options.deployment.autoscaling.min_instances == pods
    assert ("below_minimum" in list_reasons(document)) == is_reported


def test_the_behavior_of_the_autoscaler_is_read():
    behavior = {
        "scaleUp": {"policies": [{"type": "Pods", "value": 2, "periodSeconds": 60}]},
        "scaleDown": {"stabilizationWindowSeconds": 30},
    }
    scaling = load(deployment(container=REQUESTS), service(), hpa(behavior=behavior)).options.deployment.autoscaling
    assert [(policy.kind, policy.value, policy.period_s) for policy in scaling.scale_up.policies] == [("pods", 2, 60)]
    assert (scaling.stabilisation_s, scaling.target_utilisation, scaling.max_instances) == (30, 0.5, 10)


@pytest.mark.parametrize(("factor", "scales"), [(1, False), (3, True)])
def test_the_autoscaler_acts_only_above_the_example_traffic(factor, scales):
    config = load(deployment(container=REQUESTS), service(), ingress(), hpa(minReplicas=1)).options
    config = config.model_copy(update={"arrivals": config.arrivals.model_copy(update={"rate_per_s": config.arrivals.rate_per_s * factor})})
    run = LoadBalancer(config, 1, Plan(90 * S, 90 * S, S), {}, {})
    run.advance(90 * S)
    assert ([server["pod"] for server in run.keyframe()["servers"]] != ["ready"] * 4) == scales


@pytest.mark.parametrize(("own", "seconds"), [({}, 0), (hook(sleep={"seconds": 8}), 8), (hook(sleep={"seconds": 30}), 15)])
def test_a_sidecar_on_the_request_path_caps_the_pre_stop_sleep(own, seconds):
    document = load(deployment(container=hook(sleep={"seconds": 15}), others=[PROXY | own]), service(target=8080))
    assert document.options.deployment.rollout.pre_stop_s == seconds
    assert "sidecar_on_path" in list_reasons(document)


def test_the_application_is_the_container_with_the_target_port():
    web = {"name": "web", "image": "web:1", "ports": [{"containerPort": 9000}], **hook(sleep={"seconds": 11})}
    assert load(deployment(others=[web]), service(target=9000)).options.deployment.rollout.pre_stop_s == 11


def sleep_for(seconds):
    return {"lifecycle": {"preStop": {"exec": {"command": ["sleep", str(seconds)]}}}}


def test_a_sidecar_that_sleeps_as_long_as_the_application_does_not_stop_first():
    assert "sidecar_stops_first" not in list_reasons(load(deployment(container=SLEEPING, others=[PROXY | sleep_for(15)]), service()))


CALLER = {"env": [{"name": "SHOP", "value": "http://shop/api"}]}


@pytest.mark.parametrize(
    ("reason", "objects"),
    [
        ("sidecar_stops_first", [deployment(others=[PROXY]), service()]),
        ("sidecar_stops_first", [deployment(container=SLEEPING, others=[PROXY | sleep_for(5)]), service()]),
        ("mesh", [deployment(labels={"sidecar.istio.io/inject": "true"}), service()]),
        ("mesh", [deployment(), service(), make("Namespace", "shop", {}, labels={"istio-injection": "enabled"})]),
        ("mesh", [deployment(), service(), make("VirtualService", "shop", {"hosts": ["shop"], "http": []})]),
        ("shared_service", [deployment(), deployment("next", labels={"app": "shop"}), service()]),
        ("headless", [deployment(), service(clusterIP="None")]),
        ("cloud_balancer", [deployment(), service(type="LoadBalancer")]),
        ("not_modelled", [deployment(), service(internalTrafficPolicy="Local")]),
        ("not_modelled", [deployment(), service(), ingress(annotations={f"{NGINX}limit-rps": "5"})]),
        ("direct_callers", [deployment(), service(), ingress(), deployment("cart", CALLER)]),
        ("other_front_end", [deployment(), service(), ingress(), ingress("traefik", name="second", host="other.example.com")]),
        ("other_definition", [deployment(replicas=2), deployment(), service()]),
        ("idle_hpa", [deployment(), service(), hpa()]),
        ("unreadable", [deployment(replicas="${REPLICAS}"), service()]),
        ("unreadable", [deployment(container={"readinessProbe": "yes"}), service()]),
    ],
)
def test_what_is_not_simulated_is_reported(reason, objects):
    assert reason in list_reasons(load(*objects, upstream="shop"))
    assert reason not in list_reasons(load(deployment(), service(externalTrafficPolicy="Cluster"), ingress()))


def test_other_workloads_and_services_without_one_are_skipped_with_a_cause():
    others = [deployment(kind.lower(), kind=kind) for kind in ("StatefulSet", "DaemonSet", "Rollout")]
    services = [service(name) for name in ("shop", "statefulset", "daemonset", "rollout", "off", "orphan")]
    front = ingress(paths=[("/", "Prefix", "shop"), ("/api", "Prefix", "absent")])
    setup = read(deployment(), deployment("worker"), deployment("off", replicas=0), *others, *services, front)
    causes = {skipped.name: skipped.cause for skipped in setup.survey.list_skipped()}
    assert [pool.upstream for pool in setup.list_pools()] == ["shop"]
    assert causes.keys() == {"statefulset", "daemonset", "rollout", "off", "orphan", "worker", "absent"}
    assert len(set(causes.values())) == len(causes)


def test_too_many_replicas_are_refused():
    with pytest.raises(Mistake, match="300 replicas"):
        read(deployment(replicas=301), service())


def test_every_directive_has_its_line_and_its_path():
    text = "# a comment\n---\n" + write(service(), deployment(container=hook(sleep={"seconds": 12})), ingress())
    selection, lines = read_text(text).selection, text.split("\n")
    places = {
        each.words[0]: (lines[each.line - 1].strip(), own.path) for each, own in zip(selection.directives, selection.originals, strict=True)
    }
    assert places["deployment.replicas"] == ("replicas: 4", ("", 2, "spec", "replicas"))
    assert places["container.lifecycle.preStop.sleep.seconds"][0] == "seconds: 12"
    assert places["container"] == ("- name: shop", ("", 2, "spec", "template", "spec", "containers", 0))
    assert places["front_end"][0] == "ingressClassName: nginx"


def test_a_scenario_has_no_secret_and_its_directives_give_its_options():
    container = script("curl -u admin:hunter2 localhost; sleep 5") | {"env": [{"name": "KEY", "value": "hunter2"}]}
    container["readinessProbe"] = {"httpGet": {"path": "/hunter2", "host": "hunter2.example.com"}, "periodSeconds": "$hunter2"}
    annotations = {f"{NGINX}{name}": "hunter2" for name in ("auth-secret", "upstream-hash-by", "load-balance", "x.hunter2.example.com")}
    document = load(deployment(container=container), service(), ingress(annotations=annotations), make("Secret", "s", {"key": "hunter2"}))
    stored = document.document()
    del stored["proxy"]["names"]
    assert not [word for word in ("hunter2", "example.com", "app:1") if word in json.dumps(stored)]
    derived = PRODUCTS["kubernetes"].derive(document.proxy.directives, 1)
    assert derived.options["deployment.rollout.pre_stop_s"] == document.options.deployment.rollout.pre_stop_s == 5
