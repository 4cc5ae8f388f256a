"""Computes a stress test on local cores. Its tasks are those of a server's workers, so the result is the same."""

from pathlib import Path
from typing import NamedTuple

from simulator.engine.runtime import compiled
from simulator.python_api.pool import Pool, Progress
from simulator.python_api.shared_work import SharedWork
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.kernels import compile_on_demand
from simulator.studies.stress.study import Inputs, list_next_tasks, perform_task
from simulator.studies.stress.tasks import SETUP, Plan, Results, Task, TaskResult


class _Work(NamedTuple):
    """What all tasks share."""

    document: ScenarioDocument
    plan: Plan
    inputs: Inputs


_works = SharedWork(_Work)


def run_stress(document: ScenarioDocument, plan: Plan, inputs: Inputs, jobs: int | None, progress: Progress | None) -> Results:
    """The results of all tasks. progress: counts tasks, and its total grows if their results call for more."""
    results: dict[Task, TaskResult] = {}
    with Pool(jobs) as pool, _works.share(document, plan, inputs, pool.jobs) as path, compile_on_demand():
        while tasks := list_next_tasks(document, plan, results):
            total, setup = len(results) + len(tasks), results.get(SETUP)
            arguments = [(path, task, setup, plan["runs"] / pool.jobs) for task in tasks]
            for task, result in zip(tasks, pool.map(_perform, arguments), strict=True):
                results[task] = result
                if progress and task != SETUP:  # until the setup is done, the total is unknown
                    progress(len(results), total)
    return results


def _perform(path: Path, task: Task, setup: TaskResult, runs: float) -> TaskResult:
    """The result of a task, as a database would return it. runs: this process's share of all."""
    work = _works.read(path)
    with compiled.allow_compiling(lambda: None), compiled.expect_runs(runs):  # a fresh worker process inherits no permission
        performed = perform_task(work.document, work.plan, task, setup, work.inputs)
    return performed.as_stored()
