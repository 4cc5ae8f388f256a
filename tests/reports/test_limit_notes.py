"""An ordinary run says when it needed more of an unknown limit than the traces prove, and when it has little headroom."""

import pytest

import distviz
from simulator.reports.assumptions import AMPLE_LIMITS
from simulator.reports.run import run_report
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from simulator.studies.experiment.exports.warnings import limit_warnings
from tests.reports.claims import false_claims
from tests.reports.claims_limits import check_warning
from tests.reports.claims_text import FalseClaimError
from tests.reports.claims_trace import Trace
from tests.reports.recorded_branch import record
from tests.studies.questions import FORMER_CALIBRATION, S, pooled, single

pytestmark = pytest.mark.slow

BOUNDS = {"pool": {"min_pool_size": 7}, "gateway": {"min_threads": 12}}
"""At 15 requests a second, 1.8 calls are in progress."""
SLOWDOWN = [{"at_ns": at_s * S, "kind": "slower", "target": "db-0", "params": {"factor": factor}} for at_s, factor in ((10, 4), (15, 1))]


def test_there_is_no_note_at_the_traced_load():
    assert "guess_note" not in simulate(parse(pooled(15, **BOUNDS)))
    assert "guess_note" not in simulate(parse(pooled(15, orders={"guessed": ["cores"]}, db={"guessed": ["cores"]})))


@pytest.mark.parametrize(
    ("raw", "named"),
    [
        (pooled(45, **BOUNDS), "the connection pool from orders to db. The traces show at least 7 "),
        (pooled(15, **BOUNDS) | {"actions": SLOWDOWN}, "the connection pool from orders to db. The traces show at least 7 "),
        (pooled(45, {"min_pool_size": 7}, gateway={"min_threads": 5}), "the threads of gateway. The traces show at least 5 "),
        (pooled(45, {}, db={"guessed": ["cores"], "min_cores": 6}), "the cores of db. The traces show at least 6 "),
    ],
)
def test_positive_verdicts_name_the_limit_that_is_exceeded_most(raw, named):
    summary = simulate(parse(raw | {"objective": {"below_ms": 2000}}))
    note, objective = summary["guess_note"], summary["objective"]
    assert summary["served"] and objective["met"] and note.startswith(f"This rests on an unknown limit: {named}")
    assert "this run may need more." in note
    assert all(text.endswith(note) for text in (summary["stability"], summary["service"], objective["sentence"]))


@pytest.mark.parametrize(("instances", "is_noted"), [(3, False), (4, True)])
def test_a_limit_cannot_be_exceeded_behind_known_pools_that_are_no_larger(instances, is_noted):
    raw = pooled(35, {"pool_size": 2}, orders={"instances": instances}, db={"guessed": ["cores"], "min_cores": 6})
    assert ("unknown limit" in simulate(parse(raw)).get("guess_note", "")) == is_noted


def test_the_bound_of_a_pool_is_per_instance():
    assert "guess_note" not in simulate(parse(pooled(45, {"min_pool_size": 7}, orders={"instances": 3})))


@pytest.mark.proof
def test_the_headline_of_the_report_has_the_assumption():
    branch = record(parse(pooled(45, **BOUNDS) | {"objective": None}), 1, [])
    report = run_report(branch.result())
    assert report.headline.startswith("With unknown limits, ") and "at least 7" in report.warnings[0]
    assert not false_claims(report, [Trace(branch)])
    with pytest.raises(FalseClaimError):
        check_warning(Trace(branch), report.warnings[0].replace("least 7", "least 8"))


@pytest.mark.proof
def test_headlines_about_a_former_import_have_the_assumption_once():
    raw = pooled(pool={}) | {"calibration": FORMER_CALIBRATION, "objective": None, "duration_s": 10}
    branch = record(parse(raw), 1, [])
    report = run_report(branch.result())
    assert AMPLE_LIMITS in report.conditions.lower() and not false_claims(report, [Trace(branch)])
    assert distviz.experiment(raw, {"parts.1.cores": [2, 4]}, seeds=2).report.conditions.lower().count(AMPLE_LIMITS) == 1


def test_an_experiment_names_the_unknown_limits():
    (warning,) = limit_warnings(parse(pooled(**BOUNDS)))
    assert warning.endswith("the threads of gateway; the connection pools of orders.") and not limit_warnings(parse(pooled()))


@pytest.mark.proof
@pytest.mark.parametrize(("rate", "expected"), [(70, ""), (85, "At 85 % utilisation of the cores of api, ")])
def test_a_run_above_80_percent_says_what_5_percent_would_change(rate, expected):
    raw = single(rate)
    raw["config"]["parts"][0]["arrivals"]["law"] = raw["config"]["parts"][1]["endpoints"][0]["steps"][0]["time"]["law"] = "deterministic"
    branch = record(parse(raw), 1, [])
    text = " ".join(run_report(branch.result()).warnings)
    check_warning(Trace(branch), text)
    assert text.startswith(expected) and text.endswith("5 % more service time means 89 %, 5 % less 81 %.") == bool(expected)
