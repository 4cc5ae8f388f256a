"""Computes a stress test on local cores. Its tasks are those of a server's workers, so the result is the same."""

import json
import pickle
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple, cast

from pydantic import JsonValue

from simulator.engine.runtime import compiled
from simulator.python_api.pool import Pool, Progress
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.stress.tasks import SETUP, Plan, Results, Task
from simulator.standalone.kernels import compile_on_demand
from simulator.standalone.stress.subjects import Inputs, list_next_tasks, perform_task


class _Work(NamedTuple):
    """What all tasks share."""

    document: ScenarioDocument
    plan: Plan
    inputs: Inputs


_works: dict[Path, _Work] = {}


def run_stress(document: ScenarioDocument, plan: Plan, inputs: Inputs, jobs: int | None, progress: Progress | None) -> Results:
    """The results of all tasks. progress: counts tasks, and its total grows if their results call for more."""
    results: dict[Task, JsonValue] = {}
    with Pool(jobs) as pool, _share(_Work(document, plan, inputs), pool.jobs) as path, compile_on_demand():
        while tasks := list_next_tasks(document, plan, results):
            total, setup = len(results) + len(tasks), results.get(SETUP)
            arguments = [(path, task, setup, plan["runs"] / pool.jobs) for task in tasks]
            for task, result in zip(tasks, pool.map(_perform, arguments), strict=True):
                results[task] = result
                if progress and task != SETUP:  # until the setup is done, the total is unknown
                    progress(len(results), total)
    return results


@contextmanager
def _share(work: _Work, jobs: int) -> Iterator[Path]:
    """The path by which tasks name `work`. Each worker process reads it once, because a recording is too large to send with every task."""
    with TemporaryDirectory(prefix="distviz-") as folder:
        path = Path(folder, "stress.pickle")
        if jobs > 1:
            with path.open("wb") as file:
                pickle.dump((work.document.document(), work.plan, dict(work.inputs)), file)
        _works[path] = work
        try:
            yield path
        finally:
            del _works[path]


def _perform(path: Path, task: Task, setup: JsonValue, runs: float) -> JsonValue:
    """The result of a task, as a database would return it. runs: this process's share of all."""
    if path not in _works:
        with path.open("rb") as file:
            document, plan, inputs = pickle.load(file)
        # A copy makes the arrays read-only again, which is the type that the kernels are compiled for.
        _works[path] = _Work(parse(document), plan, {key: replace(recording) for key, recording in inputs.items()})
    work = _works[path]
    with compiled.allow_compiling(lambda: None), compiled.expect_runs(runs):  # a fresh worker process inherits no permission
        performed = perform_task(work.document, work.plan, task, setup, work.inputs)
    return cast(JsonValue, json.loads(json.dumps(performed.result)))
