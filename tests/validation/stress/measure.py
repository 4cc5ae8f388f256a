"""Runs the cells of a table against the real proxy, many at a time, and stores their counts."""

import multiprocessing
import sys
from collections.abc import Mapping
from typing import NamedTuple

from tests.validation.measure import LATE_MS, PORTS_PER_CASE, REPEATS, prepare_worker
from tests.validation.rig import programs
from tests.validation.stress import store
from tests.validation.stress.cases import SLO, Table
from tests.validation.stress.rig import run_cell
from tests.validation.stress.trial import Trial, count_requests

SEEDS = range(1, 6)
"""Of the real traffic. All rows get the same requests, which are not those of the simulator's seeds."""


class Job(NamedTuple):
    table: Table
    row: str
    test: str
    trial: Trial
    port: int


class Outcome(NamedTuple):
    name: str
    measurement: store.Measurement | None = None
    error: str = ""


def measure_table(table: Table, trials: Mapping[str, Trial], parallel: int) -> None:
    """trials: by the key of their test."""
    programs.require({table.proxy})
    if sys.platform != "linux":
        raise programs.RigError("Measuring needs Linux. `make validate RECORDED=1` works everywhere.")
    ports = programs.port_blocks(PORTS_PER_CASE)
    jobs = [Job(table, row, test, trial, next(ports)) for row in table.directives for test, trial in trials.items()]
    errors = []
    # The caller has loaded the simulator, and a fork would take that into every worker.
    with multiprocessing.get_context("spawn").Pool(min(parallel, len(jobs)), prepare_worker) as pool:
        for count, outcome in enumerate(pool.imap_unordered(_measure_cell, jobs), 1):
            print(f"[{count}/{len(jobs)}] {outcome.name}: {outcome.error or 'measured'}", flush=True)
            if outcome.measurement is None:
                errors.append(outcome.name)
            else:
                store.save({outcome.name: outcome.measurement})
        pool.close()
        pool.join()
    if errors:
        raise programs.RigError(f"Could not measure {', '.join(errors)}.")


def _measure_cell(job: Job) -> Outcome:
    name = store.name_cell(job.table, job.row, job.test)
    try:
        return Outcome(name, _run_seeds(job))
    except (programs.RigError, OSError) as error:
        return Outcome(name, error=str(error))


def _run_seeds(job: Job) -> store.Measurement:
    fingerprint = store.take_fingerprint(job.table, job.row, job.trial)
    cell = store.Measurement(version=programs.version(job.table.proxy), fingerprint=fingerprint, runs=[], late_ms=[], repeated=0)
    while len(cell["runs"]) < len(SEEDS):
        observed = run_cell(job.table, job.row, job.trial, SEEDS[len(cell["runs"])], job.port)
        if observed.late_p99_ms > LATE_MS and cell["repeated"] < REPEATS:
            cell["repeated"] += 1
            continue
        cell["runs"].append(list(count_requests(observed.records, job.trial, SLO["below_ms"] / 1000)))
        cell["late_ms"].append(observed.late_p99_ms)
    return cell
