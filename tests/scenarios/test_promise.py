"""An objective can be typed as it is said."""

import pytest

from simulator.scenarios.mistake import Mistake
from simulator.scenarios.slo_text import EXAMPLE, promised


@pytest.mark.parametrize(("text", "meant"), [
    (EXAMPLE, {"percentile": 0.99, "below_ms": 300, "failure_share": 0.001}),
    ("99.9% within 2s", {"percentile": 0.999, "below_ms": 2000}),
    ("95 % answered within 1.5 min and at most 5 % failed", {"percentile": 0.95, "below_ms": 90_000, "failure_share": 0.05}),
    ("0.5 % failed", {"failure_share": 0.005}),
])
def test_what_is_said_is_what_is_meant(text, meant):
    assert promised(text) == meant


@pytest.mark.parametrize("text", ["", "fast", "99 % in 3 days", "99 % within 1 s, 9 % within 2 s", "99 within 300 ms", "-1 % failed"])
def test_what_is_no_promise_is_refused_with_an_example(text):
    with pytest.raises(Mistake, match=EXAMPLE):
        promised(text)
