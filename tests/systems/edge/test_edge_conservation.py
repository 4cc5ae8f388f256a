"""Every reading, task and firmware update ends in exactly one reported outcome, at any time and under any fault."""

from random import Random

import pytest

from simulator.engine.clock import S
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import with_nemesis
from simulator.systems.edge import losses
from simulator.systems.edge.observer import Observer
from simulator.systems.edge.outcomes import DROP_CAUSES, Leg
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.edge.running import UPDATE, document, drawn, laid, numbers

pytestmark = pytest.mark.slow


def varied(seed):
    """Small queues, every QoS on every hop, and faults in the first 10 s."""
    pick = Random(-seed).choice
    return laid(
        drawn(seed),
        {
            "readings": {"every_s": 0.5, "at_most": 16},
            "cloud": {"readings": pick([True, True, False]), "qos": pick([0, 1, 2])},
            "devices": {"move_every_s": None if seed % 2 else 10},
            "nemesis": {"until_share": 0.4},
            "mqtt": {
                "queue": pick([3, 20, None]),
                "queue_qos_0": pick([False, True]),
                "qos_0_skips_window": pick([False, True]),
                "takeover_cancels_will": pick([False, True]),
            },
            "sites": {"qos": pick([0, 1, 2, 2]), "spool": {"drop": pick(["oldest", "newest", "lowest_priority", "qos_0_then_newest"])}},
        },
    )


def check(found, scenario):
    delivered = found.get("at_cloud", found["arrived"])
    outcomes = [delivered, found["queued"], found["on_link"], found["dropped"], found.get("lost", 0)]
    assert sum(outcomes) == found["made"] and min(outcomes) >= 0
    assert sum(found.get(cause, 0) for cause in DROP_CAUSES) == found["dropped"] >= found.get("alarms_dropped", 0)
    assert found["delivered_share"] == (delivered / found["made"] if found["made"] else None)
    assert sum(found.get(f"tasks_{place}", 0) for place in ("device", "edge", "cloud")) == sum(found["operations"].values())
    if "updated" in found:
        assert found["updated"] + found["installing"] + found["not_updated"] == scenario.options.devices.count
        assert found["broken"] <= found["ever_broken"] <= scenario.options.devices.count


def checked(scenario, seed=None, steps=40):
    """The final summary of a run, after checking conservation at each of `steps` steps."""
    playing = prepare(scenario, seed, keep=False)
    for step in range(1, steps + 1):
        playing.live(scenario.duration_ns * step // steps)
        check(found := numbers(playing.summary()), scenario)
    return found


def check_seed(seed):
    scenario = document(varied(seed), 25, [(*UPDATE[0], {"breaks": seed % 3 / 4})], seed)
    found = checked(scenario)
    assert found["metrics"] == checked(scenario, steps=1)["metrics"], "reading the figures changes none of them"
    if seed % 2:  # every fault is repaired, and no device moves
        assert (found["queued"], found["on_link"]) == (0, 0)
    return found


@pytest.mark.parametrize("some", [*proof_seeds(12), *fixed_soak_seeds(200, pieces=2)])
def test_the_summary_adds_up_at_any_time_under_a_nemesis(some):
    runs = [check_seed(seed) for seed in some]
    seen = {cause for found in runs for cause in (*DROP_CAUSES, "lost") if found.get(cause)}
    assert seen == {*DROP_CAUSES, "lost"}


@pytest.mark.proof_rows("raw-or-means", "update-in-waves")
@pytest.mark.parametrize(
    "key", ["everyday", "bug-to-find", "qos-2-forgot", "roaming", "raw-or-means", "where-tasks-run", "update-in-waves"]
)
def test_built_in_scenarios_add_up_under_a_nemesis(key):
    checked(with_nemesis(builtin()[f"edge-{key}"]), 1)


def test_a_reading_is_not_dropped_while_another_copy_of_it_can_arrive():
    """The site acknowledges a reading and crashes with it; the acknowledgement is lost, so the device sends it again."""
    config = {
        "devices": {"count": 1},
        "sites": {"count": 1},
        "readings": {"every_s": 1, "at_most": 8},
        "mqtt": {"keep_alive_s": 5},
        "reconnect": {"give_up_s": 1},
    }
    for summary_s in (None, 20):
        actions = [
            (3, "cut_uplink", "site-0"),
            (3, "cut", "site-0->device-0"),
            (6, "crash", "site-0"),
            (7, "heal", ""),
            (7, "restart", "site-0"),
        ]
        playing = prepare(document(laid(config, {"sites": {"summary_s": summary_s}}), 60, actions), keep=False)
        playing.live(3 * S)
        acknowledged = numbers(playing.summary())["made"]
        playing.live(60 * S)
        found = numbers(playing.summary())
        lost = acknowledged if summary_s else 0  # they were buffered for aggregation
        assert (found["arrived"], found["dropped"], found["dropped_in_crash"]) == (8 - lost, lost, lost)


@pytest.mark.parametrize(("owner", "name"), [(Leg, "finish"), (Leg, "resolve"), (Observer, "window_lost")])
def test_the_check_catches_an_outcome_that_is_not_recorded(monkeypatch, owner, name):
    monkeypatch.setattr(owner, name, lambda *_: None)
    with pytest.raises(AssertionError):
        for seed in range(1, 60, 2):
            check_seed(seed)


def test_crash_drops_in_memory_readings_immediately(monkeypatch):
    scenario = document({"readings": {"every_s": 1}}, 20, [(5, "cut_uplink", "site-0"), (15, "remove", "site-0")])
    assert checked(scenario)["dropped_in_crash"] == 40
    monkeypatch.setattr(losses, "_write_off", lambda node: None)
    assert checked(scenario)["dropped_in_crash"] == 0
