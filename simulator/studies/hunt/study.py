"""A hunt as a study."""

from collections.abc import Iterable, Sequence
from math import inf
from typing import cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load
from simulator.scenarios.mistake import Phrase
from simulator.studies.hunt import search, tasks
from simulator.studies.hunt.plan import Plan, plan_hunt
from simulator.studies.hunt.request import read_request
from simulator.studies.hunt.results import HuntJson, Results, Shrinking, Tally
from simulator.studies.hunt.tasks import ShrinkStep, Task
from simulator.studies.study import Beat, Inputs, Limits, Performed, Request, Stage, Study, TaskResult, copy_as_json

LEAST_EVENTS = 100
"""Setting a run up takes as long as this many events. Some systems have no estimate."""


class HuntStudy(Study[Plan, Task, Results, HuntJson]):
    """Its seeds are merged into one tally as they finish, so its results do not grow with their number."""

    key = "hunt"

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a HuntRequest."""
        return plan_hunt(document, read_request(request))

    @classmethod
    def name(cls, plan: Plan) -> Phrase:
        """The same for all."""
        return Phrase(N_("Hunt"))

    def list_loads(self) -> Iterable[Load]:
        """A hunt that stops at its first violation may have any number of seeds."""
        seeds = 1 if self.plan["stop_at_first"] else self.plan["seeds"]
        return [Load(self.document, seeds * max(search.expected_events(self.document), LEAST_EVENTS))]

    def estimate_kernel_runs(self) -> float:
        """A protocol has no compiled kernel."""
        return 1

    def start(self) -> Results:
        """An empty tally."""
        return Results(tally=search.nothing(), shrinking=None)

    def list_tasks(self, results: Results) -> Stage[Task]:
        """The progress counts seeds. All seeds are one stage, which is listed whole until it is complete."""
        tally, first, seeds = results["tally"], self.plan["first_seed"], self.plan["seeds"]
        if tally["done"] < seeds and not self._has_stopped(tally):
            return Stage(range(first, first + seeds), 0, seeds)
        steps = tasks.list_steps(tally["earliest"][0], results["shrinking"], self.workers) if tally["earliest"] else []
        return Stage(steps, tally["done"], seeds, step=0)

    def perform(self, task: Task, setup: TaskResult, beat: Beat) -> Performed:
        """The tally of a seed, or the shrinking after a step."""
        if isinstance(task, ShrinkStep):
            return Performed(tasks.take_step(self.document, task, beat), 0, 0)
        tally = search.search(self.document, [task], beat, self.plan.get("max_events", inf), self.plan["model"])
        return Performed(tally, tally["events"], 0, ends_stage=self._has_stopped(tally))

    def add(self, results: Results, finished: Sequence[tuple[Task, object]]) -> None:
        """A step that ran ahead counts only if the shrinking has really come to its start. With `stop_at_first`, add seeds in order."""
        for task, result in finished:
            if not isinstance(task, ShrinkStep):
                results["tally"] = search.merged(results["tally"], cast(Tally, result))
            elif task.before == results["shrinking"]:
                results["shrinking"] = cast(Shrinking, result)

    def conclude(self, results: Results) -> HuntJson:
        """The result of a finished hunt, which has run at least one seed."""
        tally = results["tally"]
        violations, seeds = tally["violations"], tally["done"]
        interval = search.interval(violations, seeds)
        found = {**tally, "model": self.plan["model"], "rate": violations / seeds, "interval": interval, "shrunk": results["shrinking"]}
        return cast(HuntJson, copy_as_json(found))

    def dump(self, results: Results) -> JsonValue:
        """They are JSON already."""
        return cast(JsonValue, results)

    def load(self, dumped: JsonValue) -> Results:
        """The inverse of `dump`."""
        return cast(Results, dumped)

    def _has_stopped(self, tally: Tally) -> bool:
        return self.plan["stop_at_first"] and tally["violations"] > 0
