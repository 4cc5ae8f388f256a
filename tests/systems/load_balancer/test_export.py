"""The exported requests add up to the summary."""

from collections import Counter

import pytest

import distviz
from tests.reports.compared import balancer

pytestmark = pytest.mark.slow

ERRORS = {"at_ns": 0, "kind": "errors", "target": "server-1", "params": {"share": 0.5}}


@pytest.mark.parametrize(
    "options",
    [
        {"retries": {"retries": 1, "try_timeout_ms": 300}},
        {"retries": {"retries": 1, "retrier": "client", "try_timeout_ms": 300}, "timeout_ms": 500},
        {"hedging": {"after_ms": 150}},
        {"fan_out": 2},
    ],
)
def test_the_counted_rows_are_the_totals(options):
    scenario = balancer(20, warm_up_s=5, actions=[ERRORS])
    run = distviz.simulate(scenario | {"config": scenario["config"] | options})
    rows, summary = list(run.requests), run.summary
    outcomes = Counter(row["outcome"] for row in rows if row["counted"])
    assert outcomes == Counter({"ok": summary["ok"], "in_system": summary["in_system"], **summary["outcomes"]})
    assert any(row["retry"] for row in rows) and any(row["warm_up"] for row in rows)
    assert all(row["counted"] != (row["retry"] or row["warm_up"]) for row in rows)
