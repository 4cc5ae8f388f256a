"""An SLO is parsed from the form that the interface displays, and from the long form."""

import pytest

from simulator.scenarios.mistake import Mistake
from simulator.scenarios.slo_text import EXAMPLE, parse_slo


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        (EXAMPLE, {"percentile": 0.99, "below_ms": 300, "failure_share": 0.001}),
        ("99 % within 300 ms, at most 0.1 % failed", {"percentile": 0.99, "below_ms": 300, "failure_share": 0.001}),
        ("p99 <= 300ms", {"percentile": 0.99, "below_ms": 300}),
        ("P99 < 0.3 s", {"percentile": 0.99, "below_ms": 300}),
        ("p99.9 300 ms", {"percentile": 0.999, "below_ms": 300}),
        ("p95 ≤ 1,500 ms, at most 1e-05 % errors", {"percentile": 0.95, "below_ms": 1500, "failure_share": 1e-7}),
        ("p50 ≤ 1.2e+06 ms,100 % errors", {"percentile": 0.5, "below_ms": 1_200_000, "failure_share": 1}),
        ("at most 2 % errors", {"failure_share": 0.02}),
        ("99.9% within 2s", {"percentile": 0.999, "below_ms": 2000}),
        ("95 % answered within 1.5 min and at most 5 % failed", {"percentile": 0.95, "below_ms": 90_000, "failure_share": 0.05}),
        ("0.5 % failed", {"failure_share": 0.005}),
    ],
)
def test_valid_slo_text_is_parsed(text, meant):
    assert parse_slo(text) == meant


@pytest.mark.parametrize(
    "text",
    [
        "",
        "fast",
        "99 % in 3 days",
        "99 % within 1 s, 9 % within 2 s",
        "99 within 300 ms",
        "-1 % failed",
        "p99 > 300 ms",
        "p99300 ms",
        "p99 ≤ 300",
        "p99 ≤ 1,5 s",
        "p99 1 s, 99.9 % within 2 s",
    ],
)
def test_invalid_slo_is_rejected_with_an_example(text):
    with pytest.raises(Mistake, match=EXAMPLE):
        parse_slo(text)
