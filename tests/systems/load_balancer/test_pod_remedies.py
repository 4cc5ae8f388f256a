"""The remedies for the pods of a Deployment. Each removes the dropped requests that it is meant for."""

import pytest

from simulator.studies.fix.balancer.candidates import change_options
from simulator.systems.load_balancer.remedies import list_remedies
from simulator.systems.load_balancer.remedies.base import Scale
from simulator.systems.load_balancer.suspects import list_suspects
from tests.systems.load_balancer.pods import DEPLOY, configure, go, list_failures

pytestmark = pytest.mark.slow

MANIFEST = Scale(product="kubernetes", slowest_ms=5000)


def apply(config, key):
    return change_options(config, next(remedy for remedy in list_remedies(config, MANIFEST) if remedy.key == key).config)


@pytest.mark.parametrize(
    ("key", "rollout", "deployment", "service_ms"),
    [
        ("pre_stop", {"pre_stop_s": 0}, {}, 10),
        ("grace", {"grace_s": 4}, {}, 3800),
        ("readiness_probe", {"deregistration_s": 0}, {"readiness_probe": None}, 10),
        ("no_unavailable", {"max_surge": 0, "max_unavailable": 4}, {}, 10),
        ("no_unavailable", {"recreate": True}, {}, 10),
        ("min_ready", {}, {"endpoints": {"registration_s": 15}}, 10),
    ],
)
def test_a_remedy_ends_the_drops_of_its_cause(key, rollout, deployment, service_ms):
    config = configure(rollout, deployment, service_ms, slots=1000)
    assert list_failures(go(config, DEPLOY, duration_s=120))
    fixed = go(apply(config, key), DEPLOY, duration_s=120)
    assert list_failures(fixed) == {}
    assert None not in fixed.summary()["deployment"]["deploys_s"]


@pytest.mark.parametrize("probe", ["liveness_probe", "startup_probe"])
def test_a_startup_probe_lets_a_stalled_rollout_finish(probe):
    config = configure({"startup_s": 8}, {probe: {"period_s": 2, "failure_threshold": 3}})
    assert go(config, DEPLOY).summary()["deployment"]["deploys_s"] == [None]
    totals = go(apply(config, "startup_probe"), DEPLOY).summary()["deployment"]
    assert (totals["kills"], None in totals["deploys_s"]) == (0, False)


@pytest.mark.parametrize(("before", "after"), [((0, 30), (15, 45)), ((5, 60), (15, 70)), ((60, 10), (60, 62))])
def test_a_longer_sleep_leaves_the_application_its_time_after_sigterm(before, after):
    config = configure({"pre_stop_s": before[0], "grace_s": before[1], "deregistration_s": 10}, {"endpoints": {"throttle_s": 2}})
    rollout = apply(config, "pre_stop").deployment.rollout
    assert (rollout.pre_stop_s, rollout.grace_s) == after


def test_a_safe_manifest_is_offered_only_strategies_and_replicas():
    assert {remedy.kind for remedy in list_remedies(configure(), MANIFEST)} == {"strategy", "servers"}


def test_more_replicas_raise_the_minimum_of_the_autoscaler():
    config = apply(configure(deployment={"autoscaling": {"min_instances": 4, "max_instances": 5}}), "servers_3")
    hpa = config.deployment.autoscaling
    assert (config.servers[0].count, hpa.min_instances, hpa.max_instances) == (7, 7, 7)


def test_every_suspect_of_a_run_with_pods_is_valid():
    config = configure({"pre_stop_s": 0})
    changed = {suspect.key: change_options(config, suspect.config) for suspect in list_suspects(config)}
    assert changed["pre_stop"].deployment.rollout.pre_stop_s == 5
