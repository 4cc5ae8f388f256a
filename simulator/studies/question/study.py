"""A what-if question as a study."""

from collections.abc import Iterable, Mapping, Sequence
from typing import cast

from pydantic import JsonValue

from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load, find_load
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import plan as planning
from simulator.studies.question import request as questions
from simulator.studies.question import tasks
from simulator.studies.question.exports.question_json import QuestionJson, describe_question
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.request import RECOVERY, Question, QuestionRequest
from simulator.studies.question.results import restore_result, restore_results, store_result
from simulator.studies.question.trials import Lab
from simulator.studies.study import Beat, Cost, Inputs, Limits, Performed, Request, Stage, TaskResult, TaskStudy

MAX_REQUESTS = 25_000_000
"""A question chooses its own runs, so its size is not known in advance. A server stops it like a study of this many requests."""


class QuestionStudy(TaskStudy[Question, Task, QuestionJson]):
    """It has one stage, or for a recovery map two: the setup and the rows."""

    key = "question"

    def __init__(self, document: ScenarioDocument, plan: Question, inputs: Inputs | None = None, workers: int = 1) -> None:
        super().__init__(document, plan, inputs, workers)
        self.setup_task = Task() if plan["key"] == RECOVERY else None

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Question:
        """request: a QuestionRequest."""
        asked = checked(QuestionRequest, loaded(dict(request)))
        return questions.checked(document, asked.key, asked.component, asked.mitigation)

    @classmethod
    def name(cls, plan: Question) -> Phrase:
        """The question in words."""
        return questions.title(plan)

    def dump_plan(self) -> dict[str, object]:
        """Its first seed is the scenario's."""
        return super().dump_plan() | {"first_seed": self.document.seed}

    def estimate(self) -> Cost:
        """An upper bound on the requests. The runs are short and differ in their kernels, so they count as one."""
        return Cost(1, MAX_REQUESTS)

    def list_loads(self) -> Iterable[Load]:
        """One run of the scenario. A question shortens its own runs to keep to its estimate, which fails only for an absurd load."""
        return [find_load(self.document, self.inputs)]

    def list_tasks(self, results: Mapping[Task, TaskResult]) -> Stage[Task]:
        """The progress counts the tasks of the last stage, which does nearly all the work."""
        if self.setup_task is None:
            wanted = planning.first_tasks(self.document, self.plan)
        elif self.setup_task in results:
            wanted = planning.map_tasks(self.document, self.plan, cast(Setup, results[self.setup_task]))
        else:
            return Stage([self.setup_task])
        missing = [task for task in wanted if task not in results]
        return Stage(missing, len(wanted) - len(missing), len(wanted))

    def read_task(self, stored: Sequence[JsonValue]) -> Task:
        """From its fields."""
        return Task(*cast(tuple[int, int, bool], stored))

    def perform(self, task: Task, setup: TaskResult, beat: Beat) -> Performed:
        """An answer, the setup of a recovery map, or one of its rows."""
        lab = Lab(self.document, self.inputs, beat)
        result = tasks.perform(lab, self.plan, task, cast(Setup | None, restore_result(setup)))
        return Performed(store_result(result), lab.events, lab.requests)

    def conclude(self, results: Mapping[Task, TaskResult]) -> QuestionJson:
        """The answer as far as it is known, in the active language."""
        return describe_question(self.document, self.plan, restore_results(results))
