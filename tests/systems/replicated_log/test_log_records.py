"""Logs, epochs, and batches that are known again."""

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
    original_names,
    read_range,
    truncation_offset,
    with_epoch,
)


def batch(base, records=1, epoch=0, **more):
    producer, producer_epoch = more.pop("producer", 7), more.pop("producer_epoch", 0)
    return Batch(base, epoch, records, producer, producer_epoch, more.pop("sequence", base), 0, base, 0, **more)


def test_a_follower_cuts_its_log_where_it_parts_from_its_leaders():
    leader, follower = ((0, 0), (2, 10)), ((0, 0), (1, 10))
    answer = diverging_epoch(leader, 20, 1, 15)
    assert answer == (0, 10) and truncation_offset(follower, 15, answer) == 10


def test_a_follower_that_lacks_the_named_epoch_cuts_to_the_end_of_its_next_smaller_one_and_asks_again():
    leader, follower = ((0, 0), (3, 5), (6, 30)), ((0, 0), (2, 8), (5, 20))
    first = diverging_epoch(leader, 40, 5, 25)
    assert first == (3, 30)
    cut = truncation_offset(follower, 25, first)
    assert cut == 20
    second = diverging_epoch(leader, 40, 2, cut)
    assert second == (0, 5) and truncation_offset(follower[:2], cut, second) == 5


def test_what_is_the_beginning_of_the_leaders_log_is_not_cut():
    assert diverging_epoch(((0, 0), (2, 10)), 20, 2, 15) is None
    assert diverging_epoch(((0, 0), (2, 10)), 20, 0, 10) is None


def test_an_epoch_without_records_is_forgotten():
    assert with_epoch(((0, 0), (1, 10)), 2, 10) == ((0, 0), (2, 10))


@pytest.mark.parametrize("count", [3, 40])
def test_a_batch_is_found_by_any_of_its_offsets(count):
    log = Log([batch(3 * nth, 3) for nth in range(count)])
    assert [index_of(log, offset) for offset in range(3 * count + 1)] == [offset // 3 for offset in range(3 * count + 1)]
    assert [found.base for found in read_range(log, 4, 9, 100)] == [3, 6] and len(read_range(log, 0, 9, 4)) == 1


def test_a_gap_that_compaction_left_leads_to_the_next_batch():
    log = Log([batch(0), batch(5, 2), *[batch(10 + nth) for nth in range(20)]])
    assert (index_of(log, 2), index_of(log, 8), index_of(log, 30)) == (1, 2, 22)


def test_a_partition_remembers_the_last_five_batches_of_a_producer():
    known = None
    for nth in range(8):
        known = updated_entry(known, batch(nth))
    assert [first for first, _last, _base in known.batches] == [3, 4, 5, 6, 7]
    assert check_sequence(known, batch(99, sequence=5)) == ("", 5), "repeated: not stored again"
    assert check_sequence(known, batch(99, sequence=8)) == ("", -1)
    assert check_sequence(known, batch(99, sequence=9)) == (OUT_OF_ORDER, -1)
    assert check_sequence(known, batch(99, sequence=0, producer_epoch=1)) == ("", -1)
    assert check_sequence(updated_entry(known, batch(8, producer_epoch=1, sequence=0)), batch(99, sequence=8)) == (FENCED, -1)


def test_a_batch_that_took_others_in_is_known_by_all_their_names():
    merged = batch(10, 6, value=(10, 12, 13))
    assert original_names(merged) == ["0.10-11", "0.12", "0.13-15"]
    assert contains(Log([merged]), 12, "0.12") and not contains(Log([merged]), 11, "0.12")


def test_only_a_producer_with_at_most_five_requests_under_way_is_idempotent():
    assert Producers().sequenced and not Producers(in_flight=6).sequenced
    with pytest.raises(ValueError, match="at most 5 in-flight requests"):
        Config.model_validate({"producers": {"in_flight": 6, "transaction_ms": 100}})
