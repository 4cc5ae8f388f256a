"""The protocol of a study: it checks a request, plans, has independent tasks computed in stages, and concludes.

    study = kind(document, kind.make_plan(document, request, inputs, limits), inputs)
    results = study.start()
    while tasks := study.list_tasks(results).tasks:
        setup = study.find_setup(results)
        study.add(results, [(task, study.perform(task, setup, beat).result) for task in tasks])
    verdict = study.conclude(results)

A study has no I/O and no clock. The local pool, the workers and the browser differ only in how they schedule this loop: they may compute
the tasks of a stage in any order and in any process, and add them in any portions.
"""

import json
from abc import ABC, abstractmethod
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, ClassVar, Generic, NamedTuple, TypeVar, cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load, find_load
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.size import expected_work

if TYPE_CHECKING:  # it needs NumPy, which a protocol's hunt does without
    from simulator.scenarios.recordings.recording import Recording

PlanT = TypeVar("PlanT")
TaskT = TypeVar("TaskT")
KeyT = TypeVar("KeyT", bound=Hashable)
ResultsT = TypeVar("ResultsT")
VerdictT = TypeVar("VerdictT")

Request = Mapping[str, object]
"""What the user asks for, as JSON."""
Inputs = Mapping[str, "Recording"]
"""The recordings that the scenario replays, by key."""
TaskResult = Mapping[str, object] | Sequence[Mapping[str, object]] | None
"""Plain JSON, without translated texts. A study declares the TypedDict of each kind of task."""
Beat = Callable[[], None]
"""Is called often, and may raise to stop the work."""


class Limits(NamedTuple):
    """What the machine or the user's budget allows. A plan uses fewer seeds or shorter runs to stay within it, unless they were chosen.

    cell_requests: in all runs of one cell. The default keeps the usual table within a minute on two cores.
    runs: of all pools together. Planning takes time too, so it ends with TooManyPools as soon as they are exceeded.
    """

    seeds: int = 10
    cell_requests: float = 1_200_000
    runs: int | None = None


class TooManyPools(Mistake):
    """The pools of a configuration need more than `Limits.runs`."""


class Cost(NamedTuple):
    """What all tasks together are expected to simulate. For a protocol, events count as requests."""

    runs: int
    requests: float


class Refusals(NamedTuple):
    """What a server says if a Cost exceeds the user's budget. Both sentences have {count} and {most}. field: the one to blame."""

    runs: str = N_("The study needs {count:,} runs, but your limit is {most:,}. Use fewer seeds.")
    requests: str = N_("The study needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or less load.")
    field: str = "seeds"


class Stage(NamedTuple, Generic[TaskT]):
    """Tasks that do not depend on each other, the most urgent first. There are none once the study is complete.

    done, total: the progress before them, in a unit of the study's own; a total of 0 is unknown. step: what each task adds to `done`.
    """

    tasks: Sequence[TaskT]
    done: int = 0
    total: int = 0
    step: int = 1


class Performed(NamedTuple):
    """The result of a task, and what it cost. ends_stage: the later tasks of its stage are not needed, and may be skipped."""

    result: object
    events: int
    requests: int
    ends_stage: bool = False


class Study(ABC, Generic[PlanT, TaskT, ResultsT, VerdictT]):
    """A scenario with a plan, which together fix every number. The plan is JSON. Its runner keeps the results.

    workers: how many tasks can run at once. It may change which tasks are listed, but never the verdict.
    """

    key: ClassVar[str]
    """Its name in registry.py."""

    def __init__(self, document: ScenarioDocument, plan: PlanT, inputs: Inputs | None = None, workers: int = 1) -> None:
        self.document = document
        self.plan = plan
        self.inputs = inputs or {}
        self.workers = workers

    @classmethod
    @abstractmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> PlanT:
        """Check the request and decide what to run. Raises Mistake."""

    @classmethod
    @abstractmethod
    def name(cls, plan: PlanT) -> Phrase:
        """What lists call it."""

    @abstractmethod
    def start(self) -> ResultsT:
        """The results of no task."""

    @abstractmethod
    def list_tasks(self, results: ResultsT) -> Stage[TaskT]:
        """The next stage. It needs the results of all earlier ones."""

    @abstractmethod
    def perform(self, task: TaskT, setup: TaskResult, beat: Beat) -> Performed:
        """Compute a task. setup: from `find_setup`."""

    @abstractmethod
    def add(self, results: ResultsT, finished: Sequence[tuple[TaskT, object]]) -> None:
        """Add tasks, each with its `Performed.result`, to `results`."""

    @abstractmethod
    def conclude(self, results: ResultsT) -> VerdictT:
        """What the results show. It runs nothing."""

    @abstractmethod
    def dump(self, results: ResultsT) -> JsonValue:
        """The results as a server sends them to a client."""

    @abstractmethod
    def load(self, dumped: JsonValue) -> ResultsT:
        """The inverse of `dump`."""

    def find_setup(self, results: ResultsT) -> TaskResult:
        """The earlier result that every task needs, if there is one."""
        return None

    def estimate(self) -> Cost:
        """By default, each task of the first stage runs the scenario once, and there is no other stage."""
        runs = len(self.list_tasks(self.start()).tasks)
        return Cost(runs, runs * expected_work(self.document, self.document.deeds(), self.inputs))

    def list_loads(self) -> Iterable[Load]:
        """The scenarios that it runs, each with the work of all its runs. By default, its own as it is."""
        return [find_load(self.document, self.inputs)._replace(requests=self.estimate().requests)]

    def estimate_kernel_runs(self) -> float:
        """The runs that one compiled kernel can expect. They decide whether a faster backend is worth loading."""
        return self.estimate().runs


class TaskStudy(Study[PlanT, KeyT, dict[KeyT, TaskResult], VerdictT]):
    """A study that keeps each task's result, which is a TaskResult. A task is a tuple of JSON values. A server can store any such study."""

    setup_task: KeyT | None = None
    """The only task of the first stage, if all others need its result."""

    refusals: ClassVar[Refusals] = Refusals()
    trusts_request: ClassVar[bool] = False
    """Whether its request has results that cannot be checked. A server does not take such a request from a client."""

    @classmethod
    def load_plan(cls, stored: Mapping[str, object]) -> PlanT:
        """The inverse of `dump_plan`."""
        return cast(PlanT, stored[cls.key])

    def dump_plan(self) -> dict[str, object]:
        """The plan as a server stores it. Further fields are for its lists, such as `first_seed`."""
        return {self.key: self.plan}

    @abstractmethod
    def read_task(self, stored: Sequence[JsonValue]) -> KeyT:
        """A task that has been through JSON."""

    def seal(self, results: Mapping[KeyT, TaskResult]) -> dict[KeyT, TaskResult]:
        """What to store with the complete results, so that a later release concludes the same from them."""
        return {}

    def start(self) -> dict[KeyT, TaskResult]:
        """By task."""
        return {}

    def add(self, results: dict[KeyT, TaskResult], finished: Sequence[tuple[KeyT, object]]) -> None:
        """Keep each result as a database would return it, so that the verdict is the same everywhere."""
        for task, result in finished:
            results[task] = cast(TaskResult, copy_as_json(result))

    def find_setup(self, results: dict[KeyT, TaskResult]) -> TaskResult:
        """None for the setup task itself."""
        return None if self.setup_task is None else results.get(self.setup_task)

    def dump(self, results: dict[KeyT, TaskResult]) -> JsonValue:
        """Pairs of a task and its result."""
        return copy_as_json(list(results.items()))

    def load(self, dumped: JsonValue) -> dict[KeyT, TaskResult]:
        """The inverse of `dump`."""
        pairs = cast(list[tuple[list[JsonValue], TaskResult]], dumped)
        return {self.read_task(task): result for task, result in pairs}


def copy_as_json(value: object) -> JsonValue:
    """A copy with lists for tuples, and with strings for all keys."""
    return cast(JsonValue, json.loads(json.dumps(value)))
