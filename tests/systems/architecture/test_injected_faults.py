"""The actions `errors`, `scale_out` and `scale_in`, and link faults between components, against theory and the exported calls."""

import pytest

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS, S
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.studies.question.trials import situation
from tests.systems.architecture.diagrams import built, clients, constant, go, link, service
from tests.systems.architecture.observed import is_binomial, observed

pytestmark = pytest.mark.slow


def tiers(errors=0.0, web=(), **to_backend):
    parts = [
        clients(200),
        service("web", constant(1), "backend", instances=2, cores=8, **dict(web)),
        service("backend", constant(5), errors=errors, instances=3, cores=8),
    ]
    return {"parts": parts, "links": [link("clients", "web"), link("web", "backend", **to_backend)]}


def calls_to(seen, name, from_s=0, until_s=1e6):
    return [call for call in seen.calls if (call.instance or "").startswith(name) and from_s * S <= call.sent_ns < until_s * S]


def failed(calls):
    return sum(call.outcome == "failed" for call in calls)


def document(config, *actions):
    rows = [{"at_ns": at * S, "kind": kind, "target": target, "params": params} for at, kind, target, params in actions]
    return parse({"format": "distviz-scenario/1", "system": "architecture", "duration_s": 20, "config": config, "actions": rows})


@pytest.mark.parametrize(("when", "inside_ms"), [("at_once", 0), ("after_work", 5)])
def test_one_instance_fails_its_share_until_that_is_ended(when, inside_ms):
    seen = observed(tiers(), 20, (2, "errors", "backend-1", {"share": 0.3, "when": when}), (18, "errors", "backend-1", {"share": 0}))
    calls = calls_to(seen, "backend-1", 2, 17.99)
    assert is_binomial(failed(calls), len(calls), 0.3)
    assert failed(calls_to(seen, "backend")) == failed(calls_to(seen, "backend-1", 1.99, 18))
    assert {call.done_ns - call.sent_ns for call in calls if call.outcome == "failed"} == {inside_ms * MS}
    assert not seen.run.cells.degraded


@pytest.mark.parametrize("when", ["at_once", "after_work"])
def test_retries_meet_independent_errors(when):
    seen = observed(tiers(tries=3, backoff_ms=1), 20, (0, "errors", "backend", {"share": 0.5, "when": when}))
    operations = seen.summary["operations"]
    assert is_binomial(operations["fail"], operations["ok"] + operations["fail"], 0.5**3)
    assert seen.summary["failure_origins"] == [{"component": "backend", "reason": "errors", "count": operations["fail"]}]


def test_errors_of_two_components_are_independent():
    seen = observed(tiers(), 20, (0, "errors", "web", {"share": 0.5}), (0, "errors", "backend", {"share": 0.5}))
    operations = seen.summary["operations"]
    assert is_binomial(operations["ok"], operations["ok"] + operations["fail"], 0.25)


def test_a_circuit_breaker_sees_them_like_a_constant_error_rate():
    policy = {"circuit_breaker": {}, "tries": 2}
    injected = observed(tiers(**policy), 10, (0, "errors", "backend", {"when": "after_work"}))
    configured = observed(tiers(errors=1.0, **policy), 10)
    assert any(call.outcome == "circuit_open" for call in injected.calls)
    assert [(call.outcome, call.done_ns) for call in injected.calls] == [(call.outcome, call.done_ns) for call in configured.calls]
    assert injected.summary["bottleneck_sentence"] == configured.summary["bottleneck_sentence"]


@pytest.mark.parametrize(("kind", "params"), [("delay_link", {"ms": 40}), ("lose", {"share": 0.3}), ("cut", {})])
def test_a_fault_between_components_equals_that_of_all_their_links(kind, params):
    config, pairs = tiers(timeout_ms=100), [f"web-{source}->backend-{target}" for source in range(2) for target in range(3)]
    one = observed(config, 6, (2, kind, "web->backend", params), (4, "mend", "web->backend"))
    ends = [(4, "mend", pair) for pair in pairs]
    many = observed(config, 6, *[(2, kind, pair, params) for pair in pairs], *ends)
    assert [(call.outcome, call.done_ns) for call in one.calls] == [(call.outcome, call.done_ns) for call in many.calls]
    assert [{**row, "event": 0} for row in one.tables["network"]] == [{**row, "event": 0} for row in many.tables["network"][5::6]]
    assert max(call.done_ns - call.sent_ns for call in calls_to(one, "web", 2, 4)) >= 46 * MS
    assert max(call.done_ns - call.sent_ns for call in calls_to(one, "web", 4)) == 6 * MS


def test_healing_the_network_ends_the_loss_between_components():
    seen = observed(tiers(timeout_ms=100), 4, (1, "lose", "web->backend"), (2, "heal", ""))
    assert {call.outcome for call in calls_to(seen, "web", 2)} == {"ok"}


def test_added_instances_get_their_share_after_the_startup_and_can_be_removed():
    config = tiers(web={"manual_scaling": {"max_instances": 4, "startup_s": 2}})
    seen = observed(config, 20, (3, "scale_out", "web", {"count": 2}), (10, "scale_in", "web-0"))
    assert not calls_to(seen, "web-2", 0, 5)
    assert len(calls_to(seen, "web-2", 5, 10)) == pytest.approx(len(calls_to(seen, "web", 5, 10)) / 4, abs=1)
    assert not calls_to(seen, "web-3", 11.01)
    assert seen.summary["operations"]["fail"] == 0
    assert seen.metrics["web_mean_instances"] == pytest.approx((2 * 20 + 17 + 12) / 20, abs=0.01)  # web-3 drains for 5 s


def test_a_fault_of_a_component_includes_instances_that_are_added_later():
    config = tiers(web={"manual_scaling": {"startup_s": 0}})
    seen = observed(config, 4, (1, "errors", "web"), (2, "scale_out", "web"))
    assert failed(calls_to(seen, "web-2")) == len(calls_to(seen, "web-2")) > 0


@pytest.mark.parametrize(
    ("kind", "target", "params", "said"),
    [
        ("errors", "clients", {}, "receives no calls"),
        ("mend", "web->backend", {}, "is healthy"),
        ("scale_out", "backend", {}, "cannot be scaled"),
        ("scale_out", "web", {"count": 9}, "would have 11 instances"),
        ("scale_in", "web", {"count": 2}, "would have 0 instances"),
        ("crash", "web", {}, "Unknown node"),
    ],
)
def test_refusals(kind, target, params, said):
    with pytest.raises(ActionRefused, match=said):
        go(built(tiers(web={"manual_scaling": {}})), 1, (0, kind, target, params))


def test_a_document_names_components_only_where_an_action_takes_them():
    document(tiers(), (1, "errors", "web", {}), (1, "cut", "web-0->backend", {}))
    for kind, target in (("crash", "web"), ("errors", "nobody"), ("cut", "web->web"), ("cut", "web->nobody")):
        with pytest.raises(Mistake, match=r"actions\.0\.target"):
            document(tiers(), (1, kind, target, {}))


def test_a_question_keeps_the_faults_and_instances_of_the_end():
    ended = [(1, "errors", "backend-0", {}), (2, "errors", "backend", {"share": 0}), (1, "cut", "web-0->backend-0", {})]
    lasting = [(2, "mend", "web->backend", {}), (3, "errors", "web", {}), (4, "errors", "web-1", {"share": 0}), (5, "scale_out", "web", {})]
    trial = situation(document(tiers(web={"manual_scaling": {}}), *ended, *lasting))
    assert trial.config.parts[1].instances == 3
    assert trial.actions == [
        Action(0, "errors", name, {"share": share, "when": "at_once"}) for name, share in (("web", 1.0), ("web-1", 0.0))
    ]
