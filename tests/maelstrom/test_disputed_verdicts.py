"""Cases in which users doubted Maelstrom's verdict, by their number at github.com/jepsen-io/maelstrom/issues."""

import pytest

from simulator.engine.chance import Stream
from simulator.maelstrom.services import service_for
from tests.maelstrom.transaction_records import transactions
from tests.maelstrom.workload_driver import answers, complaint, drive, records, workload
from tests.maelstrom.workload_models import Database, Log

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "rewrite",
    [
        lambda txn: [["append", key, value] for _f, key, value in txn],
        lambda txn: [step for step in txn if step[0] == "r"],
        lambda txn: txn[::-1],
        lambda txn: [[f, str(key), value] for f, key, value in txn],
    ],
    ids=["reads as appends", "writes omitted", "reversed", "string keys"],
)
def test_14_and_57_a_reply_with_other_micro_operations_is_invalid(rewrite):
    load, database = workload("txn-list-append"), Database()
    checked = load.check(drive(load, lambda node, body: {"txn": rewrite(database(node, body)["txn"])}, 100))
    assert answers(checked)["txn_replies"] == "no"
    assert "must be the request's micro-operations in the same order" in complaint(checked)


def test_56_interleaved_writes_violate_read_uncommitted():
    load = workload("txn-rw-register", consistency_models=("read-uncommitted",))
    first = [["w", 0, 1], ["r", 0, 1], ["r", 0, 10], ["w", 0, 2], ["w", 0, 3], ["r", 0, 3]]
    checked = load.check(transactions(first, [["r", 0, 1], ["w", 0, 10], ["r", 0, 3], ["w", 0, 11]]))
    assert checked.figures == {"anomalies": ["G0"]}
    assert "T1 overwrote T0's value 1 of key 0 with 10" in complaint(checked)
    assert "T0 overwrote T1's value 10 of key 0 with 2" in complaint(checked)
    dirty_read_only = transactions([["w", 0, 1], ["w", 0, 2]], [["r", 0, 1], ["r", 0, 2], ["w", 0, 10]])
    assert answers(load.check(dirty_read_only)) == {"read-uncommitted": "yes"}


def test_98_a_poll_that_omits_the_last_record_is_invalid():
    """A key with one record is then only ever polled as an empty list, on which Maelstrom's checker crashes."""
    load, log = workload("kafka", nodes=1, concurrency=2), Log("hides the last")

    def handle(node, body):
        reply = log(node, body)
        return {"msgs": {key: pairs or [] for key, pairs in reply["msgs"].items()}} if "msgs" in reply else reply

    history = drive(load, handle, 400)
    checked = load.check(history)
    assert answers(checked) == {"one_log": "yes", "at_least_once": "no", "in_order": "yes", "at_most_once": "yes"}
    assert checked.figures["unseen"] == len({record.key for record in history if record.f == "send"})
    assert "but no poll returned it, not even the final ones" in complaint(checked)


def test_98_an_empty_list_for_a_key_without_records_is_valid():
    history = records((0, "send", "9", 1, 0, 0, 1), (0, "poll", None, [["poll"]], [["poll", {"8": [], "9": [[0, 1]]}]], 2, 3))
    assert set(answers(workload("kafka").check(history)).values()) == {"yes"}


def counter_at_two(seed):
    service = service_for("seq-kv", Stream(seed, "service"))
    for value in (1, 2):
        service.handle("n0", {"type": "write", "key": "sum", "value": value})
    return service


def test_39_a_compare_and_set_that_changes_nothing_may_succeed_on_a_stale_value():
    for to, possible in ((1, {"cas_ok", "error"}), (5, {"error"})):
        request = {"type": "cas", "key": "sum", "from": 1, "to": to}
        assert {counter_at_two(seed).handle("n1", request)["type"] for seed in range(30)} == possible


def test_47_repeated_reads_of_seq_kv_reach_the_last_write():
    for seed in range(30):
        service = counter_at_two(seed)
        assert [service.handle("n1", {"type": "read", "key": "sum"}) for _ in range(30)][-1]["value"] == 2
