"""Metrics and gauges: job and map durations, re-execution and speculation, data shuffled, and reducer skew."""

from __future__ import annotations

from typing import NamedTuple

from simulator.engine.clock import S
from simulator.engine.measure import Measure, MetricRow
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.parts.hashing import hadoop_hash
from simulator.parts.run_totals import run_totals, total
from simulator.parts.sums import plain_sum
from simulator.systems.map_reduce.client import Client
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.file_system import FileSystem
from simulator.systems.map_reduce.master_state import MasterState
from simulator.systems.map_reduce.output import MAX_RECORDS, describe
from simulator.systems.map_reduce.plan import MapResult, plan
from simulator.systems.map_reduce.state import MAP, REDUCE, Job
from simulator.systems.map_reduce.task_attempt import TaskAttempt
from simulator.systems.map_reduce.worker_state import WorkerState

ALIVE = ("up", "paused")


class CompletedMap(NamedTuple):
    """The result of a map task in this job, and the number of records that it skipped."""

    job: int
    mapped: MapResult
    skipped: int


def record_map(worker: WorkerState, split: int, mapped: MapResult, skipped: int) -> None:
    """Record a completed map task. Each split counts once, however often it runs and whatever happens to its output."""
    completed: dict[int, CompletedMap] = worker.cluster.ghost.setdefault("map_results", {})
    if split not in completed or completed[split].job <= worker.job:
        completed[split] = CompletedMap(worker.job, mapped, skipped)


def record_map_start(worker: WorkerState, split: int) -> None:
    """Record the start of a map attempt on a worker. The master's count would include assignments to dead workers."""
    totals = run_totals(worker.cluster)
    totals["map_starts"] += 1
    totals["local_starts"] += worker.number in plan(worker.cluster).holders[split]
    totals["repeated_starts"] += worker.cluster.ghost.get("to_redo", {}).pop(split, False)


def latest_job(world: World[Config]) -> Job | None:
    """The job as the latest active master knows it, or knew it before crashing; None before the first job."""
    jobs: list[Job] = [master.job for master in world.of(MasterState) if hasattr(master, "job")]
    return max(jobs, key=lambda job: job.epoch, default=None)


def finished(world: World[Config], kind: str) -> int:
    """The number of completed tasks of this kind in the latest job."""
    job = latest_job(world)
    return 0 if job is None else job.maps_done if kind == MAP else job.done[REDUCE]


def running(world: World[Config]) -> int:
    """The number of attempts on live workers, whether or not a master knows of them."""
    return sum(len(worker.attempts) for worker in world.of(WorkerState) if worker.engine_state in ALIVE)


def duplicated(world: World[Config]) -> int:
    """The number of tasks with more than one attempt on live workers."""
    return sum(len(_alive(started)) > 1 for started in world.ghost.get("overlapping", {}).values())


def record_attempt(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Record the start of an attempt. Tasks whose attempts have overlapped are indexed, so `duplicated` need not visit every worker."""
    ghost, task = worker.cluster.ghost, (attempt.kind, attempt.number)
    by_task: dict[tuple[str, int], list[tuple[WorkerState, TaskAttempt]]] = ghost.setdefault("started", {})
    by_task[task] = started = [*_alive(by_task[task]), (worker, attempt)] if task in by_task else [(worker, attempt)]
    if len(started) > 1:
        ghost.setdefault("overlapping", {})[task] = started


def _alive(started: list[tuple[WorkerState, TaskAttempt]]) -> list[tuple[WorkerState, TaskAttempt]]:
    return [(worker, attempt) for worker, attempt in started if worker.engine_state in ALIVE and worker.attempts.get(attempt.id) is attempt]


def outcomes(world: World[Config]) -> list[MetricRow]:
    """The attempts that masters have started, by outcome. Failed attempts have a separate metric."""
    outstanding, orphaned = 0, 0
    for master in world.of(MasterState):
        count = sum(map(len, master.job.running.values())) if hasattr(master, "job") else 0
        if master.active and master.engine_state in ALIVE:
            outstanding += count
        else:
            orphaned += count
    return [
        ("attempts", N_("Attempts started"), total(world, "attempts"), ""),
        ("succeeded", N_("Successful attempts"), total(world, "done"), ""),
        ("killed", N_("Attempts killed as no longer needed"), total(world, "killed"), ""),
        ("lost", N_("Attempts lost to a worker failure or message loss"), total(world, "lost"), ""),
        ("abandoned", N_("Attempts whose master crashed or was replaced"), total(world, "abandoned") + orphaned, ""),
        ("unfinished", N_("Attempts still outstanding"), outstanding, ""),
    ]


def tracked_key_rows(world: World[Config]) -> list[MetricRow]:
    """The tracked key's hash, reducer and output value."""
    key, job_plan = world.options.key, plan(world)
    part = job_plan.partitioner.of(key)
    value = next((value for other, value in world.of(FileSystem)[0].store.output.get(part, ()) if other == key), None)
    return [
        ("hash", N_("Hash of the tracked key"), hadoop_hash(key.encode()), ""),
        ("reducer", N_("Reducer assigned to the tracked key"), part, ""),
        ("value", N_("Output value of the tracked key"), " ".join(map(str, value)) if isinstance(value, tuple) else value, ""),
    ]


def job_output(world: World[Config]) -> dict[str, object] | None:
    """The committed output of the latest job; None if the input has no records."""
    job_plan, files = plan(world), world.of(FileSystem)[0].store.output
    if not job_plan.has_records:
        return None
    return {"job": world.options.job, "reducers": world.options.reducers, "files": len(files), **describe(job_plan, files, MAX_RECORDS)}


def metrics(world: World[Config]) -> list[MetricRow]:
    """The system's rows of the summary."""
    job_plan, job = plan(world), world.of(FileSystem)[0].store.job
    completed: list[CompletedMap] = [entry for entry in world.ghost.get("map_results", {}).values() if entry.job == job]
    outputs = [entry.mapped for entry in completed]
    partitions = [output.partitions for output in outputs if output.partitions is not None]
    records = [sum(len(by_reducer[part]) for by_reducer in partitions) for part in range(world.options.reducers)]
    ended = [
        operation.completed_ns - operation.invoked_ns
        for operation in world.operations
        if operation.outcome == "ok" and operation.completed_ns is not None
    ]
    starts = total(world, "map_starts")
    mapped_ns = world.ghost.get("mapped_ns", {}).get(world.of(Client)[0].submitted)
    map_s = None if mapped_ns is None else (mapped_ns - world.operations[-1].invoked_ns) / S
    local = total(world, "local_starts") / starts if starts else None
    weights = job_plan.weights.values()
    return [
        ("job_s", N_("Job duration"), ended[-1] / S if ended else None, "s"),
        ("map_s", N_("Time to complete all map tasks"), map_s, "s"),
        ("maps", N_("Completed map tasks"), finished(world, MAP), ""),
        ("reduces", N_("Completed reduce tasks"), finished(world, REDUCE), ""),
        ("copies", N_("Speculative attempts"), total(world, "copies"), ""),
        ("won", N_("Speculative attempts that finished first"), total(world, "won"), ""),
        ("again", N_("Completed map tasks re-executed"), total(world, "repeated_starts"), ""),
        ("failed", N_("Failed attempts"), total(world, "failed"), ""),
        *outcomes(world),
        ("skipped", N_("Skipped records"), sum(entry.skipped for entry in completed), ""),
        ("unfetched", N_("Fetch failures"), total(world, "unfetched"), ""),
        ("local", N_("Fraction of data-local map tasks"), local, ""),
        ("pairs", N_("Map output records"), sum(output.pairs for output in outputs), ""),
        ("records", N_("Records after the combiner"), sum(output.records for output in outputs), ""),
        ("copied_mb", N_("Data shuffled"), round(float(total(world, "copied_mb")), 3), "MB"),
        ("largest", N_("Share of records sent to the busiest reducer"), max(records) / sum(records) if any(records) else None, ""),
        ("expected", N_("Expected share of records at the busiest reducer, without a combiner"), max(job_plan.shares), ""),
        ("top_key", N_("Expected share of records with the most frequent key"), max(weights) / plain_sum(weights) if weights else None, ""),
        *(tracked_key_rows(world) if job_plan.has_records else ()),
    ]


MEASURES = (
    Measure("metrics.job_s", better=-1),
    Measure("metrics.map_s", better=-1),
    Measure("metrics.maps", better=1),
    Measure("metrics.reduces", better=1),
    Measure("metrics.copies", grows=True),
    Measure("metrics.won", grows=True),
    Measure("metrics.again", better=-1, grows=True),
    Measure("metrics.failed", better=-1, grows=True),
    Measure("metrics.skipped", better=-1),
    Measure("metrics.unfetched", better=-1, grows=True),
    Measure("metrics.local", better=1),
    Measure("metrics.records", better=-1),
    Measure("metrics.copied_mb", better=-1, grows=True),
    Measure("metrics.largest", better=-1),
)

GAUGES = {
    "running": (N_("Running attempts"), "", running),
    "maps_done": (N_("Completed map tasks"), "", lambda world: finished(world, MAP)),
    "reduces_done": (N_("Completed reduce tasks"), "", lambda world: finished(world, REDUCE)),
    "twice": (N_("Tasks with duplicate attempts"), "", duplicated),
    "copied": (N_("Data shuffled so far"), "MB", lambda world: total(world, "copied_mb")),
    "copies": (N_("Speculative attempts"), "", lambda world: total(world, "copies")),
}
