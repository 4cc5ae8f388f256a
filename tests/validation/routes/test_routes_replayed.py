"""Replays the stored failures by route of real NGINX and Caddy. Neither has to be installed."""

from functools import cache

import pytest

from tests.validation.report import PAGE
from tests.validation.routes import compare
from tests.validation.routes.cases import CASES

pytestmark = pytest.mark.proof


@cache
def count_failures(name):
    return compare.count_failures(CASES[name])


@pytest.mark.soak_except("r-nginx-busy", "r-caddy-hang")
@pytest.mark.parametrize("name", CASES)
def test_the_published_row_is_current(name):
    row = compare.format_row(CASES[name], count_failures(name))
    assert row in PAGE.read_text(encoding="utf-8").splitlines(), "Results have changed. Run: make validate RECORDED=1"


@pytest.mark.parametrize(
    ("name", "wrong"),
    [("r-nginx-busy", "routes.0.retries.try_timeout_ms=1000"), ("r-caddy-hang", "routes.0.retries.retries=1")],
)
def test_every_route_matches_but_not_with_a_setting_of_the_main_route(name, wrong):
    assert [figure.matches for figure in count_failures(name).values()] == [True] * 3
    assert not compare.count_failures(CASES[name], [wrong])["/api/"].matches
