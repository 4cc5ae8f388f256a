"""Answers a question on local cores. Its tasks are those of a server's workers, so the result is the same."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from simulator.engine.runtime import compiled
from simulator.python_api.pool import Pool, Progress
from simulator.python_api.shared_work import SharedWork
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.kernels import compile_on_demand
from simulator.studies.question import plan
from simulator.studies.question.plan import Question, Task
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.study import restore_result, run_stages, store_result
from simulator.studies.question.trials import Lab
from simulator.studies.stress.study import Inputs


class _Work(NamedTuple):
    """What all tasks share."""

    document: ScenarioDocument
    question: Question
    inputs: Inputs


_works = SharedWork(_Work)


def run_question(
    document: ScenarioDocument, question: Question, inputs: Inputs, jobs: int | None, progress: Progress | None
) -> dict[Task, object]:
    """The results of all tasks. progress: counts the tasks of the last stage, which does nearly all the work."""
    with Pool(jobs) as pool, _works.share(document, question, inputs, pool.jobs) as path, compile_on_demand():

        def perform(tasks: list[Task], setup: Setup | None) -> Iterator[object]:
            is_last = question["key"] != plan.RECOVERY or setup is not None
            arguments = [(path, task, setup) for task in tasks]
            for done, stored in enumerate(pool.map(_perform, arguments), 1):
                if progress and is_last:
                    progress(done, len(tasks))
                yield restore_result(stored)

        return run_stages(document, question, perform)


def _perform(path: Path, task: Task, setup: Setup | None) -> object:
    """The result of a task, as a database would return it."""
    work = _works.read(path)
    with compiled.allow_compiling(lambda: None):  # a fresh worker process inherits no permission
        result = plan.perform(Lab(work.document, work.inputs), work.question, task, setup)
    return json.loads(json.dumps(store_result(result)))
