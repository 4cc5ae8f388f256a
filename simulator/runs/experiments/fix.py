"""The search for a fix as an experiment; see staged.py."""

from collections.abc import Callable
from typing import cast

from simulator.engine.runtime.compiled import expect_runs
from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.experiments import staged
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.scheduling.task_queue import CHAINS
from simulator.studies.fix import study as steps
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.search.conclusion import conclude
from simulator.studies.fix.tasks import CONCLUSION, SETUP, Results, Setup, Task, read_task
from simulator.studies.study import Performed

KIND = "fix"


def get_plan(row: Experiment) -> Plan:
    """The plan that the subject made."""
    return cast(Plan, row.plan[KIND])


def heading(row: Experiment) -> Phrase:
    """What lists call it."""
    load = staged.get_load(get_plan(row)["request"])
    return Phrase(N_("Search for a fix")) if load == 1 else Phrase(N_("Search for a fix at {factor}× the load"), factor=f"{load:.3g}")


def next_tasks(row: Experiment, count: int) -> list[Task]:
    """The tasks that follow the first `count`, all of which are done."""
    results = read_results(row) if count else {}
    if CONCLUSION in results:
        return []
    return steps.find_next_stage(results).tasks or [CONCLUSION]


def perform(row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
    """Compute a cell and return its record."""
    document, plan, task = staged.load_document(row), get_plan(row), read_task(cell.at)
    if task == CONCLUSION:
        return staged.build_record(document, Performed(conclude(read_results(row)), 0, 0))
    setup = None if task == SETUP else cast(Setup, staged.load_setup(row))
    with expect_runs(steps.estimate_kernel_runs(plan) / CHAINS):
        performed = steps.perform_task(document, plan, task, setup, inputs_of(document, row), beat)
    return staged.build_record(document, performed)


def read_results(row: Experiment) -> Results:
    """The results of the finished tasks."""
    return staged.read_finished(row, read_task)


def measure_progress(row: Experiment) -> float:
    """From 0 to 1. The row's `total` counts only the stages so far."""
    return steps.find_next_stage(read_results(row)).progress
