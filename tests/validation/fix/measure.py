"""Runs every test and check of the stored predictions before and after the patch, many at a time. It goes on where it was stopped."""

import multiprocessing
import random
import sys
import zlib
from collections.abc import Sequence
from contextlib import AbstractContextManager
from itertools import islice
from multiprocessing.queues import SimpleQueue
from typing import NamedTuple

from tests.validation.fix.definition import Setup
from tests.validation.fix.deployment import PORTS, apply_patch, deploy
from tests.validation.fix.store import BEFORE_AND_AFTER, PredictedSide, Run, Series, name_run
from tests.validation.measure import LATE_MS, REPEATS, prepare_worker
from tests.validation.rig import programs
from tests.validation.stress.rig import run_trial
from tests.validation.stress.trial import Action, Trial, count_requests, draw_arrivals

LEAD_S, PHASES_S = 1, 5
"""A trial begins at a random time after the proxy's start, so that its faults meet different phases of the health checks."""


class Job(NamedTuple):
    """A run. Those of a pair have the same seed."""

    name: str
    setup: Setup
    config: str
    added: Sequence[int]
    trial: Trial
    late_ms: float
    seed: int


class Outcome(NamedTuple):
    name: str
    run: Run | None = None
    error: str = ""


class Worker:
    """What a process of the pool keeps for all its jobs."""

    port: int
    start_lock: AbstractContextManager


def measure_setups(setups: Sequence[Setup], series: Series, parallel: int) -> None:
    """In rounds: the first pair of every cell, and then further pairs where the criteria need them."""
    programs.require({setup.proxy for setup in setups})
    if sys.platform != "linux":
        raise programs.RigError("Measuring needs Linux. `make validate RECORDED=1` works everywhere.")
    context = multiprocessing.get_context("spawn")  # a fork would take the simulator into every worker
    ports = context.SimpleQueue()
    for port in islice(programs.port_blocks(PORTS), parallel):
        ports.put(port)
    with context.Pool(parallel, _prepare_worker, (ports, context.Lock())) as pool:
        while jobs := list_jobs(setups, series):
            errors = []
            for count, outcome in enumerate(pool.imap_unordered(_measure_run, jobs), 1):
                print(f"[{count}/{len(jobs)}] {outcome.name}: {outcome.error or outcome.run}", flush=True)
                if outcome.run is None:
                    errors.append(outcome.name)
                else:
                    series.save_run(outcome.name, outcome.run)
            if errors:
                break
        pool.close()
        pool.join()
    if jobs:
        raise programs.RigError(f"Could not measure {', '.join(errors)}.")


def list_jobs(setups: Sequence[Setup], series: Series) -> list[Job]:
    """The runs that are missing now. The proxies are mixed, and the two runs of a pair share the machine's conditions."""
    predictions, runs, scores = series.load_predictions(), series.load_runs(), series.score()
    jobs = []
    for setup in setups:
        prediction = predictions.get(setup.name, {})
        if prediction.get("fingerprint") != setup.take_fingerprint():
            raise programs.RigError(f"{setup.name} has no prediction as it is defined now. Run: python -m tests.validation.fix predict")
        if "failure" in prediction:
            continue
        files = {"before": (setup.file.read_text(encoding="utf-8"), [])}
        files["after"] = (apply_patch(setup, prediction["patch"]), prediction["added"])
        for predicted, cell in zip(prediction["cells"], scores[setup.name].cells, strict=True):
            pair = len(cell.rises)
            seed = zlib.crc32(f"{setup.name}/{cell.key}/{pair}".encode())
            for when in BEFORE_AND_AFTER:
                name = name_run(setup.name, cell.key, pair, when)
                if cell.needs_run and name not in runs:
                    jobs.append(Job(name, setup, *files[when], _read_trial(predicted[when]), prediction["late_ms"], seed))
    return sorted(jobs, key=lambda job: job.seed)


def _read_trial(side: PredictedSide) -> Trial:
    duration_s, warm_up_s, actions = side["trial"]
    return Trial(duration_s, warm_up_s, tuple(Action(*action) for action in actions))


def _prepare_worker(ports: SimpleQueue, start_lock: AbstractContextManager) -> None:
    prepare_worker()
    Worker.port, Worker.start_lock = ports.get(), start_lock


def _measure_run(job: Job) -> Outcome:
    try:
        return Outcome(job.name, _run_punctually(job))
    except (programs.RigError, OSError) as error:
        return Outcome(job.name, error=str(error))


def _run_punctually(job: Job) -> Run:
    """Proxies start one at a time, because Caddy and Traefik would otherwise delay the runs beside them."""
    deployment, traffic = deploy(job.setup, job.config, Worker.port, job.added), job.setup.traffic
    with Worker.start_lock:
        version = programs.version(job.setup.proxy)
        requests = draw_arrivals(job.trial, job.seed, traffic.rate_per_s, traffic.draw_request)
    lead_s = LEAD_S + PHASES_S * random.Random(job.seed + 1).random()
    repeated = 0
    while (observed := run_trial(deployment, job.trial, requests, lead_s, Worker.start_lock)).late_p99_ms > LATE_MS and repeated < REPEATS:
        repeated += 1
    counts = count_requests(observed.records, job.trial, job.late_ms / 1000)
    return Run(counts=list(counts), late_ms=observed.late_p99_ms, repeated=repeated, version=version)
