"""An SLO is met, or missed for a stated reason. The error budget shows the margin."""

import pytest

from simulator.judges.objective import Objective, RequestCounts, judge

WITHIN = Objective(percentile=0.99, below_ms=300, failure_share=0.001)


@pytest.mark.parametrize(
    ("found", "met", "words"),
    [
        (RequestCounts(10_000, 9_950, 5), True, "99.5 % of requests succeeded within 300 ms; 50 % of the error budget"),
        (RequestCounts(10_000, 9_899, 5), False, "98.9 % of requests succeeded within 300 ms; the target is 99 %"),
        (RequestCounts(10_000, 9_989, 11), False, "0.11 % of requests failed; the limit is 0.1 %"),
        (RequestCounts(10_000, 9_000, 20), False, "90 % of requests succeeded within 300 ms (target: 99 %), and 0.2 % failed"),
        (RequestCounts(0, 0, 0), True, "No request has finished"),
    ],
)
def test_slo_verdict_and_message(found, met, words):
    held = judge(WITHIN, True, found)
    assert held.met is met and words in held.sentence


def test_unstable_queue_misses_slo():
    assert not judge(WITHIN, False, RequestCounts(10_000, 10_000, 0)).met


def test_error_budget_consumption():
    held = judge(WITHIN, True, RequestCounts(10_000, 9_980, 5))
    assert (held.late_budget, held.failure_budget) == (pytest.approx(0.2), pytest.approx(0.5))
    assert judge(WITHIN, True, RequestCounts(10_000, 9_700, 0)).late_budget == pytest.approx(3.0), "overdrawn"


def test_no_latency_limit_counts_only_failures():
    held = judge(Objective(failure_share=0.01), True, RequestCounts(1000, 995, 5))
    assert held.met and held.late_budget is None and "0.5 % of requests failed" in held.sentence
    assert judge(Objective(failure_share=0.0), True, RequestCounts(1000, 1000, 0)).failure_budget is None, "nothing may go wrong: no budget"
