"""The stress test as a study, whatever its subject."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from pkgutil import resolve_name
from typing import Self, cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pool_documents import has_several_pools
from simulator.scenarios.proxy_names import name_only_pool
from simulator.studies.stress.log_warnings import renew_log_warnings
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.request import index_request, read_request
from simulator.studies.stress.subjects import SUBJECTS, Subject, load_subject
from simulator.studies.stress.tasks import SETUP, Results, Task
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Beat, Cost, Inputs, Limits, Performed, Refusals, Request, Stage, TaskResult, TaskStudy

_FOR_POOLS = "simulator.studies.stress.pools.study:PoolsStudy"


class StressStudy(TaskStudy[Plan, Task, StressResult]):
    """Its stages are the setup, the cells, and whatever their results call for."""

    key = "stress"
    setup_task = SETUP
    refusals = Refusals(
        N_("The stress test needs {count:,} runs, but your limit is {most:,}. Use fewer seeds, tests or strategies."),
        N_("The stress test needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or tests, or less load."),
    )

    def __new__(cls, document: ScenarioDocument | None = None, plan: Plan | None = None, *others: object) -> Self:
        """A plan for several pools gets the subclass for those. A copy is made without arguments."""
        return super().__new__(resolve_name(_FOR_POOLS) if plan and plan["subject"] == "pools" else cls)

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a StressRequest."""
        if document.system not in SUBJECTS:
            sentence = N_("A stress test needs a load balancer or an architecture, not {system}. A hunt injects faults into a protocol.")
            raise Mistake("system", Phrase(sentence, system=document.system))
        if has_several_pools(document):
            return cast(Plan, resolve_name(_FOR_POOLS).make_plan(document, request, inputs, limits))
        return load_subject(SUBJECTS[document.system]).plan(document, read_request(request), inputs, limits)

    @classmethod
    def name(cls, plan: Plan) -> Phrase:
        """With the load, unless it is the scenario's own."""
        load = plan["request"].get("load", 1)
        return Phrase(N_("Stress test")) if load == 1 else Phrase(N_("Stress test at {factor}× the load"), factor=f"{load:.3g}")

    def dump_plan(self) -> dict[str, object]:
        """With its conditions."""
        return super().dump_plan() | index_request(self.document, self.plan["request"])

    def estimate(self) -> Cost:
        """As planned."""
        return Cost(self.plan["runs"], self.plan["requests"])

    def list_loads(self) -> Iterable[Load]:
        """With the load factor of its request."""
        return [Load(self.document, self.plan["requests"], cast(float, self.plan["request"].get("load", 1)))]

    def list_tasks(self, results: Results) -> Stage[Task]:
        """The progress counts tasks. Its total grows if their results call for more."""
        if SETUP not in results:
            return Stage([SETUP])
        tasks = [task for task in self._subject.list_tasks(self.document, self.plan, results) if task not in results]
        return Stage(tasks, len(results), len(results) + len(tasks))

    def read_task(self, stored: Sequence[JsonValue]) -> Task:
        """From its indices."""
        return Task(*cast(Sequence[int], stored))

    def perform(self, task: Task, setup: TaskResult, beat: Beat) -> Performed:
        """The setup, or all seeds of a cell."""
        return self._subject.perform(self.document, self.plan, task, setup, self.inputs, beat)

    def conclude(self, results: Results) -> StressResult:
        """The table and its verdict, from any number of results."""
        return replace(self._subject.describe(self.document, self.plan, results), pool=name_only_pool(self.document))

    def load(self, dumped: JsonValue) -> dict[Task, TaskResult]:
        """With the warnings of the log as it was read here."""
        results = super().load(dumped)
        renew_log_warnings(results.get(SETUP), self.document, self.inputs)
        return results

    def watch(self, results: Results, row: str, test: str) -> Watched:
        """A run of the cell with these keys, with titles in the active language. Raises Mistake if there is none, or none yet."""
        return self._subject.watch(self.document, self.plan, results, row, test)

    @property
    def _subject(self) -> Subject:
        return load_subject(self.plan["subject"])
