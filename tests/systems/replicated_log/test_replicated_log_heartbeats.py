"""Skipped heartbeats and empty fetches give the same history as sending them all, under one constant network delay."""

import pytest

from simulator.engine.clock import NEVER
from simulator.engine.nemesis import PALETTE
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.systems.replicated_log import elision
from tests.proof import fixed_soak_seeds, seeds
from tests.systems.replicated_log.logs import RESTLESS, SAFE, TRANSACTIONS, changed, scenario

pytestmark = pytest.mark.slow

CONSTANT = {"network": {"delay": {"law": "constant", "delay_ms": 7.3}}}
SPARSE = changed(
    RESTLESS,
    {
        "producers": {"between": {"law": "exponential", "minimum_ms": 0, "mean_ms": 400}},
        "nemesis": {"rate_per_s": 2, "faults": [fault for fault in PALETTE if fault != "crash_at"]},
    },
)
"""Records are rare, so that fetches come back empty. Nothing is skipped while a crash point is armed."""
GROUP = {"consumers": {"protocol": "classic", "session_s": 1, "heartbeat_s": 0.2}, "coordinators": {"first_wait_s": 0.1}}
SETUPS = {"plain": SPARSE, "group": changed(SPARSE, GROUP), "transactions": changed(SPARSE, TRANSACTIONS)}
QUIET = {"topics": SAFE, "producers": {"between": {"law": "constant", "delay_ms": 1130}}}


def history(document, seed, every_heartbeat):
    """Returns (every field after each instant, operations, metrics, number of messages)."""
    playing = prepare(with_config(document, CONSTANT | {"every_heartbeat": every_heartbeat}), seed)
    simulation = playing._simulation
    simulation.recording.next_ns = NEVER  # no samples
    for action in playing.actions:
        simulation.advance(action.at_ns)
        simulation.apply(action)
    simulation.advance(document.duration_ns)
    fields = {(row["at_ns"], row["node"], row["field"]): _comparable(row) for row in simulation.tables()["changes"]}
    operations = sorted(repr([value for key, value in row.items() if key != "id"]) for row in playing.told)
    return fields, operations, simulation.summary()["metrics"], simulation.cluster.sent


def _comparable(row):
    """Records of internal topics hold request numbers, which depend on how many events there have been."""
    if row["field"] != "logs":
        return row["value"]
    return {name: log[-1]._replace(value=None) if len(log) else None for name, log in row._whole.items()}


def differences(document, seed=None):
    """The first changes that differ, and the fraction of messages still sent with elision."""
    sent, skipped = (history(document, seed, every) for every in (True, False))
    found = sorted(key for key in sent[0] | skipped[0] if sent[0].get(key, ...) != skipped[0].get(key, ...))[:3]
    return found or [name for nth, name in ((1, "operations"), (2, "metrics")) if sent[nth] != skipped[nth]], skipped[3] / sent[3]


@pytest.mark.quick_rows("log-high-watermark", "log-isolated-leader", "log-late-write")
@pytest.mark.soak_except("log-last-replica", "log-group-lost-work", "log-high-watermark", "log-isolated-leader", "log-late-write")
@pytest.mark.parametrize(
    "key",
    [
        "log-last-replica",
        "log-first-records",
        "log-high-watermark",
        "log-isolated-leader",
        "log-zombie",
        "log-late-write",
        "log-silent-follower",
        "log-group-lost-work",
    ],
)
def test_elision_preserves_scenario_history(key):
    found, share = differences(builtin()[key])
    assert found == [] and share < 1


@pytest.mark.quick_rows("plain-1 seeds")
@pytest.mark.parametrize("tried", [*seeds(1, 0, first=21), *fixed_soak_seeds(20, first=21, pieces=2)])
@pytest.mark.parametrize("setup", SETUPS)
def test_elision_is_exact_under_faults(setup, tried):
    for seed in tried:
        assert differences(scenario(SETUPS[setup], 5), seed)[0] == [], seed


@pytest.mark.proof_rows("session below heartbeat", "session equals heartbeat")
@pytest.mark.soak_except(
    "session equals heartbeat",
    "short election timeout",
    "one controller",
    "five controllers",
    "lag limit below the fetch wait",
    "slow disks and late starts",
)
@pytest.mark.parametrize(
    "more",
    [
        pytest.param({"brokers": {"heartbeat_s": 1, "session_s": 0.7}}, id="session below heartbeat"),
        pytest.param({"brokers": {"heartbeat_s": 1, "session_s": 1}}, id="session equals heartbeat"),
        pytest.param({"controllers": {"fetch_timeout_s": 0.3}}, id="short election timeout"),
        pytest.param({"controllers": {"count": 1}}, id="one controller"),
        pytest.param({"controllers": {"count": 5}, "clocks": {"skew_ms": 500}}, id="five controllers"),
        pytest.param({"brokers": {"lag_time_max_s": 0.3}}, id="lag limit below the fetch wait"),
        pytest.param({"disk": {"fsync_ms": 30}, "stagger_ms": 700}, id="slow disks and late starts"),
    ],
)
def test_elision_is_exact_at_timeout_boundaries(more):
    faults = [(4.2, "crash", "controller-0"), (5.3, "crash", "broker-1"), (6.1, "restart", "controller-0")]
    assert differences(scenario(changed(QUIET, more), 17, faults))[0] == []


@pytest.mark.parametrize(
    "document",
    [
        pytest.param(
            scenario(QUIET | {"topics": {"partitions": 1}, "producers": {"between": {"law": "constant", "delay_ms": 1025}}}, 4),
            id="fetches",
        ),
        pytest.param(scenario({"producers": {"count": 0}}, 5, [(2, "crash", "controller-0")]), id="controllers"),
    ],
)
def test_comparison_detects_excess_delay_of_elided_messages(document, monkeypatch):
    monkeypatch.setattr(elision, "_typical_and_longest_ms", lambda delay: (delay.delay_ms + 1, delay.delay_ms + 1))
    assert differences(document)[0]
