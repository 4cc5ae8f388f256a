"""The log checker is silent on generated histories of a correct log, and names each anomaly that is planted in one."""

import pytest

from simulator.judges.delivery.judging import affected_sends, judge
from tests.judges.delivery import kafka
from tests.proof import fixed_soak_seeds, proof_seeds

pytestmark = pytest.mark.slow

LOST = {"exactly_once": "lost-write", "at_least_once": "lost-write"}
EXPECTED = {
    kafka.overwritten: LOST | {"one_log": "inconsistent-offsets"},
    kafka.skipped: LOST | {"in_order": "poll-skip"},
    kafka.skipped_by_one_consumer: {"in_order": "poll-skip"},
    kafka.torn: LOST,
    kafka.torn_without_offsets: LOST,
    kafka.torn_within_a_partition: LOST,
    kafka.skipped_without_offsets: LOST,
    kafka.skipped_within_a_transaction_without_offsets: LOST,
    kafka.overtaken_by_another_producer_without_offsets: {},
    kafka.never_sent: {"one_log": "thin-air-read"},
    kafka.in_the_wrong_partition: {"one_log": "thin-air-read"},
    kafka.read_before_sent: {"one_log": "future-read"},
    kafka.aborted: {"one_log": "aborted-read"},
    kafka.read_by_its_own_transaction: {"one_log": "precommitted-read"},
    kafka.read_each_other: {"one_log": "G1c"},
    kafka.one_offset_acknowledged_twice: LOST | {"one_log": "inconsistent-offsets"},
    kafka.duplicated: {"exactly_once": "duplicate", "at_most_once": "duplicate"},
    kafka.twice_in_one_poll: {"exactly_once": "read-twice", "at_most_once": "read-twice", "in_order": "nonmonotonic-poll"},
    kafka.polled_backwards: {"in_order": "nonmonotonic-poll"},
    kafka.sends_swapped: {"in_order": "nonmonotonic-send"},
    kafka.sends_swapped_in_a_transaction: {"in_order": "nonmonotonic-send"},
    kafka.consumed_by_an_indeterminate_poll: {},
    kafka.sent_again_after_an_abort: {},
    kafka.assigned_consumers_seek: {},
}


def violated(history):
    found = judge(history)
    assert all(verdict.template.format(**verdict.values) for verdict in found)
    return {verdict.model: verdict.more["anomaly"] for verdict in found if verdict.verdict != "yes"}


@pytest.mark.parametrize("tried", [*proof_seeds(300, first=0), *fixed_soak_seeds(1500, first=0)])
def test_correct_log_passes_and_unseen_records_are_counted(tried):
    logs = [kafka.Kafka(seed) for seed in tried]
    for seed, log in zip(tried, logs, strict=True):
        assert {(verdict.verdict, verdict.more["unseen"]) for verdict in judge(log.history())} == {("yes", log.unseen)}, seed
    assert {log.unseen > 0 for log in logs} == {True, False}


@pytest.mark.parametrize("plant", EXPECTED, ids=lambda plant: plant.__name__)
def test_exactly_the_planted_anomaly_is_reported(plant):
    for seed in range(8):
        assert violated(kafka.planted(seed, plant)) == EXPECTED[plant], seed


@pytest.mark.parametrize(("plant", "kind", "from_the_end"), [(kafka.overwritten, "lost", 3), (kafka.duplicated, "duplicated", 2)])
def test_the_sends_of_lost_and_duplicated_records_are_listed(plant, kind, from_the_end):
    history = kafka.planted(1, plant)
    expected = {"lost": [], "duplicated": [], "unseen": []} | {kind: [len(history.operations) - from_the_end]}
    assert affected_sends(history) == expected


def test_conflicting_acks_are_detected_without_consumer():
    log = kafka.Kafka(0)
    log.entries.clear()
    kafka.one_offset_acknowledged_twice(log, 0, 0, 1, 2, 3)
    assert [verdict.verdict for verdict in judge(log.history())] == ["no", "no", "unknown", "unknown", "no"]
