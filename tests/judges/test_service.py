"""Served means answered: short queues and fast answers are worth nothing to those who got none."""

import pytest

from simulator.judges import service
from simulator.judges.service import HANGING_AT_LEAST, judge, percent_ceil, percent_floor, unanswered


def test_a_load_is_served_where_enough_of_it_is_answered():
    assert judge(True, 1000, 0).sentence == "Load sustained: all 1,000 requests succeeded, and all queues are stable."
    assert judge(True, 999, 1).served and not judge(True, 998, 2).served
    assert judge(True, 998, 2, most=0.01).served, "how much may fail is for the clients to say"


def test_who_refuses_serves_nobody():
    said = judge(True, 2892, 8899)
    assert not said.served and "8,899 of 11,791" in said.sentence and "75.48 %" in said.sentence


@pytest.mark.parametrize("stable", [True, False])
def test_where_nobody_was_answered_that_comes_first(stable):
    assert judge(stable, 0, 40).template == service.NONE_SUCCEEDED and not judge(stable, 0, 40).served


def test_a_queue_that_grows_is_not_served_though_all_were_answered_so_far():
    assert judge(False, 5000, 0).template == service.GROWS and not judge(False, 5000, 0).served


def test_a_short_run_claims_nothing_of_its_queues():
    said = judge(True, 10, 0, too_short=True)
    assert said.served and "too short" in said.sentence and "all queues are stable" not in said.sentence
    assert not judge(True, 5, 5, too_short=True).served


def test_requests_that_hang_count_once_they_are_no_chance():
    assert unanswered(100, 3, HANGING_AT_LEAST - 1) == 3 and unanswered(100, 3, HANGING_AT_LEAST) == 3 + HANGING_AT_LEAST
    assert unanswered(0, 0, 1) == 1, "where nobody was answered, the first that waits is without an answer"


def test_no_share_is_rounded_to_the_limit_that_it_missed():
    assert percent_floor(0.9999996) == "99.999" and percent_ceil(0.00100001) == "0.1001" and percent_ceil(0.001) == "0.1"
