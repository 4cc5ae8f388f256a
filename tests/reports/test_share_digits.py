"""A cell's share has two or three digits, and appears on the side of the limit on which it lies."""

import random

import pytest

from simulator.studies.stress.verdict.measures import format_share


@pytest.mark.parametrize(
    ("share", "limit", "text"),
    [
        (0.00999, 0.01, "1.0 %"),
        (0.01, 0.01, "1.0 %"),
        (0.0100001, 0.01, "> 1 %"),
        (0.0106, 0.01, "1.1 %"),
        (0.00155, 0.0016, "≤ 0.16 %"),
        (0.00145, 0.0014, "> 0.14 %"),
    ],
)
def test_a_share_near_its_limit(share: float, limit: float, text: str) -> None:
    assert format_share(share, limit) == text


def test_only_a_failing_share_appears_above_its_limit() -> None:
    rng = random.Random(1)
    for _ in range(2000):
        limit = rng.choice([0.0001, 0.001, 0.0025, 0.01, 0.05, 0.1])
        share = limit * (1 + rng.uniform(-1, 1) * 10 ** -rng.randrange(6))
        *sign, value, _percent = format_share(share, limit).split()
        assert (sign == [">"] or float(value) > round(100 * limit, 9)) == (share > limit), share
