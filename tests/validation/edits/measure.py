"""Records the bases' logs, and runs bases and edits on the real proxies."""

import gzip
from collections.abc import Iterable, Sequence
from itertools import count, takewhile

from tests.validation.edits.cases import CASES, Edit, Version
from tests.validation.edits.criteria import BORDERLINE_REPEATS, Rise, list_borderline_cases, list_rises
from tests.validation.patches import store
from tests.validation.patches.cases import QUIET, REPEATS
from tests.validation.patches.criteria import Counts, Runs
from tests.validation.patches.deployment import prepare_files
from tests.validation.patches.measure import Job, list_jobs, measure_jobs, run_jobs
from tests.validation.rig.programs import RigError, require


def measure(edits: Sequence[Edit], parallel: int) -> None:
    """Makes the logs and the runs that are missing."""
    _record_logs(sorted({Version(edit.base) for edit in edits if not Version(edit.base).log.exists()}), parallel)
    _measure_cases({(version, case) for edit in edits for version in edit.versions for case in CASES}, REPEATS, parallel)
    borderline = {(version, case) for edit in edits for case in list_borderline_cases(load_rises(edit)) for version in edit.versions}
    _measure_cases(borderline, BORDERLINE_REPEATS, parallel)


def load_rises(edit: Edit) -> list[Rise]:
    return list_rises(*map(load_runs, edit.versions))


def load_runs(version: Version) -> Runs:
    """Raises RigError unless every case was measured with today's files."""
    series = store.load_current(version.runs_file, version.read_setup())
    runs = {case: _list_repeats(series, case) if series else [] for case in CASES}
    if any(len(repeats) < REPEATS for repeats in runs.values()):
        raise RigError(f"{version.base}/{version.name} lacks runs. Run: python -m tests.validation.edits measure")
    return runs


def _list_repeats(series: store.Series, case: str) -> list[Counts]:
    names = takewhile(series.runs.__contains__, (store.name_run(case, repeat) for repeat in count()))
    return [Counts(*series.runs[name]["counts"]) for name in names]


def _record_logs(bases: Sequence[Version], parallel: int) -> None:
    setups = [base.read_setup() for base in bases]
    require({setup.proxy for setup in setups})
    jobs = [Job(setup, prepare_files(setup), QUIET, "quiet", base.log) for base, setup in zip(bases, setups, strict=True)]
    for job, outcome in run_jobs(jobs, parallel):
        job.target.write_bytes(gzip.compress(outcome.observed.log.encode(), mtime=0))


def _measure_cases(wanted: Iterable[tuple[Version, str]], repeats: int, parallel: int) -> None:
    jobs = []
    for version, case in sorted(wanted):
        setup = version.read_setup()
        store.save_patch(version.runs_file, store.Series(setup.take_fingerprint()))
        jobs += list_jobs(setup, version.runs_file, [case], CASES, repeats)
    measure_jobs(jobs, parallel)
