"""Planted violations of each criterion are found, and noise is not."""

import pytest

from tests.validation.patches.cases import CASES, FAULTS
from tests.validation.patches.criteria import Counts, Runs, halves_faults, list_harms, meets_criteria

CLEAN = Counts(requests=1000, bad_requests=0, posts=200, bad_posts=0, long=40, unfinished=0, repeated_posts=0)


def repeat(field: str, *values: int) -> list[Counts]:
    return [CLEAN._replace(**{field: value}) for value in values]


def make_runs(bad_in_faults: int) -> Runs:
    return {case: repeat("bad_requests", *[bad_in_faults * (case in FAULTS)] * 3) for case in CASES}


@pytest.mark.parametrize(
    ("field", "before", "after", "measure"),
    [
        ("bad_requests", (0, 0, 0), (10, 10, 10), None),
        ("bad_requests", (0, 0, 0), (11, 10, 10), "requests"),
        ("bad_requests", (0, 10, 20), (40, 40, 40), None),
        ("bad_requests", (0, 10, 20), (41, 41, 41), "requests"),
        ("bad_requests", (0, 0, 0), (0, 0, 400), "requests"),
        ("bad_requests", (400, 400, 400), (0, 0, 0), None),
        ("bad_posts", (30, 32, 34), (38, 38, 38), None),
        ("bad_posts", (30, 32, 34), (39, 39, 39), "posts"),
        ("unfinished", (0, 0, 0), (1, 1, 0), "long"),
        ("repeated_posts", (0, 0, 0), (0, 0, 1), "repeated_posts"),
        ("repeated_posts", (9, 10, 11), (11, 11, 11), None),
    ],
)
def test_a_rise_beyond_the_spread_is_harm(field, before, after, measure):
    old, new = make_runs(100) | {"burst": repeat(field, *before)}, make_runs(10) | {"burst": repeat(field, *after)}
    assert [(harm.case, harm.measure) for harm in list_harms(old, new)] == ([("burst", measure)] if measure else [])
    assert meets_criteria(old, new) == (measure is None)


@pytest.mark.parametrize(("after", "is_halved"), [(0, True), (50, True), (51, False), (100, False)])
def test_the_mean_of_the_faults_has_to_halve(after, is_halved):
    assert meets_criteria(make_runs(100), make_runs(after)) == is_halved


def test_a_gain_elsewhere_excuses_no_harm_in_one_fault():
    after = make_runs(0) | {"errors": repeat("bad_requests", 120, 120, 120)}
    assert halves_faults(make_runs(100), after)
    assert not meets_criteria(make_runs(100), after)


def test_ordinary_traffic_does_not_count_towards_the_halving():
    assert not halves_faults(make_runs(100) | {"dead_host": repeat("bad_requests", 900, 900, 900)}, make_runs(100))
