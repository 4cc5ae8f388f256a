"""Transactions: consumers see each record once, despite crashes, pauses and late writes."""

import pytest

from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.systems.replicated_log.messages import FENCED, NOT_COORDINATOR, EndTxn
from tests.systems.replicated_log.logs import SAFE, metrics, played, world

PAIR = {"topics": {**SAFE, "partitions": 2}, "consumers": {"isolation": "read_committed"}}
WRITING = {"between": {"law": "constant", "delay_ms": 20}, "transaction_ms": 200}


def read(playing) -> list[tuple[str, str]]:
    """(partition, name) of all batches that consumers have processed."""
    responses = [
        (operation.key, operation.result) for operation in world(playing).operations if operation.f == "poll" and operation.outcome == "ok"
    ]
    return [(key, name) for key, answer in responses for _offset, name in answer]


@pytest.mark.proof
def test_a_zombie_is_fenced_and_each_record_is_read_once():
    ended = played(
        {**PAIR, "producers": {**WRITING, "one_transactional_id": True}},
        20,
        [(5.1, "pause", "producer-0"), (6, "add_producer", ""), (10, "resume", "producer-0")],
    )
    assert [node.standing for node in world(ended).of("producer")] == ["fenced", "writing"]
    names = read(ended)
    assert len(names) == len(set(names)) > 300
    assert metrics(ended)["acknowledged"] == sum(node.read for node in world(ended).of("consumer"))


@pytest.mark.proof
def test_aborted_records_are_rewritten_and_read_once():
    ended = played({**PAIR, "producers": {**WRITING, "aborts": 0.5}}, 10)
    names = read(ended)
    assert len(names) == len(set(names)) > 50
    everything = played({**PAIR, "producers": {**WRITING, "aborts": 0.5}, "consumers": {}}, 10)
    assert len(read(everything)) > len(set(read(everything))), "who reads all records sees some twice"


def test_late_write_blocks_consumers_unless_rejected():
    scenario = builtin()["log-late-write"]
    lags = {}
    for faulty in ("none", "late_writes_taken"):
        playing = prepare(with_config(scenario, {"faulty": faulty}), keep=False)
        playing.rush()
        lags[faulty] = metrics(playing)["lag"]
        assert bool(playing.breaches) == (faulty != "none")
    assert lags["none"] < 20 < lags["late_writes_taken"]


def test_a_commit_without_an_open_transaction_is_rejected(monkeypatch):
    cluster = world(played({**PAIR, "producers": {**WRITING, "between": None}}, 2))
    producer, responses = cluster.of("producer")[0], []
    monkeypatch.setattr(type(cluster.of("broker")[0]), "send", lambda _broker, _dst, response: responses.append(response))
    for broker in cluster.of("broker"):
        broker.on_end_txn(EndTxn(producer.transactional_id, producer.epoch, True, ()), producer.id)
    assert [response.error for response in responses if response.error != NOT_COORDINATOR] == [FENCED]
