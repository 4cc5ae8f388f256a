"""A stress test as an experiment; see staged.py."""

from collections.abc import Callable
from typing import cast

from simulator.engine.runtime.compiled import expect_runs
from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.experiments import staged
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.scheduling.task_queue import CHAINS
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.study import list_next_tasks, perform_task
from simulator.studies.stress.tasks import SETUP, Results, Task

KIND = "stress"


def get_plan(row: Experiment) -> Plan:
    """The plan that the subject made."""
    return cast(Plan, row.plan[KIND])


def heading(row: Experiment) -> Phrase:
    """What lists call it."""
    load = staged.get_load(get_plan(row)["request"])
    return Phrase(N_("Stress test")) if load == 1 else Phrase(N_("Stress test at {factor}× the load"), factor=f"{load:.3g}")


def next_tasks(row: Experiment, count: int) -> list[Task]:
    """The tasks that follow the first `count`, all of which are done."""
    return list_next_tasks(staged.load_document(row), get_plan(row), read_results(row)) if count else [SETUP]


def perform(row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
    """Compute a cell and return its record."""
    document, plan, task = staged.load_document(row), get_plan(row), Task(*cell.at)
    setup = None if task == SETUP else staged.load_setup(row)
    share_left = 1 - row.done / row.total
    with expect_runs(plan["runs"] * share_left / CHAINS):
        performed = perform_task(document, plan, task, setup, inputs_of(document, row), beat)
    return staged.build_record(document, performed)


def read_results(row: Experiment) -> Results:
    """The results of the finished tasks."""
    return staged.read_finished(row, Task._make)
