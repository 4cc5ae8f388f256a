"""Sessions, queues, subscriptions, retained messages and wills follow the MQTT specification and Mosquitto."""

import pytest

from simulator.scenarios.mistake import Mistake
from tests.systems.edge.running import AT_ONCE, ONE, document, laid, outage, packets, played, summary

pytestmark = pytest.mark.slow

QUICK = laid(ONE, AT_ONCE, {"readings": {"every_s": 1}, "mqtt": {"keep_alive_s": 2}, "reconnect": {"give_up_s": 0.5}})
WATCHED = laid(QUICK, {"cloud": {"readings": True}})
AWAY = [(5, "crash", "cloud-0"), (25, "restart", "cloud-0")]


def readings(found, src):
    return [
        packet
        for packet in found
        if packet["kind"] == "Publish" and packet["src"] == src and packet["message"]["topic"].startswith("reading/")
    ]


@pytest.mark.parametrize(
    ("qos", "exchange"), [(0, ["Publish"]), (1, ["Publish", "Puback"]), (2, ["Publish", "Pubrec", "Pubrel", "Pubcomp"])]
)
def test_each_qos_has_its_exchange_on_every_hop(qos, exchange):
    found = packets(laid(WATCHED, {"readings": {"qos": qos, "at_most": 3}}), 5)
    for src in ("device-0", "site-0", "region-0"):
        packet = readings(found, src)[-1]["packet"]
        assert [row["kind"] for row in found if row.get("packet") == packet] == exchange


@pytest.mark.parametrize("published", [0, 1, 2])
@pytest.mark.parametrize("subscribed", [0, 1, 2])
def test_a_subscriber_gets_the_lower_of_two_qos(published, subscribed):
    found = packets(laid(WATCHED, {"readings": {"qos": published}, "cloud": {"qos": subscribed}}), 4)
    assert {packet["qos"] for packet in readings(found, "region-0")} == {min(published, subscribed)}


def test_mqtt_5_retransmits_only_after_reconnecting():
    found = readings(packets(laid(QUICK, {"network": {"local": {"loss": 0.1}}}), 60), "device-0")
    sendings = [(packet["packet"], packet["connection"]) for packet in found]
    assert any(packet["dup"] for packet in found) and len(set(sendings)) == len(sendings)


@pytest.mark.parametrize(
    ("mqtt", "message"),
    [({"resend_s": 1}, "only after reconnecting"), ({"version": "v3_1_1", "will_delay_s": 5}, "does not support a will delay")],
)
def test_option_unsupported_by_version_is_rejected(mqtt, message):
    with pytest.raises(Mistake, match=message):
        document({"mqtt": mqtt}, 1)


@pytest.mark.parametrize(
    ("mqtt", "kept"),
    [({}, True), ({"kept_sessions": False}, False), ({"session_expiry_s": 5}, False), ({"version": "v3_1_1", "session_expiry_s": 5}, True)],
)
def test_session_queues_messages_for_offline_client_until_it_ends(mqtt, kept):
    config = laid(WATCHED, {"mqtt": mqtt, "readings": {"at_most": 28}})
    connacks = [packet for packet in packets(config, 30, AWAY) if packet["kind"] == "Connack" and packet["dst"] == "cloud-0"]
    assert [packet["session_present"] for packet in connacks] == [False, kept]
    assert summary(config, 30, AWAY)["at_cloud"] == (28 if kept else 8)


@pytest.mark.parametrize(("queue_qos_0", "at_least", "at_most"), [(False, 8, 8), (True, 25, 27)])
def test_qos_0_is_not_queued_for_offline_client_by_default(queue_qos_0, at_least, at_most):
    config = laid(WATCHED, {"readings": {"qos": 0, "at_most": 28}, "mqtt": {"queue_qos_0": queue_qos_0}})
    assert at_least <= summary(config, 30, AWAY)["at_cloud"] <= at_most


@pytest.mark.proof
def test_a_broker_holds_20_in_flight_and_1000_more_and_drops_the_new_ones():
    config = laid(WATCHED, {"readings": {"every_s": 0.01}, "mqtt": {"keep_alive_s": 60}})
    nodes = played(config, 15, [(1, "pause", "cloud-0")])
    session = nodes["region-0"].sessions["cloud-0"]
    serials = [copy.message.payload.serial for copy in (*session.in_flight.values(), *session.spool)]
    assert (len(session.in_flight), session.spool.count) == (20, 1000)
    assert serials == list(range(serials[0], serials[0] + 1020)) and nodes["region-0"].dropped > 300


def test_a_new_subscriber_gets_the_last_retained_value_only():
    actions = [
        (1, "crash", "device-0"),
        *((at_s, "set_value", "site-0", {"value": at_s}) for at_s in (6, 7, 8)),
        (10, "restart", "device-0"),
    ]
    found = packets(laid(QUICK, {"mqtt": {"kept_sessions": False}}), 12, actions)
    assert [packet["message"]["payload"] for packet in found if packet["kind"] == "Publish" and packet["dst"] == "device-0"] == [
        {"value": 8}
    ]


@pytest.mark.parametrize(
    ("persistence", "restart", "kept"), [(False, "restart", False), (True, "restart", True), (True, "restart_wiped", False)]
)
def test_sessions_and_retained_messages_survive_crash_only_with_persistence(persistence, restart, kept):
    config, actions = laid(QUICK, {"mqtt": {"persistence": persistence}}), [(5, "crash", "region-0"), (6, restart, "region-0")]
    connacks = [packet for packet in packets(config, 12, actions) if packet["kind"] == "Connack" and packet["dst"] == "site-0"]
    assert [packet["session_present"] for packet in connacks] == [False, kept]
    assert ("status" in played(config, 12, actions)["region-0"].broker.retained) == kept


def test_persistent_session_adds_fsync_latency():
    slow = laid(QUICK, {"disk": {"fsync_ms": 50}})
    times = [summary(laid(slow, {"sites": {"spool": {"on_disk": on_disk}}}), 20)["delay_p99_ms"] for on_disk in (False, True)]
    assert times[1] == pytest.approx(times[0] + 50, abs=1)


def test_client_does_not_resubscribe_when_session_is_present():
    found = packets(QUICK, 10, [(5, "reset", "region-0")])
    assert [packet["kind"] for packet in found if packet["src"] == "cloud-0" and packet["kind"] in ("Connect", "Subscribe")] == [
        "Connect",
        "Subscribe",
        "Connect",
    ]


def test_client_resubscribes_if_connack_for_new_session_was_lost():
    actions = [(5, "crash", "region-0"), (5.1, "restart", "region-0")]
    lost = [packet for packet in packets(QUICK, 12, actions) if packet["kind"] == "Connack" and packet["dst"] == "cloud-0"][1]
    nodes = played(QUICK, 12, [*actions, (lost["at_s"] + 0.001, "drop", str(lost["id"]))])
    assert nodes["region-0"].sessions["cloud-0"].filters == ("status/#", "value/#")


def test_every_reading_with_qos_0_has_arrived_or_is_dropped_or_lost():
    found = summary(laid(QUICK, {"readings": {"qos": 0, "at_most": 28}}), 30, outage(5, 20))
    assert 2 <= found["lost"] <= 4 and found["arrived"] + found["dropped"] + found["lost"] == 28 and found["dropped"] > 10


# The spool of a site

SMALL = laid(QUICK, {"readings": {"at_most": 30}, "mqtt": {"in_flight": 1, "wills": False}, "sites": {"spool": {"size_bytes": 2000}}})


def forwarded(config):
    return [packet["message"] for packet in readings(packets(laid(SMALL, config), 40, outage(0, 35)), "site-0")]


@pytest.mark.parametrize(
    ("spool", "serials"),
    [({"drop": "oldest"}, range(20, 30)), ({"drop": "newest"}, range(10)), ({"newest_first": True}, range(29, 19, -1))],
)
def test_full_spool_follows_drop_policy_and_send_order(spool, serials):
    assert [message["payload"]["serial"] for message in forwarded({"sites": {"spool": spool}})] == list(serials)


@pytest.mark.proof
def test_a_spool_that_drops_the_lowest_priority_keeps_every_alarm():
    alarms = [
        sum(message["urgent"] for message in forwarded({"readings": {"alarm_share": 0.2}, "sites": {"spool": spool}}))
        for spool in ({"size_bytes": 10**6}, {"drop": "lowest_priority"}, {"drop": "oldest"})
    ]
    assert alarms[0] == alarms[1] > alarms[2]


def test_a_message_that_is_larger_than_the_spool_is_dropped():
    found = summary(laid(SMALL, {"readings": {"size_bytes": 2001}}), 40)
    assert (found["arrived"], found["dropped"]) == (0, 30)


@pytest.mark.parametrize("qos", [0, 1])
def test_slow_uplink_backs_up_into_the_spool_not_the_link(qos):
    found = summary(
        laid(SMALL, {"readings": {"qos": qos, "at_most": None}, "mqtt": {"keep_alive_s": 60}}),
        100,
        [(0.5, "throttle", "site-0", {"rate_kb_s": 0.1})],
    )
    assert found["arrived"] == pytest.approx(49, abs=2) and found["dropped"] == pytest.approx(40, abs=2)


def test_spool_fills_at_input_rate_minus_uplink_rate():
    config = laid(QUICK, {"sites": {"spool": {"size_bytes": 10_000}}, "network": {"uplink": {"rate_kb_s": 0.1}}})
    assert summary(config, 110)["full_s"] == pytest.approx(10_000 / (200 - 100), rel=0.05)


def test_newest_first_does_not_reorder_will_and_online_status():
    actions = [*outage(2, 30), (5, "crash", "device-0"), (15, "restart", "device-0")]
    assert played(laid(QUICK, {"sites": {"spool": {"newest_first": True}}}), 40, actions)["cloud-0"].offline == 0


def test_old_data_delays_fresh_data_unless_the_newest_goes_first():
    thin = laid(QUICK, {"network": {"uplink": {"rate_kb_s": 0.4}}})
    in_order, newest = (summary(laid(thin, {"sites": {"spool": {"newest_first": first}}}), 250, outage(10, 110)) for first in (False, True))
    assert in_order["arrived"] == newest["arrived"] and in_order["age_s"] == pytest.approx(2 * newest["age_s"], rel=0.1)


@pytest.mark.parametrize(("on_disk", "restart", "arrived"), [(False, "restart", 10), (True, "restart", 30), (True, "restart_wiped", 10)])
def test_site_restart_loses_in_memory_spool(on_disk, restart, arrived):
    config = laid(QUICK, {"readings": {"at_most": 30}, "sites": {"spool": {"on_disk": on_disk}}})
    found = summary(config, 50, [*outage(10, 40), (32, "crash", "site-0"), (33, restart, "site-0")])
    assert (found["arrived"], found["dropped"]) == (arrived, 30 - arrived)


def test_in_memory_spool_is_dropped_on_crash_even_without_restart():
    config = laid(QUICK, {"readings": {"at_most": 30, "alarm_share": 1}})
    found = summary(config, 50, [(10, "cut_uplink", "site-0"), (32, "crash", "site-0")])
    assert (found["arrived"], found["dropped"], found["alarms_dropped"], found["queued"]) == (10, 20, 20, 0)


# Wills

TWO = laid(QUICK, {"sites": {"count": 2}})


@pytest.mark.parametrize("says_goodbye", [False, True])
def test_roaming_device_triggers_false_will_unless_it_disconnects(says_goodbye):
    config, actions = laid(TWO, {"devices": {"says_goodbye": says_goodbye}}), [(5, "move", "device-0")]
    nodes = played(config, 20, actions)
    assert (nodes["device-0"].site, nodes["device-0"].connected, nodes["site-0"].clients, nodes["site-1"].clients) == ("site-1", 1, 0, 1)
    assert nodes["cloud-0"].offline == summary(config, 20, actions)["false_wills"] == (0 if says_goodbye else 1)


@pytest.mark.parametrize(("delay_s", "wills"), [(0, 1), (2, 1), (10, 0)])
def test_a_delayed_will_is_not_published_if_the_client_is_back_in_time(delay_s, wills):
    actions = [(5, "crash", "device-0"), (12, "restart", "device-0")]
    assert summary(laid(QUICK, {"mqtt": {"will_delay_s": delay_s}}), 30, actions)["wills"] == wills


def test_a_will_is_published_when_the_session_ends_before_its_delay():
    found = summary(laid(QUICK, {"mqtt": {"will_delay_s": 100, "session_expiry_s": 5}}), 30, [(5, "crash", "device-0")])
    assert 11 <= found["a_will_is_published"] <= 13


# Computed pings

IDLE = laid(AT_ONCE, {"sites": {"count": 1}, "readings": {"at_most": 0}, "mqtt": {"keep_alive_s": 10}, "reconnect": {"give_up_s": 1}})


def connections(count, actions):
    """(kind, sender, time) of the packets that open or close device 0's connections, and of the wills that the site publishes."""
    found = packets(laid(IDLE, {"devices": {"count": count, "nodes": 1}}), 150, actions)
    return [
        (packet["kind"], packet["src"], packet["at_s"])
        for packet in found
        if (packet["client"] == "d0" and packet["kind"] in ("Connect", "Connack", "Reset"))
        or (packet["kind"] == "Publish" and packet["src"] == "site-0" and packet["message"]["topic"] == "status/d0")
    ]


@pytest.mark.proof_rows("54-crash-device-0")
@pytest.mark.soak_except(
    "54-crash-device-0",
    "54-pause-site-0",
    "54-cut-site-0->device-0",
    "54-reset-site-0",
    "93.5-crash-site-0",
    "93.5-pause-device-0",
    "93.5-cut-device-0->site-0",
)
@pytest.mark.parametrize(
    "fault",
    [
        [("crash", "device-0"), ("restart", "device-0")],
        [("crash", "site-0"), ("restart", "site-0")],
        [("pause", "device-0"), ("resume", "device-0")],
        [("pause", "site-0"), ("resume", "site-0")],
        [("cut", "device-0->site-0"), ("heal", "")],
        [("cut", "site-0->device-0"), ("heal", "")],
        [("reset", "site-0")],
    ],
    ids=lambda fault: "-".join(fault[0]),
)
@pytest.mark.parametrize("until_s", [54, 93.5])
def test_computed_pings_detect_faults_like_real_ones(fault, until_s):
    actions = [(at_s, *action) for at_s, action in zip((53, until_s), fault, strict=False)]
    sent, computed = connections(1, actions), connections(2, actions)
    assert [row[:2] for row in computed] == [row[:2] for row in sent]
    assert [row[2] for row in computed] == pytest.approx([row[2] for row in sent], abs=0.2)


def test_healthy_batch_sends_no_pings():
    found = packets(laid(IDLE, {"devices": {"count": 4, "nodes": 2}}), 200, [(50, "pause", "device-1"), (51, "resume", "device-1")])
    assert [packet for packet in found if packet["kind"] == "Pingreq" and packet["src"].startswith("device")] == []


def test_a_dropped_packet_of_a_batch_is_noticed_within_a_keep_alive():
    config = laid(IDLE, {"devices": {"count": 2, "nodes": 1}, "readings": {"every_s": 200, "at_most": 1}})
    lost = readings(packets(config, 200), "device-0")[-1]
    found = summary(config, 250, [(lost["at_s"] + 0.001, "drop", str(lost["id"]))])
    assert found["arrived"] == 2 and found["delay_p99_ms"] < 10_100
