"""The published section follows from the stored predictions and runs. No search runs here, so changing it changes no result."""

import re
from collections import Counter

import pytest

from tests.validation.fix import measure, report, steps
from tests.validation.fix.cases import FIRST_SET, SECOND_SET, SETUPS
from tests.validation.fix.store import FIRST, LATEST, PredictedCell, PredictedSide, Prediction, Run, Series
from tests.validation.services.report import PAGE

PUBLISHED = report.cut_section(PAGE.read_text(encoding="utf-8"))
ONE, OTHER = "fix-nginx-defaults", "fix-caddy-tuned"


def make_prediction(name: str, is_named: bool = False) -> Prediction:
    """The fix cures a crash, and changes nothing in a spike."""
    failing, passing = (PredictedSide(share=share, passes=not share, trial=[60, 0, []]) for share in (0.1, 0))
    cells = [
        PredictedCell(key="crash", is_check=False, is_named=False, before=failing, after=passing),
        PredictedCell(key="spike", is_check=True, is_named=is_named, before=passing, after=passing),
    ]
    facts = Prediction(fingerprint=SETUPS[name].take_fingerprint(), changes=["Retry"], patch="", added=[], late_ms=1000)
    return facts | Prediction(allowed_share=0.01, cells=cells)


def make_run(failed: int) -> Run:
    return Run(counts=[1000, failed, 0], late_ms=2, repeated=0, version="1.0.0")


def fill(series: Series, planted: dict[str, int]) -> None:
    """Makes up the missing runs. planted: the failed requests after the fix, by setup and cell; all else is as predicted."""
    while jobs := measure.list_jobs([SETUPS[name] for name in series.load_predictions()], series):
        for job in jobs:
            name, cell, _pair, when = job.name.split("/")
            series.save_run(job.name, make_run(planted.get(f"{name}/{cell}", 0) if when == "after" else 100 * (cell == "crash")))


@pytest.fixture
def first(tmp_path, monkeypatch) -> Series:
    monkeypatch.setattr(measure, "apply_patch", lambda _setup, _patch: "patched")
    series = Series(tmp_path / "first")
    for name in SETUPS:
        series.save_prediction(name, make_prediction(name))
    return series


@pytest.fixture
def latest(tmp_path) -> Series:
    return Series(tmp_path / "latest")


@pytest.mark.parametrize("setups", [FIRST_SET, SECOND_SET])
def test_a_set_has_three_setups_for_each_proxy(setups):
    assert Counter(setup.proxy for setup in setups.values()) == {"nginx": 3, "haproxy": 3, "caddy": 3, "traefik": 3}
    assert sum(setup.log_file.exists() for setup in setups.values()) == sum(setup.has_log for setup in setups.values()) == 6


def test_the_published_section_is_current():
    assert report.write_section() == PUBLISHED, "Run: python -m tests.validation.fix publish"


@pytest.mark.parametrize("heading", ["### The first set", "### The second set"])
def test_the_published_first_result_counts_its_rows(heading):
    """The page is read as text, not with the code that wrote it."""
    text = PUBLISHED[PUBLISHED.index(heading) :]
    rows = [line for line in text.splitlines() if re.match(r"\| fix-.* \| (yes|\*\*no\*\*) \|", line)][:12]
    claim = re.search(r"First result:\*\* (\d+) of 12 improve as predicted, and (\w+) ha", text)
    counted = (str(sum("| yes |" in row for row in rows)), str(sum("not named" in row for row in rows) or "none"))
    assert (claim and claim.groups()) == (counted if rows else None)


def test_no_setup_has_changed_since_its_prediction():
    for series in (FIRST, LATEST):
        for name, prediction in series.load_predictions().items():
            assert prediction["fingerprint"] == SETUPS[name].take_fingerprint(), name


@pytest.mark.parametrize(
    ("planted", "verdict"),
    [
        ({}, "12 of 12 improve as predicted, and none has a regression that was not named. The target is met."),
        ({f"{ONE}/crash": 90}, "11 of 12 improve as predicted, and none has a regression that was not named. The target is met."),
        ({f"{ONE}/crash": 90, f"{OTHER}/crash": 60}, "10 of 12 improve as predicted, and none has a regression that was not named. **The"),
        ({f"{ONE}/spike": 50}, "12 of 12 improve as predicted, and 1 has a regression that was not named. **The target is not met.**"),
    ],
)
def test_a_planted_miss_reaches_the_verdict(first, latest, planted, verdict):
    fill(first, planted)
    assert f"### The first set\n\n**First result:** {verdict}" in report.write_section(first, latest)


def test_a_named_regression_is_listed_and_a_refusal_is_a_miss(first, latest):
    first.save_prediction(ONE, make_prediction(ONE, is_named=True))
    first.save_prediction(OTHER, Prediction(fingerprint=SETUPS[OTHER].take_fingerprint(), failure="No fix is proposed."))
    fill(first, {f"{ONE}/spike": 50})
    section = report.write_section(first, latest)
    assert "11 of 12 improve as predicted, and none has" in section
    assert f"| {ONE} | Retry | 10.0 → 0.0 | 10.0 → 0.0 | 1 of 1 | yes | `spike` 0.0 → 5.0, named |" in section


def test_an_interrupted_measurement_claims_nothing_and_goes_on_with_the_same_requests(first, latest):
    before, after, *others = measure.list_jobs(list(SETUPS.values()), first)
    assert before.seed == after.seed != others[0].seed and before.config != after.config == "patched"
    first.save_run(before.name, make_run(0))
    assert measure.list_jobs(list(SETUPS.values()), first) == [after, *others]
    assert report.NO_RESULT in report.write_section(first, latest)


def test_a_later_search_leaves_the_first_result_alone(first, latest, monkeypatch):
    def predict_setups(setups, series):
        for setup in setups:
            series.save_prediction(setup.name, make_prediction(setup.name) | Prediction(changes=["Eject"]))

    for name, value in (("FIRST", first), ("LATEST", latest), ("predict_setups", predict_setups)):
        monkeypatch.setattr(steps, name, value)
    steps.predict([ONE])
    fill(first, {f"{ONE}/crash": 90})
    steps.predict([ONE])
    fill(latest, {})
    earlier, later = report.write_section(first, latest).split("**Later result")
    assert "11 of 12" in earlier and "Eject" not in earlier
    assert "12 of 12" in later and f"| {ONE} | Eject |" in later
