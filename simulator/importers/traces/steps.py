"""The steps that an endpoint performs to handle a request."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeAlias

import numpy as np
import numpy.typing as npt

from simulator.importers.traces.visits import Activity

Samples: TypeAlias = npt.NDArray[np.int64]


@dataclass(frozen=True, eq=False)
class Work:
    """Local work.

    samples_ns: the self time in each request to the endpoint; 0 where the step was skipped. Threads that overlap count once.
    holds: the component whose connection stays in use from the calls before it until its end.
    """

    samples_ns: Samples
    holds: str = ""


@dataclass(frozen=True, eq=False)
class Wait(Work):
    """Idle time in a branch that pauses or starts later than the others. It uses no core."""


@dataclass(frozen=True, eq=False)
class Call:
    """A synchronous call to another endpoint.

    share: the fraction of requests that make the call.
    times: the mean number of calls in such a request.
    concurrency: the number of these calls that run in parallel.
    made: the calls of each request that makes any, earliest first, by the request's position in the samples.
    """

    service: str
    endpoint: str
    share: float
    times: float
    concurrency: int
    made: Mapping[int, Sequence[Activity]]


@dataclass(frozen=True, eq=False)
class Parallel:
    """Parallel branches of sequential steps. The step ends when the last branch does."""

    branches: tuple[tuple["Step", ...], ...]


Step: TypeAlias = Work | Wait | Call | Parallel


def calls_in(steps: Iterable[Step]) -> Iterator[Call]:
    """All calls in `steps`, including those in branches."""
    for step in steps:
        if isinstance(step, Parallel):
            yield from calls_in(inner for branch in step.branches for inner in branch)
        elif isinstance(step, Call):
            yield step
