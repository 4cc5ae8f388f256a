"""A canary Ingress takes its weight of the requests of the main Ingress, as with ingress-nginx."""

import pytest

from tests.importers.compose.diagrams import calls
from tests.importers.kubernetes.written import canary, cluster, ingress, service, workload

APPS = [make(name) for name in ("web", "next") for make in (workload, service)]


@pytest.mark.parametrize("controller", [[], [workload("edge", image="registry.k8s.io/ingress-nginx/controller:v1")]], ids=["", "edge"])
@pytest.mark.parametrize(("weight", "total", "percent"), [("5", "", 5), ("5", "1000", 0.5), (5, "10", 5)])
def test_a_canary_is_a_weighted_route_of_the_same_balancer(controller, weight, total, percent):
    found = cluster(*controller, *APPS, canary(canary_weight=weight, canary_weight_total=total), ingress("edge", "web"))
    assert found.routes("edge") == [("", "web", 100 - percent), ("", "next", percent)] and found.requests == [("edge", "")]


def test_a_canary_gets_its_share_of_a_run():
    summary = cluster(*APPS, ingress("edge", "web"), canary(canary_weight="5")).run(duration_s=300)
    answered = {part["name"]: part["answered"] for part in summary["parts"]}
    assert answered["next"] / answered["edge"] == pytest.approx(0.05, abs=0.01)


def test_a_canary_applies_only_to_its_own_path():
    found = cluster(*APPS, ingress("edge", "web", ["/", "/api"]), canary(paths=["/api"], canary_weight="20"))
    assert found.routes("edge") == [("/", "web", 1), ("/api", "web", 80), ("/api", "next", 20)]


@pytest.mark.parametrize(
    ("options", "target", "note"),
    [
        ({"canary_by_header": "x-beta"}, "web", "cookie is not simulated: trial."),
        ({"canary_by_cookie": "beta"}, "web", "cookie is not simulated: trial."),
        ({"canary_weight": "5", "host": "other.example"}, "web", "same host and path: trial."),
        ({"canary_weight": "0"}, "web", "in the diagram: next."),
        ({"canary_weight": "150"}, "next", "in the diagram: web."),
    ],
)
def test_a_version_without_weight_gets_no_requests(options, target, note):
    found = cluster(*APPS, ingress("edge", "web"), canary(**options))
    assert found.calls == calls(f"clients>edge edge>{target}") and note in found.text
