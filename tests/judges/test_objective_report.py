"""The JSON report of an SLO has a share of timely requests exactly if the SLO bounds the latency."""

import pytest

from simulator.judges.objective import Objective, RequestCounts, evaluate_as_json


@pytest.mark.parametrize(("below_ms", "share"), [(300, 0.95), (None, None)])
def test_timely_share_needs_a_latency_bound(below_ms, share):
    report = evaluate_as_json(Objective(below_ms=below_ms, failure_share=0.1), True, RequestCounts(200, 190, 4), [])
    assert (report["timely_share"], report["unanswered_share"]) == (share, 0.02)
