"""Replays the stored counts of 502s from real NGINX and HAProxy. Neither has to be installed."""

import pytest

from tests.validation.keep_alive import compare
from tests.validation.keep_alive.cases import CASES
from tests.validation.report import PAGE

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", CASES)
def test_the_published_row_is_current(name):
    assert compare.row(CASES[name]) in PAGE.read_text(encoding="utf-8").splitlines(), "Results have changed. Run: make validate RECORDED=1"


@pytest.mark.parametrize(
    ("name", "wrong"),
    [
        ("k-nginx-post", {"non_idempotent_share": 0}),
        ("k-nginx-get", {"retries": {"retries": 0}}),
        ("k-nginx-fixed", {"keep_alive": {"idle_timeout_s": 60}}),
        ("k-nginx-busy", {"keep_alive": {"reuse": "fifo"}}),
        ("k-nginx-max-fails", {"passive": {"on": False}}),
        ("k-haproxy-retry", {"retries": {"retry_on": ["refused"]}}),
    ],
)
def test_the_real_count_is_matched_but_not_with_a_wrong_option(name, wrong):
    assert compare.counts(CASES[name]).matches
    assert not compare.counts(CASES[name], wrong).matches
