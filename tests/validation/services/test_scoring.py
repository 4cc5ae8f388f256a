"""The rules by which what-if answers are scored, on made-up figures."""

import math
from dataclasses import replace

import pytest

from tests.validation.services import report, store
from tests.validation.services.figures import MEETS, MISSES, NEVER, RECOVERS, Figures, figures
from tests.validation.services.prediction import Capacity, Prediction
from tests.validation.services.scoring import Comparison, Measured, Result, highest_load_per_s, is_the_bottleneck
from tests.validation.services.store import Request
from tests.validation.services.systems import SYSTEMS

SHOP, GALLERY = SYSTEMS["shop"], SYSTEMS["gallery"]
GOOD = Figures(30, 0, MEETS, 100, 500)
BAD = Figures(30, 0, MISSES, 100, 2000)


def compared(name: str, real: Figures, predicted: Figures, runs: tuple[Figures, ...] = (), is_qualified: bool = False) -> Comparison:
    return Comparison(Measured(SHOP.case(name), real, runs or [real]), Prediction(predicted, is_qualified))


def result(system_name: str = "shop") -> Result:
    comparisons = [
        compared("baseline", GOOD, GOOD),
        compared("load-1.5", GOOD, GOOD),
        compared("load-2.0", BAD, GOOD),
        compared("overload", Figures(30, 0.2, MISSES), Figures(39, 0, MEETS), is_qualified=True),
    ]
    return Result(SYSTEMS[system_name], comparisons, Capacity(70, "orders", "connection_pool"))


@pytest.mark.parametrize(("p99_ms", "matches"), [(424, False), (426, True), (574, True), (576, False), (math.inf, False)])
def test_a_percentile_may_be_15_percent_off(p99_ms, matches):
    assert compared("load-1.5", GOOD, replace(GOOD, p99_ms=p99_ms)).hits == {"p50_ms": True, "p99_ms": matches, "outcome": True}


@pytest.mark.parametrize(("p99_ms", "matches"), [(399, False), (400, True), (700, True), (701, False)])
def test_or_within_the_range_of_the_real_runs(p99_ms, matches):
    runs = replace(GOOD, p99_ms=400), replace(GOOD, p99_ms=700)
    assert compared("load-1.5", GOOD, replace(GOOD, p99_ms=p99_ms), runs).matches("p99_ms") == matches


@pytest.mark.parametrize("wrong", [{"goodput_per_s": 25}, {"errors": 0.011}, {"verdict": MISSES}])
def test_the_outcome_needs_goodput_errors_and_verdict(wrong):
    assert not compared("load-1.5", GOOD, replace(GOOD, **wrong)).hits["outcome"]


@pytest.mark.parametrize(("errors", "matches"), [(0.995, True), (0.98, False)])
def test_goodputs_match_where_nearly_everything_fails(errors, matches):
    predicted = Figures(30 * (1 - errors), errors, MISSES)
    assert compared("overload", Figures(0, 1, MISSES), predicted).matches("goodput_per_s") == matches


def test_only_a_positive_verdict_that_no_real_run_had_is_too_optimistic():
    assert compared("load-1.5", BAD, GOOD).is_too_optimistic
    assert not compared("load-1.5", GOOD, BAD).is_too_optimistic
    assert not compared("load-1.5", BAD, GOOD, (BAD, GOOD)).is_too_optimistic


def test_the_score_leaves_out_the_baseline_and_counts_verdicts_without_a_note():
    score = result().score
    assert (score.hits, score.predictions, score.verdicts, score.too_optimistic, score.confident) == (4, 7, 3, 2, 1)
    assert (score.real_per_s, score.load_matches) == (52.5, False)  # 1,000 ms is halfway from 500 to 2,000 on a log scale


def test_the_highest_load_ignores_cases_with_other_changes():
    cases = [compared(name, real, real).real for name, real in (("baseline", GOOD), ("pool-halved", BAD), ("overload", BAD))]
    assert highest_load_per_s(SHOP, cases) == pytest.approx((30 + 78) / 2)


def test_the_bottleneck_needs_the_right_resource():
    assert is_the_bottleneck(SHOP, Capacity(1, "postgresql", "connection_pool"))
    assert not is_the_bottleneck(SHOP, Capacity(1, "postgresql", "cores"))
    assert not is_the_bottleneck(SHOP, Capacity(1, "catalog", "connection_pool"))
    assert is_the_bottleneck(GALLERY, Capacity(1, "renderer", "cores"))
    assert not is_the_bottleneck(GALLERY, Capacity(1, "renderer", "threads"))


@pytest.mark.parametrize(
    ("failing_until_s", "verdict", "recovery_s"), [(30, RECOVERS, 0), (42, RECOVERS, 15), (75, RECOVERS, 45), (76, NEVER, math.inf)]
)
def test_recovery_ends_with_the_last_degraded_window(failing_until_s, verdict, recovery_s):
    run = [Request(sent_ms, None if 20_000 <= sent_ms < 1000 * failing_until_s else 100) for sent_ms in range(10_000, 80_000, 100)]
    found = figures(SHOP, SHOP.case("retry-1"), [run])
    assert (found.verdict, found.recovery_s) == (verdict, recovery_s)
    assert found.goodput_per_s == pytest.approx(10 * (1 - found.errors)) and found.errors == pytest.approx((failing_until_s - 20) / 70)


def test_a_stored_run_is_refused_once_its_case_has_changed(tmp_path):
    case = SHOP.case("load-1.8")
    run = store.Run(SHOP.fingerprint(case), 1.5, [Request(10_007, 120), Request(10_007, None), Request(10_250, 3)])
    store.save(store.run_file(SHOP, case, 1, tmp_path), run)
    assert store.runs(SHOP, replace(case, title="Reworded"), tmp_path) == [run]
    with pytest.raises(store.ObsoleteRunError, match=r"ONLY=shop-load-1\.8"):
        store.runs(SHOP, replace(case, load=1.9), tmp_path)


def test_a_first_result_is_kept_beside_the_current_one(tmp_path):
    first = result("helpdesk")
    report.keep_first_result(first, tmp_path)
    improved = replace(first, comparisons=[replace(found, predicted=Prediction(found.real.pooled, False)) for found in first.comparisons])
    with pytest.raises(FileExistsError):
        report.keep_first_result(improved, tmp_path)
    section = report.section([result(), improved], tmp_path)
    assert "| `helpdesk`, held out | 4 of 7 (57 %) |" in section and "| `helpdesk`, tuned | 7 of 7 (100 %) |" in section
    assert "Of their predictions, 4 of 7 (57 %)" in section
