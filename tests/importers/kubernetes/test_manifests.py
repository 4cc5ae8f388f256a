"""Kubernetes objects become the components, calls and options that they describe."""

import base64
import json

import pytest

from tests.importers.compose.diagrams import calls
from tests.importers.kubernetes.written import SHOP, cluster, manifest, service, workload

pytestmark = pytest.mark.slow

WEB, API = [workload("web"), service("web")], [workload("api"), service("api")]


def test_a_shop_runs():
    found = cluster(*SHOP)
    assert found.calls == calls("clients>web web>orders orders>db") and found.parts["web"]["instances"] == 3
    assert found.parts["db"]["kind"] == "store" and found.run()["stable"]


@pytest.mark.parametrize(
    ("address", "target"),
    [
        ("api", "api.a"),
        ("http://api:80/v1", "api.a"),
        ("api.b", "api.b"),
        ("api.b.svc", "api.b"),
        ("API.b.svc.cluster.local.:80", "api.b"),
        ("dns:///api.b.svc.corp:80", "api.b"),
        ("api-0.api", "api.a"),
        ("api-0.api.b.svc.cluster.local", "api.b"),
        ("$(API_SERVICE_HOST):80", "api.a"),
        ("api.example.com", None),
        ("api.c", None),
        ("www.api", None),
    ],
)
def test_addresses_resolve_as_in_the_cluster(address, target):
    found = cluster(
        workload("web", {"API_HOST": address}, namespace="a"),
        *(make("api", namespace=namespace) for make in (workload, service) for namespace in "ab"),
    )
    assert [step["part"] for step in found.steps("web") if "Guessed from names" not in found.text] == ([target] if target else [])


SECRET_URL = base64.b64encode(b"https://me:hunter2@api/").decode()
MOUNTED = {"volumeMounts": [{"name": "v"}], "pod": {"volumes": [{"name": "v", "configMap": {"name": "c"}}]}}


@pytest.mark.parametrize(
    ("settings", "source"),
    [
        ({"args": ["--token=hunter2", "--backend=api:80"]}, {}),
        ({"env": {"NAME": "api", "KEY": "hunter2", "URL": "http://$(NAME)/"}}, {}),
        ({"envFrom": [{"configMapRef": {"name": "c"}}]}, manifest("ConfigMap", "c", data={"API_HOST": "api", "MODE": "other"})),
        ({"envFrom": [{"secretRef": {"name": "c"}}]}, manifest("Secret", "c", data={"URL": SECRET_URL})),
        (
            MOUNTED,
            manifest("ConfigMap", "c", data={"nginx.conf": "# proxy_pass http://other;\nlocation / {\n  proxy_pass http://api;\n}\n"}),
        ),
        (MOUNTED, manifest("ConfigMap", "c", data={"app.yaml": "other:\n  password: hunter2\n  host: api\n"})),
    ],
)
def test_calls_come_from_settings_whose_values_are_not_kept(settings, source):
    found = cluster(workload("caller", **settings), *API, workload("other"), service("other"), source)
    assert [step["part"] for step in found.steps("caller")] == ["api"] and "hunter2" not in json.dumps(found.document) + found.text


def test_a_shared_directory_of_addresses_does_not_link_all_services():
    shared = {"envFrom": [{"configMapRef": {"name": "all"}}]}
    found = cluster(
        *(made for name in ("web", "a", "b") for made in (workload(name, **shared), service(name))),
        *SHOP[4:],
        service("public", "web", type="NodePort"),
        manifest("ConfigMap", "all", data={"A_URL": "a", "B_URL": "b", "DB_HOST": "pg"}),
    )
    assert found.calls == calls("clients>web web>a web>b web>db a>db b>db") and "ConfigMap all" in found.warned


def test_a_network_policy_for_one_pair_is_a_call():
    policy = manifest(
        "NetworkPolicy",
        "p",
        spec={"podSelector": {"matchLabels": {"app": "api"}}, "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "shop"}}}]}]},
    )
    assert cluster(workload("shop"), *API, policy).calls == calls("clients>shop shop>api")


def test_jobs_agents_sidecars_and_init_containers_are_not_components():
    web = workload("web", pod={"initContainers": [{"name": "wait", "image": "busybox", "args": ["nc", "db:5432"]}]})
    web["spec"]["template"]["spec"]["containers"].insert(
        0, {"name": "mesh", "image": "envoyproxy/envoy", "resources": {"limits": {"cpu": 8}}}
    )
    nightly = manifest("CronJob", "nightly", spec={"jobTemplate": workload("nightly", {"URL": "http://web"})})
    found = cluster(web, workload("once", kind="Job"), nightly, workload("logs", kind="DaemonSet"), workload("off", spec={"replicas": 0}))
    assert set(found.parts) == {"clients", "web"} and (found.parts["web"]["kind"], found.parts["web"]["cores"]) == ("service", 2)
    assert all(names in found.text for names in ("once, nightly.", "logs, off.", "mesh, wait."))


@pytest.mark.parametrize("with_owners", [True, False])
def test_pods_and_replica_sets_count_once(with_owners):
    def owned(made, kind, name):
        return made | {
            "metadata": made["metadata"] | {"ownerReferences": [{"kind": kind, "name": name}], "labels": {"pod-template-hash": "7f"}}
        }

    pods = [owned(manifest("Pod", f"web-7f-{at}", spec={"containers": [{"image": "web"}]}), "ReplicaSet", "web-7f") for at in range(2)]
    owners = [workload("web", spec={"replicas": 2}), owned(workload("web-7f", kind="ReplicaSet"), "Deployment", "web")]
    found = cluster(*pods, *(owners if with_owners else ()))
    assert set(found.parts) == {"clients", "web"} and found.parts["web"]["instances"] == 2


@pytest.mark.parametrize(
    ("resources", "cpus", "guessed"),
    [
        ({"limits": {"cpu": "250m"}, "requests": {"cpu": "100m"}}, 0.25, False),
        ({"limits": {"cpu": 1.5}}, 1.5, False),
        ({"requests": {"cpu": "0.1"}}, 2, True),
        ({"requests": {"cpu": "3500m"}}, 4, True),
        ({}, 2, True),
    ],
)
def test_cpu_resources_set_the_capacity(resources, cpus, guessed):
    found = cluster(workload("web", resources=resources))
    rate = found.parts["clients"]["arrivals"]["rate_per_s"]
    utilisation = next(part["utilisation"] for part in found.run(duration_s=200)["parts"] if part["name"] == "web")
    assert utilisation == pytest.approx(rate * 0.005 / cpus, rel=0.1) and ("cores" in found.parts["web"]["guessed"]) == guessed


def ingress(backend):
    paths = [
        {"path": "/", "backend": backend("web")},
        {"path": "/api", "backend": backend("api")},
        {"path": "/x", "backend": backend("gone")},
    ]
    return manifest("Ingress", "web", spec={"rules": [{"host": "shop.example", "http": {"paths": paths}}]})


@pytest.mark.parametrize("backend", [lambda name: {"service": {"name": name}}, lambda name: {"serviceName": name}], ids=["v1", "v1beta1"])
def test_ingress_paths_become_routes(backend):
    found = cluster(*WEB, workload("api"), service("api", type="NodePort"), ingress(backend))
    assert found.routes("web ingress") == [("/", "web", 1), ("/api", "api", 1)]
    assert found.requests == [("web ingress", "/"), ("web ingress", "/api")] and "no workload in the manifests: gone." in found.text


def test_an_ingress_controller_serves_the_ingress():
    controller = workload("edge", image="registry.k8s.io/ingress-nginx/controller:v1", namespace="kube-system")
    placed = [
        made | {"metadata": made["metadata"] | {"namespace": "shop"}} for made in (*WEB, *API, ingress(lambda name: {"serviceName": name}))
    ]
    assert cluster(controller, *placed).calls == calls("clients>edge edge>web edge>api")


def test_an_http_route_splits_by_weight():
    rule = {"matches": [{"path": {"value": "/shop"}}], "backendRefs": [{"name": "web", "weight": 9}, {"name": "api", "weight": 1}]}
    found = cluster(*WEB, *API, manifest("HTTPRoute", "r", spec={"parentRefs": [{"name": "edge"}], "rules": [rule]}))
    assert found.routes("edge") == [("/shop", "web", 9), ("/shop", "api", 1)]


def test_a_service_spreads_calls_over_the_pods_of_several_deployments():
    versions = [workload(name, labels={"app": "api"}, spec={"replicas": count}) for name, count in (("stable", 3), ("canary", 1))]
    assert cluster(workload("web", {"API_URL": "http://api"}), service("api"), *versions).routes("api") == [
        ("", "stable", 3),
        ("", "canary", 1),
    ]


def test_an_external_name_is_a_component_only_if_it_is_called():
    outside = [manifest("Service", name, spec={"type": "ExternalName", "externalName": "x.rds.example"}) for name in ("main", "unused")]
    found = cluster(workload("web", {"DB_HOST": "main"}), *outside)
    assert {name: part["kind"] for name, part in found.parts.items()} == {"clients": "clients", "web": "service", "main": "store"}


def autoscaled(**spec):
    target = {"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "minReplicas": 2, "maxReplicas": 8}
    return cluster(
        workload("web", resources={"requests": {"cpu": "100m"}, "limits": {"cpu": 1}}),
        manifest("HorizontalPodAutoscaler", "hpa", spec=target | spec),
    )


@pytest.mark.parametrize(
    "spec",
    [
        {"targetCPUUtilizationPercentage": 22},
        {"metrics": [{"resource": {"name": "cpu", "target": {"averageUtilization": 22}}}]},
        {"metrics": [{"resource": {"name": "cpu", "targetAverageUtilization": 22}}]},
        {"metrics": [{"resource": {"name": "memory"}}, {"resource": {"name": "cpu", "target": {"averageValue": "22m"}}}]},
    ],
)
def test_an_autoscaler_targets_a_share_of_the_cpu_request(spec):
    web = autoscaled(**spec).parts["web"]
    options = web["autoscaling"]
    assert (web["instances"], options["min_instances"], options["max_instances"]) == (2, 2, 8)
    assert options["target_utilisation"] * options["cpu_request"] == pytest.approx(0.022)


def test_an_autoscaler_on_another_metric_is_reported():
    found = autoscaled(metrics=[{"resource": {"name": "memory"}}])
    assert (
        "autoscaling" not in found.parts["web"]
        and found.parts["web"]["instances"] == 2
        and "import report: HorizontalPodAutoscaler hpa." in found.text
    )


def test_a_huge_autoscaler_is_limited_and_reported():
    found = autoscaled(maxReplicas=5000)
    assert found.parts["web"]["autoscaling"]["max_instances"] == 500 and "autoscaling maximum: web." in found.text


def test_the_update_strategy_becomes_the_rollout():
    found = cluster(
        workload(
            "web",
            spec={"replicas": 5, "strategy": {"rollingUpdate": {"maxSurge": "30%", "maxUnavailable": "30%"}}},
            pod={"terminationGracePeriodSeconds": 60},
            lifecycle={"preStop": {"exec": {"command": ["sh", "-c", "sleep 5"]}}},
        )
    )
    assert found.parts["web"]["rollout"] == {"max_surge": 2, "max_unavailable": 1, "grace_s": 60, "pre_stop_s": 5}


def test_an_object_without_a_namespace_does_not_replace_its_namesake_in_one():
    found = cluster(*SHOP, service("web", "gateway", "istio-system"))
    assert "clients>web" in found.calls and not any("more than once" in note for note in found.warned.values())


@pytest.mark.parametrize(
    "address", ["${NAME}.database.windows.net", "db-$(STAGE).example.com:5432", "https://api.$STAGE.example.com/v1", "Host=${DB};Port=5432"]
)
def test_an_address_with_an_undefined_variable_warns(address):
    assert list(cluster(workload("web", {"SQL_SERVER": address})).warned) == ["containers.env[SQL_SERVER]"]


@pytest.mark.parametrize(("variable", "kind"), [("SQS_ENDPOINT", "queue"), ("S3_ENDPOINT", "store")])
def test_localstack_is_what_it_is_used_as_and_a_worker_without_a_queue_warns(variable, kind):
    users = [workload(name, {variable: "http://aws:4566"}) for name in ("web", "worker")]
    found = cluster(*users, workload("aws", image="localstack/localstack"), service("aws", type="NodePort"))
    assert found.parts["aws"]["kind"] == kind and "clients>aws" not in found.calls
    assert ("aws>worker" in found.calls, "worker" in found.warned) == (kind == "queue", kind == "store")


def test_a_rollout_is_an_alternative_to_its_deployment():
    assert "alternative to the Rollout" in cluster(workload("web"), workload("web", kind="Rollout")).warned["Deployment web"]
