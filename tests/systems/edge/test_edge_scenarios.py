"""Checks the claims in the built-in scenarios' texts."""

from functools import cache

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from tests.systems.edge.running import numbers


@cache
def lane(key: str, number: int | None = None) -> dict:
    document = builtin()[f"edge-{key}"]
    return _played(document if number is None else with_config(document, document.lanes("en")[number]["config"]))


def _played(document, journal=()) -> dict:
    playing = prepare(document, journal=journal, keep=False)
    playing.rush()
    assert not playing.refused
    return numbers(playing.summary()) | {"nodes": playing._simulation.cluster.nodes}


def test_all_readings_reach_cloud_and_dead_device_will_is_published():
    found = lane("everyday")
    assert found["made"] == found["at_cloud"] and found["commands"] > 0
    assert (found["wills"], round(found["a_will_is_published"], 1), found["nodes"]["cloud-0"].offline) == (1, 56.2, 0)


@pytest.mark.soak
def test_one_hour_uplink_outage():
    small, large, newest = (lane("uplink-hour", number) for number in range(3))
    assert (round(small["full_s"]), small["spool_most"], small["dropped"], round(small["drained_s"])) == (523, 262, 1544, 174)
    assert (large["dropped"], round(large["drained_s"] / 60)) == (0, 20)
    assert newest["age_s"] < small["age_s"] < large["age_s"]


@pytest.mark.soak
def test_only_initial_jitter_ends_reconnect_storm():
    assert [lane("everybody-reconnects", number)["connected"] for number in range(3)] == [200, 200, 1000]
    assert round(lane("everybody-reconnects", 0)["all_are_connected"]) == 60


def test_qos_2_duplicates_only_after_session_loss():
    assert [lane("qos-2-forgot", number)["twice"] for number in range(3)] == [1, 0, 2]
    assert (round(lane("qos-2-forgot", 0)["a_reading_comes_twice"], 1), lane("qos-2-forgot", 0)["breaches"]) == (40.8, [])


@pytest.mark.proof
def test_short_averages_are_fresher_than_raw_data_on_slow_uplink():
    raw, short, long = (lane("raw-or-means", number) for number in range(3))
    assert (round(raw["a_message_is_dropped"]), round(short["uplink_b_s"], -2), round(short["age_s"])) == (130, 800, 4)
    assert long["age_s"] == pytest.approx(raw["age_s"], rel=0.06)


def test_measured_placement_beats_rule_based_and_fixed():
    assert [round(lane("where-tasks-run", number)["task_ms"]) for number in range(4)] == [5000, 675, 1420, 656]


def test_roaming_without_disconnect_triggers_false_will():
    assert [lane("roaming", number)["nodes"]["cloud-0"].offline for number in range(2)] == [1, 0]
    assert round(lane("roaming", 0)["a_will_is_false"], 1) == 113.4


def test_skewed_clock_wins_lww_and_version_vectors_keep_both():
    kept = [[version.value for version in lane("two-sites-one-value", number)["nodes"]["site-1"].versions] for number in range(2)]
    assert kept == [[18], [24, 18]]


@pytest.mark.proof
def test_staged_rollout_spares_most_devices():
    waves, at_once = (lane("update-in-waves", number) for number in range(2))
    assert (waves["ever_broken"], waves["updated"], waves["an_update_is_halted"], waves["an_update_is_done"]) == (5, 200, 60, 290)
    assert (at_once["ever_broken"], at_once["an_update_is_done"]) == (115, 170)


@pytest.mark.soak
def test_ten_thousand_meters_lose_nothing_unless_the_site_crashes():
    found = lane("ten-thousand")
    assert (found["connected"], found["made"], found["arrived"]) == (10_000, 20_000, 20_000)
    assert found["spool_most"] > 1100 and found["drained_s"] < 3
    assert _played(builtin()["edge-ten-thousand"], [Action(5400 * S, "crash", "site-3")])["dropped"] > 900


def test_ten_lost_readings_violate_at_least_once():
    found = lane("bug-to-find")
    assert (found["made"] - found["arrived"], found["lost"], found["dropped"], found["queued"]) == (10, 10, 0, 0)
    assert [(breach["property"], breach["values"]["count"]) for breach in found["breaches"]] == [("at_least_once", 10)]
