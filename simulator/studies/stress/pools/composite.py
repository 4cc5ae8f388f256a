"""Computes the studies of several pools as one study, so that any runner spreads them over its cores."""

from abc import abstractmethod
from collections.abc import Hashable, Iterable, Mapping, Sequence
from functools import cached_property
from typing import Protocol, Self, TypeVar, cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load
from simulator.scenarios.mistake import Mistake, Phrase, restored
from simulator.scenarios.pool_documents import Json, format_key, list_pools, name_pool, read_pool
from simulator.studies.stress.pools.plan import REFUSALS, Details, Member
from simulator.studies.stress.verdict.pools.overview import Overview
from simulator.studies.study import Beat, Performed, PlanT, Stage, TaskResult, TaskStudy, VerdictT

WAVE = 24
"""The pools that are computed together. Each task gets the setups of them all, so their number is bounded."""


class PoolTask(Hashable, Protocol):
    """A task of one pool's study, with the index of that pool."""

    @property
    def pool(self) -> int:
        """0 in a study of one pool."""

    def _replace(self, *, pool: int) -> Self: ...


TaskT = TypeVar("TaskT", bound=PoolTask)


class Composite(TaskStudy[PlanT, TaskT, VerdictT]):
    """The details of its plan are those of plan.py. The pools with most traffic are finished first."""

    refusals = REFUSALS

    @abstractmethod
    def open_pool(self, document: ScenarioDocument, plan: PlanT) -> TaskStudy[PlanT, TaskT, VerdictT]:
        """The study of one pool."""

    @abstractmethod
    def expect_total(self, plan: PlanT) -> int:
        """The total of a pool's progress, before its study knows it."""

    @property
    def members(self) -> list[Member]:
        """One for each pool."""
        return cast(Mapping[str, Details], self.plan)["details"]["pools"]

    def list_loads(self) -> Iterable[Load]:
        """Those of the pools that are computed."""
        return [load for index in self._computed for load in self.get_study(index).list_loads()]

    def list_tasks(self, results: Mapping[TaskT, TaskResult]) -> Stage[TaskT]:
        """The next stages of the pools of one wave. The progress is the sum of all pools' own."""
        parts, totals = self._split(results), {index: self.expect_total(self.get_plan(index)) for index in self._computed}
        for wave in self._waves[self._find_wave(parts) :]:
            stages = {index: self.get_study(index).list_tasks(parts[index]) for index in wave}
            tasks = [task._replace(pool=index) for index, stage in stages.items() for task in stage.tasks]
            if tasks:
                finished = [index for index in totals if index < wave[0] or (index in stages and not stages[index].tasks)]
                done = sum(totals[index] for index in finished)
                done += sum(min(stage.done, totals[index] - 1) for index, stage in stages.items() if stage.tasks)
                left = sum(totals[index] for index in totals if index <= wave[-1]) - done
                step = min(stage.step for stage in stages.values() if stage.tasks) if len(tasks) < left else 0
                return Stage(tasks, done, sum(totals.values()), step)
        return Stage([], sum(totals.values()), sum(totals.values()))

    def find_setup(self, results: dict[TaskT, TaskResult]) -> TaskResult:
        """Those of the current wave, by the pool's key."""
        parts = self._split(results)
        return {format_key(index): self.get_study(index).find_setup(parts[index]) for index in self._waves[self._find_wave(parts)]}

    def perform(self, task: TaskT, setup: TaskResult, beat: Beat) -> Performed:
        """As the pool's own study would."""
        own = task._replace(pool=0)
        own_setup = None if own == self.setup_task else cast(Mapping[str, TaskResult], setup)[format_key(task.pool)]
        return self.get_study(task.pool).perform(own, own_setup, beat)

    def seal(self, results: Mapping[TaskT, TaskResult]) -> dict[TaskT, TaskResult]:
        """Each pool's own."""
        return self._join({index: self.get_study(index).seal(part) for index, part in self._split(results).items()})

    def load(self, dumped: JsonValue) -> dict[TaskT, TaskResult]:
        """Each pool's study completes its own results."""
        parts = self._split(TaskStudy.load(self, dumped))
        return self._join({index: self.get_study(index).load(self.dump(part)) for index, part in parts.items()})

    def conclude_pools(self, results: Mapping[TaskT, TaskResult]) -> dict[int, VerdictT]:
        """The verdict of each pool that is tested, by its index."""
        parts = self._split(results)
        tested = {index: member["like"] for index, member in enumerate(self.members) if member["like"] in parts}
        return {index: self.get_study(index).conclude(parts[like]) for index, like in tested.items()}

    def survey(self) -> Overview:
        """The pools with their names, and why some are not tested."""
        stored = {index: self.members[member["like"]].get("refusal") for index, member in enumerate(self.members)}
        refusals = {index: restored(refusal) for index, refusal in stored.items() if isinstance(refusal, dict)}
        tested = {index: self.get_study(index).document for index in stored if index not in refusals}
        return Overview(self.document, [name_pool(pool, index) for index, pool in enumerate(self._documents)], tested, refusals)

    def find_pool(self, key: str) -> int:
        """The index of a tested pool. Raises Mistake."""
        for index, member in enumerate(self.members):
            if format_key(index) == key and "plan" in self.members[member["like"]]:
                return index
        raise Mistake("row", Phrase(N_("The scenario has no pool “{name}”."), name=key[:100]), status=404)

    def select_results(self, results: Mapping[TaskT, TaskResult], index: int) -> dict[TaskT, TaskResult]:
        """Those of one pool, as its own study has them."""
        return {task._replace(pool=0): result for task, result in results.items() if task.pool == self.members[index]["like"]}

    def get_plan(self, index: int) -> PlanT:
        """That of a tested pool."""
        return cast(PlanT, self.members[self.members[index]["like"]]["plan"])

    def get_study(self, index: int) -> TaskStudy[PlanT, TaskT, VerdictT]:
        """That of a tested pool. A worker parses only the scenarios that it needs."""
        if index not in self._studies:
            self._studies[index] = self.open_pool(read_pool(self._documents[index]), self.get_plan(index))
        return self._studies[index]

    @cached_property
    def _studies(self) -> dict[int, TaskStudy[PlanT, TaskT, VerdictT]]:
        return {}

    @cached_property
    def _documents(self) -> list[Json]:
        return list_pools(self.document)

    @cached_property
    def _computed(self) -> list[int]:
        return [index for index, member in enumerate(self.members) if "plan" in member]

    @cached_property
    def _waves(self) -> list[Sequence[int]]:
        return [self._computed[start : start + WAVE] for start in range(0, len(self._computed), WAVE)]

    def _find_wave(self, parts: Mapping[int, Mapping[TaskT, TaskResult]]) -> int:
        """The last one that has begun."""
        return max((number for number, wave in enumerate(self._waves) if any(parts[index] for index in wave)), default=0)

    def _split(self, results: Mapping[TaskT, TaskResult]) -> dict[int, dict[TaskT, TaskResult]]:
        parts: dict[int, dict[TaskT, TaskResult]] = {index: {} for index in self._computed}
        for task, result in results.items():
            parts[task.pool][task._replace(pool=0)] = result
        return parts

    def _join(self, parts: Mapping[int, Mapping[TaskT, TaskResult]]) -> dict[TaskT, TaskResult]:
        return {task._replace(pool=index): result for index, part in parts.items() for task, result in part.items()}
