"""The stress test of a Deployment. Each planted defect must fail, with the field that causes it, and a sound manifest must pass."""

import csv
import io
from functools import cache

import pytest

from simulator.engine.clock import S
from simulator.scenarios.document import FORMAT, parse
from simulator.studies.stress.balancer.pods import size
from simulator.studies.stress.balancer.pods.bounds import _find_limit
from simulator.studies.stress.exports.files import as_csv
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.verdict.balancer.pods.rollout import CUT_OFF, CUT_SHORT
from simulator.systems.load_balancer.config import Config
from tests.studies.stress_tables import compute_own, plan_details

pytestmark = pytest.mark.slow

SOUND = {"max_unavailable": 0, "pre_stop_s": 15}
TOLERANT = {"timeout_s": 5, "failure_threshold": 6}
STRICT = {"period_s": 5, "failure_threshold": 2}
HPA = {"min_instances": 4, "max_instances": 12, "target_utilisation": 0.5}
RETRIES = {"retries": 2, "target": "untried"}


def deployment(rollout=(), replicas=4, rate=40, service_ms=100, slots=4, options=(), fields=(), **pods):
    config = {
        "arrivals": {"law": "poisson", "rate_per_s": rate},
        "service": {"law": "exponential", "mean_ms": service_ms},
        "servers": [{"count": replicas, "slots": slots}],
        "strategy": {"name": "round_robin"},
        "deployment": {"rollout": SOUND | dict(rollout), "readiness_probe": TOLERANT} | pods,
    }
    return parse({"format": FORMAT, "system": "load_balancer", "config": config | dict(options)} | dict(fields))


def judge(document):
    return compute_own(document, "deploy").result.rollouts["own"]


def list_keys(document):
    return [test["key"] for test in plan_details(document)["tests"]]


@cache
def compute_sound():
    return compute_own(deployment(liveness_probe=TOLERANT, endpoints={"poll_s": 1}), "deploy", "scale_in", "spike")


def test_the_rollout_comes_first_and_a_scale_in_only_where_it_can_happen():
    assert list_keys(deployment()) == ["deploy", "scale_in", "spike", "none", "crash", "hang", "slow"]
    assert "scale_in" not in list_keys(deployment(replicas=1))
    assert "scale_in" not in list_keys(deployment(autoscaling=HPA | {"max_instances": 4}))
    assert "scale_in" in list_keys(deployment(replicas=1, autoscaling=HPA | {"min_instances": 1}))


def test_a_sound_manifest_is_safe_within_the_bounds_of_its_fields():
    result = compute_sound().result
    rollout = result.rollouts["own"]
    assert (result.passed, rollout.is_safe, rollout.dropped) == (True, True, 0)
    assert (rollout.propagation_s, rollout.startup_s, rollout.unsafe_sigterm) == (14, 59, ("exit",))
    assert "14 s" in result.report.headline and "59 s" in result.report.headline


@pytest.mark.parametrize(("fact", "bound_s"), [("deregistration_s", 14), ("startup_s", 59)])
def test_the_whole_test_passes_at_a_bound_and_fails_beyond_it(fact, bound_s):
    documents = [deployment({fact: time_s}, liveness_probe=TOLERANT, endpoints={"poll_s": 1}) for time_s in (bound_s, bound_s + 1)]
    assert [judge(document).is_safe for document in documents] == [True, False]


def test_a_fact_that_is_stated_or_that_nothing_limits_has_no_bound():
    rollout = judge(deployment({"deregistration_s": 3}, on_sigterm="serve"))
    assert (rollout.is_safe, rollout.propagation_s, rollout.startup_s, rollout.unsafe_sigterm) == (True, None, None, ())


@pytest.mark.parametrize("limit", [10, 13, 14, 15, 37, 60])
def test_the_search_finds_a_limit_whatever_the_guess(limit):
    assert _find_limit(lambda time_s: time_s <= limit, 10, 14) == limit


DEFECTS = [
    ("(preStop)", {"rollout": {"pre_stop_s": 0}}),
    ("(terminationGracePeriodSeconds)", {"rollout": {"grace_s": 5}}),
    ("(readinessProbe)", {"readiness_probe": None}),
    ("(SIGTERM)", {"rollout": {"pre_stop_s": 11}, "on_sigterm": "exit", "service_ms": 2000, "slots": 100}),
    ("(terminationGracePeriodSeconds)", {"rollout": {"grace_s": 16}, "service_ms": 5000, "slots": 200}),
    ("(deregistration_delay)", {"options": {"drain_limit_ms": 1}}),
    ("Recreate)", {"rollout": {"recreate": True}}),
    ("(maxUnavailable)", {"rollout": {"max_unavailable": 1}, "replicas": 1, "rate": 10}),
    ("(readinessGates)", {"rollout": {"max_surge": 4}, "endpoints": {"registration_s": 20}}),
]


@pytest.mark.parametrize(("field", "defect"), DEFECTS)
def test_a_defect_drops_requests_and_the_headline_names_its_field(field, defect):
    table = compute_own(deployment(**defect), "deploy")
    assert (table.result.passed, table.result.report.severity, table.cell("own", "deploy").state) == (False, "failure", "fail")
    assert table.cell("own", "deploy").dropped > 0
    assert field in table.result.report.headline


def test_timeouts_are_not_blamed_on_the_pods_and_do_not_hide_what_is():
    def find_headline(pre_stop_s):
        document = deployment({"pre_stop_s": pre_stop_s, "max_surge": 4}, options={"timeout_ms": 50})
        return compute_own(document, "deploy").result.report.headline

    assert "timed out" in find_headline(15) and "because" not in find_headline(15)
    assert "(preStop)" in find_headline(9.5)


def test_the_count_is_the_exposure_times_the_rate_of_each_pod():
    table = compute_own(deployment({"pre_stop_s": 8, "max_surge": 1}), "deploy", "scale_in")
    assert table.cell("own", "scale_in").dropped == pytest.approx(2 * 40 / 4, rel=0.3)
    assert table.cell("own", "deploy").dropped == pytest.approx(4 * 2 * 40 / 4, rel=0.3)


def test_a_short_sleep_gets_the_propagation_that_it_covers_unless_something_else_drops_requests():
    short = judge(deployment({"pre_stop_s": 5}, endpoints={"throttle_s": 2}))
    assert (short.is_safe, short.propagation_s) == (False, 3)
    assert judge(deployment({"pre_stop_s": 5}, readiness_probe=None)).propagation_s is None


def test_a_sleep_that_uses_up_the_grace_period_qualifies_a_safe_verdict():
    assert CUT_SHORT in judge(deployment({"pre_stop_s": 40})).text
    assert CUT_SHORT not in compute_sound().result.rollouts["own"].text


def test_a_deregistration_delay_below_the_grace_period_qualifies_a_safe_verdict():
    texts = [judge(deployment(options={"drain_limit_ms": 1000 * limit_s})).text for limit_s in (5, 300)]
    assert [CUT_OFF.partition("{")[0] in text for text in texts] == [True, False]


def test_a_rollout_that_a_faster_start_would_break_names_the_least_startup_time():
    def find_headline(**endpoints):
        return compute_own(deployment({"max_surge": 1}, endpoints={"registration_s": 15} | endpoints), "deploy").result.report.headline

    assert "least 5 s" in find_headline()
    assert "least" not in find_headline(readiness_gate=True)


def test_an_exit_is_safe_only_if_the_slowest_request_has_time_to_finish():
    documents = [deployment({"pre_stop_s": time_s, "deregistration_s": 11}, service_ms=1000, rate=5) for time_s in (21, 26)]
    assert [judge(document).unsafe_sigterm for document in documents] == [("exit",), ()]


def test_no_slo_excuses_a_drop():
    table = compute_own(deployment({"pre_stop_s": 9.5}), "deploy", "scale_in", objective={"failure_share": 0.5})
    assert [cell.state for cell in table.row("own").cells] == ["fail", "fail"]


@pytest.mark.parametrize("first_seed", [1, 11, 21])
def test_half_a_second_of_exposure_shows_at_a_very_low_rate(first_seed):
    table = compute_own(deployment({"pre_stop_s": 9.5}, rate=0.05), "deploy", "scale_in", first_seed=first_seed)
    assert [(cell.state, cell.values["failed_or_late"].text) for cell in table.row("own").cells] == [("fail", "< 1 dropped")] * 2


@pytest.mark.parametrize("first_seed", [1, 11, 21])
def test_the_few_drops_of_retries_that_may_repeat_a_pod_show(first_seed):
    document = deployment({"pre_stop_s": 9}, options={"retries": RETRIES | {"target": "any"}, "strategy": {"name": "random"}})
    assert compute_own(document, "deploy", "scale_in", first_seed=first_seed).row("own").passed == 0


def test_retries_do_not_extend_the_bound():
    assert judge(deployment(options={"retries": RETRIES | {"target": "any"}})).propagation_s == 15


def test_a_rollout_that_stalls_fails_without_a_drop():
    table = compute_own(deployment({"startup_s": 40}, liveness_probe=STRICT), "deploy")
    rollout = table.result.rollouts["own"]
    assert (rollout.is_safe, rollout.stalls, rollout.dropped) == (False, True, 0)
    assert "livenessProbe" in table.cell("own", "deploy").cause
    assert "requests fail" not in table.cell("own", "deploy").detail


def test_a_slow_rollout_is_not_taken_for_a_stalled_one():
    assert judge(deployment({"max_surge": 1, "min_ready_s": 120, "deregistration_s": 3}, autoscaling=HPA | {"cpu_request": 0.2})).is_safe


def test_one_replica_gets_its_real_rollout():
    assert judge(deployment(replicas=1, rate=10)).is_safe


def test_a_strict_liveness_probe_causes_a_restart_storm_and_a_tolerant_one_does_not():
    storm = compute_own(deployment({"startup_s": 3}, liveness_probe=STRICT, autoscaling=HPA), "spike").cell("own", "spike")
    assert (storm.state, compute_sound().cell("own", "spike").state) == ("fail", "pass")
    assert "livenessProbe" in storm.cause


def test_the_spike_lasts_until_the_autoscaler_has_acted():
    assert "HPA" in compute_own(deployment(autoscaling=HPA), "spike").cell("own", "spike").detail


def test_a_fault_that_the_kubelet_ends_is_not_reported_as_skipped():
    table = compute_own(deployment({"pre_stop_s": 0, "grace_s": 2, "startup_s": 1}, liveness_probe=STRICT), "crash", "hang", fault_s=60)
    assert any(result["has_skipped"] for task, result in table.results.items() if task.row >= 0)
    assert not any("skipped" in warning for warning in table.result.report.warnings)


@pytest.mark.parametrize(("field", "pre_stop_s", "on_sigterm"), [("preStop", 5, "finish"), ("SIGTERM", 10, "exit")])
def test_a_rollout_that_only_retries_save_is_not_safe(field, pre_stop_s, on_sigterm):
    document = deployment({"pre_stop_s": pre_stop_s}, options={"retries": RETRIES}, on_sigterm=on_sigterm)
    result = compute_own(document, "deploy").result
    assert (result.passed, result.rollouts["own"].dropped) == (False, 0)
    assert field in result.report.headline


@pytest.mark.soak_except("limits0-retries0", "limits2-retries2")
@pytest.mark.parametrize(("limits", "retries"), [({}, {}), ({"max_surge": 6}, RETRIES), ({"max_surge": 3}, RETRIES)])
def test_a_large_deployment_drops_requests_as_it_would_at_its_real_size(limits, retries, monkeypatch):
    document = deployment({"pre_stop_s": 5} | limits, replicas=24, rate=240, options={"retries": retries})
    smaller = judge(document).dropped
    monkeypatch.setattr(size, "MAX_PODS", 24)
    monkeypatch.setattr(size, "MAX_RETRIED_PODS", 24)
    real = judge(document).dropped
    assert real > 0 and (smaller > 0 if retries else smaller == pytest.approx(real, rel=0.2))


def test_watch_opens_a_run_shortly_before_its_first_drop():
    watched = compute_own(deployment({"pre_stop_s": 5}), "deploy").watch("own", "deploy")
    first_drop_s = watched.document["actions"][0]["at_ns"] / S + 10 + 5  # a new pod passes its second probe, and the old one sleeps
    assert first_drop_s - 5 < watched.at_ns / S < first_drop_s
    assert Config.model_validate(watched.document["config"]).deployment


def test_every_export_has_the_assumptions():
    result = compute_sound().result
    deploy, *_others = csv.DictReader(io.StringIO(as_csv(result).lstrip("\ufeff")))
    assert float(deploy["dropped"]) == 0
    for text in (result.caveat, deploy["assumptions"], as_html(result), result.document()["application"]["text"]):
        assert all(flag in text for flag in ("--propagation", "--startup", "--on-sigterm"))
