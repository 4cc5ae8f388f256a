"""Delivery guarantees: a correct log meets all, each planted bug violates the expected one, and external histories can be checked."""

import json

import pytest

from simulator.judges.consistency.reading import read
from simulator.judges.delivery.judging import GUARANTEES, judge, lost
from simulator.judges.telling import jepsen
from tests.judges.delivery import logs
from tests.judges.json_lines import json_lines
from tests.proof import fixed_soak_seeds, seeds

BROKEN = {
    logs.Loses: ("one_log", {"inconsistent-offsets"}),
    logs.Repeats: ("at_most_once", {"duplicate"}),
    logs.ReadsAgain: ("at_most_once", {"read-twice"}),
    logs.LeavesOut: ("at_least_once", {"lost-write"}),
    logs.Overtakes: ("in_order", {"nonmonotonic-send"}),
    logs.KeepsRefused: ("one_log", {"aborted-read"}),
}
tried = pytest.mark.parametrize("tried", [*seeds(40, 0, first=0), *fixed_soak_seeds(1000, first=0)])


def verdicts(history):
    return {verdict.model: verdict for verdict in judge(history)}


@tried
def test_correct_log_meets_all_guarantees(tried):
    assert [seed for seed in tried if any(verdict.verdict != "yes" for verdict in judge(logs.Log(seed).history()))] == []


@pytest.mark.slow
@tried
@pytest.mark.parametrize("broken", BROKEN)
def test_planted_bug_reports_expected_anomaly(broken, tried):
    promise, names = BROKEN[broken]
    found = [verdicts(broken(seed).history())[promise] for seed in tried]
    caught = [verdict for verdict in found if verdict.verdict == "no"]
    assert len(caught) > 0.8 * len(found) and {verdict.more["anomaly"] for verdict in caught} == names


def test_exactly_once_is_at_least_once_and_at_most_once():
    for twin in BROKEN:
        for seed in range(20):
            found = verdicts(twin(seed).history())
            assert (found["exactly_once"].verdict == "yes") == (found["at_least_once"].verdict == found["at_most_once"].verdict == "yes")


def test_record_sent_after_last_poll_is_not_lost():
    log = logs.Log(1)
    log.told("producer-1", "send", "a", "first", 0)
    log.told("consumer-1", "poll", "a", None, [[0, "first"]])
    log.told("producer-1", "send", "a", "second", 1)
    assert lost(logs.of_rows(log.rows)) == {} and verdicts(logs.of_rows(log.rows))["exactly_once"].verdict == "yes"


def test_records_before_start_offset_are_not_lost():
    log = logs.Log(1)
    for offset, record in enumerate("abcd"):
        log.told("producer-1", "send", "a", record, offset)
    log.told("consumer-1", "seek", "a", -1, None)
    log.told("consumer-1", "seek", "a", 2, None)
    log.told("consumer-2", "seek", "a", 3, None)
    log.told("consumer-2", "poll", "a", "group", [[3, "d"]])
    for history in (logs.of_rows(log.rows), read("\n".join(map(json.dumps, log.rows)))[0].history):
        assert list(lost(history)) == [2], "the first reader had to begin at c, and the second went on behind it"


def test_verdict_is_unknown_without_consumer():
    log = logs.Log(1)
    log.told("producer-1", "send", "a", "first", 0)
    assert {verdict.verdict for verdict in judge(logs.of_rows(log.rows))} == {"unknown"}


@pytest.mark.slow
@pytest.mark.proof_rows(
    "Log-<lambda>0",
    "Loses-<lambda>0",
    "Repeats-<lambda>0",
    "ReadsAgain-<lambda>0",
    "LeavesOut-<lambda>0",
    "Overtakes-<lambda>0",
    "KeepsRefused-<lambda>0",
)
@pytest.mark.parametrize(
    "write",
    [
        lambda rows: "".join(jepsen.edn_lines(rows)),
        lambda rows: "".join(json_lines(rows)),
        lambda rows: "\n".join(map(json.dumps, rows)),
    ],
)
@pytest.mark.parametrize("kind", [logs.Log, *BROKEN])
def test_an_exported_history_gets_the_same_verdicts(kind, write):
    for seed in range(10):
        log = kind(seed)
        made = log.history()
        (found,) = read(write(log.rows))
        assert [verdict.row() for verdict in judge(found.history)] == [verdict.row() for verdict in judge(made)], seed


KAFKA = """
{:type :invoke, :process 0, :f :txn, :value [[:send 5 1] [:send 5 2]]}
{:type :ok, :process 0, :f :txn, :value [[:send 5 [0 1]] [:send 5 [1 2]]]}
{:type :invoke, :process 1, :f :assign, :value [5]}
{:type :ok, :process 1, :f :assign, :value [5]}
{:type :invoke, :process 0, :f :send, :value [[:send 5 3]]}
{:type :ok, :process 0, :f :send, :value [[:send 5 [3 3]]]}
{:type :invoke, :process 1, :f :poll, :value [[:poll]]}
{:type :ok, :process 1, :f :poll, :value [[:poll {5 [[0 1] %s[3 3]]}]]}
"""


def test_jepsen_kafka_workload_histories_are_checked():
    (right,) = read(KAFKA % "[1 2] ")
    assert {verdict.verdict for verdict in judge(right.history)} == {"yes"} and not right.transactional
    (wrong,) = read(KAFKA % "")
    found = {verdict.model: verdict.more.get("anomaly") for verdict in judge(wrong.history) if verdict.verdict == "no"}
    assert found == {"exactly_once": "lost-write", "at_least_once": "lost-write", "in_order": "poll-skip"}
    assert lost(wrong.history) == {0: [0, 3]}


def test_guarantees_are_selectable_by_name():
    for promise in GUARANTEES:
        assert [verdict.model for verdict in judge(logs.Log(3).history(), [promise])] == [promise]
