"""A headline reports the highest load and the configurations that serve it, names its metric, and reports ties as ties."""

import pytest

from simulator.judges.objective import Objective
from simulator.scenarios.document import parse
from simulator.scenarios.experiments import verdicts
from simulator.scenarios.experiments.headlines import headline

STRATEGIES = ["random", "round_robin", "power_of_two", "least_connections"]
RATES = [80, 120, 160]
DOCUMENT = parse({"format": "distviz-scenario/1", "system": "load_balancer"})
PLAN = {"axes": [{"path": "strategy", "values": [{"name": name} for name in STRATEGIES]}, {"path": "arrivals.rate_per_s", "values": RATES}]}


def loads(*largest: int | None, name: str = "served") -> dict:
    """A result with the highest load of each strategy."""
    keys = {"served": ("largest_served", "served_open"), "met": ("largest_met", "met_open")}[name]
    return {
        "points": [],
        "loads": [{"at": [place, None], "axis": 1, keys[0]: value, keys[1]: value == RATES[-1]} for place, value in enumerate(largest)],
    }


@pytest.mark.parametrize(
    ("found", "said"),
    [
        (
            loads(None, None, 160, 120),
            "The highest sustained load is 160 requests/s or more with Power of two choices; "
            "with Random and Round robin it is below 80 requests/s, the lowest load tested.",
        ),
        (loads(None, None, None, None), "Even the lowest load tested, 80 requests/s, is not sustained."),
        (loads(160, 160, 160, 160), "All tested loads are sustained, up to 160 requests/s."),
        (loads(120, 120, 120, 120), "The highest sustained load is 120 requests/s."),
        (
            loads(80, 120, 120, 120),
            "The highest sustained load is 120 requests/s with Round robin, Power of two choices and "
            "Least connections; with Random it is 80 requests/s.",
        ),
        (
            loads(None, 120, 120, 120, name="met"),
            "The highest load that meets the SLO is 120 requests/s with Round robin, Power of two choices and Least connections; "
            "with Random it is below 80 requests/s, the lowest load tested.",
        ),
    ],
)
def test_highest_load_lists_all_strategies_that_sustain_it(found, said):
    assert str(headline(DOCUMENT, PLAN, found, [], "p99_ms")) == said


def test_growth_is_reported_as_multiple_of_recorded_load():
    document = parse(
        {
            "format": "distviz-scenario/1",
            "system": "load_balancer",
            "config": {"arrivals": {"law": "recorded", "recording": "0123456789abcdef"}, "service": {"law": "recorded"}},
        }
    )
    plan = {"axes": [PLAN["axes"][0], {"path": "arrivals.growth", "values": [0.8, 1, 1.2]}]}
    found = {"points": [], "loads": [{"at": [0, None], "axis": 1, "largest_served": 1, "served_open": False}]}
    assert str(headline(document, plan, found, [], "p99_ms")) == "The highest sustained load is recorded load × 1."


def compared(latencies: list[float | None], lower: dict[tuple[int, int], str]) -> tuple[dict, list[dict]]:
    """(answer, cells) for one load. latencies: one per strategy, None if it cannot sustain the load; lower: the significant pairs."""
    cells = [
        {"facts": {"latency_ms": ms and {"p99": {"mean": ms}, "mean": {"mean": ms / 2}}, "stable": True, "failure_share": {"mean": 0.5}}}
        for ms in latencies
    ]
    pairs = [
        {"a": a, "b": b, "p99_ms": {"lower": lower.get((a, b))}, "mean_ms": {"lower": None}} for a in range(4) for b in range(a + 1, 4)
    ]
    served = [place for place, ms in enumerate(latencies) if ms]
    return {"loads": [], "compared": 0, "points": [{"cells": [0, 1, 2, 3], "served": served, "pairs": pairs}]}, cells


FIRST = {(0, 3): "b", (1, 3): "b", (2, 3): "b"}
TWO = {(0, 3): "b", (1, 3): "b", (0, 2): "b", (1, 2): "b"}


@pytest.mark.parametrize(
    ("latencies", "lower", "measure", "said"),
    [
        (
            [400.0, 300.0, 200.0, 100.0],
            FIRST,
            "p99_ms",
            "Least connections has the lowest p99 latency (100 ms), significantly below all others; Random has the highest (400 ms).",
        ),
        (
            [400.0, 300.0, 110.0, 100.0],
            TWO,
            "p99_ms",
            "Least connections and Power of two choices tie for the lowest p99 latency (100 ms to 110 ms, "
            "no significant difference); Random has the highest (400 ms).",
        ),
        (
            [400.0, 300.0, 200.0, 100.0],
            FIRST,
            "mean_ms",
            "No significant difference in mean latency: 50 ms with Least connections, 200 ms with Random.",
        ),
        (
            [None, None, 200.0, 100.0],
            {(2, 3): "b"},
            "p99_ms",
            "This load cannot be sustained with Random and Round robin. Least connections has the lowest p99 latency (100 ms), "
            "significantly below all others that sustain the load; Power of two choices has the highest (200 ms).",
        ),
        ([None, None, None, 100.0], {}, "p99_ms", "Only Least connections can sustain this load (p99 latency: 100 ms)."),
        ([None, None, None, None], {}, "p99_ms", "No configuration can sustain this load. Random has the lowest error rate, 50 %."),
    ],
)
def test_lowest_latency_is_reported_for_displayed_metric(latencies, lower, measure, said):
    found, cells = compared(latencies, lower)
    assert str(headline(DOCUMENT, PLAN, found, cells, measure)) == said


@pytest.mark.parametrize(
    ("states", "said"),
    [
        (
            ["uub", "uub"],
            "Only Servers = 16 can sustain this load. "
            "The system is unstable with Servers = 4 and Servers = 10, so there is no latency to compare.",
        ),
        (
            ["ueb", "usb"],
            "The system is unstable with Servers = 4, so there is no latency to compare. "
            "Only Servers = 16 can sustain the load for 1 of the 2 settings of the other options. "
            "The load is sustained in 3 of 6 configurations. Servers = 16 has a significantly lower p99 latency than all others "
            "that sustain the load, for 1 of the 2 settings of the other options.",
        ),
        (
            ["ess", "ess"],
            "This load cannot be sustained with Servers = 4. No configuration has a significantly lower p99 latency than all "
            "others that sustain the load, for any of the 2 settings of the other options.",
        ),
        (
            ["ess", "ees"],
            "This load cannot be sustained with Servers = 4. Only Servers = 16 can sustain the load for 1 of the 2 settings of "
            "the other options. The load is sustained in 3 of 6 configurations. Where several configurations sustain the load "
            "(1 of the 2 settings of the other options), none has a significantly lower p99 latency than all others.",
        ),
        (["eee", "eee"], "No configuration can sustain this load."),
    ],
)
def test_no_difference_is_significant_against_configurations_without_a_value(states, said):
    """One letter per cell: unstable, too many errors, sustained, or sustained and the best of its point."""
    plan = {"axes": [{"path": "servers.0.count", "values": [4, 10, 16]}]}
    cells = [{"facts": {"stable": state != "u"}} for state in "".join(states)]
    points = [
        {
            "cells": [3 * number + index for index in range(3)],
            "served": [index for index, state in enumerate(row) if state in "sb"],
            "bests": {"p99_ms": row.index("b") if "b" in row else None},
        }
        for number, row in enumerate(states)
    ]
    assert str(headline(DOCUMENT, plan, {"loads": [], "compared": 0, "points": points}, cells, "p99_ms")) == said


def test_cell_with_many_errors_is_stable_but_not_served():
    facts = {"stable": True, "answered": 990, "unanswered": 10, "requests": 1000, "within": {"mean": 0.98}, "asked": 1000}
    assert not verdicts.served(facts, None).served
    patient = Objective(percentile=0.95, below_ms=100, failure_share=0.02)
    assert verdicts.served(facts, patient).served and verdicts.check_slo(facts, patient).met
    assert not verdicts.meets(facts, Objective(percentile=0.99, below_ms=100, failure_share=0.02))


def test_legacy_results_are_checked_by_outcome_shares():
    assert not verdicts.served({"stable": True, "outcomes": {"refused": 0.4}, "requests": 1000}, None).served
    assert verdicts.served({"stable": True, "outcomes": {}, "requests": 1000}, None).served
    assert verdicts.check_slo({"stable": True, "outcomes": {}, "requests": 1000}, Objective(below_ms=100)) is None
