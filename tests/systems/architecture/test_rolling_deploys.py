"""Rolling deploys: the limits of a Kubernetes Deployment, the duration, and the number of failed calls, each against a formula."""

from math import ceil, sqrt

import pytest
from pydantic import ValidationError

from simulator.engine.action import ActionRefused
from simulator.engine.clock import S
from simulator.parts.deployment.options import Rollout
from simulator.systems.architecture.kernel.enums import Phase
from tests.systems.architecture.diagrams import built, clients, constant, go, link, service, shop
from tests.systems.architecture.observed import observed

pytestmark = pytest.mark.slow

DEPLOY = (2, "deploy", "web-0")
ONE_BY_ONE = {"max_surge": 1, "max_unavailable": 0}


def web(instances, rate_per_s=100, ms=10, **rollout):
    return {
        "parts": [
            clients(rate_per_s),
            service("web", constant(ms), instances=instances, cores=100, rollout={"startup_s": 3, "pre_stop_s": 2, **rollout}),
        ],
        "links": [link("clients", "web")],
    }


@pytest.mark.proof
@pytest.mark.soak_except("10-options0-3-2", "3-options2-0-1")
@pytest.mark.parametrize(
    ("instances", "options", "surge", "unavailable"),
    [
        (10, {}, 3, 2),
        (1, {}, 1, 0),
        (3, {"max_surge": 0}, 0, 1),
        (4, ONE_BY_ONE, 1, 0),
        (6, {"max_surge": 6, "max_unavailable": 0}, 6, 0),
        (7, {"max_surge": 0, "max_unavailable": 2}, 0, 2),
        (10, {"max_surge": 2, "max_unavailable": 1, "pre_stop_s": 25}, 2, 1),
    ],
)
def test_deploy_uses_its_limits_without_exceeding_them(instances, options, surge, unavailable):
    seen = observed(web(instances, **options), 50, DEPLOY)
    ready, starting = ((seen.levels("phase")[:, 1:] == phase).sum(axis=1) for phase in (Phase.READY, Phase.STARTING))
    assert (ready.min(), (ready + starting).max()) == (instances - unavailable, instances + surge)
    assert seen.metrics["web_deploy_s"] == 3 * ceil(instances / (surge + unavailable))
    assert seen.summary["operations"]["fail"] == 0 and seen.summary["parts"][1]["instances"] == ready[-1] == instances
    assert sum(row["state"] == "off" for row in seen.tables["health"]) == instances


@pytest.mark.parametrize("pre_stop_s", [0, 0.5, 1.5, 2])
def test_calls_are_refused_from_the_end_of_pre_stop_until_callers_know(pre_stop_s):
    """During each of the 4 replacements, callers spread their calls over 5 instances."""
    summary = go(built(web(4, 1000, deregistration_s=1.5, pre_stop_s=pre_stop_s, **ONE_BY_ONE)), 20, DEPLOY).summary()
    expected = 4 * 1000 / 5 * max(0, 1.5 - pre_stop_s)
    assert summary["outcomes"].keys() <= {"refused"}
    assert abs(summary["operations"]["fail"] - expected) <= 4 * sqrt(expected / 5)  # every fifth call of a Poisson process


@pytest.mark.parametrize("grace_s", [0, 0.6, 2.4, 3.01])
def test_calls_that_outlast_the_grace_period_fail(grace_s):
    """By Little's law an instance has rate x time calls; those that began within (time - grace) before the shutdown do not finish.

    The kubelet leaves at least 2 s, unless the grace period is 0.
    """
    config = web(4, 100, ms=3000, deregistration_s=0, pre_stop_s=0, grace_s=grace_s, **ONE_BY_ONE)
    summary, expected = go(built(config), 30, DEPLOY).summary(), 4 * 100 / 4 * max(0, 3 - (grace_s and max(2, grace_s)))
    assert summary["outcomes"].keys() <= {"crashed"}
    assert abs(summary["operations"]["fail"] - expected) <= 4 * sqrt(expected / 4)


@pytest.mark.proof
def test_layer_4_connections_move_when_their_instance_shuts_down():
    config = web(3)
    config["parts"][:1] = [clients(100, people=20), {"kind": "balancer", "target": "web", "connection_s": 1000}]
    config["parts"][2]["endpoints"][0]["steps"].append({"do": "pause", "time": constant(500)})
    seen = observed(config | {"links": []}, 30, DEPLOY)
    assert seen.summary["operations"]["fail"] == 0 and seen.summary["parts"][2]["instances"] == 3


@pytest.mark.proof
def test_a_second_deploy_replaces_a_slow_version_before_that_is_complete():
    seen = observed(web(4, **ONE_BY_ONE), 40, (2, "deploy", "web-0", {"factor": 3}), (9, "deploy", "web-0"))
    times = [(call.sent_ns / S, round((call.left_ns - call.began_ns) / 1e6)) for call in seen.calls if call.endpoint == "web.get"]
    assert [{ms for at, ms in times if start < at < end} for start, end in ((0, 5), (5, 9), (25, 40))] == [{10}, {10, 30}, {10}]
    assert seen.metrics["web_deploy_s"] == 12


@pytest.mark.proof
def test_a_slowdown_applies_to_an_instance_that_starts_later_and_multiplies_that_of_its_version():
    seen = observed(web(1), 10, (1, "slower", "web-1", {"factor": 2}), (2, "deploy", "web-0", {"factor": 3}))
    times = {(call.instance, round((call.left_ns - call.began_ns) / 1e6)) for call in seen.calls if call.endpoint == "web.get"}
    assert times == {("web-0", 10), ("web-1", 60)}


@pytest.mark.proof
def test_a_crashed_instance_is_replaced_first_and_is_then_no_fault():
    seen = observed(web(4, **ONE_BY_ONE), 30, (1, "crash", "web-1"), DEPLOY)
    assert next(row["node"] for row in seen.tables["health"] if row["state"] == "off") == "web-1"
    assert seen.metrics["web_deploy_s"] == 12 and not seen.run.cells.degraded


def test_no_instance_starts_in_a_failed_zone():
    config = web(4, **ONE_BY_ONE) | {"zones": {"count": 2}}
    run = go(built(config), 30, (1, "zone_fails", "", {"zone": 1}), DEPLOY)
    assert [node["id"] for node in run.keyframe()["nodes"][1:] if node["state"] == "up"] == ["web-1", "web-3", "web-5", "web-7"]
    go(run, 31, (30, "zone_returns", "", {"zone": 1}))
    assert not run.cluster.failed_zones


@pytest.mark.proof
def test_sagas_of_a_killed_instance_are_finished_by_another():
    """With a surge of all instances, no old name is reused, which would also restart its sagas."""
    config = shop()
    config["parts"][4]["rollout"] = {"max_surge": 2, "startup_s": 2, "grace_s": 0, "deregistration_s": 0}
    config["parts"][6]["endpoints"][0]["steps"].append({"do": "pause", "time": constant(250)})
    seen = observed(config, 30, (0, "rate", "", {"factor": 4}), (3, "deploy", "orders-0"), (10, "rate", "", {"factor": 0}))
    moved = [call for call in seen.calls if call.instance in ("orders-2", "orders-3") and call.sent_ns < 5 * S]
    assert moved and not len(seen.run.unfinished("calls"))
    assert seen.summary["breaches"] == [] and "all_or_nothing" in seen.summary["promises"]


@pytest.mark.proof
@pytest.mark.parametrize(
    ("ms", "options", "stopped_s"),
    [(10, {"pre_stop_s": 20}, 20), (4000, {"pre_stop_s": 1}, 5), (4000, {"pre_stop_s": 1, "grace_s": 3}, 3)],
    ids=["preStop", "draining", "grace period"],
)
def test_recreate_starts_new_instances_when_the_last_old_one_has_exited(ms, options, stopped_s):
    seen = observed(web(3, 50, ms, recreate=True, max_surge=0, max_unavailable=0, startup_s=30, **options), 60, DEPLOY)
    assert seen.metrics["web_deploy_s"] == pytest.approx(stopped_s + 30, abs=0.11)
    starting, draining = ((seen.levels("phase")[:, 1:] == phase).sum(axis=1) for phase in (Phase.STARTING, Phase.DRAINING))
    assert starting.max() == draining.max() == 3 and not (starting * draining).any()
    assert seen.summary["operations"]["fail"] == pytest.approx(50 * (stopped_s + 29), rel=0.2)


@pytest.mark.proof
def test_an_instance_gets_calls_when_ready_but_the_deploy_waits_for_the_minimum_ready_time():
    seen = observed(web(3, 20, min_ready_s=60, **ONE_BY_ONE), 200, DEPLOY)
    assert seen.metrics["web_deploy_s"] == 3 * (3 + 60)
    assert 5 <= min(call.sent_ns for call in seen.calls if call.instance == "web-3") / S < 6
    ready = (seen.levels("phase")[:, 1:] == Phase.READY).sum(axis=1)
    assert [ready[seen.times.searchsorted(at)] for at in (3, 6, 63, 66, 69, 195)] == [3, 4, 4, 3, 4, 3]


def test_deploy_needs_the_option():
    with pytest.raises(ActionRefused, match="web cannot be deployed"):
        go(built({"parts": [clients(1), service("web")]}), 5, DEPLOY)
    with pytest.raises(ValidationError, match="cannot both be 0"):
        Rollout(max_surge=0, max_unavailable=0)
