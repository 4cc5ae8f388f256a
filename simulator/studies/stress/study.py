"""The steps of a stress test, whatever its subject. A server, a local pool and the browser differ only in how they schedule the tasks.

plan = plan_stress(document, request, inputs)
while tasks := list_next_tasks(document, plan, results):
    results |= {task: perform_task(document, plan, task, results.get(SETUP), inputs).result for task in tasks}
result = describe_stress(document, plan, results)
"""

from collections.abc import Mapping
from importlib import import_module
from typing import Protocol, cast

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.stress.request import StressRequest, read_request
from simulator.studies.stress.tasks import SETUP, Beat, Limits, Performed, Plan, Results, Task, TaskResult, Watched
from simulator.studies.stress.verdict.model import StressResult

Inputs = Mapping[str, Recording]

SUBJECTS = {"load_balancer": "strategies", "architecture": "components"}
"""By system. Each is imported on demand, because the browser downloads a system only when it is used."""
FOLDERS = {"strategies": "balancer", "components": "diagram"}
"""By the name that a stored plan has for its subject."""
DEFAULT_LIMITS = Limits()


class Subject(Protocol):
    """The functions of a module of this package that is named in SUBJECTS.

    A module declares its own types for the plan and the setup. A plan names its subject, so each gets back only what it has made.
    """

    def plan(self, document: ScenarioDocument, request: StressRequest, inputs: Inputs, limits: Limits) -> Plan:
        """See `plan_stress`."""

    def list_tasks(self, document: ScenarioDocument, plan: Plan, results: Results) -> list[Task]:
        """The tasks that these results, which include the setup, call for; also those that are done."""

    def perform(self, document: ScenarioDocument, plan: Plan, task: Task, setup: TaskResult, inputs: Inputs, beat: Beat) -> Performed:
        """See `perform_task`."""

    def describe(self, document: ScenarioDocument, plan: Plan, results: Results) -> StressResult:
        """See `describe_stress`."""

    def watch(self, document: ScenarioDocument, plan: Plan, results: Results, row: str, test: str) -> Watched:
        """See `watch_cell`."""


def plan_stress(document: ScenarioDocument, request: Mapping[str, object], inputs: Inputs, limits: Limits = DEFAULT_LIMITS) -> Plan:
    """Check a StressRequest and decide what to run. inputs: the scenario's recordings by key. Raises Mistake."""
    if document.system not in SUBJECTS:
        sentence = N_("A stress test needs a load balancer or an architecture, not {system}. A hunt injects faults into a protocol.")
        raise Mistake("system", Phrase(sentence, system=document.system))
    return _load(SUBJECTS[document.system]).plan(document, read_request(request), inputs, limits)


def list_next_tasks(document: ScenarioDocument, plan: Plan, results: Results) -> list[Task]:
    """The next stage, once all tasks of the earlier ones have their results. The most urgent come first. It is empty at the end."""
    if SETUP not in results:
        return [SETUP]
    return [task for task in _load(plan["subject"]).list_tasks(document, plan, results) if task not in results]


def perform_task(
    document: ScenarioDocument, plan: Plan, task: Task, setup: TaskResult, inputs: Inputs, beat: Beat = lambda: None
) -> Performed:
    """Compute a task. setup: the result of SETUP, or None for that task itself."""
    return _load(plan["subject"]).perform(document, plan, task, setup, inputs, beat)


def describe_stress(document: ScenarioDocument, plan: Plan, results: Results) -> StressResult:
    """The table and its verdict, from any number of results. It runs nothing."""
    return _load(plan["subject"]).describe(document, plan, results)


def watch_cell(document: ScenarioDocument, plan: Plan, results: Results, row: str, test: str) -> Watched:
    """A run of the cell with these keys, with titles in the active language. Raises Mistake if there is none, or none yet."""
    return _load(plan["subject"]).watch(document, plan, results, row, test)


def _load(subject: str) -> Subject:
    return cast(Subject, import_module(f"{__package__}.{FOLDERS[subject]}.subject"))
