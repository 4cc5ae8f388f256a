"""The front ends of a Deployment: how each is recognised, its defaults, and its settings."""

from operator import attrgetter

import pytest

from simulator.scenarios.front_ends import OFFERS
from simulator.studies.stress.balancer.rows import find_product, list_rows
from simulator.studies.stress.request import StressRequest
from tests.importers.proxies.manifests import ALB, NGINX, TRAEFIK, deployment, http_route, ingress, list_reasons, load, make, service

pytestmark = pytest.mark.slow

ENDPOINTS = "deployment.endpoints"
IP = {f"{ALB}target-type": "ip"}
RETRY = make("Middleware", "again", {"retry": {"attempts": 4}})
THROUGH_KUBE_PROXY = {"balancers.kind.name": "layer_4", "strategy.name": "random", f"{ENDPOINTS}.uses_terminating": True}


def nginx(**annotations):
    return ingress(annotations={NGINX + name.replace("_", "-"): value for name, value in annotations.items()})


def policy(kind="HTTPRoute", name="front", **spec):
    return make("BackendTrafficPolicy", f"for-{name}", {"targetRefs": [{"kind": kind, "name": name}], **spec})


def gateway(name, controller):
    return [make("Gateway", name, {"gatewayClassName": "own"}), make("GatewayClass", "own", {"controllerName": controller})]


def ingress_route(**own):
    rule = {"match": "Host(`shop.example.com`)", "middlewares": [{"name": "again"}], "services": [{"name": "shop", "port": 80, **own}]}
    return make("IngressRoute", "front", {"routes": [rule]})


def configmap(**data):
    return make("ConfigMap", "ingress-nginx-controller", None) | {"data": {name.replace("_", "-"): value for name, value in data.items()}}


@pytest.mark.parametrize(
    ("front_end", "objects"),
    [
        ("kube_proxy", []),
        ("ingress_nginx", [ingress("nginx-internal")]),
        ("ingress_nginx", [ingress(None, {"kubernetes.io/ingress.class": "nginx"})]),
        ("ingress_nginx", [ingress(None, {f"{NGINX}ssl-redirect": "true"})]),
        ("traefik_ingress", [ingress("own"), make("IngressClass", "own", {"controller": "traefik.io/ingress-controller"})]),
        ("traefik_ingress", [http_route("main"), *gateway("main", "traefik.io/gateway-controller")]),
        ("envoy_gateway", [http_route("main"), *gateway("main", "gateway.envoyproxy.io/gatewayclass-controller")]),
        ("alb", [ingress("alb")]),
        ("other", [ingress(None)]),
        ("other", [ingress("haproxy", {f"{NGINX}ssl-redirect": "true"})]),
        ("other", [ingress("nginx", {"nginx.org/lb-method": "least_conn"})]),
        ("other", [ingress("nginx"), make("IngressClass", "nginx", {"controller": "nginx.org/ingress-controller"})]),
        ("other", [http_route("eg"), *gateway("eg", "istio.io/gateway-controller")]),
    ],
)
def test_the_front_end_is_recognised(front_end, objects):
    document = load(deployment(), service(), *objects)
    assert document.proxy.front_end == front_end
    assert ("unknown_front_end" in list_reasons(document)) == (front_end == "other")
    assert (document.options.retries.retries > 0) == (front_end == "ingress_nginx")


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([], THROUGH_KUBE_PROXY | {f"{ENDPOINTS}.throttle_s": 1, "sources.population": 4000}),
        ([service(sessionAffinity="ClientIP")], {"strategy.name": "sticky_cookie", "strategy.first": "random"}),
        ([nginx()], {"retries.retries": 2, "retries.idempotent_only": True, f"{ENDPOINTS}.throttle_s": 3.33, f"{ENDPOINTS}.poll_s": 1}),
        ([nginx(load_balance="ewma", proxy_read_timeout=30)], {"strategy.name": "peak_ewma", "retries.try_timeout_ms": 30_000}),
        ([nginx(proxy_next_upstream="off")], {"retries.retries": 0}),
        ([nginx(proxy_next_upstream="http_502 non_idempotent")], {"retries.retry_on": [], "retries.idempotent_only": False}),
        ([nginx(proxy_next_upstream_tries="0")], {"retries.retries": 10}),
        ([nginx(affinity="cookie", session_cookie_max_age="60")], {"strategy.name": "sticky_cookie", "sessions.max_age_s": 60}),
        ([nginx(upstream_hash_by="$request_uri")], {"strategy.name": "ring_hash"}),
        ([nginx(service_upstream="true")], THROUGH_KUBE_PROXY | {"retries.retries": 0}),
        (
            [configmap(load_balance="ewma", proxy_next_upstream_tries="2"), nginx(proxy_next_upstream_tries="5")],
            {"strategy.name": "peak_ewma", "retries.retries": 4},
        ),
        ([ingress("traefik")], {f"{ENDPOINTS}.throttle_s": 2, "retries.try_timeout_ms": None}),
        (
            [ingress("traefik", {f"{TRAEFIK}router.middlewares": "prod-again@kubernetescrd"}), RETRY],
            {"retries.retries": 3, "retries.retry_on": ["refused"]},
        ),
        ([ingress("traefik"), RETRY], {"retries.retries": 0}),
        ([ingress_route(strategy="p2c"), RETRY], {"retries.retries": 3, "strategy.name": "power_of_two"}),
        ([http_route("traefik", filters=[{"extensionRef": {"name": "again"}}]), RETRY], {"retries.retries": 3}),
        ([ingress("traefik"), service(annotations={f"{TRAEFIK}service.sticky.cookie": "true"})], {"strategy.name": "sticky_cookie"}),
        ([ingress("traefik"), service(annotations={f"{TRAEFIK}service.nativelb": "true"})], THROUGH_KUBE_PROXY),
        ([http_route()], {"strategy.name": "least_request", "timeout_ms": 15_000, f"{ENDPOINTS}.throttle_s": 0}),
        ([http_route(timeouts={"request": "0s", "backendRequest": "2s"})], {"timeout_ms": None, "retries.try_timeout_ms": 2000}),
        ([http_route(), policy(retry={})], {"retries.retries": 2, "retries.retry_on": ["refused", "rejected"]}),
        ([http_route(retry={"attempts": 1}), policy(retry={"numRetries": 5})], {"retries.retries": 1}),
        ([http_route(), policy(retry={"retryOn": {"triggers": ["reset"]}})], {"retries.retry_on": ["timeout", "crashed", "refused"]}),
        ([http_route(), policy("Gateway", "eg", loadBalancer={"type": "Random"})], {"strategy.name": "random"}),
        ([http_route(), policy("Gateway", "eg", retry={}), policy(timeout={"http": {"requestTimeout": "3s"}})], {"retries.retries": 0}),
        ([http_route(), policy(name="another", retry={})], {"retries.retries": 0}),
        ([http_route(), policy(routingType="Service")], THROUGH_KUBE_PROXY),
        ([ingress("alb")], THROUGH_KUBE_PROXY),
        ([ingress("alb", IP)], {f"{ENDPOINTS}.registration_s": 15, f"{ENDPOINTS}.readiness_gate": False}),
        (
            [ingress("alb", IP), make("Namespace", "shop", {}, labels={"elbv2.k8s.aws/pod-readiness-gate-inject": "enabled"})],
            {f"{ENDPOINTS}.readiness_gate": True},
        ),
        (
            [ingress("alb", IP | {f"{ALB}target-group-attributes": "a=b, load_balancing.algorithm.type=least_outstanding_requests"})],
            {"strategy.name": "least_connections", "drain_limit_ms": 300_000},
        ),
        ([ingress("alb", IP | {f"{ALB}target-group-attributes": "deregistration_delay.timeout_seconds=5"})], {"drain_limit_ms": 5000}),
        ([ingress("alb", IP | {f"{ALB}target-group-attributes": "deregistration_delay.timeout_seconds=0"})], {"drain_limit_ms": 1}),
    ],
)
def test_defaults_and_settings_become_options(objects, expected):
    document = load(deployment(), service(), *objects)
    assert {path: attrgetter(path)(document.options) for path in expected} == expected
    assert not {"unreadable", "not_modelled", "defined_elsewhere"} & list_reasons(document)


def test_a_middleware_that_is_not_in_the_manifests_is_reported():
    front = ingress("traefik", {f"{TRAEFIK}router.middlewares": "prod-again@kubernetescrd"})
    assert "defined_elsewhere" in list_reasons(load(deployment(), service(), front))


def test_each_ingress_keeps_its_own_retries():
    upload = ingress(annotations={f"{NGINX}proxy-next-upstream": "off"}, paths=[("/upload", "Prefix", "shop")], name="upload")
    config = load(deployment(), service(), upload, ingress()).options
    assert [route.retries.retries for route in config.list_routes()] == [2, 0]


@pytest.mark.parametrize(
    ("balancer", "objects"),
    [
        ("kube_proxy", [ingress("alb")]),
        ("ingress_nginx", [ingress()]),
        ("traefik_ingress", [ingress("traefik")]),
        ("envoy_gateway", [http_route()]),
        ("alb", [ingress("alb", IP)]),
    ],
)
def test_the_rows_are_what_the_front_end_offers(balancer, objects):
    document = load(deployment(), service(), *objects)
    rows = list_rows(document, StressRequest(), find_product(document))
    assert [row["directive"] for row in rows if row["availability"] == "offered"] == [title for title, _ in OFFERS[balancer].values()]
