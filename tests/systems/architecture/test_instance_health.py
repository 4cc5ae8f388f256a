"""Cold instances, slow start, and readiness and liveness probes, against theory and a recount of the exported calls."""

from itertools import pairwise

import pytest

from simulator.engine.clock import MS, S
from tests.systems.architecture.diagrams import clients, constant, link, service
from tests.systems.architecture.observed import is_binomial, observed

pytestmark = pytest.mark.slow

RESTART = ((1, "crash", "web-0"), (2, "restart", "web-0"))


def web(rate_per_s, work_ms=10, to_web=(), **options):
    parts = [clients(rate_per_s), service("web", constant(work_ms), **options)]
    return {"parts": parts, "links": [link("clients", "web", **dict(to_web))], "detection_ms": 0}


def requests_at(seen, name, from_s=0, until_s=1e6):
    calls = [call for call in seen.calls if (call.instance or "").startswith(name) and "probe" not in call.endpoint]
    return [call for call in calls if from_s * S <= call.sent_ns < until_s * S]


def probes_at(seen, instance):
    return sorted((call for call in seen.calls if call.instance == instance and "probe" in call.endpoint), key=lambda call: call.sent_ns)


def changes(seen, instance, state):
    return [row["at_ns"] for row in seen.tables["health"] if (row["node"], row["state"]) == (instance, state)]


def notes(seen, instance, words):
    return [row["at_ns"] for row in seen.tables["notes"] if row["node"] == instance and words in row["template"]]


@pytest.mark.parametrize(("instance", "actions"), [("web-0", RESTART), ("web-2", [(1, "scale_out", "web")])])
def test_a_cold_instance_gets_faster_in_ten_steps(instance, actions):
    config = web(100, instances=2, cores=16, warm_up={"factor": 3, "time_s": 10}, manual_scaling={"startup_s": 1})
    seen = observed(config, 14, *actions)
    for step in range(11):
        durations = {call.done_ns - call.sent_ns for call in requests_at(seen, instance, 2 + step, 2.9 + step)}
        assert durations == {(30 - 2 * step) * MS}
    assert {call.done_ns - call.sent_ns for call in requests_at(seen, "web-1")} == {10 * MS}


@pytest.mark.soak_except("round_robin")
@pytest.mark.parametrize("strategy", ["round_robin", "random"])
def test_slow_start_ramps_an_instance_linearly(strategy):
    balancer = {"kind": "balancer", "target": "web", "strategy": {"name": strategy}}
    parts = [clients(1000), balancer, service("web", constant(1), instances=4)]
    seen = observed({"parts": parts, "links": [link("balancer", "web", slow_start_s=10)], "detection_ms": 0}, 14, *RESTART)
    for from_s, until_s, weight in ((0, 1, 1), (2, 3, 0.1), (4, 6, 0.3), (8, 10, 0.7), (12, 14, 1)):
        everywhere = len(requests_at(seen, "web", from_s, until_s))
        assert is_binomial(len(requests_at(seen, "web-0", from_s, until_s)), everywhere, weight / 4)
        assert is_binomial(len(requests_at(seen, "web-3", from_s, until_s)), everywhere, (1 - weight / 4) / 3)


def test_slow_start_keeps_a_cold_instance_from_timing_out():
    def failures(**to_web):
        config = web(200, to_web={"timeout_ms": 300, **to_web}, instances=4, warm_up={"factor": 4, "time_s": 10})
        return observed(config, 20, *RESTART).summary["operations"]["fail"]

    assert failures() > 100 > 5 > failures(slow_start_s=20)


def test_probes_of_a_healthy_service_change_no_outcome():
    probed = observed(web(50, instances=2, cores=8, threads=20, readiness_probe={}, liveness_probe={"period_s": 2}), 20)
    plain = observed(web(50, instances=2, cores=8, threads=20), 20)
    assert len(probes_at(probed, "web-0")) == 2 + 10
    assert (probed.summary["operations"], probed.summary["latency_ms"]) == (plain.summary["operations"], plain.summary["latency_ms"])
    assert not probed.tables["notes"]


@pytest.mark.parametrize("threads", [None, 1])
def test_a_probe_waits_for_all_calls_ahead_of_it(threads):
    seen = observed(web(90, threads=threads, readiness_probe={"period_s": 1, "timeout_s": 60}), 20)
    probes, calls = probes_at(seen, "web-0"), requests_at(seen, "web")
    for probe in probes:
        free_ns = max([probe.sent_ns, *(call.done_ns for call in calls if call.sent_ns < probe.sent_ns)])
        assert probe.done_ns == free_ns + MS // 10
    assert max(probe.done_ns - probe.sent_ns for probe in probes) > 30 * MS


def test_readiness_follows_the_thresholds():
    probe = {"period_s": 2, "timeout_s": 0.5, "failure_threshold": 2, "success_threshold": 3}
    seen = observed(web(20, instances=2, readiness_probe=probe), 24, (4, "pause", "web-0"), (12, "resume", "web-0"))
    probes = probes_at(seen, "web-0")
    late = [probe for probe in probes if probe.done_ns - probe.sent_ns > 500 * MS]
    passed = [probe for probe in probes if probe.sent_ns > late[-1].sent_ns]
    (removed_ns,), (returned_ns,) = notes(seen, "web-0", "failed"), notes(seen, "web-0", "passed")
    assert {later.sent_ns - probe.sent_ns for probe, later in pairwise(probes)} == {2 * S}
    assert removed_ns == late[1].sent_ns + 500 * MS
    assert 0 <= returned_ns - passed[2].done_ns <= 100 * MS
    assert not requests_at(seen, "web-0", removed_ns / S, returned_ns / S)
    assert requests_at(seen, "web-0", returned_ns / S)
    assert not changes(seen, "web-0", "down")


def test_a_full_backlog_rejects_a_probe_without_counting_it_as_a_call():
    seen = observed(web(500, threads=1, backlog=0, readiness_probe={"period_s": 1, "failure_threshold": 1}), 10)
    assert any(probe.outcome == "rejected" for probe in probes_at(seen, "web-0"))
    assert notes(seen, "web-0", "failed")
    assert seen.run.state.nodes["rejected"].sum() == sum(call.outcome == "rejected" for call in requests_at(seen, "web"))


def test_a_deploy_waits_for_readiness():
    rollout = {"startup_s": 1, "pre_stop_s": 2, "max_surge": 1, "max_unavailable": 0}
    seen = observed(web(20, instances=2, rollout=rollout, readiness_probe={"initial_delay_s": 3}), 15, (1, "deploy", "web-0"))
    assert seen.metrics["web_deploy_s"] == pytest.approx(2 * (1 + 3 + 0.1))
    assert not requests_at(seen, "web-2", 0, 5)
    assert seen.summary["operations"]["fail"] == 0


def test_overload_causes_a_restart_loop_with_the_kubelets_backoff():
    seen = observed(web(15, 200, liveness_probe={"period_s": 2, "restart_s": 4}), 140)
    kills, starts = changes(seen, "web-0", "down"), changes(seen, "web-0", "up")
    assert [(start - kill) / S for kill, start in zip(kills, starts, strict=False)] == [4, 14, 24, 44]
    for start, kill in zip([0, *starts], kills, strict=False):
        probes = [probe for probe in probes_at(seen, "web-0") if start <= probe.sent_ns < kill]
        has_failed = [probe.outcome != "ok" or probe.done_ns - probe.sent_ns > S for probe in probes]
        assert has_failed[-3:] == [True] * 3
        assert has_failed[-4:-3] != [True]
        assert kill == probes[-1].sent_ns + S


def test_liveness_restarts_a_hung_instance_but_not_a_crashed_one():
    seen = observed(web(20, instances=2, liveness_probe={"period_s": 1}), 20, (1, "pause", "web-0"), (1, "crash", "web-1"))
    assert [node.state for node in seen.run.cluster.of("web")] == ["up", "down"]


def test_a_restart_by_hand_cancels_the_pending_one():
    config = web(20, instances=2, liveness_probe={"period_s": 1, "restart_s": 10})
    seen = observed(config, 20, (1, "pause", "web-0"), (8, "restart", "web-0"))
    assert changes(seen, "web-0", "up") == [8 * S]
