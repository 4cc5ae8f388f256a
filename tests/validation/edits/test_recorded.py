"""The recorded runs belong to today's edits, their scores are the published ones, and today's verdicts are no worse."""

import pytest

from tests.validation.edits import report
from tests.validation.edits.cases import EDITS, Version
from tests.validation.edits.measure import load_runs
from tests.validation.edits.predict import CRASHED, FIRST, INVALID_INPUT, LATEST, load_round, predict
from tests.validation.edits.scoring import list_labelled_harmful, list_measured_harmful, names_a_line, score
from tests.validation.services.report import PAGE

pytestmark = pytest.mark.slow

COMMAND = "Run: python -m tests.validation.edits"


@pytest.mark.parametrize("base", sorted({edit.base for edit in EDITS.values()}))
def test_the_base_serves_ordinary_traffic_and_its_faults_hurt(base):
    runs = load_runs(Version(base))
    assert all(run.bad_requests <= run.requests / 100 for case in ("none", "streams", "broken_url") for run in runs[case])
    assert all(run.long == 40 and not run.unfinished for run in runs["streams"])
    assert all(run.bad_requests for case in ("hang", "errors", "deploy") for run in runs[case])


@pytest.mark.parametrize("name", EDITS)
def test_an_edit_differs_from_its_base_and_got_the_same_requests(name):
    base, edited = EDITS[name].versions
    assert base.read_setup().read_files() != edited.read_setup().read_files()
    before = load_runs(base)
    for case, runs in load_runs(edited).items():
        assert [run.requests for run in runs] == [run.requests for run in before[case][: len(runs)]]


def test_the_real_runs_confirm_the_labels():
    assert list_measured_harmful() == list_labelled_harmful()
    assert (len(list_measured_harmful()), len(EDITS)) == (12, 24)


def test_the_first_round_stays_as_it_was():
    found = score(load_round(FIRST).with_log, list_measured_harmful())
    assert (found.misses, found.false_alarms) == ({"12-client-affinity", "18-api-versions"}, {"15-render-limits"})
    assert "| 10 of 12 harmful edits flagged, and 1 of 12 harmless ones |" in PAGE.read_text(encoding="utf-8")


def test_the_published_section_is_current():
    assert report.write_section() == report.cut_section(PAGE.read_text(encoding="utf-8")), f"{COMMAND} publish"


@pytest.mark.proof
@pytest.mark.soak_except("02-login-limit", "18-api-versions")
@pytest.mark.parametrize("name", EDITS)
def test_the_verdict_is_no_worse_than_the_published_one(name):
    is_harmful = name in list_measured_harmful()
    published, today = load_round(LATEST).with_log[name], predict(EDITS[name], has_log=True)
    assert today.exit_code != INVALID_INPUT and not today.headline.startswith(CRASHED), today.headline
    assert today.is_flagged in (is_harmful, published.is_flagged), today.headline
    if is_harmful and names_a_line(name, published):
        assert names_a_line(name, today), today.lines
