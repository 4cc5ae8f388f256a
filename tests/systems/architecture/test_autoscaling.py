"""Autoscaling, against the figures of Kubernetes' own tests and documentation, and against a recount from the exported calls."""

from math import ceil

import numpy as np
import pytest
from pydantic import ValidationError

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.replication import Order
from simulator.parts.deployment.options import Autoscaling
from simulator.parts.deployment.scaling_rules import recommendation
from simulator.systems.architecture.facts import ARCHITECTURE
from simulator.systems.architecture.kernel.enums import Phase
from tests.systems.architecture.autoscaled import decisions, web
from tests.systems.architecture.diagrams import ROUGH, at_rate, built, go
from tests.systems.architecture.observed import observed

KUBERNETES = {  # pkg/controller/podautoscaler, TestReplicaCalc<name>: (current, target, measured pods, unready, missing, expected)
    "ScaleUp": (3, 0.3, [0.3, 0.5, 0.7], 0, 0, 5),
    "ScaleUpUnreadyLessScale": (3, 0.3, [0.5, 0.7], 1, 0, 4),
    "ScaleUpUnreadyNoScale": (3, 0.3, [0.4], 2, 0, 3),
    "ScaleUpIgnoresDeletionPods": (2, 0.3, [0.5, 0.7], 0, 0, 4),
    "ScaleDown": (5, 0.5, [0.1, 0.3, 0.5, 0.25, 0.25], 0, 0, 3),
    "ScaleDownIncludeUnreadyPods": (5, 0.5, [0.1, 0.3, 0.5], 2, 0, 2),
    "ScaleDownExcludeUnscheduledPods": (5, 0.5, [0.1], 4, 0, 1),
    "Tolerance": (3, 1.0, [1.01, 1.03, 1.02], 0, 0, 3),
    "SuperfluousMetrics": (4, 1.0, [4.0, 9.5, 3.0, 7.0], 0, 0, 24),
    "MissingMetrics": (4, 1.0, [0.4, 0.095], 0, 2, 3),
    "MissingMetricsNoChangeEq": (2, 1.0, [1.0], 0, 1, 2),
    "MissingMetricsNoChangeGt": (2, 1.0, [1.9], 0, 1, 2),
    "MissingMetricsNoChangeLt": (2, 1.0, [0.6], 0, 1, 2),
    "MissingMetricsUnreadyChange": (3, 0.5, [0.45], 1, 1, 3),
    "MissingMetricsUnreadyScaleUp": (3, 0.5, [2.0], 1, 1, 4),
    "MissingMetricsUnreadyScaleDown": (4, 0.5, [0.1, 0.1], 1, 1, 3),
    "DuringRollingUpdateWithMaxSurge": (2, 0.5, [0.1, 0.1], 0, 1, 2),
}


@pytest.mark.parametrize("name", KUBERNETES)
def test_recommendation_equals_that_of_kubernetes(name):
    current, target, usage, unready, missing, expected = KUBERNETES[name]
    assert recommendation(Autoscaling(target_utilisation=target), current, usage, unready, missing) == expected


def test_scale_up_adds_the_larger_of_four_instances_and_100_percent_per_period():
    assert decisions(1, [500] * 7) == [5, 10, 20, 40, 80, 100, 100]
    assert decisions(1, [500] * 7, sync_s=5.0) == [5, 5, 5, 10, 10, 10, 20]


def test_scale_down_follows_the_highest_recommendation_of_five_minutes():
    assert decisions(8, [6, 4, *[1] * 21], min_instances=2) == [*[8] * 19, 6, 4, 2, 2]


def test_an_initial_number_outside_the_range_is_corrected_at_the_first_sync():
    assert decisions(1, [1], min_instances=9) == [9] and decisions(200, [200]) == [100]


def test_maximum_below_minimum_is_rejected():
    with pytest.raises(ValidationError, match="max_instances"):
        Autoscaling(min_instances=11)


@pytest.mark.proof
@pytest.mark.soak_except("2-0.5")
@pytest.mark.parametrize(("cores", "request_cores"), [(1, None), (2, None), (2, 0.5)])
def test_instances_equal_a_recount_from_the_calls(cores, request_cores):
    """A call's work is the last 20 ms before its response. New instances are measured at the next sync, so the plain formula applies."""
    config = web(40, cores=cores, cpu_request=request_cores, startup_s=0, stabilisation_s=60)
    seen = observed(config, 400, (50, "rate", "", {"factor": 5}), (170, "rate", "", {"factor": 0.5}))
    ends = np.array([call.left_ns / S for call in seen.calls if call.endpoint == "web.get"])
    ready, current, history = (seen.levels("phase")[:, 1:] == Phase.READY).sum(axis=1), 2, [(0, 2)]
    for at in range(15, 380, 15):
        busy_s = np.clip(np.minimum(ends, at) - np.maximum(ends - 0.02, at - 15), 0, None).sum()
        ratio = int(100 * busy_s / 15 / current / (request_cores or cores) + 1e-6) / 50
        history.append((at, current if 0.9 <= ratio <= 1.1 else ceil(current * ratio)))
        highest = max(count for time, count in history if time > at - 60)
        current = min(history[-1][1], max(2 * current, current + 4), 30) if history[-1][1] > current else max(1, min(current, highest))
        assert ready[seen.times.searchsorted(at + 1)] == current, at
    assert ready.max() >= 4 and ready[-1] < ready.max() / 2
    assert seen.summary["operations"]["fail"] == 0, "removed instances drain"


@pytest.mark.proof
def test_a_new_instance_gets_no_call_until_it_has_started():
    seen = observed(web(90, startup_s=22), 60)
    first = min(call.sent_ns for call in seen.calls if call.instance == "web-2") / S
    assert 15 + 22 <= first < 15 + 22.5
    assert seen.metrics["web_peak_instances"] == 4, "starting instances count as idle, so the same load does not add them again"


@pytest.mark.proof
def test_cost_and_utilisation_count_only_instances_that_exist():
    seen = observed(web(90, startup_s=20), 100, warm_up_s=10)
    component, ready_s = seen.summary["parts"][1], 2 * 100 + 2 * 65
    assert component["instances"] == 4
    assert seen.metrics["cost_per_h"] == pytest.approx(3.0 * (2 * 90 + 2 * 85) / 90)
    assert component["utilisation"] == pytest.approx(component["answered"] * 0.02 / ready_s, rel=0.001)
    assert seen.summary["bottleneck_details"]["utilisation"] == pytest.approx(component["utilisation"])


def test_an_experiment_counts_existing_instances_and_skips_faults_of_absent_ones():
    config = built(web(90, startup_s=20)).config
    actions = (Action(S, "crash", "web-9"), Action(2 * S, "restart", "web-9"))
    scalars = ARCHITECTURE.experiments.replicate(config, 1, Order(100 * S, 10 * S, 50, actions)).scalars
    assert scalars["server_hours"] * 3600 == pytest.approx(2 * 90 + 2 * 85)
    assert scalars["utilisation"] == pytest.approx(scalars["ok"] * 0.02 / (2 * 90 + 2 * 65), rel=0.005)


@pytest.mark.proof
def test_live_utilisation_is_that_of_the_ready_instances():
    figures = observed(web(130, startup_s=100), 40).tables["figures"]
    assert figures["utilisation"].reshape(-1, 2)[-1, 1] > 0.99
    figures = observed(web(50, tolerance=1.0), 40).tables["figures"]
    assert figures["utilisation"].reshape(-1, 2)[100:, 1].mean() == pytest.approx(0.5, abs=0.05)


@pytest.mark.proof
def test_overload_is_diagnosed_while_more_instances_are_starting():
    summary = go(built(web(130, startup_s=100)), 60).summary()
    assert not summary["stable"] and summary["stability"].startswith("web is saturated")
    assert summary["bottleneck_details"]["utilisation"] > 0.99


def test_instances_that_are_off_are_no_fault():
    run = go(built(web(10)), 60, (1, "pause", "web-0"), (1.1, "resume", "web-0"))
    assert not run.cells.degraded and run.summary()["served"]
    assert {node["state"] for node in run.keyframe()["nodes"]} == {"up", "off"}


@pytest.mark.proof
@pytest.mark.parametrize("seed", range(3))
def test_nemesis_leaves_absent_instances_alone_and_the_service_recovers(seed):
    config = web(60, at_rate(40), startup_s=3, sync_s=2, metric_window_s=2, stabilisation_s=4, max_instances=8) | {"nemesis": ROUGH}
    config["links"][0]["timeout_ms"] = 500
    seen = observed(config, 100, seed=seed)
    assert seen.metrics["web_scalings"] > 3 and len(seen.tables["actions"]) > 20
    assert [row for row in seen.tables["actions"] if row.get("refused")] == []
    assert not seen.run.cells.degraded
    assert {call.outcome for call in seen.calls if call.sent_ns > 70 * S} == {"ok"}
