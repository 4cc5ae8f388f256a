"""Replays the stored measurements of real services: the page reports them, and the predictions do not get worse.

The proofs predict a steady case and the highest load of each system, and one retry storm. The soak predicts all cases.
"""

import lzma
import re
from functools import cache

import pytest

from tests.validation.services import prediction, report, store
from tests.validation.services.figures import MEETS
from tests.validation.services.rig.run import LATE_MS
from tests.validation.services.scoring import TOLERANCE, Comparison, Result, evaluate, highest_load_per_s, is_the_bottleneck, measured
from tests.validation.services.systems import SYSTEMS

pytestmark = pytest.mark.slow

NAMES = [system.name for system in report.measured_systems()]
PAGE = report.PAGE.read_text(encoding="utf-8").partition(report.HEADING)[2]
REACHED_SHARE = 0.8
"""The target."""
STEADY_CASES = {"shop": "load-2.0", "gallery": "workers-doubled", "travel": "hotels-killed", "helpdesk": "pool-doubled"}
"""Each is another kind of change. That of the shop is the only verdict that is too optimistic, and must keep its note."""
ADVICE = "Results have changed. Run: python -m tests.validation.services page"


@cache
def import_traces(name: str) -> dict:
    return prediction.import_traces(SYSTEMS[name])


@cache
def result(name: str) -> Result:
    return evaluate(SYSTEMS[name])


def rows(text: str) -> list[list[str]]:
    return [line[2:-2].split(" | ") for line in text.splitlines() if line.startswith("| ")]


def case_rows(name: str) -> list[list[str]]:
    return rows(PAGE.partition(f"### {name}\n")[2].partition("###")[0])[1:]


def score_row(name: str) -> list[str]:
    return next(cells for cells in rows(PAGE) if cells[0] in (f"`{name}`", f"`{name}`, tuned"))


def test_only_a_held_out_system_may_be_unmeasured():
    assert {name for name, system in SYSTEMS.items() if not system.held_out} <= set(NAMES)


def test_the_highest_load_of_the_shop_is_that_of_its_first_analysis():
    shop = SYSTEMS["shop"]
    assert round(highest_load_per_s(shop, [measured(shop, case) for case in shop.cases if not case.changes])) == 59


@pytest.mark.parametrize("name", NAMES)
def test_the_page_has_every_case_with_its_real_figures(name):
    system = SYSTEMS[name]
    for case, cells in zip(system.cases, case_rows(name), strict=True):
        real = measured(system, case).pooled
        shown = [cell.strip("*").partition(" ")[0] for cell in cells[1:4]]
        percentiles = [f"{real.p50_ms:,.0f}", f"{real.p99_ms:,.0f}"] if case.is_steady else ["", ""]
        assert [cells[0], *shown] == [case.title, *percentiles, f"{real.goodput_per_s:.1f}"]


@pytest.mark.parametrize("name", NAMES)
def test_the_summary_counts_the_rows(name):
    predictions = [cell for cells in case_rows(name)[1:] for cell in (cells[1], cells[2], "".join(cells[3:])) if cell]
    assert score_row(name)[1].startswith(f"{sum('**' not in cell for cell in predictions)} of {len(predictions)} ")


@pytest.mark.parametrize("name", NAMES)
def test_relieving_the_bottleneck_lowers_p99(name):
    system = SYSTEMS[name]
    relief = system.case(system.bottleneck.confirmed_by)
    before = measured(system, next(case for case in system.cases if case.load == relief.load and not case.changes)).pooled
    after = measured(system, relief).pooled
    assert after.verdict == MEETS and after.p99_ms < 0.7 * before.p99_ms


@pytest.mark.parametrize("name", NAMES)
def test_the_generator_was_on_time(name):
    late = [case.name for case in SYSTEMS[name].cases for run in store.runs(SYSTEMS[name], case) if run.late_p99_ms > LATE_MS]
    assert late == (["overload-impatient"] if name == "shop" else [])


@pytest.mark.proof
@pytest.mark.parametrize("name", NAMES)
def test_the_traces_say_nothing_about_the_machine(name):
    text = lzma.decompress(store.traces_file(SYSTEMS[name]).read_bytes()).decode()
    assert not re.findall(r'"(?:host\.name|process\.command\w*|process\.executable\.path)"|/(?:root|home|work|tmp|usr)/', text)


@pytest.mark.proof
@pytest.mark.parametrize(
    ("name", "case_name"),
    [*((name, STEADY_CASES.get(name, SYSTEMS[name].bottleneck.confirmed_by)) for name in NAMES), ("gallery", "retry-3")],
)
def test_the_published_row_is_current(name, case_name):
    system = SYSTEMS[name]
    case = system.case(case_name)
    comparison = Comparison(measured(system, case), prediction.predict(import_traces(name), system, case))
    assert report.format_case(comparison) in case_rows(name), ADVICE


@pytest.mark.proof
@pytest.mark.parametrize("name", NAMES)
def test_the_real_bottleneck_is_reached_within_the_tolerance_of_the_real_highest_load(name):
    system = SYSTEMS[name]
    load = highest_load_per_s(system, [measured(system, case) for case in system.cases if not case.changes]) / system.rate_per_s
    below = prediction.find_limit(import_traces(name), system, (1 - TOLERANCE) * load, prediction.QUICK)
    above = prediction.find_limit(import_traces(name), system, (1 + TOLERANCE) * load, prediction.QUICK)
    assert below is None
    assert above and is_the_bottleneck(system, above)


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_the_published_tables_are_current(name):
    assert report.system_section(result(name)) in PAGE, ADVICE
    assert rows(report.score_table([result(name)]))[1][1:] == score_row(name)[1:], ADVICE


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_the_highest_load_and_the_bottleneck_are_right_and_no_confident_verdict_is_too_optimistic(name):
    score = result(name).score
    assert (score.load_matches, score.bottleneck_matches, score.confident) == (True, True, 0), score


@pytest.mark.soak
def test_the_page_counts_all_systems():
    results = [result(name) for name in NAMES]
    assert report.section(results) == report.HEADING + PAGE


@pytest.mark.soak
def test_four_in_five_predictions_are_hits():
    scores = [result(name).score for name in NAMES]
    assert sum(score.hits for score in scores) >= REACHED_SHARE * sum(score.predictions for score in scores)
