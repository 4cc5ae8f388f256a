"""For generated configurations and requests, distviz chooses the route that the real HAProxy takes."""

from statistics import mean

import pytest

from tests.validation.routing.haproxy_cases import generate, has_unevaluated
from tests.validation.routing.harness import compare, observe

pytestmark = pytest.mark.proof
SEEDS = 30


@pytest.fixture(scope="module")
def cases(tmp_path_factory):
    return [observe("haproxy", generate, seed, tmp_path_factory.mktemp("haproxy")) for seed in range(SEEDS)]


@pytest.mark.parametrize("seed", range(SEEDS))
def test_the_chosen_route_is_the_real_one(seed, cases):
    result = compare(cases[seed])
    assert result.wrong == []
    assert result.passed_share > 0.3
    assert has_unevaluated(cases[seed].case) or result.undecided_share == 0


def test_rules_that_are_not_evaluated_leave_many_requests_decided(cases):
    assert mean(compare(observed).undecided_share for observed in cases if has_unevaluated(observed.case)) < 0.6


@pytest.mark.parametrize(
    ("right", "planted"), [(" -i ", " "), ("!", ""), (" || ", " "), ("http-request set-", "http-response set-"), ("map_beg", "map_str")]
)
def test_a_planted_bug_is_caught(right, planted, cases):
    assert any(compare(observed, lambda text: text.replace(right, planted)).wrong for observed in cases)
