"""Repeats with other seeds as a study."""

from collections.abc import Callable, Mapping, Sequence
from typing import TypedDict, cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.rendering.told import in_language
from simulator.reports.lanes import Lanes
from simulator.reports.model import Column, Report
from simulator.reports.server_names import rename_servers
from simulator.scenarios.document import MAX_SEED, ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.repeats.former import report_former_repeats
from simulator.studies.repeats.request import Lane, RepeatsRequest
from simulator.studies.repeats.tasks import Record, Task, read_original, read_record, repeat
from simulator.studies.repeats.verdict import repeats_report
from simulator.studies.study import Beat, Cost, Inputs, Limits, Performed, Refusals, Request, Stage, TaskResult, TaskStudy

SEEDS = 10


class Plan(TypedDict):
    """source: the id of the original."""

    source: str
    lanes: list[Lane]
    seeds: int
    first_seed: int


class RepeatsStudy(TaskStudy[Plan, Task, Report]):
    """Its only stage has all seeds. Its scenario is that of the first lane."""

    key = "repeats"
    trusts_request = True
    refusals = Refusals(
        requests=N_("The repeats need about {count:,} events, but your limit is {most:,}. Reduce the load or duration_s."), field="run"
    )

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a RepeatsRequest."""
        asked = cast(RepeatsRequest, request)
        return Plan(source=asked["source"], lanes=asked["lanes"], seeds=SEEDS, first_seed=(asked["seed"] + 1) % (MAX_SEED + 1))

    @classmethod
    def name(cls, plan: Plan) -> Phrase:
        """With the number of seeds."""
        return Phrase(N_("Repeated with {count} seeds"), count=plan["seeds"])

    @classmethod
    def load_plan(cls, stored: Mapping[str, object]) -> Plan:
        """The inverse of `dump_plan`."""
        return cast(Plan, stored)

    def dump_plan(self) -> dict[str, object]:
        """Not nested, because a server finds repeats by their `source`, and the recordings to redact in their `lanes`."""
        return dict(self.plan)

    def estimate(self) -> Cost:
        """Each seed costs as much as the original."""
        seeds, lanes = self.plan["seeds"], self.plan["lanes"]
        return Cost(seeds * len(lanes), seeds * sum(lane["summary"]["events"] for lane in lanes))

    def estimate_kernel_runs(self) -> float:
        """The lanes may differ in their kernels."""
        return self.plan["seeds"]

    def list_tasks(self, results: Mapping[Task, TaskResult]) -> Stage[Task]:
        """The progress counts seeds."""
        return Stage([task for task in self._list_seeds() if task not in results], len(results), self.plan["seeds"])

    def read_task(self, stored: Sequence[JsonValue]) -> Task:
        """From its seed."""
        return (cast(int, stored[0]),)

    def perform(self, task: Task, setup: TaskResult, beat: Beat) -> Performed:
        """All lanes with one seed."""
        record = repeat(read_original(self.plan["lanes"]), task[0], self.inputs, beat)
        return Performed(record, record["events"], 0)

    def conclude(self, results: Mapping[Task, TaskResult], redact: Callable[[str], str] = str) -> Report:
        """The report on all seeds. redact: is applied to the stored texts that it quotes."""
        records = [cast(Record, results[task]) for task in self._list_seeds()]
        repeats = [read_record(record, redact) for record in records]
        original = read_original(self.plan["lanes"])
        lanes = Lanes([*map(redact, original.titles)], original.results)
        named = [result.document.model_copy(update={"proxy": self.document.proxy}) for result in original.results]  # the plan has no names
        if "columns" not in records[0]:
            return rename_servers(report_former_repeats(lanes, repeats), *named)
        columns = [Column(**column | {"title": in_language(column["title"])}) for column in records[0]["columns"]]  # type: ignore[arg-type]
        return rename_servers(repeats_report(lanes, repeats, columns, records[0]["original_outcome"]), *named)

    def _list_seeds(self) -> list[Task]:
        return [((self.plan["first_seed"] + index) % (MAX_SEED + 1),) for index in range(self.plan["seeds"])]
