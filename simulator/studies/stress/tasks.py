"""A stress test is computed in stages of independent tasks: the setup, the cells, and whatever their results call for."""

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Generic, Literal, NamedTuple, TypedDict, TypeVar, cast

from pydantic import JsonValue

DetailsT = TypeVar("DetailsT")


class PlanOf(TypedDict, Generic[DetailsT]):
    """What is decided before anything runs. It is stored as JSON, without texts. With the scenario, it fixes every number.

    request: the StressRequest, as given. runs, requests: how many to expect in all. details: the subject's own.
    """

    subject: Literal["strategies", "components"]
    request: dict[str, JsonValue]
    runs: int
    requests: float
    details: DetailsT


Plan = PlanOf[object]
"""A plan of any subject. Whoever schedules its tasks only stores the details, and hands them back to that subject."""


class Task(NamedTuple):
    """The indices of a cell. Negative rows are other tasks. variant: of a diagram's guesses."""

    row: int
    test: int = 0
    variant: int = 0


SETUP = Task(-1)
"""The only task of the first stage. All others get its result."""

TaskResult = Mapping[str, object] | Sequence[Mapping[str, object]] | None
"""Plain JSON, without texts. The subject declares the TypedDict of each kind of task."""

Results = Mapping[Task, TaskResult]
"""Those of the finished tasks."""

Beat = Callable[[], None]
"""Is called often, and may raise to stop the work."""


class Performed(NamedTuple):
    """The result of a task, and what it cost."""

    result: TaskResult
    events: int
    requests: int

    def as_stored(self) -> TaskResult:
        """The result as a database would return it: with lists for tuples, and with strings for all keys."""
        return cast(TaskResult, json.loads(json.dumps(self.result)))


class Limits(NamedTuple):
    """What the machine or the user's budget allows. A plan uses fewer seeds or shorter runs to stay within it, unless they were chosen.

    cell_requests: in all runs of one cell. The default keeps the usual table within a minute on two cores.
    """

    seeds: int = 10
    cell_requests: float = 1_200_000


class WatchedLane(TypedDict):
    """A lane of a comparison. `config` overrides that of the document."""

    title: str
    config: dict[str, JsonValue]


class Watched(NamedTuple):
    """One of a cell's own runs. document: a scenario, with the seed. at_ns: the moment to open.

    Without lanes it is a single run.
    """

    document: Mapping[str, object]
    lanes: list[WatchedLane]
    at_ns: int
