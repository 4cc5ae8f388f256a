"""A part of the traffic is blamed only for what sampling cannot explain."""

from math import comb

import pytest

from simulator.judges.parts_of_traffic import clearly_exceeds, clearly_rises


@pytest.mark.parametrize("count", [1, 3, 10, 50, 400])
def test_a_part_at_its_budget_is_blamed_less_than_once_in_a_thousand(count):
    blamed = [harmed for harmed in range(count + 1) if clearly_exceeds([harmed], [count], 0.01)]

    def sum_tail(least):
        return sum(comb(count, harmed) * 0.01**harmed * 0.99 ** (count - harmed) for harmed in range(least, count + 1))

    least = min(blamed, default=count + 1)
    assert blamed == list(range(least, count + 1))
    assert sum_tail(least) < 0.001 < sum_tail(least - 1)


def test_one_bad_seed_does_not_decide():
    assert not clearly_exceeds([90, 0, 0], [1000] * 3, 0.01)
    assert clearly_exceeds([30, 28, 32], [1000] * 3, 0.01)


def test_seeds_without_requests_are_left_out():
    assert clearly_exceeds([3, 0, 2], [3, 0, 2], 0.01)
    assert not clearly_exceeds([0, 0], [0, 0], 0.01)


@pytest.mark.parametrize("before, after, count, rises", [(0, 0.4, 5, False), (0, 1, 5, True), (0.16, 0.31, 646, True), (0, 0, 0, False)])
def test_a_rise_needs_enough_requests(before, after, count, rises):
    assert clearly_rises(before, after, count) == rises
