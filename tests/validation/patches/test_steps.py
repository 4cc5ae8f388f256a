"""Only missing runs are made, and a first result stays. The search and the runs are faked."""

from collections import Counter

import pytest

from tests.validation.patches import measure, report, steps, store
from tests.validation.patches.cases import CASES, FAULTS
from tests.validation.patches.criteria import Counts
from tests.validation.patches.run import Observed
from tests.validation.patches.setups import Setup, read_setup

HELD_OUT = read_setup("node").model_copy(update={"held_out": True})


class FakeRig:
    """Any patch cures the faults, and the diff "harmful" also breaks streams."""

    def __init__(self) -> None:
        self.diff, self.version, self.runs = "harmful", "1.0.0", 0

    def search(self, setup: Setup) -> store.Series:
        return store.Series(setup.take_fingerprint(), self.diff, [f"Change: {self.diff}"], "" if self.diff else "There is no patch.")

    def run_jobs(self, jobs, _parallel):
        for number, job in enumerate(jobs):
            self.runs += 1
            case, diff = job.name.partition("/")[0], job.files["diff"]
            is_bad = (diff, case) == ("harmful", "streams") or (not diff and case in FAULTS)
            yield job, measure.Outcome(number, observe(bad_requests=100 * is_bad))

    def validate(self, setup: Setup = HELD_OUT) -> int:
        """The number of runs that it took."""
        self.runs = 0
        steps.predict([setup])
        steps.measure([setup], list(CASES), 1)
        return self.runs


def observe(bad_requests: int = 0, lag_ms: float = 1) -> Observed:
    return Observed(Counts(1000, bad_requests, 0, 0, 0, 0, 0), lag_ms, Counter(), "")


@pytest.fixture
def rig(tmp_path, monkeypatch) -> FakeRig:
    fake = FakeRig()
    monkeypatch.setattr(store, "RECORDED", tmp_path)
    monkeypatch.setattr(store, "REPEATS", 1)
    monkeypatch.setattr(measure, "REPEATS", 1)
    monkeypatch.setattr(steps, "search", fake.search)
    monkeypatch.setattr(steps, "find_start_failure", lambda _setup, _diff: "")
    monkeypatch.setattr(measure.programs, "find", lambda program: program)
    monkeypatch.setattr(measure, "find_version", lambda _proxy: fake.version)
    monkeypatch.setattr(measure, "prepare_files", lambda _setup, diff: {"diff": diff})
    monkeypatch.setattr(measure, "run_jobs", fake.run_jobs)
    monkeypatch.setattr(report, "read_setups", lambda: [HELD_OUT])
    monkeypatch.setattr(report, "load_harmful", dict)
    return fake


def test_runs_stay_until_the_diff_the_version_or_the_setup_changes(rig):
    assert rig.validate() == 2 * len(CASES)
    assert rig.validate() == 0
    rig.diff = "good"
    assert rig.validate() == len(CASES)
    rig.version = "2.0.0"
    assert rig.validate() == 2 * len(CASES)
    assert rig.validate(HELD_OUT.model_copy(update={"summary": "Reworded"})) == 0
    assert rig.validate(HELD_OUT.model_copy(update={"workers": 7})) == 2 * len(CASES)


def test_the_first_patch_is_measured_and_stays_published(rig):
    steps.predict([HELD_OUT])
    rig.diff = "good"
    rig.validate()
    rig.validate()
    first, latest = report.write_section().split("### Tuned setups")
    assert "0 of 1 meet" in first and "| node | harmful | 10.0 → 0.0 | `streams` 0.0 → 10.0 % of all requests | **no** |" in first
    assert "1 of 1 meet" in latest and "| node | good | 10.0 → 0.0 | none | yes |" in latest


def test_a_missing_patch_is_a_first_result_that_misses(rig):
    rig.diff = ""
    assert rig.validate() == len(CASES)
    assert not report.is_met(store.load_first(HELD_OUT))
    assert "| node | There is no patch. | 10.0 | none | **no** |" in report.write_section()


def test_a_partial_measurement_claims_nothing(rig):
    steps.predict([HELD_OUT])
    steps.measure([HELD_OUT], FAULTS, 1)
    assert store.load_latest(HELD_OUT) is None and store.load_first(HELD_OUT) is None


@pytest.mark.parametrize(("lags_ms", "kept"), [([3], (3, 0)), ([99, 4], (4, 1)), ([99, 98, 97], None)])
def test_a_run_in_which_the_client_lagged_never_counts(monkeypatch, lags_ms, kept):
    attempts = iter(lags_ms)
    monkeypatch.setattr(measure, "run_case", lambda *_: observe(lag_ms=next(attempts)))
    outcome = measure._run_punctually((0, measure.Job(HELD_OUT, {}, CASES["none"], "none/0")))
    assert (outcome.observed and (outcome.observed.lag_ms, outcome.discarded)) == kept
    assert bool(outcome.error) == (kept is None)
