"""Retention and compaction, partition reassignment, preferred leaders, quotas and disk loss."""

import pytest

from simulator.engine.system import registered
from simulator.systems.replicated_log.broker.log_cleaner import key_of
from tests.systems.replicated_log.logs import SAFE, metrics, partition, played, world

pytestmark = pytest.mark.slow

FAST = {"between": {"law": "constant", "delay_ms": 10}, "linger_ms": 0}
CALM = {"between": {"law": "constant", "delay_ms": 100}}


def leader(playing, name="t0-0"):
    """The partition's leader replica."""
    return world(playing).nodes[f"broker-{partition(playing, name).leader}"].replicas[name]


@pytest.mark.proof
def test_time_retention_deletes_whole_segments_and_keeps_offsets():
    topics = {**SAFE, "partitions": 1, "retention_s": 10, "segment_s": 2}
    ended = played({"topics": topics, "brokers": {"cleanup_s": 1}, "producers": FAST}, 30)
    replica = leader(ended)
    assert replica.start == replica.log[0].base > 1500 and replica.end > 2900
    assert 900 <= replica.end - replica.start <= 1500, "ten seconds, and what is in the segments around them"


@pytest.mark.proof
def test_size_retention_bounds_log():
    topics = {**SAFE, "partitions": 1, "retention_bytes": 20_000, "segment_bytes": 5_000}
    replica = leader(played({"topics": topics, "brokers": {"cleanup_s": 1}, "producers": FAST}, 20))
    assert 200 <= replica.end - replica.start <= 400


def test_active_segment_is_deleted_when_its_last_record_expires():
    topics = {**SAFE, "partitions": 1, "retention_s": 10}
    sent = [(1, "send", "producer-0", {"records": 50}), (8, "send", "producer-0", {"records": 50})]
    config = {"topics": topics, "brokers": {"cleanup_s": 1}, "producers": {"between": None}}
    kept, gone = leader(played(config, 17, sent)), leader(played(config, 20, [*sent, (19.5, "send", "producer-0", {"records": 5})]))
    assert (kept.start, kept.end) == (0, 100)
    assert (gone.start, gone.end, gone.log[0].base) == (100, 105, 100)


def test_expired_records_are_not_counted_as_lost_on_reassignment_or_slow_reads():
    topics = {"partitions": 1, "replication_factor": 2, "placement": "0,1", "retention_s": 5, "segment_s": 1}
    config = {"topics": topics, "brokers": {"count": 4, "cleanup_s": 8}, "producers": CALM}
    moved = played(config, 15, [(12, "reassign", "", {"partition": "t0-0", "brokers": "2,3"})])
    assert metrics(moved)["lost"] == 0 and leader(moved).start == leader(moved).log[0].base > 10
    slow = {**config, "brokers": {"cleanup_s": 1}, "consumers": {"work": {"law": "constant", "delay_ms": 400}, "reset": "earliest"}}
    ended = played(slow, 36)
    (consumer,) = world(ended).of("consumer")
    assert metrics(ended)["read_again"] == metrics(ended)["passed_over"] == 0 < consumer.read
    assert consumer.positions["t0-0"] >= consumer.reset_offsets["t0-0"] > 50, "it goes on where the log begins now"


@pytest.mark.proof
def test_compaction_keeps_the_last_record_of_each_key():
    topics = {**SAFE, "partitions": 1, "cleanup": "compact", "segment_s": 2}
    replica = leader(played({"topics": topics, "brokers": {"cleaner_s": 1}, "producers": {**FAST, "keys": 10}}, 20))
    cleaned = [batch for batch in replica.log if batch.base < replica.cleaned]
    last = {key_of(0, "t0-0", number, 10): number for number in range(replica.cleaned)}
    assert replica.cleaned > 1000 and replica.start == 0
    assert sorted(batch.base for batch in cleaned) == sorted(last.values()) and len(cleaned) == 10


@pytest.mark.proof
def test_reassignment_moves_partition_without_data_loss():
    topics = {"partitions": 1, "replication_factor": 2, "placement": "0,1"}
    moves = [(4, "reassign", "", {"partition": "t0-0", "brokers": "2,3"})]
    ended = played({"topics": topics, "brokers": {"count": 4}, "producers": FAST}, 10, moves)
    state = partition(ended)
    assert (state.replicas, {*state.isr}, state.adding, state.removing) == ((2, 3), {2, 3}, (), ())
    assert "t0-0" not in world(ended).nodes["broker-0"].replicas and leader(ended).start == 0
    assert metrics(ended)["lost"] == 0


def test_adding_replicas_raises_effective_min_isr():
    config = {"topics": {"partitions": 1, "min_insync_replicas": 2, "placement": "0"}, "producers": {"between": None}}
    grown = [(1, "send", "producer-0", {"records": 10}), (2, "reassign", "", {"partition": "t0-0", "brokers": "0,1,2"})]
    alone = [(5, "shut_down", "broker-1"), (6, "shut_down", "broker-2"), (10, "send", "producer-0", {"records": 7})]
    found = metrics(played(config, 30, [*grown, *alone]))
    assert (found["acknowledged"], found["refused"]) == (10, 7)


def test_reassignment_can_be_reverted_and_is_not_under_replicated():
    topics = {"partitions": 1, "replication_factor": 2, "placement": "0,1"}
    config = {"topics": topics, "brokers": {"count": 4}, "producers": CALM}
    moving = [(2, "crash", "broker-3"), (12, "reassign", "", {"partition": "t0-0", "brokers": "2,3"})]
    under_way = played(config, 16, moving)
    assert {*partition(under_way).isr} == {0, 1, 2} and metrics(under_way)["under_replicated"] == 0
    back = partition(played(config, 20, [*moving, (16, "reassign", "", {"partition": "t0-0", "brokers": "0,1"})]))
    assert (back.replicas, {*back.isr}, back.leader, back.adding) == ((0, 1), {0, 1}, 0, ())


def test_reassignment_cannot_revert_to_offline_brokers():
    topics = {"partitions": 1, "placement": "0"}
    moving = [(2, "reassign", "", {"partition": "t0-0", "brokers": "1,2"})]
    config = {"topics": topics, "producers": CALM}
    alone = [(1, "shut_down", "broker-2"), *moving, (5, "shut_down", "broker-0")]
    assert {*partition(played(config, 20, alone)).isr} == {1}
    with pytest.raises(AssertionError, match="reassign"):
        played(config, 20, [*alone, (9, "reassign", "", {"partition": "t0-0", "brokers": "0"})])


@pytest.mark.proof
def test_preferred_leader_election():
    config = {"topics": {**SAFE, "partitions": 1, "placement": "0,1,2"}, "producers": FAST}
    stops = [(1, "shut_down", "broker-0"), (2, "restart", "broker-0")]
    assert partition(played(config, 8, stops)).leader == 1
    assert partition(played(config, 8, [*stops, (6, "elect_preferred", "")])).leader == 0
    assert partition(played({**config, "brokers": {"balance_s": 5}}, 8, stops)).leader == 0


@pytest.mark.proof
@pytest.mark.parametrize("side", ["produce", "fetch"])
def test_quota_throttles_client(side):
    config = {
        "topics": {"partitions": 1},
        "producers": {"between": {"law": "constant", "delay_ms": 1}},
        "consumers": {"work": {"law": "constant", "delay_ms": 0}},
        "brokers": {f"{side}_quota_kb_s": 20},
    }
    found = metrics(played(config, 60))
    assert found["read" if side == "fetch" else "acknowledged"] == pytest.approx(60 * 20_000 / 100, rel=0.1)


@pytest.mark.proof
def test_wiped_broker_refetches_whole_log():
    ended = played(
        {"topics": {**SAFE, "partitions": 1, "placement": "0,1,2"}, "producers": FAST},
        30,
        [(5, "crash", "broker-2"), (15, "restart_wiped", "broker-2")],
    )
    assert {*partition(ended).isr} == {0, 1, 2}
    ends = {node.replicas["t0-0"].log[0].base for node in world(ended).of("broker")}
    assert ends == {0} and metrics(ended)["lost"] == 0


def test_action_titles_are_unique():
    titles = [spec.title for spec in registered()["replicated_log"].actions]
    assert {"Add a producer", "Add a consumer"} <= {*titles} and len(titles) == len({*titles})
