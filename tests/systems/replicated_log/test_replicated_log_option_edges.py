"""Protective features against the faults that they target, enabled and disabled; boundary values of the options."""

from collections import Counter

import pytest

from simulator.scenarios.play import prepare
from simulator.systems.replicated_log.broker import fetch_sessions, replica_fetcher
from simulator.systems.replicated_log.controller.quorum import become_follower
from tests.systems.replicated_log.logs import SAFE, changed, metrics, partition, played, scenario, world

pytestmark = pytest.mark.slow


def every(delay_ms):
    return {"between": {"law": "constant", "delay_ms": delay_ms}}


def partitions_written(playing, from_s, until_s=1e6):
    return Counter(row["key"] for row in playing.told if row["f"] == "send" and from_s < row["invoked_ns"] / 1e9 < until_s)


NOBODY = {"consumers": {"count": 0}}
BROKER_DIES = [(1, "crash", "broker-2")]
"""With one replica t0-2 is offline once the broker is fenced, 9 s later at most."""


@pytest.mark.parametrize("acks", ["all", "0"])
@pytest.mark.parametrize("partitioner", ["sticky", "round_robin", "keys"])
def test_only_keyed_records_go_to_leaderless_partition(partitioner, acks):
    producers = every(200) | {"partitioner": partitioner, "acks": acks, "batch_bytes": 300}
    written = partitions_written(played(NOBODY | {"producers": producers}, 30, BROKER_DIES), 14)
    assert written["t0-0"] > 10 and written["t0-1"] > 10 and (written["t0-2"] > 10 if partitioner == "keys" else not written["t0-2"])
    assert partitioner != "round_robin" or abs(written["t0-0"] - written["t0-1"]) <= 1


@pytest.mark.parametrize("partitioner", ["sticky", "round_robin"])
def test_record_stays_in_topic_when_all_partitions_are_leaderless(partitioner):
    config = NOBODY | {"topics": {"count": 3, "partitions": 1}, "producers": every(400) | {"partitioner": partitioner, "batch_bytes": 1}}
    assert partitions_written(played(config, 30, BROKER_DIES), 14)["t2-0"] > 5


def test_recovered_partition_gets_writes_after_metadata_expires():
    config = NOBODY | {"producers": every(3000) | {"partitioner": "round_robin", "delivery_timeout_s": 30}}
    ended = played(config, 400, [*BROKER_DIES, (80, "restart", "broker-2")])
    assert not partitions_written(ended, 80, 300)["t0-2"] and partitions_written(ended, 370)["t0-2"]


@pytest.mark.parametrize("fault", ["crash", "shut_down"])
def test_acks_0_producer_finds_new_leader(fault):
    config = NOBODY | {"topics": {**SAFE, "partitions": 1}, "producers": every(250) | {"acks": "0"}}
    figures = metrics(played(config, 20, [(1, fault, "broker-0"), (3, "restart", "broker-0")]))
    assert figures["lost"] <= 4 * 11 and figures["stored"] >= 4 * 8


@pytest.mark.parametrize(
    ("more", "twice", "warned"),
    [
        ({}, 0, False),
        ({"idempotence": False}, 3, False),
        ({"in_flight": 5}, 0, False),
        ({"in_flight": 6}, 3, True),
        ({"acks": "1"}, 3, True),
    ],
)
def test_idempotence_deduplicates_retries_and_warns_when_disabled(more, twice, warned):
    config = NOBODY | {"topics": {"partitions": 1}, "producers": {"between": None, "request_timeout_s": 1, **more}}
    actions = [(1, "cut", "broker-0->producer-0"), (1.1, "send", "producer-0", {"records": 3}), (1.5, "heal", "")]
    playing = prepare(scenario(config, 4, actions))
    simulation = playing._simulation
    for action in playing.actions:
        simulation.advance(action.at_ns)
        simulation.apply(action)
    simulation.advance(4 * 10**9)
    figures = metrics(playing)
    assert (figures["acknowledged"], figures["stored_twice"]) == (3, twice)
    assert (
        any("Idempotence is disabled" in row["template"] for row in simulation.tables()["notes"])
        == warned
        == ("idempotence_off" in figures)
    )


@pytest.mark.parametrize(("isolation", "read"), [("read_committed", 0), ("read_uncommitted", 5)])
def test_only_read_committed_hides_a_transaction_that_was_aborted_before_the_fetch(isolation, read):
    config = {
        "topics": {"partitions": 1},
        "producers": {"between": None, "transaction_ms": 100, "aborts": 1},
        "consumers": {"isolation": isolation, "reset": "earliest"},
    }
    actions = [(0.5, "crash", "consumer-0"), (1, "send", "producer-0", {"records": 5}), (2, "restart", "consumer-0")]
    figures = metrics(played(config, 3, actions))
    assert (figures["read"], figures["refused"], figures["lag"]) == (read, 5, 0)


@pytest.mark.parametrize(("session_s", "fenced"), [(2.2, False), (1.9, True)])
def test_healthy_brokers_are_fenced_if_the_session_is_shorter_than_the_heartbeat_interval(session_s, fenced):
    config = NOBODY | {"topics": SAFE, "brokers": {"session_s": session_s}, "producers": {"between": None}}
    assert (metrics(played(config, 10))["shrinks"] > 0) == fenced


def test_a_short_election_timeout_does_not_depose_a_healthy_leader():
    config = NOBODY | {"controllers": {"fetch_timeout_s": 0.3}, "producers": {"between": None}, "every_heartbeat": True}
    assert {node.epoch for node in world(played(config, 4)).of("controller")} == {1}


def test_a_leading_controller_that_loses_its_disk_does_not_follow_itself():
    """The others still name it as their leader. Fetching from itself would take no time and never end."""
    actions = [(0.1, "crash", "controller-0"), (0.2, "restart_wiped", "controller-0")]
    controller = world(played(NOBODY, 0.5, actions)).nodes["controller-0"]
    become_follower(controller, 1, "controller-0")
    assert controller.leader is None


@pytest.mark.parametrize(("poll_limit_s", "read"), [(1.0, 20), (0.999, 0)])
def test_consumer_stays_in_group_at_exactly_max_poll_interval(poll_limit_s, read):
    consumers = {
        "protocol": "consumer",
        "reset": "earliest",
        "records_a_poll": 10,
        "poll_limit_s": poll_limit_s,
        "work": {"law": "constant", "delay_ms": 100},
    }
    config = {"topics": {"partitions": 1}, "producers": {"between": None}, "consumers": consumers}
    figures = metrics(played(config, 6, [(0.1, "send", "producer-0", {"records": 20})]))
    assert (figures["processed"], figures["lag"]) == (read, 20 - read)


@pytest.mark.parametrize(("timeout_s", "lag_goes"), [(60, True), (600, False)])
def test_transaction_timeout_unblocks_consumers_of_dead_producer(timeout_s, lag_goes):
    config = {
        "topics": {"partitions": 1},
        "consumers": {"isolation": "read_committed"},
        "producers": {"between": None, "transaction_ms": 1000, "transaction_timeout_s": timeout_s},
    }
    figures = metrics(played(config, 75, [(1, "send", "producer-0", {"records": 5}), (1.5, "crash", "producer-0")]))
    assert (figures["lag"], figures["read"]) == (0 if lag_goes else 5, 0)


@pytest.mark.parametrize(("least", "acknowledged"), [(2, 5), (3, 0), (15, 0)])
def test_min_isr_of_all_replicas_rejects_writes_after_one_failure(least, acknowledged):
    config = changed(NOBODY, {"topics": {**SAFE, "partitions": 1, "min_insync_replicas": least}, "producers": {"between": None}})
    ended = played(config, 13, [*BROKER_DIES, (12, "send", "producer-0", {"records": 5})])
    assert partition(ended).isr == (0, 1) and metrics(ended)["acknowledged"] == acknowledged


def test_a_consumer_can_join_a_run_that_began_without_any():
    assert metrics(played(NOBODY | {"producers": every(100)}, 2, [(1, "add_consumer", "")]))["processed"] == 19


def test_a_consumer_that_is_served_unreplicated_records_violates_an_invariant(monkeypatch):
    config = {"topics": {**SAFE, "partitions": 1}, "producers": every(200), "consumers": {"commit_s": 0}}
    actions = [*BROKER_DIES, (1.1, "crash", "consumer-0"), (1.7, "restart", "consumer-0")]
    assert played(config, 2, actions).breaches == {}
    monkeypatch.setattr(fetch_sessions, "_readable", lambda _broker, replica, _session: replica.end)
    assert "reads_below_high_watermark" in played(config, 2, actions).breaches


def test_a_followers_high_watermark_does_not_excuse_a_read_beyond_the_leaders(monkeypatch):
    """Here followers take every record for committed, so one of them has a high watermark above what the consumer reads."""
    config = {"topics": {**SAFE, "partitions": 1}, "producers": every(200), "consumers": {"commit_s": 0}}
    actions = [*BROKER_DIES, (1.1, "crash", "consumer-0"), (1.7, "restart", "consumer-0")]
    apply = replica_fetcher._apply_partition_data
    monkeypatch.setattr(
        replica_fetcher,
        "_apply_partition_data",
        lambda broker, fetcher, fetched: apply(broker, fetcher, fetched._replace(high_watermark=1 << 60)),
    )
    monkeypatch.setattr(fetch_sessions, "_readable", lambda _broker, replica, _session: replica.end)
    assert "reads_below_high_watermark" in played(config, 1.79, actions).breaches
