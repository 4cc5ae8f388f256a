"""The steps of the validation of patches, from a setup's log to its runs."""

import gzip
from collections.abc import Sequence
from pathlib import Path

from tests.validation.patches import store
from tests.validation.patches.cases import CASES, QUIET
from tests.validation.patches.deployment import prepare_files
from tests.validation.patches.measure import Job, list_jobs, measure_jobs, run_jobs
from tests.validation.patches.predict import find_start_failure, read_patch, search
from tests.validation.patches.run import Observed
from tests.validation.patches.setups import LOG, Setup
from tests.validation.rig.programs import RigError, require

WORKING_CASES = ("streams", "upload", "export", "posts")
"""A setup has to serve these without a failure, or the runs could not show that a patch breaks them."""


def record(setups: Sequence[Setup], parallel: int) -> None:
    """Writes the log of each setup that works without a patch. A log that belongs to the product stays as it is."""
    require({setup.proxy for setup in setups})
    cases = {"quiet": QUIET} | {case: CASES[case] for case in WORKING_CASES}
    jobs = [Job(setup, prepare_files(setup), case, name) for setup in setups for name, case in cases.items()]
    observed = {(job.setup.name, job.name): outcome.observed for job, outcome in run_jobs(jobs, parallel)}
    problems = []
    for setup in setups:
        found = [f"{setup.name}, {name}: {problem}" for name in cases for problem in _list_problems(name, observed[setup.name, name])]
        if not found and not setup.files_in:
            (setup.folder / LOG).write_bytes(gzip.compress(observed[setup.name, "quiet"].log.encode(), mtime=0))
            print(f"Wrote {setup.folder / LOG}.")
        problems += found
    if problems:
        raise RigError("\n".join(problems))


def predict(setups: Sequence[Setup]) -> None:
    """A held-out setup keeps its first patch until that has been measured."""
    require({setup.proxy for setup in setups})
    for setup in setups:
        file = store.locate(setup, "after")
        if store.awaits_first_result(setup) and store.load_current(file, setup):
            print(f"{setup.name}: its first patch has to be measured before another search.", flush=True)
            continue
        patched = search(setup)
        patched.failure = patched.failure or find_start_failure(setup, patched.diff)
        store.save_patch(file, patched)
        store.keep_first_result(setup)
        print(f"{setup.name}: {patched.failure}", *patched.comments, patched.diff, sep="\n", flush=True)


def measure(setups: Sequence[Setup], cases: Sequence[str], parallel: int) -> None:
    """Without a patch, and with the recorded one if there is any."""
    jobs = [job for setup in setups for job in _list_jobs_before(setup, cases)]
    for setup in setups:
        if store.load_current(store.locate(setup, "after"), setup):
            jobs += list_jobs(setup, store.locate(setup, "after"), cases)
        else:
            print(f"{setup.name} has no current patch, so it runs only without one. `predict` records it.", flush=True)
    measure_jobs(jobs, parallel)
    for setup in setups:
        store.keep_first_result(setup)


def measure_patch(setup: Setup, patch: Path, cases: Sequence[str], parallel: int) -> store.Result:
    """Any patch file. Its runs are kept beside it."""
    file = patch.with_name(f"{patch.name}.json")
    store.save_patch(file, read_patch(setup, patch))
    measure_jobs(_list_jobs_before(setup, cases) + list_jobs(setup, file, cases), parallel)
    return store.Result(store.load(store.locate(setup, "before")), store.load(file))


def _list_jobs_before(setup: Setup, cases: Sequence[str]) -> list[Job]:
    file = store.locate(setup, "before")
    store.save_patch(file, store.Series(setup.take_fingerprint()))
    return list_jobs(setup, file, cases)


def _list_problems(case: str, observed: Observed) -> list[str]:
    problems = [f"{count} requests failed: {request}" for request, count in observed.failures.items()]
    if case != "quiet":
        return problems
    counts = observed.counts
    if not problems and counts.bad_requests > counts.requests / 100:
        problems.append(f"{counts.bad_requests} of {counts.requests} requests were late. Lower rate_per_s, or raise workers or late_s.")
    if observed.log.count("\n") < counts.requests / 2:
        problems.append("The proxy must log its requests, unbuffered, to standard output or to access.log.")
    return problems
