"""The pods of a Deployment behind a load balancer. The expected drops follow from the exposure time and the share of the traffic."""

from math import ceil, sqrt

import pytest
from pydantic import ValidationError

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.deployment.timing import find_rollout_s
from tests.systems.load_balancer.pods import DEPLOY, PODS, RATE, configure, go, list_failures

pytestmark = pytest.mark.slow

SCALE_IN = Action(5 * S, "scale", "", {"change": -1})


def test_a_rollout_with_enough_pre_stop_replaces_every_pod_and_drops_nothing():
    run = go(configure(), DEPLOY)
    pods = [(server["version"], server["pod"], server["state"]) for server in run.keyframe()["servers"]]
    assert pods == [(0, "gone", "removed")] * PODS + [(1, "ready", "up")] * PODS
    assert list_failures(run) == {}
    assert run.summary()["deployment"]["deploys_s"] == [PODS * 3]


@pytest.mark.parametrize("pre_stop_s", [0, 0.5, 1.5])
def test_a_pod_refuses_its_share_from_sigterm_until_its_removal_has_propagated(pre_stop_s):
    failures = list_failures(go(configure({"pre_stop_s": pre_stop_s}), SCALE_IN))
    assert failures == {"refused": pytest.approx(RATE / PODS * (2 - pre_stop_s), abs=1)}


def test_a_grace_period_cuts_the_pre_stop_hook_short():
    failures = list_failures(go(configure({"pre_stop_s": 10, "grace_s": 1}), SCALE_IN))
    assert failures == {"refused": pytest.approx(RATE / PODS, abs=1)}


def test_a_pod_without_a_readiness_probe_gets_requests_before_it_listens():
    config = configure({"deregistration_s": 0}, {"readiness_probe": None})
    run = go(config, Action(5 * S, "scale", "", {"change": 1}))
    early = run.summary()["deployment"]["early_failures"]
    assert list_failures(run) == {"refused": early}
    assert early == pytest.approx(RATE / (PODS + 1) * 2.5, abs=1)


def test_a_slow_propagation_hides_a_missing_probe_and_a_fast_one_does_not():
    config = configure({"deregistration_s": 3, "pre_stop_s": 4}, {"readiness_probe": None})
    assert list_failures(go(config, DEPLOY)) == {}
    assert list_failures(go(config, Action(5 * S, "deploy", "", {"propagation_share": 0}))).keys() == {"refused"}


@pytest.mark.parametrize(("on_sigterm", "grace_s", "lost_s"), [("finish", 30, 0), ("exit", 30, 4), ("finish", 3, 1), ("serve", 3, 1)])
def test_requests_in_flight_fail_when_the_process_ends(on_sigterm, grace_s, lost_s):
    config = configure({"deregistration_s": 0, "pre_stop_s": 0, "grace_s": grace_s}, {"on_sigterm": on_sigterm}, 4000, 1000)
    failures = list_failures(go(config, SCALE_IN))
    assert failures == ({"crashed": pytest.approx(RATE / PODS * lost_s, abs=1)} if lost_s else {})


@pytest.mark.parametrize(("pre_stop_s", "limit_s", "lost_s"), [(0, 1, 3), (30, 1, 3), (30, 5, 0)])
def test_requests_that_outlast_the_front_ends_drain_timeout_fail(pre_stop_s, limit_s, lost_s):
    config = configure({"deregistration_s": 0, "pre_stop_s": pre_stop_s}, (), 4000, 1000, drain_limit_ms=1000 * limit_s)
    run = go(config, SCALE_IN)
    cut_off = run.summary()["deployment"]["failed_attempts"]["cut_off"]
    assert cut_off == sum(list_failures(run).values()) == pytest.approx(RATE / PODS * lost_s, abs=1)


def test_a_throttle_holds_back_the_removal_that_follows_an_addition():
    config = configure({"deregistration_s": 0, "pre_stop_s": 0, "startup_s": 4.5}, {"endpoints": {"throttle_s": 2}})
    assert list_failures(go(config, DEPLOY)) == {"refused": pytest.approx(PODS * 2 * RATE / (PODS + 1), abs=PODS)}
    assert list_failures(go(config, SCALE_IN)) == {}
    two_pods = Action(5 * S, "scale", "", {"change": -2})
    assert list_failures(go(config, two_pods)) == {"refused": pytest.approx(2 * RATE / (PODS - 1), abs=1)}


def test_polling_delays_an_update_by_less_than_its_interval():
    config = configure({"deregistration_s": 0, "pre_stop_s": 0}, {"endpoints": {"poll_s": 1}})
    assert 0 < list_failures(go(config, SCALE_IN))["refused"] <= RATE / PODS


def test_recreate_has_no_endpoint_until_the_new_pods_are_ready():
    rollout = {"recreate": True, "deregistration_s": 0}
    assert list_failures(go(configure(rollout), DEPLOY)) == {"no_server": pytest.approx(RATE * (3 + 3), abs=RATE / 5)}
    fallback = configure(rollout, {"endpoints": {"uses_terminating": True}})
    assert sum(list_failures(go(fallback, DEPLOY)).values()) == pytest.approx(RATE * 3, abs=RATE / 5)


@pytest.mark.parametrize("has_gate", [False, True])
def test_only_a_readiness_gate_keeps_a_rollout_from_outrunning_the_registration(has_gate):
    config = configure(deployment={"endpoints": {"registration_s": 15, "readiness_gate": has_gate}})
    run = go(config, DEPLOY, duration_s=100)
    assert list_failures(run) == ({} if has_gate else {"no_server": pytest.approx(RATE * (15 - 3 * (PODS - 1)), abs=2)})
    assert run.summary()["deployment"]["deploys_s"] == [PODS * (3 + has_gate * (2 + 15))]


@pytest.mark.parametrize(("kind", "is_lossy"), [("ideal", False), ("layer_4", True)])
def test_kept_connections_stay_with_a_terminating_pod(kind, is_lossy):
    clients = {"balancers": {"kind": {"name": kind}}, "sources": {"population": 20}}
    exits = go(configure(deployment={"on_sigterm": "exit"}, service_ms=500, **clients), DEPLOY)
    assert list_failures(exits).keys() == ({"crashed"} if is_lossy else set())
    assert list_failures(go(configure(service_ms=500, **clients), DEPLOY)) == {}


def test_a_retry_on_another_pod_hides_a_refusal():
    config = configure({"pre_stop_s": 0}, retries={"retries": 1, "target": "untried", "backoff_ms": 0})
    run = go(config, SCALE_IN)
    assert list_failures(run) == {}
    assert run.summary()["deployment"]["failed_attempts"] == {"early": 0, "stopped": run.cells["retries"], "killed": 0, "cut_off": 0}
    assert run.cells["retries"] > 0


def test_the_first_liveness_probe_comes_one_period_after_the_start():
    liveness = {"liveness_probe": {"period_s": 5, "failure_threshold": 2}}
    kills = [go(configure({"startup_s": startup_s}, liveness), DEPLOY).summary()["deployment"]["kills"] for startup_s in (9, 11)]
    assert kills[0] == 0 < kills[1]


def test_readiness_is_probed_at_the_first_two_relists_and_then_in_every_period():
    def measure_step_s(startup_s):
        config = configure({"startup_s": startup_s}, {"readiness_probe": {"period_s": 10}, "relist_s": 1})
        return go(config, DEPLOY).summary()["deployment"]["deploys_s"][0] / PODS

    assert [ceil(measure_step_s(startup_s)) for startup_s in (0, 0.9999, 3)] == [1, 2, 12]


def test_the_minimum_ready_time_slows_every_step():
    assert go(configure({"min_ready_s": 4}), DEPLOY).summary()["deployment"]["deploys_s"] == [PODS * (3 + 4)]


def test_a_liveness_probe_that_cannot_wait_for_the_start_stalls_the_rollout_unless_there_is_a_startup_probe():
    slow, liveness = {"startup_s": 7.5}, {"liveness_probe": {"period_s": 1}}
    stalled = go(configure(slow, liveness), DEPLOY).summary()["deployment"]
    assert stalled["deploys_s"] == [None] and stalled["kills"] == 4  # each runs for 6 s, after a backoff of 0, 0, 10 and 20 s
    startup = {"startup_probe": {"period_s": 1, "failure_threshold": 30}}
    patient = go(configure(slow, liveness | startup), DEPLOY).summary()["deployment"]
    assert (patient["deploys_s"], patient["kills"]) == ([PODS * 8], 0)


@pytest.mark.parametrize("queues", [True, False])
def test_a_spike_restarts_pods_only_if_their_liveness_probe_queues(queues):
    probes = {"readiness_probe": None, "liveness_probe": {"period_s": 2, "queues": queues}}
    run = go(configure(deployment=probes, slots=1), Action(5 * S, "rate", "", {"factor": 3}), Action(25 * S, "rate", "", {"factor": 1}))
    assert (run.summary()["deployment"]["kills"] >= PODS) == queues
    assert bool(list_failures(run)) == queues


@pytest.mark.parametrize(("probe_grace_s", "exit_s"), [(None, 30), (10, 10)])
def test_a_hung_container_is_killed_after_the_grace_period_of_its_probe_or_else_of_its_pod(probe_grace_s, exit_s):
    config = configure(deployment={"liveness_probe": {"period_s": 1, "failure_threshold": 1, "grace_s": probe_grace_s}})
    ends_s = (5 + exit_s, 5 + exit_s + 2)  # the probe needs up to a period and its timeout to fail
    runs = [go(config, Action(5 * S, "pause", "server-0"), duration_s=end_s) for end_s in ends_s]
    assert [run.summary()["deployment"]["kills"] for run in runs] == [0, 1]


def test_the_kubelet_restarts_a_crashed_container():
    run = go(configure({"deregistration_s": 1}), Action(5 * S, "crash", "server-0"))
    assert list_failures(run)["refused"] == pytest.approx(RATE / PODS, abs=2)
    assert [server["pod"] for server in run.keyframe()["servers"]] == ["ready"] * PODS


def test_the_autoscaler_brings_utilisation_to_its_target():
    hpa = {"min_instances": 1, "max_instances": 20, "target_utilisation": 0.25}
    run = go(configure(deployment={"autoscaling": hpa}, slots=1), duration_s=120)
    assert run.deployment.desired == RATE * 0.01 / 0.25
    assert list_failures(run) == {}


@pytest.mark.parametrize("rollout", [{}, {"recreate": True}, {"max_surge": 0, "max_unavailable": 2, "min_ready_s": 3}])
@pytest.mark.parametrize("endpoints", [{}, {"throttle_s": 2, "poll_s": 1, "registration_s": 6, "readiness_gate": True}])
def test_a_rollout_is_over_within_its_estimated_time(rollout, endpoints):
    config = configure(rollout, {"endpoints": endpoints, "relist_s": 1, "startup_probe": {"period_s": 2}})
    run = go(config, DEPLOY, duration_s=6 + int(find_rollout_s(config.deployment, PODS, slowest_s=0.2)))
    servers = run.keyframe()["servers"]
    assert [server["state"] for server in servers] == ["removed"] * PODS + ["up"] * PODS
    assert not any(server["known_down"] for server in servers[PODS:])


def test_random_traffic_loses_what_the_exposure_predicts():
    config = configure({"pre_stop_s": 0}, arrivals={"law": "poisson", "rate_per_s": RATE}, strategy={"name": "random"})
    expected = PODS * 2 * RATE / PODS  # an old pod is dropped from the endpoints together with the addition of a new one
    assert abs(list_failures(go(config, DEPLOY))["refused"] - expected) <= 4 * sqrt(expected)


def test_actions_apply_either_to_pods_or_to_servers():
    with pytest.raises(ActionRefused):
        go(configure(), Action(S, "drain", "server-0"))
    with pytest.raises(ActionRefused):
        go(Config(), DEPLOY)
    kinds = [{kind for kind, _target, _reason in go(config, duration_s=1).actions()} for config in (configure(), Config())]
    assert kinds[0] - kinds[1] == {"deploy", "scale"}


@pytest.mark.parametrize("options", [{"servers": [{}, {}]}, {"servers": [{"count": 301}]}, {"health": {"on": True}}])
def test_options_that_conflict_with_a_deployment_are_refused(options):
    with pytest.raises(ValidationError):
        configure(**options)
