"""Routes of the Gateway API and of Istio split, time out and retry as those projects specify.

The figures are those of the Gateway API's conformance tests and of Istio's traffic management tasks, which each test names.
"""

import pytest

from tests.importers.compose.diagrams import calls
from tests.importers.kubernetes.written import cluster, manifest, service, workload

pytestmark = pytest.mark.slow

NAMES = ("v1", "v2", "v3")
VERSIONS = [workload(name, labels={"app": "api", "version": name}, spec={"replicas": count}) for count, name in enumerate(NAMES, 1)]
API = [*VERSIONS, service("api"), *(service(name, selector={"app": "api", "version": name}) for name in NAMES)]
WEB = [workload("web", {"API_URL": "http://api"}), service("web", type="LoadBalancer")]
SUBSETS = manifest(
    "DestinationRule", "api", spec={"host": "api", "subsets": [{"name": name, "labels": {"version": name}} for name in NAMES]}
)
GATEWAY, MESH = {"name": "edge"}, {"kind": "Service", "group": "", "name": "api"}


def http_route(parent, *rules):
    return manifest("HTTPRoute", "r", spec={"parentRefs": [parent], "rules": list(rules)})


def to(*names, **weights):
    return {"backendRefs": [*({"name": name} for name in names), *({"name": name, "weight": weight} for name, weight in weights.items())]}


def at(path, **match):
    return {"matches": [{"path": {"type": "PathPrefix", "value": path}, **match}]}


def virtual_service(*rules, gateways=()):
    return manifest("VirtualService", "vs", spec={"hosts": ["api"], "http": list(rules), **({"gateways": gateways} if gateways else {})})


def subsets(*names, **weights):
    routes = [({}, name) for name in names] + [({"weight": weight}, name) for name, weight in weights.items()]
    return {"route": [{"destination": {"host": "api", "subset": name}, **weight} for weight, name in routes]}


def shares(found):
    """The fraction of the requests that each version answers in a run."""
    answered = {part["name"]: part["answered"] for part in found.run(duration_s=150)["parts"]}
    return [answered[name] / sum(answered[other] for other in NAMES) for name in NAMES]


def slowed(found, name, pause_ms):
    """The summary of a run in which a service pauses in every call."""
    found.parts[name]["endpoints"][0]["steps"].append({"do": "pause", "time": {"law": "deterministic", "mean_ms": pause_ms}})
    return found.run(duration_s=60)


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([http_route(GATEWAY, to(v1=70, v2=30, v3=0))], [0.7, 0.3, 0]),
        ([*WEB, http_route(MESH, to(v1=70, v2=30))], [0.7, 0.3, 0]),
        ([http_route(GATEWAY, to("v1", v3=3))], [0.25, 0, 0.75]),
        ([http_route(GATEWAY, to(api=3, v1=1))], [0.375, 0.25, 0.375]),
        ([SUBSETS, virtual_service(subsets(v1=95, v2=5), gateways=["edge"])], [0.95, 0.05, 0]),
        ([*WEB, SUBSETS, virtual_service(subsets(v1=50, v3=50))], [0.5, 0, 0.5]),
        ([*WEB, SUBSETS, virtual_service(subsets("v2", v1=100))], [1, 0, 0]),
        ([workload("productpage"), service("productpage"), http_route(MESH, to(v1=90, v2=10))], [0.9, 0.1, 0]),
        ([workload("productpage"), service("productpage")], [1 / 6, 2 / 6, 3 / 6]),
    ],
    ids=["httproute-weight", "mesh-weight", "default", "replicas", "gateway", "traffic-shifting", "unweighted", "bookinfo", "no-rule"],
)
def test_requests_are_split_by_weight(objects, expected):
    assert shares(cluster(*API, *objects)) == pytest.approx(expected, abs=0.025)


def test_header_rules_get_no_requests_and_are_reported():
    """The conformance test httproute-matching."""
    headers = {"headers": [{"name": "version", "value": "two"}]}
    rules = ({"matches": [*at(path)["matches"], headers], **to(name)} for path, name in (("/", "v1"), ("/v2", "v2")))
    found = cluster(*API, http_route(GATEWAY, *rules))
    assert found.routes("edge") == [("/", "v1", 1), ("/v2", "v2", 1)] and list(found.warned) == ["rules.matches.headers"]


def test_a_rule_for_one_user_leaves_the_calls_to_the_default_rule():
    """Istio's task Request Routing."""
    jason = {"match": [{"headers": {"end-user": {"exact": "jason"}}}], **subsets("v2")}
    found = cluster(*API, *WEB, SUBSETS, virtual_service(jason, subsets("v1")))
    assert found.calls == calls("clients>web web>v1") and list(found.warned) == ["http.match.headers"] and "api" not in found.parts


@pytest.mark.parametrize(
    ("rules", "routes", "note"),
    [
        ([at("/a", headers=[{"name": "x"}]) | to("v2"), at("/b") | to("v1")], [("/a", "v2", 1), ("/b", "v1", 1)], "assumed to match"),
        ([at("/a", method="POST") | to("v2"), to("v1")], [("/a", "v2", 1), ("/", "v1", 1)], "assumed to match"),
        ([at("/a") | to("v1"), at("/a") | to("v2")], [("/a", "v1", 1)], "earlier rule"),
        ([at("/a") | to(v1=1, gone=1)], [("/a", "v1", 1)], "no workload"),
        ([at("/a") | to("v1") | {"filters": [{"type": "RequestMirror"}]}], [("/a", "v1", 1)], "Not simulated"),
    ],
)
def test_a_rule_that_cannot_be_followed_warns(rules, routes, note):
    found = cluster(*API, http_route(GATEWAY, *rules))
    assert found.routes("edge") == routes and note in "".join(found.warned.values())


def test_istio_takes_the_first_matching_rule_and_the_gateway_api_the_longest_path():
    later = {"match": [{"uri": {"prefix": "/a"}}], **subsets("v2")}
    istio = cluster(*API, SUBSETS, virtual_service(subsets("v1"), later, gateways=["edge"]))
    assert istio.calls == calls("clients>edge edge>v1") and "earlier rule" in istio.warned["http"]
    assert cluster(*API, http_route(GATEWAY, to("v1"), at("/a") | to("v2"))).routes("edge") == [("/", "v1", 1), ("/a", "v2", 1)]


def test_a_gateway_does_not_apply_the_rules_of_the_mesh_again():
    found = cluster(*API, *WEB, SUBSETS, virtual_service(subsets(v1=1, v2=1)), http_route(GATEWAY, to("api")))
    assert [target for _path, target, _weight in found.routes("edge")] == list(NAMES)


def test_an_undefined_subset_is_guessed_from_the_version_label():
    found = cluster(*API, *WEB, virtual_service(subsets("v2")))
    assert found.calls == calls("clients>web web>v2") and "Guessed to be: v2" in found.warned["http.route.destination.subset"]


@pytest.mark.parametrize(
    ("objects", "pause_ms", "succeeds"),
    [
        ([http_route(GATEWAY, to("v1") | {"timeouts": {"request": "500ms"}})], 1000, False),
        ([http_route(GATEWAY, to("v1") | {"timeouts": {"backendRequest": "500ms"}})], 700, False),
        ([http_route(GATEWAY, to("v1") | {"timeouts": {"request": "0s"}})], 3000, True),
        ([http_route(GATEWAY, to("v1") | {"timeouts": {"request": "1m"}})], 3000, True),
        ([*WEB, SUBSETS, virtual_service(subsets("v1") | {"timeout": "0.5s"})], 700, False),
        ([*WEB, SUBSETS, virtual_service(subsets("v1") | {"timeout": "10s"})], 2000, True),
    ],
    ids=["timeout-request", "timeout-backend-request", "disabled", "minutes", "request-timeouts", "callers-wait-too"],
)
def test_a_stated_timeout_decides_whether_a_slow_call_succeeds(objects, pause_ms, succeeds):
    [requests] = slowed(cluster(*API, *objects), "v1", pause_ms)["requests"]
    assert (requests["ok"] > 0, requests["failed"] > 0) == (succeeds, not succeeds)


@pytest.mark.parametrize(
    ("objects", "attempts"),
    [
        ([SUBSETS, virtual_service(subsets("v1") | {"retries": {"attempts": 3, "perTryTimeout": "200ms"}}, gateways=["edge"])], 4),
        ([*WEB, SUBSETS, virtual_service(subsets("v1") | {"retries": {"attempts": 2, "perTryTimeout": "200ms"}})], 3),
        ([*WEB, SUBSETS, virtual_service(subsets("v1") | {"timeout": "390ms", "retries": {"attempts": 5, "perTryTimeout": "200ms"}})], 2),
        ([*WEB, SUBSETS, virtual_service(subsets("v1") | {"timeout": "200ms", "retries": {"attempts": 0, "perTryTimeout": "1ms"}})], 1),
        ([http_route(GATEWAY, to("v1") | {"timeouts": {"backendRequest": "200ms"}, "retry": {"attempts": 2}})], 3),
        ([http_route(GATEWAY, to("v1") | {"timeouts": {"request": "390ms", "backendRequest": "200ms"}, "retry": {"attempts": 5}})], 2),
    ],
)
def test_a_call_is_retried_as_often_as_the_rule_and_its_overall_timeout_allow(objects, attempts):
    summary = slowed(cluster(*API, *objects), "v1", 1000)
    answered = next(part["answered"] for part in summary["parts"] if part["name"] == "v1")
    assert answered / summary["requests"][0]["failed"] == pytest.approx(attempts, rel=0.04)


def test_the_backoff_of_the_gateway_api_is_a_minimum():
    link = cluster(*API, http_route(GATEWAY, to("v1") | {"retry": {"attempts": 1, "backoff": "100ms"}})).link("edge", "v1")
    assert link["grpc_jitter"] and 0.8 * link["backoff_ms"] == 100 and link["timeout_ms"] is None


def test_two_policies_for_one_link_warn():
    rules = [at("/a") | to("v1") | {"timeouts": {"request": "9s"}}, to("v1") | {"timeouts": {"request": "5s"}}]
    found = cluster(*API, http_route(GATEWAY, *rules))
    assert found.link("edge", "v1") == {"timeout_ms": 5000} and "Those of / apply" in found.warned["edge → v1"]


def test_traefik_and_openshift_routes_have_weights():
    rule = {"match": "Host(`a`)", "services": [{"name": "v1", "weight": 19}, {"name": "v2"}], "middlewares": [{"name": "limit"}]}
    traefik = cluster(*API, manifest("IngressRoute", "r", spec={"routes": [rule]}))
    assert traefik.routes("traefik") == [("", "v1", 19), ("", "v2", 1)] and list(traefik.warned) == ["routes.middlewares"]
    openshift = cluster(*API, manifest("Route", "r", spec={"to": {"name": "v1"}, "alternateBackends": [{"name": "v2", "weight": 25}]}))
    assert openshift.routes("router") == [("", "v1", 100), ("", "v2", 25)]


def test_the_annotations_of_an_ingress_are_used_or_listed():
    written = {
        "proxy-read-timeout": "120",
        "proxy-next-upstream-tries": "2",
        "affinity": "cookie",
        "limit-rps": "5",
        "ssl-redirect": "true",
    }
    ingress = manifest("Ingress", "edge", spec={"defaultBackend": {"service": {"name": "v1"}}})
    ingress["metadata"]["annotations"] = {f"nginx.ingress.kubernetes.io/{name}": value for name, value in written.items()}
    found = cluster(*API, ingress)
    assert found.link("edge", "v1").items() >= {"timeout_ms": 120_000, "tries": 2}.items()
    assert {name.rpartition("/")[2] for name in found.warned} == {"proxy-next-upstream-tries", "affinity", "limit-rps"}


def test_a_policy_applies_only_to_the_callers_of_its_own_service():
    other = workload("other", {"API_URL": "http://v1"})
    found = cluster(*API, *WEB, other, SUBSETS, virtual_service(subsets("v1") | {"timeout": "7s"}))
    assert found.link("api", "v1") == {"timeout_ms": 7000} and found.link("other", "v1") == {}


def test_rules_for_other_gateways_listeners_and_exact_paths_are_distinct():
    inner = {"match": [{"gateways": ["inner"]}], **subsets("v2")}
    exact = {"match": [{"uri": {"exact": "/"}}], **subsets("v3")}
    found = cluster(*API, SUBSETS, virtual_service(inner, exact, subsets("v1"), gateways=["edge", "inner"]))
    assert found.routes("edge") == [("=/", "v3", 1), ("/", "v1", 1)] and found.parts["inner"]["target"] == "v2"
    routes = [manifest("TCPRoute", name, spec={"parentRefs": [GATEWAY | {"sectionName": name}], "rules": [to(name)]}) for name in NAMES]
    assert [target for _path, target, _weight in cluster(*API, *routes).routes("edge")] == list(NAMES)


def test_clients_do_not_go_around_the_gateway_through_a_node_port():
    found = cluster(*VERSIONS, service("api", type="NodePort"), SUBSETS, virtual_service(subsets(v1=90, v2=10), gateways=["edge"]))
    assert found.calls == calls("clients>edge edge>v1 edge>v2")


def test_a_traefik_service_has_weights_of_its_own():
    split = manifest("TraefikService", "split", spec={"weighted": {"services": [{"name": "v1", "weight": 3}, {"name": "v2"}]}})
    rule = {"match": "Host(`a`)", "services": [{"name": "split", "kind": "TraefikService"}, {"name": "v3"}]}
    found = cluster(*API, split, manifest("IngressRoute", "r", spec={"routes": [rule]}))
    assert found.routes("traefik") == [("", "v1", 0.75), ("", "v2", 0.25), ("", "v3", 1)] and not found.warned


def test_a_catch_all_does_not_hide_the_rules_of_another_virtual_service():
    other = virtual_service({"match": [{"uri": {"prefix": "/a"}}], **subsets("v2")}, gateways=["edge"]) | {"metadata": {"name": "other"}}
    found = cluster(*API, SUBSETS, virtual_service(subsets("v1"), gateways=["edge"]), other)
    assert found.routes("edge") == [("/", "v1", 1), ("/a", "v2", 1)]


def test_two_ingresses_for_one_host_and_path_warn():
    def ingress(name):
        return manifest("Ingress", name, spec={"rules": [{"host": "a", "http": {"paths": [{"backend": {"serviceName": name}}]}}]})

    assert "only one of them takes effect" in cluster(*API, ingress("v1"), ingress("v2")).warned["rules"]


def test_a_selector_with_the_hash_that_argo_adds_selects_the_rollout():
    stable = service("stable", selector={"app": "web", "rollouts-pod-template-hash": "7f9"})
    assert cluster(workload("web", kind="Rollout"), stable, http_route(GATEWAY, to("stable"))).calls == calls("clients>edge edge>web")


def test_workloads_without_a_namespace_are_in_that_of_their_routes():
    rule = virtual_service(subsets("v1") | {"timeout": "7s"}, gateways=["edge"]) | {"metadata": {"name": "vs", "namespace": "mesh"}}
    assert cluster(*API, SUBSETS, rule).link("edge", "v1") == {"timeout_ms": 7000}


def test_a_route_to_a_tool_is_listed_and_a_tag_can_show_an_application():
    tools = [workload("shop", image="me/jaeger-demo:shop-1"), workload("graphs", image="grafana/grafana:11")]
    found = cluster(*tools, http_route(GATEWAY, to("shop"), at("/graphs") | to("graphs")))
    assert found.calls == calls("clients>edge edge>shop") and not found.warned
    assert "monitoring or admin tool" in next(row["note"] for row in found.rows if row["place"] == "edge → graphs")


def test_a_proxy_behind_an_ingress_is_not_its_controller():
    inner = [workload("inner", {"URL": "http://v1"}, image="traefik:v3"), service("inner")]
    ingress = manifest("Ingress", "edge", spec={"defaultBackend": {"service": {"name": "inner"}}})
    assert cluster(workload("v1"), *inner, ingress).calls == calls("clients>edge edge>inner inner>v1")


def test_a_redirect_to_https_and_a_rule_without_a_workload_hide_no_route():
    def route(point, name, **rule):
        return manifest("IngressRoute", point, spec={"entryPoints": [point], "routes": [{"services": [{"name": name}], **rule}]})

    found = cluster(*API, route("web", "v2", middlewares=[{"name": "https-redirect"}]), route("websecure", "v1"))
    assert found.calls == calls("clients>traefik traefik>v1")
    assert cluster(*API, http_route(GATEWAY, to("gone"), to("v1"))).calls == calls("clients>edge edge>v1")


def test_a_header_rule_without_a_host_gives_way_to_the_rule_of_a_host():
    main = manifest("HTTPRoute", "main", spec={"parentRefs": [GATEWAY], "hostnames": ["shop"], "rules": [to("v1")]})
    assert cluster(*API, main, http_route(GATEWAY, at("/", headers=[{"name": "x"}]) | to("v2"))).calls == calls("clients>edge edge>v1")


def test_workloads_without_a_namespace_answer_to_default():
    rule = manifest(
        "VirtualService", "vs", "system", spec={"gateways": ["edge"], "http": [{"route": [{"destination": {"host": "web.default.svc"}}]}]}
    )
    assert "edge>web" in cluster(workload("web"), service("web"), workload("limiter", namespace="system"), rule).calls


def test_a_route_that_applies_nowhere_does_not_blame_its_backends():
    unbound = manifest("VirtualService", "vs", spec={"hosts": ["*"], "http": [subsets("v1")]})
    assert "names no Gateway" in cluster(*API, *WEB, unbound).warned["VirtualService vs"]


@pytest.mark.parametrize(("retries", "option"), [(0, "timeout_ms"), (2, "total_timeout_ms")])
@pytest.mark.parametrize("field", ["timeout", "timeouts.request"])
def test_the_report_names_the_option_that_a_timeout_sets(field, retries, option):
    istio = virtual_service(subsets("v1") | {"timeout": "7s", "retries": {"attempts": retries}}, gateways=["edge"])
    gateway_api = http_route(GATEWAY, to("v1") | {"timeouts": {"request": "7s"}, "retry": {"attempts": retries}})
    found = cluster(*API, SUBSETS, istio if field == "timeout" else gateway_api)
    assert found.link("edge", "v1")[option] == 7000
    assert [row["note"] for row in found.rows if row["field"].endswith(field)] == [f"Sets links.{option}."]


def test_a_mesh_policy_that_only_an_ingress_would_meet_is_not_called_used():
    ingress = manifest("Ingress", "edge", spec={"defaultBackend": {"service": {"name": "api"}}})
    policy = virtual_service({"route": [{"destination": {"host": "api"}}], "timeout": "7s"})
    found = cluster(workload("api"), service("api"), ingress, policy)
    statuses = {row["field"] or row["place"]: row["status"] for row in found.rows}
    assert (found.link("edge", "api"), statuses["http.timeout"], statuses["api"]) == ({}, "approximated", "ignored")
