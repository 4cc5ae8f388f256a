"""Makes the runs that a series lacks, many at a time. It goes on where it was stopped."""

import multiprocessing
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from functools import cache
from pathlib import Path
from typing import NamedTuple

from tests.validation.measure import prepare_worker
from tests.validation.patches import store
from tests.validation.patches.cases import CASES, REPEATS, Case
from tests.validation.patches.deployment import prepare_files
from tests.validation.patches.run import NO_LOCK, Observed, run_case
from tests.validation.patches.setups import Setup
from tests.validation.rig import programs

MAX_LAG_MS = 50
"""A run is discarded if the client sent more than 1 % of its requests later than this. It is small beside a late limit of seconds."""
ATTEMPTS = 3

find_version = cache(programs.version)


class Job(NamedTuple):
    """name: of the run; it is also the seed, so that the requests are the same with and without a patch."""

    setup: Setup
    files: Mapping[str, str]
    case: Case
    name: str
    target: Path | None = None


class Outcome(NamedTuple):
    job: int
    observed: Observed | None
    discarded: int = 0
    error: str = ""


class Worker:
    """What a process of the pool keeps for all its jobs."""

    start_lock: AbstractContextManager = NO_LOCK


def list_jobs(setup: Setup, file: Path, cases: Iterable[str], defined: Mapping[str, Case] = CASES, repeats: int | None = None) -> list[Job]:
    """The runs that the series in `file` lacks, or that were made with another version of the proxy."""
    series = store.load(file)
    if series.failure:
        return []
    programs.require({setup.proxy})
    done = {name for name, run in series.runs.items() if run["version"] == find_version(setup.proxy)}
    files = prepare_files(setup, series.diff)
    jobs = (Job(setup, files, defined[case], store.name_run(case, repeat), file) for case in cases for repeat in range(repeats or REPEATS))
    return [job for job in jobs if job.name not in done]


def measure_jobs(jobs: Sequence[Job], parallel: int) -> None:
    """Stores each run when it has ended."""
    for job, outcome in run_jobs(jobs, parallel):
        series, observed = store.load(job.target), outcome.observed
        version = find_version(job.setup.proxy)
        series.runs[job.name] = store.Run(
            counts=list(observed.counts), lag_ms=observed.lag_ms, discarded=outcome.discarded, version=version
        )
        store.save(job.target, series)


def run_jobs(jobs: Sequence[Job], parallel: int) -> Iterator[tuple[Job, Outcome]]:
    """The longest start first. Raises RigError at the end if any could not be made."""
    if not jobs:
        return
    if sys.platform != "linux":
        raise programs.RigError("Measuring needs Linux. `make validate RECORDED=1` works everywhere.")
    context, failed = multiprocessing.get_context("fork"), 0
    longest_first = sorted(enumerate(jobs), key=lambda entry: (-entry[1].case.duration_s, entry[1].name))
    with context.Pool(min(parallel, len(jobs)), _prepare_worker, (context.Lock(),)) as pool:
        for count, outcome in enumerate(pool.imap_unordered(_run_punctually, longest_first), 1):
            job = jobs[outcome.job]
            print(f"[{count}/{len(jobs)}] {job.setup.name} {job.name}: {outcome.error or 'measured'}", flush=True)
            if outcome.error:
                failed += 1
            else:
                yield job, outcome
        pool.close()  # terminating could hang: an idle worker may miss SIGTERM while it waits for the queue's lock
        pool.join()
    if failed:
        raise programs.RigError(f"{failed} of {len(jobs)} runs could not be made.")


def _prepare_worker(start_lock: AbstractContextManager) -> None:
    prepare_worker()
    Worker.start_lock = start_lock


def _run_punctually(entry: tuple[int, Job]) -> Outcome:
    number, job = entry
    for discarded in range(ATTEMPTS):
        try:
            observed = run_case(job.setup, job.files, job.case, f"{job.setup.name}/{job.name}", Worker.start_lock)
        except (programs.RigError, OSError) as error:
            return Outcome(number, None, error=str(error))
        if observed.lag_ms <= MAX_LAG_MS:
            return Outcome(number, observed, discarded)
    return Outcome(number, None, error=f"The client lagged in {ATTEMPTS} attempts. Try a lower --parallel.")
