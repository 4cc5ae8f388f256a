"""Compose files and Kubernetes manifests from which a fact was dropped or misread."""

import pytest
from pytest import approx

import distviz
from simulator.python_api.tables import flattened
from tests.regressions import CASES

pytestmark = pytest.mark.slow

SETTINGS = {
    "dropped/httproute-timeout.yaml": {"edge->api.timeout_ms": 10_000},
    "dropped/istio-retries.yaml": {"edge->api.tries": 4, "edge->api.timeout_ms": 2000},
    "dropped/ingress-annotations.yaml": {"main->api.timeout_ms": 120_000},
    "dropped/prestop-minutes.yaml": {"api.rollout.pre_stop_s": 60},
    "dropped/slow-readiness.yaml": {"api.rollout.startup_s": 90},
    "dropped/argo-rollout-surge.yaml": {"api.rollout.max_surge": 4, "api.rollout.max_unavailable": 0},
    "dropped/hpa-scale-up-window.yaml": {"api.autoscaling.scale_up.stabilisation_s": 300},
    "dropped/hpa-select-min.yaml": {"api.autoscaling.scale_up.select": "min"},
    "dropped/hpa-scale-down.yaml": {"api.autoscaling.scale_down.select": "disabled"},
    "dropped/compose-worker-with-address.yaml": {"redis.kind": "queue", "redis.target": "tracker-worker"},
    "imports/compose-cache-before-files.yaml": {"meta.kind": "service", "pgbouncer.target": "db"},
    "imports/kubernetes.yaml": {"shop.instances": 3, "orders.instances": 1},
}
CANARY = {"api-v1": 0.95, "api-v2": 0.05}
CALLS_PER_REQUEST = {
    "dropped/istio-gateway-subsets.yaml": CANARY,
    "dropped/istio-mesh-subsets.yaml": CANARY,
    "dropped/httproute-on-service.yaml": CANARY,
    "dropped/other-route-kind.yaml": CANARY,
    "dropped/header-rule.yaml": {"api-v1": 1, "api-v2": 0},
    "dropped/compose-maintenance-entry.yaml": {"tracker": 1, "tracker-housekeeping": 0},
    "dropped/compose-worker-with-address.yaml": {"tracker": 1, "tracker-worker": 1},
    "imports/compose-ports-ignored.yaml": {"shop": 1, "migrate": 0, "cron": 0, "worker": 0},
    "imports/compose-migration-is-called.yaml": {"shop": 1, "migrate": 0},
    "imports/compose-traefik-labels.yaml": {"traefik": 1, "shop": 1},
    "imports/compose-cache-before-files.yaml": {"web": 0.5, "files": 0.5, "pgbouncer": 0.1},  # 80 % of the reads hit the cache
    "imports/kubernetes.yaml": {"shop": 1, "orders": 1},
}
REMARKS = [
    ("header-rule.yaml", "rules.matches.headers", "not simulated"),
    ("istio-traffic-policy.yaml", "trafficPolicy.loadBalancer", "Not simulated"),
    ("istio-traffic-policy.yaml", "trafficPolicy.outlierDetection", "Not simulated"),
    ("cpu-autoscaler-reason.yaml", "metrics.resource.target.averageUtilization", "Databases"),
    ("compose-proxy-shares.yaml", "", "Guessed: an equal split"),
]


@pytest.mark.parametrize("name", SETTINGS)
def test_settings_are_imported(name):
    config = distviz.read_compose(CASES / name).to_dict()["config"]
    components = {component["name"]: component for component in config["parts"]}
    links = {f"{link['source']}->{link['target']}": link for link in config["links"]}
    settings = flattened(components | links)
    assert {path: settings[path] for path in SETTINGS[name]} == SETTINGS[name]


@pytest.mark.parametrize("name", CALLS_PER_REQUEST)
def test_requests_reach_the_right_components(name):
    run = distviz.simulate(distviz.read_compose(CASES / name), {"duration_s": 300})
    calls = {row["name"]: row["answered"] for row in run.table("components")}
    expected = CALLS_PER_REQUEST[name]
    assert {component: calls.get(component, 0) / calls["clients"] for component in expected} == approx(expected, abs=0.02)


@pytest.mark.parametrize(("name", "field", "note"), REMARKS)
def test_ignored_and_guessed_settings_are_reported(name, field, note):
    report = distviz.read_compose(CASES / "dropped" / name).import_report
    notes = {row["field"]: row["note"] for row in report if row["important"]}
    assert note in notes[field]


def test_slow_responses_succeed_within_the_timeout_of_the_route():
    scenario = distviz.read_compose(CASES / "dropped/httproute-timeout.yaml")
    pause = {"do": "pause", "time": {"law": "deterministic", "mean_ms": 2000}}
    run = distviz.simulate(scenario, {"parts.1.endpoints.0.steps": [pause]})
    assert run.metric("operations.fail") == run.metric("operations.info") == 0
    assert run.metric("latency_ms.p50") >= 2000


def test_guessed_load_allows_for_the_consumers_of_a_queue():
    run = distviz.simulate(distviz.read_compose(CASES / "imports/compose-overloaded.yaml"))
    components = run.table("components")
    assert run.ok
    assert max(components["utilisation"]) < 0.55
    assert components["kind"].count("queue") == 1


@pytest.mark.parametrize("name", ["compose-alias-in-include.yaml", "compose-alias-in-extends.yaml"])
def test_exponential_alias_expansion_is_rejected(name):
    with pytest.raises(distviz.DistvizError, match="values after expansion"):
        distviz.read_compose(CASES / "imports" / name)
