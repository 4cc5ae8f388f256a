"""Metrics and gauges: job and map durations, re-execution and speculation, data shuffled, and reducer skew."""

from collections import Counter
from typing import Any, NamedTuple

from simulator.engine.clock import S
from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.parts.hashing import hadoop_hash
from simulator.systems.map_reduce.plan import Mapped, plan
from simulator.systems.map_reduce.state import MAP, REDUCE, Job
from simulator.systems.map_reduce.task_attempt import Errand, Worker

ALIVE = ("up", "paused")


class Made(NamedTuple):
    """The result of a map task in this job, and the number of records that it skipped."""

    job: int
    mapped: Mapped
    skipped: int


def note_map(worker: Worker, split: int, mapped: Mapped, skipped: int) -> None:
    """Record a completed map task. Each split counts once, however often it runs and whatever happens to its output."""
    made = worker.cluster.ghost.setdefault("made", {})
    if split not in made or made[split].job <= worker.job:
        made[split] = Made(worker.job, mapped, skipped)


def note_map_start(worker: Worker, split: int) -> None:
    """Record the start of a map attempt on a worker. The master's count would include assignments to dead workers."""
    ghost = worker.cluster.ghost
    starts = ghost.setdefault("map_starts", Counter())
    starts["all"] += 1
    starts["local"] += worker.number in plan(worker.cluster).holders[split]
    starts["again"] += ghost.get("to_redo", {}).pop(split, False)


def latest_job(world: Any) -> Job | None:
    """The job as the latest active master knows it, or knew it before crashing; None before the first job."""
    jobs: list[Job] = [master.job for master in world.of("master") if hasattr(master, "job")]
    return max(jobs, key=lambda job: job.epoch, default=None)


def finished(world: Any, kind: str) -> int:
    """The number of completed tasks of this kind in the latest job."""
    job = latest_job(world)
    return 0 if job is None else job.maps_done if kind == MAP else job.done[REDUCE]


def tallied(world: Any, name: str) -> int:
    """A counter, summed over all masters."""
    return world.ghost.get("tally", {}).get(name, 0)


def running(world: Any) -> int:
    """The number of attempts on live workers, whether or not a master knows of them."""
    return sum(len(worker.errands) for worker in world.of("worker") if worker.state in ALIVE)


def twice(world: Any) -> int:
    """The number of tasks with more than one attempt on live workers."""
    return sum(len(_alive(started)) > 1 for started in world.ghost.get("overlapping", {}).values())


def note_attempt(worker: Worker, errand: Errand) -> None:
    """Record the start of an attempt. Tasks whose attempts have overlapped are indexed, so `duplicated` need not visit every worker."""
    ghost, task = worker.cluster.ghost, (errand.kind, errand.number)
    attempts = ghost.setdefault("started", {})
    attempts[task] = started = [*_alive(attempts.get(task, [])), (worker, errand)]
    if len(started) > 1:
        ghost.setdefault("overlapping", {})[task] = started


def _alive(started: list[tuple[Worker, Errand]]) -> list[tuple[Worker, Errand]]:
    return [(worker, errand) for worker, errand in started if worker.state in ALIVE and worker.errands.get(errand.id) is errand]


def outcomes(world: Any) -> list[tuple[str, str, int, str]]:
    """The attempts that masters have started, by outcome. Failed attempts have a separate metric."""
    in_charge, orphaned = 0, 0
    for master in world.of("master"):
        count = sum(map(len, master.job.running.values())) if hasattr(master, "job") else 0
        if master.active and master.state in ALIVE:
            in_charge += count
        else:
            orphaned += count
    return [
        ("attempts", N_("Attempts started"), tallied(world, "attempts"), ""),
        ("succeeded", N_("Successful attempts"), tallied(world, "done"), ""),
        ("killed", N_("Attempts killed as no longer needed"), tallied(world, "killed"), ""),
        ("lost", N_("Attempts lost with a worker or a message"), tallied(world, "lost"), ""),
        ("abandoned", N_("Attempts whose master crashed or was replaced"), tallied(world, "abandoned") + orphaned, ""),
        ("unfinished", N_("Attempts still outstanding"), in_charge, ""),
    ]


def copied_mb(world: Any) -> float:
    """The amount of data that reducers have fetched."""
    return world.ghost.get("copied_mb", 0.0)


def followed(world: Any) -> list[tuple[str, str, Any, str]]:
    """The tracked key's hash, reducer and output value."""
    key, known = world.options.key, plan(world)
    part = known.partition.of(key)
    value = next((value for other, value in world.of("file_system")[0].kept.output.get(part, ()) if other == key), None)
    return [
        ("hash", N_("Hash of the tracked key"), hadoop_hash(key.encode()), ""),
        ("reducer", N_("Reducer of the tracked key"), part, ""),
        ("value", N_("Output value of the tracked key"), " ".join(map(str, value)) if isinstance(value, tuple) else value, ""),
    ]


def metrics(world: Any) -> list[tuple[str, str, Any, str]]:
    """The system's rows of the summary."""
    known, job = plan(world), world.of("file_system")[0].kept.job
    made = [each for each in world.ghost.get("made", {}).values() if each.job == job]
    outputs = [each.mapped for each in made]
    records = [sum(len(output.pieces[part]) for output in outputs) for part in range(world.options.reducers)] if known.has_records else []
    ended = [operation.completed_ns - operation.invoked_ns for operation in world.operations if operation.outcome == "ok"]
    starts = world.ghost.get("map_starts", Counter())
    mapped_ns = world.ghost.get("mapped_ns", {}).get(world.of("client")[0].submitted)
    map_s = None if mapped_ns is None else (mapped_ns - world.operations[-1].invoked_ns) / S
    local = starts["local"] / starts["all"] if starts else None
    weights = known.weights.values()
    return [
        ("job_s", N_("Job duration"), ended[-1] / S if ended else None, "s"),
        ("map_s", N_("Time to complete all map tasks"), map_s, "s"),
        ("maps", N_("Completed map tasks"), finished(world, MAP), ""),
        ("reduces", N_("Completed reduce tasks"), finished(world, REDUCE), ""),
        ("copies", N_("Speculative attempts"), tallied(world, "copies"), ""),
        ("won", N_("Speculative attempts that finished first"), tallied(world, "won"), ""),
        ("again", N_("Completed map tasks re-executed"), starts["again"], ""),
        ("failed", N_("Failed attempts"), tallied(world, "failed"), ""),
        *outcomes(world),
        ("skipped", N_("Skipped records"), sum(each.skipped for each in made), ""),
        ("unfetched", N_("Fetch failures"), tallied(world, "unfetched"), ""),
        ("local", N_("Fraction of data-local map tasks"), local, ""),
        ("pairs", N_("Map output records"), sum(output.pairs for output in outputs), ""),
        ("records", N_("Records after the combiner"), sum(output.records for output in outputs), ""),
        ("copied_mb", N_("Data shuffled"), round(copied_mb(world), 3), "MB"),
        ("largest", N_("Largest reducer's share of records"), max(records) / sum(records) if any(records) else None, ""),
        ("expected", N_("Largest reducer's expected share without a combiner"), max(known.shares), ""),
        ("top_key", N_("Expected share of the most frequent key"), max(weights) / sum(weights) if weights else None, ""),
        *(followed(world) if known.has_records else ()),
    ]


MEASURES = (
    Measure("metrics.job_s", better=-1), Measure("metrics.map_s", better=-1), Measure("metrics.maps", better=1),
    Measure("metrics.reduces", better=1), Measure("metrics.copies", grows=True), Measure("metrics.won", grows=True),
    Measure("metrics.again", better=-1, grows=True), Measure("metrics.failed", better=-1, grows=True),
    Measure("metrics.skipped", better=-1), Measure("metrics.unfetched", better=-1, grows=True), Measure("metrics.local", better=1),
    Measure("metrics.records", better=-1),
    Measure("metrics.copied_mb", better=-1, grows=True), Measure("metrics.largest", better=-1),
)

GAUGES = {
    "running": (N_("Running attempts"), "", running),
    "maps_done": (N_("Completed map tasks"), "", lambda world: finished(world, MAP)),
    "reduces_done": (N_("Completed reduce tasks"), "", lambda world: finished(world, REDUCE)),
    "twice": (N_("Tasks with duplicate attempts"), "", twice),
    "copied": (N_("Data shuffled so far"), "MB", copied_mb),
    "copies": (N_("Speculative attempts"), "", lambda world: tallied(world, "copies")),
}
