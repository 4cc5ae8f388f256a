"""Searches for a fix on local cores. Its tasks are those of a server's workers, so the result is the same."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from pydantic import JsonValue

from simulator.engine.runtime import compiled
from simulator.python_api.pool import Pool, Progress
from simulator.python_api.shared_work import SharedWork
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.kernels import compile_on_demand
from simulator.studies.fix import study as steps
from simulator.studies.fix.search.evidence import Losses
from simulator.studies.fix.subjects import Inputs
from simulator.studies.fix.tasks import Plan, Setup, Task, get_setup
from simulator.studies.fix.verdict.model import FixResult
from simulator.studies.stress.tasks import TaskResult

PROGRESS_STEPS = 1000


class Watchers(NamedTuple):
    """progress: is called with thousandths, because the number of tasks is not known. interim: gets the result so far."""

    progress: Progress | None = None
    interim: Callable[[FixResult], None] | None = None


class Searched(NamedTuple):
    """The result, which has no report if the search was stopped. documents: the scenario of each fix, by its key."""

    result: FixResult
    documents: Mapping[str, Mapping[str, JsonValue]]
    url: str | None = None


class _Work(NamedTuple):
    """What all tasks share."""

    document: ScenarioDocument
    plan: Plan
    inputs: Inputs


_works = SharedWork(_Work)


def search_locally(document: ScenarioDocument, plan: Plan, inputs: Inputs, jobs: int | None, watchers: Watchers) -> Searched:
    """Run all stages in one pool. Ctrl-C ends the search with the tasks that are done."""
    results: dict[Task, TaskResult] = {}
    losses: Losses = {}
    with suppress(KeyboardInterrupt), Pool(jobs) as pool, _works.share(document, plan, inputs, pool.jobs) as path, compile_on_demand():
        stage = steps.find_next_stage(results)
        while tasks := stage.tasks:
            setup = get_setup(results) if results else None
            arguments = [(path, task, setup, steps.estimate_kernel_runs(plan) / pool.jobs) for task in tasks]
            for task, outcome in zip(tasks, pool.map(_perform, arguments), strict=True):
                results[task] = outcome
            earlier, stage = stage, steps.find_next_stage(results, losses)
            if watchers.progress:
                watchers.progress(int(PROGRESS_STEPS * stage.progress), PROGRESS_STEPS)
            if watchers.interim and stage.progress > earlier.progress:  # only then can the best fix have changed, and the workers wait
                watchers.interim(steps.describe_fix(document, plan, results))
    result = steps.describe_fix(document, plan, results)
    return Searched(result, {fix.key: steps.apply_fix(document, plan, results, fix.key) for fix in result.list_choices()})


def _perform(path: Path, task: Task, setup: Setup | None, runs: float) -> TaskResult:
    """The result of a task, as a database would return it. runs: those that this process can expect for one kernel."""
    work = _works.read(path)
    with compiled.allow_compiling(lambda: None), compiled.expect_runs(runs):  # a fresh worker process inherits no permission
        performed = steps.perform_task(work.document, work.plan, task, setup, work.inputs)
    return performed.as_stored()
