"""The steps of the search for a fix. A server and a local pool differ only in how they schedule the tasks.

plan = plan_fix(document, request, inputs)
while tasks := list_next_tasks(plan, results):
    results |= {task: perform_task(document, plan, task, results.get(SETUP), inputs).result for task in tasks}
result = describe_fix(document, plan, results)
"""

from collections.abc import Mapping

from pydantic import JsonValue

from simulator.reports.fix.model import FixResult
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.fix.tasks import Plan, Results, Task
from simulator.scenarios.stress.tasks import Beat, Limits, Performed, Watched
from simulator.standalone.fix.subjects import Inputs

DEFAULT_LIMITS = Limits()


def plan_fix(document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, limits: Limits = DEFAULT_LIMITS) -> Plan:
    """Check a FixRequest and decide what to run. inputs: the scenario's recordings by key. Raises Mistake."""
    raise NotImplementedError


def list_next_tasks(plan: Plan, results: Results) -> list[Task]:
    """The next stage, once all tasks of the earlier ones have their results. It is empty at the end."""
    raise NotImplementedError


def perform_task(
    document: ScenarioDocument, plan: Plan, task: Task, setup: JsonValue, inputs: Inputs, beat: Beat = lambda: None
) -> Performed:
    """Compute a task. setup: the result of SETUP, or None for that task itself."""
    raise NotImplementedError


def measure_progress(plan: Plan, results: Results) -> float:
    """From 0 to 1. The number of tasks is not known in advance."""
    raise NotImplementedError


def describe_fix(document: ScenarioDocument, plan: Plan, results: Results) -> FixResult:
    """The fixes and their verdict, or the best so far, from any number of results. It runs nothing."""
    raise NotImplementedError


def watch_cell(document: ScenarioDocument, plan: Plan, results: Results, row: str, test: str) -> Watched:
    """A run of a row, or of a rejected candidate, beside the user's setup. Raises Mistake if there is none, or none yet."""
    raise NotImplementedError


def apply_fix(document: ScenarioDocument, plan: Plan, results: Results, key: str) -> dict[str, JsonValue]:
    """The scenario with the fix of this key, and with its own load and actions. Raises Mistake if there is none."""
    raise NotImplementedError
