"""A load is sustained only if its requests succeed: short queues and low latency are not enough."""

import pytest

from simulator.judges import service
from simulator.judges.service import MIN_HANGING, Users, judge, percent_ceil, percent_floor, unanswered, with_users


def test_load_is_sustained_if_enough_requests_succeed():
    assert judge(True, 1000, 0).sentence == "Load sustained: all 1,000 requests succeeded, and all queues are stable."
    assert judge(True, 999, 1).served and not judge(True, 998, 2).served
    assert judge(True, 998, 2, max_error_rate=0.01).served, "how much may fail is for the clients to say"


def test_load_is_not_sustained_if_too_many_users_hang():
    served = judge(True, 1000, 0)
    assert [with_users(served, Users(hanging, 100), 0.25).served for hanging in (0, 25, 26)] == [True, True, False]


def test_rejected_load_is_not_sustained():
    said = judge(True, 2892, 8899)
    assert not said.served and "8,899 of 11,791" in said.sentence and "75.48 %" in said.sentence


@pytest.mark.parametrize("stable", [True, False])
def test_no_successes_verdict_takes_precedence(stable):
    assert judge(stable, 0, 40).template == service.NONE_SUCCEEDED and not judge(stable, 0, 40).served


def test_growing_queue_is_not_sustained_even_without_failures():
    assert judge(False, 5000, 0).template == service.GROWS and not judge(False, 5000, 0).served


def test_short_run_does_not_claim_stable_queues():
    said = judge(True, 10, 0, too_short=True)
    assert said.served and "too short" in said.sentence and "all queues are stable" not in said.sentence
    assert not judge(True, 5, 5, too_short=True).served


def test_hanging_requests_count_from_threshold():
    assert unanswered(100, 3, MIN_HANGING - 1) == 3 and unanswered(100, 3, MIN_HANGING) == 3 + MIN_HANGING
    assert unanswered(0, 0, 1) == 1, "where nobody was answered, the first that waits is without an answer"


def test_percentage_never_rounds_to_missed_target():
    assert percent_floor(0.9999996) == "99.999" and percent_ceil(0.00100001) == "0.1001" and percent_ceil(0.001) == "0.1"
