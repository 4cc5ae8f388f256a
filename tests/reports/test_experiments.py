"""The report of a latency experiment: which configuration is best, errors apart from overload, and differences that add up."""

import re
import subprocess
import sys
from statistics import fmean

import pytest

import distviz
from simulator.judges.objective import Objective
from simulator.judges.tail import NOTHING, Tail
from simulator.reports.units import estimate
from simulator.scenarios.document import FORMAT, parse
from simulator.studies.experiment.cell import facts
from simulator.studies.experiment.verdict import findings, verdicts
from tests.stack import ROOT
from tests.studies.experiments import finding, ranks, report_of

pytestmark = pytest.mark.slow

STRATEGIES = {"path": "strategy", "values": [{"name": name} for name in ("random", "round_robin", "least_connections")]}
RATES = {"path": "arrivals.rate_per_s", "values": [80, 120]}
GROWS = None


def cell(ms: float | None, failed: int = 0, jitter: float = 0) -> dict:
    """Four seeds of 10,000 requests with this p99; GROWS for an unstable cell."""
    records = [
        {"seed": seed, "stable": ms is not GROWS, "template": "", "values": {}, "sent": 10_000, "ok": 10_000 - failed, "failed": failed}
        | {"events": 1, "outcomes": {"crashed": failed}, "extras": {}, "worst_ns": 0, "worst_in_system": 0}
        | ({"p99_ms": ms + jitter * (-1) ** seed, "mean_ms": 50} if ms else {})
        for seed in range(4)
    ]
    latency = ms and {"p99": {"mean": ms, "half": 1, "count": 4}, "mean": {"mean": 50, "half": 0, "count": 4}}
    return {"records": records, "facts": facts(records, Tail(NOTHING)) | {"latency_ms": latency}}


def report(cells: list[dict], *axes: dict, **scenario):
    document = parse({"format": FORMAT, "system": "load_balancer", **scenario})
    plan = {"kind": "grid", "axes": [STRATEGIES, *axes], "seeds": 4, "sizing": None}
    return report_of(document, plan, findings.answer(document, plan, cells), cells)


@pytest.mark.parametrize(
    ("cells", "severity", "order"),
    [
        ([(300,), (200,), (100,)], "ok", {"Least connections": "best", "Round robin": "worse", "Random": "worse"}),
        ([(300,), (110, 0, 30), (100,)], "ok", {"Least connections": "leads", "Round robin": "noisy", "Random": "worse"}),
        ([(GROWS,), (200, 20), (100, 20)], "failure", {"Least connections": "best", "Round robin": "worse", "Random": "worse"}),
        ([(50, 500), (200,), (100,)], "warning", {"Least connections": "best", "Round robin": "worse", "Random": "worse"}),
        ([(102,), (101,), (100,)], "ok", {"Least connections": "same", "Round robin": "same", "Random": "same"}),
        ([(130, 0, 90), (120, 0, 60), (100,)], "undecided", {"Least connections": "noisy", "Round robin": "noisy", "Random": "noisy"}),
    ],
)
def test_records_of_earlier_releases_are_ranked_by_errors_and_then_latency(cells, severity, order):
    found = report([cell(*row) for row in cells])
    assert (found.severity, [*ranks(found).items()], found.late_ms) == (severity, [*order.items()], None)
    assert found.headline.startswith("Least connections") == (order["Least connections"] in ("best", "leads"))


def test_more_seeds_are_suggested_only_against_noise():
    assert finding(report([cell(130, 0, 90), cell(120, 0, 60), cell(100)]), "undecided").evidence["more_seeds"] == 16
    assert finding(report([cell(300), cell(200), cell(100)]), "ranking").evidence["more_seeds"] is None


@pytest.mark.parametrize(("ms", "severity", "words"), [(GROWS, "failure", "growing"), (0, "undecided", "no requests")])
def test_no_winner_without_latencies(ms, severity, words):
    found = report([cell(ms)] * 3)
    assert found.severity == severity and words in found.findings[0].title and not {"best", "leads"} & {*ranks(found).values()}


@pytest.mark.parametrize(("rate", "winner", "place"), [(80, "Least connections", 80), (110, "Random", 120)])
def test_a_load_sweep_answers_at_the_scenarios_load_or_the_nearest(rate, winner, place):
    cells = [cell(ms) for ms in (300, 150, 200, GROWS, 100, 400)]
    found = report(cells, RATES, config={"arrivals": {"law": "poisson", "rate_per_s": rate}})
    assert found.headline.startswith(f"For {place} requests/s, {winner} ") and found.tables[0].rows[0].name == winner
    assert f"For {200 - place} requests/s" in finding(found, "ranking").detail
    assert finding(found, "highest_load").evidence == {"best": 120, "worst": 80}


def test_a_load_sweep_of_one_strategy_answers_with_its_highest_load():
    document = parse({"format": FORMAT, "system": "load_balancer"})
    plan, cells = {"kind": "grid", "axes": [RATES], "seeds": 4, "sizing": None}, [cell(100), cell(GROWS)]
    found = report_of(document, plan, findings.answer(document, plan, cells), cells)
    assert found.headline == "The system keeps up with the load up to 80 requests/s."


def test_requests_lost_to_a_crash_are_errors_under_that_assumption_and_no_overload():
    found = report([cell(100, 20), cell(100, 30)] * 3, RATES, actions=[{"at_ns": 2 * 10**9, "kind": "crash", "target": "server-1"}])
    assert found.findings[0].title == "The error limit of 0.1 % is exceeded in every configuration" and "server-1 down" in found.conditions
    assert "lost in a crash" in found.findings[0].detail and not re.search("keep up|sustain|unstable", str(found.findings + found.tables))


def test_a_violation_comes_before_latency():
    broken = cell(100)
    broken["facts"] |= {"broken": 1, "breaches": {"some_invariant": 1}}
    found = report([cell(300), cell(200), broken])
    assert found.severity == "violation" and found.headline.startswith("Least connections violates ")
    assert [*ranks(found)] == ["Round robin", "Random", "Least connections"]


def test_each_difference_is_that_of_the_means_beside_it():
    axes = {"strategy.name": ["random", "least_connections"]}
    found = distviz.experiment("calm", axes, seeds=3, duration_s=5, warm_up_s=1, jobs=1)
    a, b = (fmean(row["p99_ms"] for row in found.replications if row["cell"] == number) for number in (0, 1))
    assert found.cells["p99_ms"] != pytest.approx([a, b], rel=0.01), "the pooled percentiles are other numbers"
    (row,) = (row for row in found.differences if row["metric"] == "p99_ms")
    assert (row["a_mean"], row["b_mean"], row["difference"]) == pytest.approx((a, b, b - a))
    pooled, paired = found.report.tables
    text = paired.rows[0].cells[1].text
    assert text.startswith(f"{estimate(b - a, row['half'], 'ms', signed=True)} ({estimate(a, None, 'ms')} → {estimate(b, None, 'ms')})")
    assert "is pooled" in pooled.note and "each seed's own percentile" in paired.note
    page = found.html().replace("&#39;", "'")
    assert text in page and pooled.note in page and paired.note in page
    assert found.summary["report"] == found.report.document() and found.summary["answer"]["sentence"] == found.verdict in repr(found)


@pytest.mark.parametrize(
    ("mean", "half", "unit", "text"),
    [
        (0.4072, 1.6e-16, "", "0.407"),
        (1.2e-05, 3.4e-06, "", "0.000012 ± 0.000003"),
        (12345.6, 151, "ms", "12.35 ± 0.15 s"),
        (-0.0123, 0.0041, "share", "−1.2 ± 0.4 %"),
    ],
)
def test_estimates_have_no_exponents_or_rounding_noise(mean, half, unit, text):
    assert estimate(mean, half, unit) == text


NEW_PERCENTILE = """
from simulator.engine.metrics.percentiles import PERCENTILES
PERCENTILES["p95"] = 0.95
import distviz
for key in ("load_balancer", "architecture", "replicated_store"):
    run = distviz.simulate({"system": key, "duration_s": 3})
    latency = run.summary["latency_ms"]
    assert latency["p90"] <= latency["p95"] <= latency["p99"], key
    assert "p95 latency" in [column.title for table in run.report.tables for column in table.columns], key
found = distviz.experiment("calm", {"strategy.name": ["random"]}, seeds=2, duration_s=2, warm_up_s=0, jobs=1)
assert found.cells["p90_ms"] < found.cells["p95_ms"] < found.cells["p99_ms"] and all(found.replications["p95_ms"])
assert "p95 latency" in found.html() and "p95 latency" in found.chart("p95_ms")
"""


@pytest.mark.proof
def test_a_new_percentile_needs_one_line():
    subprocess.run([sys.executable, "-c", NEW_PERCENTILE], cwd=ROOT, check=True)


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
