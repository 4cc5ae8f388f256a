"""What the tiers do with MQTT: local control, the shared value, updates in waves, tasks, and what the region shows."""

import pytest

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.scenarios.play import prepare
from simulator.systems.edge import rollout
from tests.systems.edge.running import AT_ONCE, document, laid, outage, played, summary

QUICK = laid(AT_ONCE, {"devices": {"count": 2}, "sites": {"count": 2}, "mqtt": {"keep_alive_s": 2}, "reconnect": {"give_up_s": 0.5}})


def test_alarms_are_answered_without_any_uplink():
    found = summary(laid(QUICK, {"readings": {"every_s": 1, "alarm_share": 1, "at_most": 20}}), 30, [(0, "isolate", "region-0")])
    assert (found["commands"], found["arrived"]) == (40, 0)


def test_alarms_do_not_wait_for_the_mean():
    found = summary(laid(QUICK, {"readings": {"every_s": 1, "alarm_share": 0.5}, "sites": {"summary_s": 60}}), 30)
    assert found["arrived"] == found["commands"] > 0 and found["queued"] > 0


# The shared value


def apart(winner, first="site-0", second="site-1", more=()):
    """The first sets 18, and later the second 24, while neither can reach the region."""
    actions = [(2, "isolate", "region-0"), *more, (10, "set_value", first, {"value": 18}), (20, "set_value", second, {"value": 24}),
               (30, "heal", "")]
    return laid(QUICK, {"value": {"winner": winner}}), 50, actions


def values(nodes):
    return {tuple(version.value for version in nodes[name].versions) for name in ("site-0", "site-1", "cloud-0")}


def test_a_value_holds_at_its_site_at_once_without_the_uplink():
    config, _duration_s, actions = apart("later_time")
    nodes = played(config, 25, actions[:-1])
    assert (nodes["device-0"].setpoint, nodes["device-1"].setpoint, nodes["cloud-0"].versions) == (18, 24, ())


def test_the_later_time_wins_and_the_other_change_is_lost():
    nodes, found = played(*apart("later_time")), summary(*apart("later_time"))
    assert values(nodes) == {(24,)} and nodes["device-0"].setpoint == 24
    assert (found["changes_lost"], found["views"]) == (1, 1)


def test_a_clock_that_is_minutes_ahead_makes_the_earlier_change_win():
    assert values(played(*apart("later_time", more=[(5, "skew", "site-0", {"ms": 300_000})]))) == {(18,)}


def test_a_clock_that_is_ahead_also_undoes_a_change_that_knew_of_its_own():
    actions = [(1, "skew", "site-0", {"ms": 300_000}), (5, "set_value", "site-0", {"value": 18}),
               (10, "set_value", "site-1", {"value": 24})]
    found = summary(QUICK, 20, actions)
    assert values(played(QUICK, 20, actions)) == {(18,)} and found["changes_lost"] == 1


def test_version_vectors_keep_both_until_somebody_who_knows_both_writes():
    config, duration_s, actions = apart("version_vector")
    assert values(played(config, duration_s, actions)) == {(18, 24)}
    assert summary(config, duration_s, actions)["changes_lost"] == 0
    assert values(played(config, duration_s, [*actions, (45, "set_value", "cloud-0", {"value": 21})])) == {(21,)}


def test_the_cloud_wins_even_against_a_later_change():
    assert values(played(*apart("cloud", first="cloud-0"))) == {(18,)}


# Updates

FLEET = laid(QUICK, {"devices": {"count": 100, "nodes": 4}, "readings": {"at_most": 0}, "updates": {"install_s": 2, "watch_s": 5}})


def firmwares(nodes):
    return sorted(unit.firmware for name, node in nodes.items() if name.startswith("device") for unit in node.batch)


@pytest.mark.parametrize(("count", "updates", "wave_sizes"), [
    (100, {}, [5, 20, 80, 100]), (1, {}, [1]), (10, {"first_share": 0.01, "growth": 2}, [1, 2, 4, 7, 10]), (7, {"first_share": 1}, [7])])
def test_waves_grow_until_they_reach_all(count, updates, wave_sizes):
    assert rollout.wave_sizes(document({"devices": {"count": count}, "updates": updates}, 1).options) == wave_sizes


@pytest.mark.parametrize(("until_s", "updated"), [(5.9, 5), (10.9, 20), (15.9, 80), (25, 100)])
def test_an_update_reaches_wave_after_wave(until_s, updated):
    found = summary(FLEET, until_s, [(1, "roll_out", "cloud-0")])
    assert (found["updated"], found["wills"], found["an_update_is_done"] is not None) == (updated, 0, updated == 100)


@pytest.mark.parametrize(("first_share", "broken"), [(0.05, 5), (1, 100)])
@pytest.mark.parametrize("wills", [True, False])
def test_a_bad_update_breaks_its_first_wave_only_and_is_taken_back(first_share, broken, wills):
    run = laid(FLEET, {"updates": {"first_share": first_share}, "mqtt": {"wills": wills}}), 30, [(1, "roll_out", "cloud-0", {"breaks": 1})]
    nodes = played(*run)
    assert summary(*run)["ever_broken"] == broken
    assert nodes["cloud-0"].rollout.phase == "halted" and firmwares(nodes) == [1] * 100 and nodes["device-0"].broken == 0


@pytest.mark.proof
def test_an_update_waits_for_a_site_that_is_cut_off_and_survives_the_cloud():
    actions = [*outage(0.5, 40), (1, "roll_out", "cloud-0"), (20, "crash", "cloud-0"), (22, "restart", "cloud-0")]
    assert played(FLEET, 39, actions[:1] + actions[2:])["cloud-0"].rollout.wave == 1
    assert firmwares(played(FLEET, 70, actions)) == [2] * 100


# Tasks

WORKING = laid(QUICK, {"readings": {"at_most": 0}, "tasks": {"every_s": 6, "mcycles": 5000, "give_up_s": 2}})


@pytest.mark.proof
def test_measuring_brings_tasks_home_when_the_uplink_fails_and_the_rule_does_not():
    by_rule, measured = (summary(laid(WORKING, {"tasks": {"place": place}}), 600, [(100, "crash", "region-0")]) for place in ("rule",
                                                                                                                              "measured"))
    assert by_rule["operations"]["fail"] > 160
    assert measured["operations"]["fail"] < 20 and measured["tasks_edge"] > 140


def test_a_site_does_one_task_after_the_other():
    found = summary(laid(WORKING, {"devices": {"count": 4, "nodes": 1}, "tasks": {"every_s": 1, "place": "edge", "give_up_s": 1000}}), 100)
    assert found["operations"]["ok"] == pytest.approx(100 * 8000 / 5000, abs=2)


@pytest.mark.parametrize(("tasks", "network"), [({"mcycles": 1e9, "edge_mcycles_s": 1}, {}),
                                                ({"data_kb": 1e7}, {"local": {"rate_kb_s": 0.001}})])
def test_a_task_that_would_take_centuries_is_given_up(tasks, network):
    found = summary(laid(WORKING, {"tasks": {"every_s": 1, "place": "edge", **tasks}, "network": network}), 30)
    assert (found["operations"]["ok"], found["operations"]["fail"]) == (0, 56)


@pytest.mark.parametrize("writer", ["site-0", "cloud-0"])
def test_what_is_done_before_a_node_has_started_takes_effect(writer):
    nodes = played(laid(FLEET, {"stagger_ms": 10}), 5, [(0, "set_value", writer, {"value": 18}), (0, "roll_out", "cloud-0")])
    assert values(nodes) == {(18,)} and firmwares(nodes).count(2) == 5


# What is shown, and what is refused


@pytest.mark.proof
def test_the_region_shows_the_ages_of_a_batch_in_steps_and_of_a_single_device_as_it_is():
    nodes = played({"devices": {"count": 200, "nodes": 2}, "readings": {"every_s": 80}}, 200)
    ages_s = [(200 * S - at_ns) / S for at_ns in nodes["region-0"].heard["device-0"]]
    # The 100 devices of a batch report 0.8 s apart, so their ages span 79.2 s, and each of the 8 steps is rounded to a device.
    even_s = [79.2 * step / 8 for step in range(8, -1, -1)]
    assert [age_s - ages_s[-1] for age_s in ages_s] == pytest.approx(even_s, abs=0.8) and ages_s[-1] <= 11
    (single,) = played({}, 200)["region-0"].heard["device-0"]
    assert 190 * S < single <= 200 * S


@pytest.mark.parametrize(("before", "kind", "target", "params", "message"), [
    ([], "move", "device-0", {"site": 0}, "already"), ([], "move", "device-0", {"site": 2}, "site-2"),
    ([], "mend_uplink", "site-0", {}, "already healthy"),
    ([(1, "cut_uplink", "site-0")], "cut_uplink", "site-0", {}, "already down"),
    ([(1, "roll_out", "cloud-0")], "roll_out", "cloud-0", {}, "still")])
def test_what_would_change_nothing_is_refused(before, kind, target, params, message):
    playing = prepare(document(QUICK, 10, before))
    playing.live(2 * S)
    with pytest.raises(ActionRefused, match=message):
        playing._simulation.apply(Action(2 * S, kind, target, params))
