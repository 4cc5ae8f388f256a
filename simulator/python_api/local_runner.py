"""Computes the tasks of any study on local cores. The results do not depend on how they are divided."""

import pickle
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from time import thread_time
from typing import Generic, NamedTuple

from simulator.engine.runtime import compiled
from simulator.python_api.job import Job
from simulator.python_api.pool import Pool
from simulator.scenarios.document import parse
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.local_limits import check_loads
from simulator.studies.registry import AnyStudy
from simulator.studies.study import PlanT, ResultsT, Stage, TaskResult, TaskT, VerdictT

BATCH_S = 0.1
"""The CPU time of the tasks that are sent together: far above the cost of sending them."""

_shared: dict[Path, AnyStudy] = {}


class _Batch(NamedTuple, Generic[TaskT]):
    """Tasks with their results. ends_stage: see Performed."""

    finished: list[tuple[TaskT, object]]
    cpu_s: float
    ends_stage: bool


def run_locally(job: Job[PlanT, TaskT, ResultsT, VerdictT], jobs: int | None, at_once: bool) -> None:
    """Run all stages in one pool. Raises TooMuchWork before the first."""
    study = job.study
    check_loads(study.list_loads(), study.inputs)
    with Pool(jobs, at_once) as pool, _share(study, pool.jobs) as path, compile_on_demand():
        study.workers = pool.jobs
        runs = study.estimate_kernel_runs() / pool.jobs
        stage = study.list_tasks(job.results)
        job.report(stage.done, stage.total)
        while stage.tasks:
            _run_stage(job, stage, pool, path, runs)
            stage = study.list_tasks(job.results)
            job.report(stage.done, stage.total)
            if job.on_stage:
                job.on_stage()


def _run_stage(job: Job[PlanT, TaskT, ResultsT, VerdictT], stage: Stage[TaskT], pool: Pool, path: Path, runs: float) -> None:
    setup, count, task_s = job.study.find_setup(job.results), 0, BATCH_S

    def divide() -> Iterator[tuple[Path, Sequence[TaskT], TaskResult, float]]:
        """A batch grows slowly, because later tasks may cost more. The last ones shrink, so that the cores finish together."""
        start, size = 0, 1
        while start < len(stage.tasks):
            share = (len(stage.tasks) - start) // (2 * pool.jobs)
            size = max(1, min(2 * size, share, int(BATCH_S / task_s)))
            yield path, stage.tasks[start : start + size], setup, runs
            start += size

    for batch in pool.map(_perform, divide()):
        job.study.add(job.results, batch.finished)
        count += len(batch.finished)
        task_s = max(batch.cpu_s / len(batch.finished), 1e-6)
        job.report(stage.done + count * stage.step, stage.total)
        if batch.ends_stage:
            break


def _perform(path: Path, tasks: Sequence[TaskT], setup: TaskResult, runs: float) -> _Batch[TaskT]:
    """runs: those that this process can expect for one kernel."""
    study, began = _read_shared(path), thread_time()
    finished = []
    with compiled.allow_compiling(lambda: None), compiled.expect_runs(runs):  # a fresh worker process inherits no permission
        for task in tasks:
            performed = study.perform(task, setup, lambda: None)
            finished.append((task, performed.result))
            if performed.ends_stage:
                break
    return _Batch(finished, thread_time() - began, performed.ends_stage)


@contextmanager
def _share(study: AnyStudy, jobs: int) -> Iterator[Path]:
    """The path by which tasks name their study. Each process reads it once, because a recording is too large to send with every task."""
    with TemporaryDirectory(prefix="distviz-") as folder:
        path = Path(folder, "study.pickle")
        if jobs > 1:
            with path.open("wb") as file:
                pickle.dump((type(study), study.document.document(), study.plan, dict(study.inputs)), file)
        _shared[path] = study
        try:
            yield path
        finally:
            del _shared[path]


def _read_shared(path: Path) -> AnyStudy:
    if path not in _shared:
        with path.open("rb") as file:
            kind, document, plan, recordings = pickle.load(file)
        # A copy makes the arrays read-only again, which is the type that the kernels are compiled for.
        _shared[path] = kind(parse(document), plan, {key: replace(recording) for key, recording in recordings.items()})
    return _shared[path]
