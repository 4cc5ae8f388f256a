"""Logs, leader epochs and duplicate batch detection."""

import pytest

from simulator.engine.log import Log
from simulator.systems.replicated_log.broker.local_log import check_sequence, updated_entry
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.messages import FENCED, OUT_OF_ORDER
from simulator.systems.replicated_log.options import Producers
from simulator.systems.replicated_log.records import (
    Batch,
    contains,
    diverging_epoch,
    index_of,
    original_batches,
    read_range,
    truncation_offset,
    with_epoch,
)


def batch(base, records=1, epoch=0, **more):
    producer, producer_epoch = more.pop("producer", 7), more.pop("producer_epoch", 0)
    return Batch(base, epoch, records, producer, producer_epoch, more.pop("sequence", base), 0, base, 0, **more)


def test_follower_truncates_at_divergence_point():
    leader, follower = ((0, 0), (2, 10)), ((0, 0), (1, 10))
    answer = diverging_epoch(leader, 20, 1, 15)
    assert answer == (0, 10) and truncation_offset(follower, 15, answer) == 10


def test_follower_missing_epoch_truncates_to_previous_epoch_and_retries():
    leader, follower = ((0, 0), (3, 5), (6, 30)), ((0, 0), (2, 8), (5, 20))
    first = diverging_epoch(leader, 40, 5, 25)
    assert first == (3, 30)
    cut = truncation_offset(follower, 25, first)
    assert cut == 20
    second = diverging_epoch(leader, 40, 2, cut)
    assert second == (0, 5) and truncation_offset(follower[:2], cut, second) == 5


def test_prefix_of_leader_log_is_not_truncated():
    assert diverging_epoch(((0, 0), (2, 10)), 20, 2, 15) is None
    assert diverging_epoch(((0, 0), (2, 10)), 20, 0, 10) is None


def test_empty_epoch_is_dropped():
    assert with_epoch(((0, 0), (1, 10)), 2, 10) == ((0, 0), (2, 10))
    assert with_epoch(((0, 0), (2, 10)), 0, 10) == ((0, 0),) and with_epoch(((0, 0), (2, 10)), 1, 10) == ((0, 0), (1, 10))


@pytest.mark.parametrize("count", [3, 40])
def test_a_batch_is_found_by_any_of_its_offsets(count):
    log = Log([batch(3 * nth, 3) for nth in range(count)])
    assert [index_of(log, offset) for offset in range(3 * count + 1)] == [offset // 3 for offset in range(3 * count + 1)]
    assert [found.base for found in read_range(log, 4, 9, 100)] == [3, 6] and len(read_range(log, 0, 9, 4)) == 1


def test_offset_in_compaction_gap_maps_to_next_batch():
    log = Log([batch(0), batch(5, 2), *[batch(10 + nth) for nth in range(20)]])
    assert (index_of(log, 2), index_of(log, 8), index_of(log, 30)) == (1, 2, 22)


def test_producer_state_keeps_last_five_batches():
    known = None
    for nth in range(8):
        known = updated_entry(known, batch(nth))
    assert [first for first, _last, _base in known.batches] == [3, 4, 5, 6, 7]
    assert check_sequence(known, batch(99, sequence=5)) == ("", 5), "repeated: not stored again"
    assert check_sequence(known, batch(99, sequence=8)) == ("", -1)
    assert check_sequence(known, batch(99, sequence=9)) == (OUT_OF_ORDER, -1)
    assert check_sequence(known, batch(99, sequence=0, producer_epoch=1)) == ("", -1)
    assert check_sequence(updated_entry(known, batch(8, producer_epoch=1, sequence=0)), batch(99, sequence=8)) == (FENCED, -1)


def test_merged_batch_keeps_original_names():
    merged = batch(10, 6, value=(10, 12, 13))
    assert original_batches(merged) == ((10, "0.10-11"), (12, "0.12"), (13, "0.13-15"))
    assert contains(Log([merged]), 12, "0.12") and not contains(Log([merged]), 11, "0.12")


def test_idempotence_requires_at_most_five_in_flight_requests():
    assert Producers().sequenced and not Producers(in_flight=6).sequenced
    with pytest.raises(ValueError, match="at most 5 in-flight requests"):
        Config.model_validate({"producers": {"in_flight": 6, "transaction_ms": 100}})
