"""Each way to lose a reading, each protective option against its fault, and the extremes of limits.

QoS, spools, wills, reconnect storms and rollouts have more such pairs in test_edge_mqtt.py, test_edge_numbers.py and test_edge_tiers.py.
"""

import pytest

from simulator.systems.edge.mqtt.spool import QueueEntry, Spool
from simulator.systems.edge.outcomes import DROP_CAUSES
from simulator.systems.edge.payloads import Message
from tests.systems.edge.running import AT_ONCE, ONE, document, laid, outage, packets, played, summary

pytestmark = pytest.mark.slow

THIRTY = laid(
    ONE, AT_ONCE, {"readings": {"every_s": 1, "at_most": 30}, "mqtt": {"keep_alive_s": 2, "wills": False}, "reconnect": {"give_up_s": 0.5}}
)
"""Readings at 0.3 s, 1.3 s, ... 29.3 s."""
TO_CLOUD = {"cloud": {"readings": True}}
NO_DEVICE, NO_UPLINK = [(0, "isolate", "device-0"), (35, "heal", "")], outage(0, 35)
NO_CLOUD = [(0.2, "isolate", "cloud-0"), (35, "heal", "")]


def restart(node):
    return [(31, "crash", node), (32, "restart", node)]


def losses(config, actions):
    found = summary(laid(THIRTY, config), 45, sorted(actions))
    assert found["delivered_share"] == pytest.approx(1 - (found["dropped"] + found.get("lost", 0)) / 30)
    return {cause: found[cause] for cause in (*DROP_CAUSES, "lost") if found.get(cause)}


@pytest.mark.parametrize(
    ("config", "actions", "lost", "remedy"),
    [
        ({"devices": {"queue": 10}}, NO_DEVICE, {"dropped_at_device": 20}, {"devices": {"queue": 30}}),
        ({"devices": {"queue": 0}}, NO_DEVICE, {"dropped_at_device": 30}, {"devices": {"queue": 100}}),
        ({}, NO_DEVICE + restart("device-0"), {"dropped_in_crash": 30}, {"devices": {"on_disk": True}}),
        ({"sites": {"spool": {"size_bytes": 5999}}}, NO_UPLINK, {"dropped_at_site": 1}, {"sites": {"spool": {"size_bytes": 6000}}}),
        ({}, NO_UPLINK + restart("site-0"), {"dropped_in_crash": 30}, {"sites": {"spool": {"on_disk": True}}}),
        ({"sites": {"summary_s": 40}}, restart("site-0"), {"dropped_in_crash": 30}, {"sites": {"summary_s": 10}}),
        ({"readings": {"qos": 0}}, NO_UPLINK, {"dropped_offline": 30}, {"mqtt": {"queue_qos_0": True}}),
        ({"readings": {"qos": 0}, "mqtt": {"keep_alive_s": 60}}, outage(10, 12), {"lost": 3}, {"readings": {"qos": 1}}),
        (TO_CLOUD | {"mqtt": {"queue": 10, "in_flight": 1}}, NO_CLOUD, {"dropped_at_region": 19}, {"mqtt": {"queue": 29}}),
        (TO_CLOUD | {"mqtt": {"queue": 0, "in_flight": 1}}, NO_CLOUD, {"dropped_at_region": 29}, {"mqtt": {"queue": None}}),
        (
            TO_CLOUD | {"mqtt": {"session_expiry_s": 7}},
            NO_CLOUD,
            {"dropped_with_session": 10, "dropped_unsubscribed": 20},
            {"mqtt": {"session_expiry_s": 35}},
        ),
        (
            TO_CLOUD | {"mqtt": {"kept_sessions": False}},
            NO_CLOUD,
            {"dropped_with_session": 3, "dropped_unsubscribed": 27},
            {"mqtt": {"kept_sessions": True}},
        ),
        (TO_CLOUD, NO_CLOUD + restart("region-0"), {"dropped_in_crash": 30}, {"mqtt": {"persistence": True}}),
        ({"cloud": {"readings": True, "qos": 0}}, NO_CLOUD, {"lost": 3, "dropped_offline": 27}, {"cloud": {"qos": 1}}),
    ],
)
def test_each_loss_is_reported_by_its_cause_and_an_option_prevents_it(config, actions, lost, remedy):
    assert losses(config, actions) == lost
    assert losses(laid(config, remedy), actions) == {}


@pytest.mark.parametrize("actions", [NO_DEVICE, NO_UPLINK, NO_CLOUD])
def test_default_queues_absorb_an_outage_of_each_hop(actions):
    assert losses(TO_CLOUD, actions) == {}


def test_readings_for_an_absent_subscriber_are_queued_or_dropped():
    """The queue holds 100 messages in addition to the 20 in flight, as Mosquitto's does."""
    config = laid(ONE, TO_CLOUD, {"readings": {"every_s": 1}, "mqtt": {"queue": 100}})
    away = summary(config, 310, [(10, "isolate", "cloud-0")])
    assert (away["at_cloud"], away["queued"], away["dropped"], away["dropped_at_region"]) == (10, 120, 180, 180)
    back = summary(config, 400, [(10, "isolate", "cloud-0"), (310, "heal", "")])
    assert (back["at_cloud"], back["dropped"], back["queued"], back["delivered_share"]) == (199, 201, 0, 199 / 400)


def test_data_has_no_age_until_the_region_has_a_reading():
    assert summary(THIRTY, 20, NO_UPLINK[:1])["age_s"] is None


# Where the defaults differ from Greengrass and Mosquitto


def test_greengrass_spool_rejects_the_newest_reading():
    config = laid(THIRTY, {"sites": {"spool": {"size_bytes": 2000, "drop": "qos_0_then_newest"}}})
    sent = [row for row in packets(config, 40, NO_UPLINK) if row["kind"] == "Publish" and row["src"] == "site-0"]
    assert [row["message"]["payload"]["serial"] for row in sent] == [*range(10)]


def test_greengrass_spool_evicts_qos_0_first():
    spool = Spool()
    for packet, (qos, urgent) in enumerate([(1, False), (0, True), (0, False), (1, True), (0, True), (1, False)]):
        spool.put(QueueEntry(packet, qos, Message("topic", None, 1, qos, urgent=urgent)))
    assert [spool.evict("qos_0_then_newest").packet for _ in range(6)] == [1, 2, 4, 5, 3, 0]


@pytest.mark.parametrize("drop", ["oldest", "newest", "lowest_priority", "qos_0_then_newest"])
def test_a_message_larger_than_the_spool_evicts_nothing(drop):
    config = laid(
        THIRTY, {"readings": {"size_bytes": 2001}, "mqtt": {"wills": True}, "sites": {"spool": {"size_bytes": 2000, "drop": drop}}}
    )
    assert played(config, 40, NO_UPLINK)["cloud-0"].statuses[0].online


@pytest.mark.parametrize(("skips", "arrived"), [(False, 0), (True, 30)])
@pytest.mark.parametrize("rate_kb_s", [1250, 0.19])
def test_qos_0_waits_for_a_full_window_unless_it_bypasses_it(skips, arrived, rate_kb_s):
    """The device's status message fills the bridge's window and is never acknowledged. On the slow uplink, readings are spooled."""
    config = laid(
        THIRTY,
        {
            "readings": {"qos": 0},
            "network": {"uplink": {"rate_kb_s": rate_kb_s}, "local": {"delay_ms": 100}},
            "mqtt": {"keep_alive_s": 0, "wills": True, "in_flight": 1, "qos_0_skips_window": skips},
        },
    )
    assert summary(config, 40, [(0.2, "cut", "region-0->site-0")])["arrived"] == arrived


@pytest.mark.parametrize(
    ("mqtt", "wills"), [({}, 1), ({"takeover_cancels_will": True}, 0), ({"takeover_cancels_will": True, "kept_sessions": False}, 1)]
)
def test_a_session_takeover_publishes_the_will_unless_it_cancels_it(mqtt, wills):
    config = laid(THIRTY, {"mqtt": {"wills": True, "keep_alive_s": 60, **mqtt}})
    assert summary(config, 10, [(5, "crash", "device-0"), (6, "restart", "device-0")])["false_wills"] == wills


def test_omitted_options_keep_their_defaults():
    config = document({}, 1).config
    assert (config["sites"]["spool"]["drop"], config["mqtt"]["queue"]) == ("oldest", 1000)
    assert not config["mqtt"].keys() & {"qos_0_skips_window", "takeover_cancels_will"}


# Ties and extremes


@pytest.mark.parametrize(("keep_alive_s", "wills"), [(60, 1), (0, 0)])
def test_only_a_keep_alive_detects_a_dead_device(keep_alive_s, wills):
    assert summary(laid(ONE, {"mqtt": {"keep_alive_s": keep_alive_s}}), 200, [(20, "crash", "device-0")])["wills"] == wills


@pytest.mark.parametrize("count", [1, 3], ids=["pings sent", "pings computed"])
@pytest.mark.parametrize("qos", [0, 1])
def test_readings_as_frequent_as_the_keep_alive_break_no_connection(qos, count):
    config = laid(ONE, {"devices": {"count": count, "nodes": 1}, "readings": {"every_s": 5, "qos": qos}, "mqtt": {"keep_alive_s": 5}})
    found = summary(config, 100)
    assert (found["wills"], found["connects"]) == (0, count + 2)


FLEET = laid(THIRTY, {"devices": {"count": 10, "nodes": 2}, "readings": {"at_most": 0}, "updates": {"install_s": 1, "watch_s": 3}})


def test_only_devices_on_the_newest_firmware_are_updated_whether_they_are_up_or_down():
    actions = [(1, "roll_out", "cloud-0"), (15, "roll_out", "cloud-0"), (17.5, "crash", "device-0")]
    found = summary(FLEET, 17.9, actions)
    assert (found["updated"], found["installing"], found["not_updated"]) == (1, 0, 9)


def test_device_broken_by_two_updates_counts_once():
    actions = [(at_s, "roll_out", "cloud-0", {"breaks": 1}) for at_s in (1, 10)]
    assert summary(laid(FLEET, {"updates": {"first_share": 1}}), 20, actions)["ever_broken"] == 10


@pytest.mark.parametrize(("broken_share", "phase"), [(0, "halted"), (0.1, "halted"), (1, "done")])
def test_rollout_halts_above_the_failure_threshold(broken_share, phase):
    config = laid(FLEET, {"updates": {"broken_share": broken_share}})
    assert played(config, 20, [(1, "roll_out", "cloud-0", {"breaks": 1})])["cloud-0"].rollout.phase == phase
