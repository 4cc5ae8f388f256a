"""What the search for a fix needs of a load balancer or a diagram."""

from importlib import import_module
from typing import Protocol, cast

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.request import FixRequest
from simulator.studies.fix.tasks import Candidate, Setup, Task
from simulator.studies.fix.verdict.subject_texts import CandidateTexts, SetupTexts
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Beat, Inputs, Limits, Performed

SUBJECTS = {"load_balancer": "balancer", "architecture": "diagram"}
"""By system. Each is imported on demand."""


class Subject(Protocol):
    """The functions of a subject's module, subject.py.

    A module declares its own types for the plan and the setup. A plan names its subject, so each gets back only what it has made.
    """

    def plan(self, document: ScenarioDocument, request: FixRequest, inputs: Inputs, limits: Limits) -> Plan:
        """Raises Mistake, also for a lock that names nothing."""

    def set_up(self, document: ScenarioDocument, plan: Plan, inputs: Inputs, beat: Beat) -> Performed:
        """The Setup. Its menu is empty if there can be no verdict."""

    def measure(self, document: ScenarioDocument, plan: Plan, setup: Setup, task: Task, inputs: Inputs, beat: Beat) -> Performed:
        """A Measured for each of the task's tests. None if its remedies do not go together, or break a lock."""

    def describe_setup(self, document: ScenarioDocument, plan: Plan, setup: Setup) -> SetupTexts:
        """It runs nothing."""

    def describe_candidate(self, document: ScenarioDocument, plan: Plan, setup: Setup, candidate: Candidate) -> CandidateTexts:
        """Of the user's setup or a candidate that has been measured. It runs nothing."""

    def watch(self, document: ScenarioDocument, plan: Plan, setup: Setup, candidate: Candidate, test: int) -> Watched:
        """The whole scenario of a candidate in a test, as it is confirmed, without a seed and without lanes."""


def load_subject(name: str) -> Subject:
    """name: one of SUBJECTS."""
    return cast(Subject, import_module(f"{__package__}.{name}.subject"))
