"""What a stress test needs of a load balancer or a diagram."""

from importlib import import_module
from typing import Protocol, cast

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.request import StressRequest
from simulator.studies.stress.tasks import Results, Task
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Beat, Inputs, Limits, Performed, TaskResult

SUBJECTS = {"load_balancer": "strategies", "architecture": "components"}
"""By system. Each is imported on demand, because the browser downloads a system only when it is used."""
FOLDERS = {"strategies": "balancer", "components": "diagram"}
"""By the name that a stored plan has for its subject."""


class Subject(Protocol):
    """The functions of a subject's module, subject.py.

    A module declares its own types for the plan and the setup. A plan names its subject, so each gets back only what it has made.
    """

    def plan(self, document: ScenarioDocument, request: StressRequest, inputs: Inputs, limits: Limits) -> Plan:
        """See `StressStudy.make_plan`."""

    def list_tasks(self, document: ScenarioDocument, plan: Plan, results: Results) -> list[Task]:
        """The tasks that these results, which include the setup, call for; also those that are done."""

    def perform(self, document: ScenarioDocument, plan: Plan, task: Task, setup: TaskResult, inputs: Inputs, beat: Beat) -> Performed:
        """See `StressStudy.perform`."""

    def describe(self, document: ScenarioDocument, plan: Plan, results: Results) -> StressResult:
        """See `StressStudy.conclude`."""

    def watch(self, document: ScenarioDocument, plan: Plan, results: Results, row: str, test: str) -> Watched:
        """See `StressStudy.watch`."""


def load_subject(subject: str) -> Subject:
    """subject: as a plan names it."""
    return cast(Subject, import_module(f"{__package__}.{FOLDERS[subject]}.subject"))
