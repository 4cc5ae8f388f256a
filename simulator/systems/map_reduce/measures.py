"""What is measured: how long the job and its maps took, what ran more than once, what travelled, and how even the reducers' shares are."""

from collections import Counter
from typing import Any, NamedTuple

from simulator.engine.clock import S
from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.parts.hashing import hadoop_hash
from simulator.systems.map_reduce.errand import Errand, Worker
from simulator.systems.map_reduce.plan import Mapped, plan
from simulator.systems.map_reduce.state import MAP, REDUCE, Job

ALIVE = ("up", "paused")


class Made(NamedTuple):
    """What a map of this job produced, and how many records it skipped."""

    job: int
    mapped: Mapped
    skipped: int


def note_map(worker: Worker, split: int, mapped: Mapped, skipped: int) -> None:
    """A map has finished. Each split counts once, however often it runs and whatever becomes of its output."""
    made = worker.cluster.ghost.setdefault("made", {})
    if split not in made or made[split].job <= worker.job:
        made[split] = Made(worker.job, mapped, skipped)


def note_map_start(worker: Worker, split: int) -> None:
    """An attempt at a map starts. A master counts what it assigns, also to workers that are dead."""
    ghost = worker.cluster.ghost
    starts = ghost.setdefault("map_starts", Counter())
    starts["all"] += 1
    starts["local"] += worker.number in plan(worker.cluster).holders[split]
    starts["again"] += ghost.get("to_redo", {}).pop(split, False)


def latest_job(world: Any) -> Job | None:
    """The job as the latest master in charge knows it, or knew it before it crashed; None before the first one."""
    jobs: list[Job] = [master.job for master in world.of("master") if hasattr(master, "job")]
    return max(jobs, key=lambda job: job.epoch, default=None)


def finished(world: Any, kind: str) -> int:
    """Finished tasks of a kind in the latest job."""
    job = latest_job(world)
    return 0 if job is None else job.maps_done if kind == MAP else job.done[REDUCE]


def tallied(world: Any, name: str) -> int:
    """How often something has happened, by all masters."""
    return world.ghost.get("tally", {}).get(name, 0)


def running(world: Any) -> int:
    """Attempts on workers that have not crashed, whether or not a master knows of them."""
    return sum(len(worker.errands) for worker in world.of("worker") if worker.state in ALIVE)


def twice(world: Any) -> int:
    """Tasks that have more than one such attempt."""
    return sum(len(_alive(started)) > 1 for started in world.ghost.get("overlapping", {}).values())


def note_attempt(worker: Worker, errand: Errand) -> None:
    """An attempt starts. Tasks whose attempts have ever overlapped are listed, so that `twice` need not visit every worker."""
    ghost, task = worker.cluster.ghost, (errand.kind, errand.number)
    attempts = ghost.setdefault("started", {})
    attempts[task] = started = [*_alive(attempts.get(task, [])), (worker, errand)]
    if len(started) > 1:
        ghost.setdefault("overlapping", {})[task] = started


def _alive(started: list[tuple[Worker, Errand]]) -> list[tuple[Worker, Errand]]:
    return [(worker, errand) for worker, errand in started if worker.state in ALIVE and worker.errands.get(errand.id) is errand]


def outcomes(world: Any) -> list[tuple[str, str, int, str]]:
    """How many attempts masters have started, and what became of them; the failed ones have a metric of their own."""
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
    """What reducers have copied."""
    return world.ghost.get("copied_mb", 0.0)


def followed(world: Any) -> list[tuple[str, str, Any, str]]:
    """The key to follow: its hash, its reducer and its value."""
    key, known = world.options.key, plan(world)
    part = known.partition.of(key)
    value = next((value for one, value in world.of("file_system")[0].kept.output.get(part, ()) if one == key), None)
    return [
        ("hash", N_("Hash of the tracked key"), hadoop_hash(key.encode()), ""),
        ("reducer", N_("Reducer of the tracked key"), part, ""),
        ("value", N_("Output value of the tracked key"), " ".join(map(str, value)) if isinstance(value, tuple) else value, ""),
    ]


def metrics(world: Any) -> list[tuple[str, str, Any, str]]:
    """What the summary tells beside the usual."""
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
