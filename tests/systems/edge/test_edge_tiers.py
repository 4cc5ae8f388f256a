"""Features that the tiers build on MQTT: local control, the shared value, staged rollouts, tasks and the region's reports."""

import pytest

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.scenarios.play import prepare
from simulator.systems.edge import rollout
from tests.systems.edge.running import AT_ONCE, document, laid, outage, played, summary

pytestmark = pytest.mark.slow

QUICK = laid(AT_ONCE, {"devices": {"count": 2}, "sites": {"count": 2}, "mqtt": {"keep_alive_s": 2}, "reconnect": {"give_up_s": 0.5}})


def test_alarms_are_handled_without_uplink():
    found = summary(laid(QUICK, {"readings": {"every_s": 1, "alarm_share": 1, "at_most": 20}}), 30, [(0, "isolate", "region-0")])
    assert (found["commands"], found["arrived"]) == (40, 0)


def test_alarms_bypass_aggregation():
    found = summary(laid(QUICK, {"readings": {"every_s": 1, "alarm_share": 0.5}, "sites": {"summary_s": 60}}), 30)
    assert found["arrived"] == found["commands"] > 0 and found["queued"] > 0


# The shared value


def apart(winner, first="site-0", second="site-1", more=()):
    """The first sets 18, and later the second 24, while neither can reach the region."""
    actions = [
        (2, "isolate", "region-0"),
        *more,
        (10, "set_value", first, {"value": 18}),
        (20, "set_value", second, {"value": 24}),
        (30, "heal", ""),
    ]
    return laid(QUICK, {"value": {"winner": winner}}), 50, actions


def values(nodes):
    return {tuple(version.value for version in nodes[name].versions) for name in ("site-0", "site-1", "cloud-0")}


def test_write_applies_locally_without_uplink():
    config, _duration_s, actions = apart("later_time")
    nodes = played(config, 25, actions[:-1])
    assert (nodes["device-0"].setpoint, nodes["device-1"].setpoint, nodes["cloud-0"].versions) == (18, 24, ())


def test_last_write_wins_loses_concurrent_write():
    nodes, found = played(*apart("later_time")), summary(*apart("later_time"))
    assert values(nodes) == {(24,)} and nodes["device-0"].setpoint == 24
    assert (found["changes_lost"], found["views"]) == (1, 1)


def test_clock_skew_makes_earlier_write_win():
    assert values(played(*apart("later_time", more=[(5, "skew", "site-0", {"ms": 300_000})]))) == {(18,)}


def test_clock_skew_discards_causally_later_write():
    actions = [
        (1, "skew", "site-0", {"ms": 300_000}),
        (5, "set_value", "site-0", {"value": 18}),
        (10, "set_value", "site-1", {"value": 24}),
    ]
    found = summary(QUICK, 20, actions)
    assert values(played(QUICK, 20, actions)) == {(18,)} and found["changes_lost"] == 1


def test_version_vectors_keep_siblings_until_superseded():
    config, duration_s, actions = apart("version_vector")
    assert values(played(config, duration_s, actions)) == {(18, 24)}
    assert summary(config, duration_s, actions)["changes_lost"] == 0
    assert values(played(config, duration_s, [*actions, (45, "set_value", "cloud-0", {"value": 21})])) == {(21,)}


def test_with_summed_vectors_two_writes_beat_a_later_concurrent_one():
    writes = [
        (at_s, "set_value", site, {"value": value}) for at_s, site, value in ((2, "site-1", 17), (3, "site-1", 18), (4, "site-0", 24))
    ]
    config = laid(QUICK, {"value": {"winner": "version_vector"}, "faulty": "vectors_are_summed"})
    playing = prepare(document(config, 15, [(1, "isolate", "region-0"), *writes, (5, "heal", "")]), keep=False)
    playing.rush()
    assert values(playing._simulation.cluster.nodes) == {(18,)}


def test_the_cloud_wins_even_against_a_later_change():
    assert values(played(*apart("cloud", first="cloud-0"))) == {(18,)}


# Updates

FLEET = laid(QUICK, {"devices": {"count": 100, "nodes": 4}, "readings": {"at_most": 0}, "updates": {"install_s": 2, "watch_s": 5}})


def firmwares(nodes):
    return sorted(unit.firmware for name, node in nodes.items() if name.startswith("device") for unit in node.batch)


@pytest.mark.parametrize(
    ("count", "updates", "wave_sizes"),
    [(100, {}, [5, 20, 80, 100]), (1, {}, [1]), (10, {"first_share": 0.01, "growth": 2}, [1, 2, 4, 7, 10]), (7, {"first_share": 1}, [7])],
)
def test_waves_grow_to_cover_all_devices(count, updates, wave_sizes):
    assert rollout.wave_sizes(document({"devices": {"count": count}, "updates": updates}, 1).options) == wave_sizes


@pytest.mark.parametrize(("until_s", "updated"), [(5.9, 5), (10.9, 20), (15.9, 80), (25, 100)])
def test_rollout_proceeds_wave_by_wave(until_s, updated):
    found = summary(FLEET, until_s, [(1, "roll_out", "cloud-0")])
    assert (found["updated"], found["wills"], found["an_update_is_done"] is not None) == (updated, 0, updated == 100)


@pytest.mark.proof_rows("True-1-100")
@pytest.mark.parametrize(("first_share", "broken"), [(0.05, 5), (1, 100)])
@pytest.mark.parametrize("wills", [True, False])
def test_bad_update_breaks_only_first_wave_and_is_rolled_back(first_share, broken, wills):
    run = laid(FLEET, {"updates": {"first_share": first_share}, "mqtt": {"wills": wills}}), 30, [(1, "roll_out", "cloud-0", {"breaks": 1})]
    nodes = played(*run)
    assert summary(*run)["ever_broken"] == broken
    assert nodes["cloud-0"].rollout.phase == "halted" and firmwares(nodes) == [1] * 100 and nodes["device-0"].broken == 0


def test_good_update_breaks_no_device():
    config = laid(FLEET, {"devices": {"count": 2, "nodes": 1}, "updates": {"first_share": 1}})
    found = summary(config, 6, [(1, "roll_out", "cloud-0")])
    assert (found["updated"], found["broken"], found["ever_broken"]) == (2, 0, 0)


def test_rollout_waits_for_partitioned_site_and_survives_cloud_crash():
    actions = [*outage(0.5, 40), (1, "roll_out", "cloud-0"), (20, "crash", "cloud-0"), (22, "restart", "cloud-0")]
    assert played(FLEET, 39, actions[:1] + actions[2:])["cloud-0"].rollout.wave == 1
    assert firmwares(played(FLEET, 70, actions)) == [2] * 100


# Tasks

WORKING = laid(QUICK, {"readings": {"at_most": 0}, "tasks": {"every_s": 6, "mcycles": 5000, "give_up_s": 2}})


def test_measured_placement_falls_back_to_edge_unlike_rule_based():
    by_rule, measured = (
        summary(laid(WORKING, {"tasks": {"place": place}}), 600, [(100, "crash", "region-0")]) for place in ("rule", "measured")
    )
    assert by_rule["operations"]["fail"] > 160
    assert measured["operations"]["fail"] < 20 and measured["tasks_edge"] > 140


def test_site_runs_tasks_sequentially():
    found = summary(laid(WORKING, {"devices": {"count": 4, "nodes": 1}, "tasks": {"every_s": 1, "place": "edge", "give_up_s": 1000}}), 100)
    assert found["operations"]["ok"] == pytest.approx(100 * 8000 / 5000, abs=2)


@pytest.mark.parametrize(
    ("tasks", "network"), [({"mcycles": 1e9, "edge_mcycles_s": 1}, {}), ({"data_kb": 1e7}, {"local": {"rate_kb_s": 0.001}})]
)
def test_extremely_long_task_times_out(tasks, network):
    found = summary(laid(WORKING, {"tasks": {"every_s": 1, "place": "edge", **tasks}, "network": network}), 30)
    assert (found["operations"]["ok"], found["operations"]["fail"]) == (0, 56)


@pytest.mark.parametrize("writer", ["site-0", "cloud-0"])
def test_action_before_node_start_takes_effect(writer):
    nodes = played(laid(FLEET, {"stagger_ms": 10}), 5, [(0, "set_value", writer, {"value": 18}), (0, "roll_out", "cloud-0")])
    assert values(nodes) == {(18,)} and firmwares(nodes).count(2) == 5


# Reported state and rejected actions


def test_region_reports_age_quantiles_for_batch_and_exact_age_for_device():
    nodes = played({"devices": {"count": 200, "nodes": 2}, "readings": {"every_s": 80}}, 200)
    ages_s = [(200 * S - at_ns) / S for at_ns in nodes["region-0"].heard["device-0"]]
    # The 100 devices of a batch report 0.8 s apart, so their ages span 79.2 s, and each of the 8 steps is rounded to a device.
    even_s = [79.2 * step / 8 for step in range(8, -1, -1)]
    assert [age_s - ages_s[-1] for age_s in ages_s] == pytest.approx(even_s, abs=0.8) and ages_s[-1] <= 11
    (single,) = played({}, 200)["region-0"].heard["device-0"]
    assert 190 * S < single <= 200 * S


@pytest.mark.parametrize(
    ("before", "kind", "target", "params", "message"),
    [
        ([], "move", "device-0", {"site": 0}, "already"),
        ([], "move", "device-0", {"site": 2}, "site-2"),
        ([], "mend_uplink", "site-0", {}, "already healthy"),
        ([(1, "cut_uplink", "site-0")], "cut_uplink", "site-0", {}, "already down"),
        ([(1, "roll_out", "cloud-0")], "roll_out", "cloud-0", {}, "still"),
    ],
)
def test_no_op_action_is_rejected(before, kind, target, params, message):
    playing = prepare(document(QUICK, 10, before))
    playing.live(2 * S)
    with pytest.raises(ActionRefused, match=message):
        playing._simulation.apply(Action(2 * S, kind, target, params))
