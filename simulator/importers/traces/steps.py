"""The steps that an endpoint performs to handle a request."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypeAlias

import numpy as np
import numpy.typing as npt

from simulator.importers.traces.visits import Activity

Samples: TypeAlias = npt.NDArray[np.int64]


@dataclass(frozen=True, eq=False)
class Work:
    """Local work.

    samples_ns: the self time in each request to the endpoint; 0 where the step was skipped.
    concurrency: the number of threads that share the work, so that the response waits for only one share.
    elapsed_ns: with several threads, the time during which any of them was working.
    holds: the component whose connection stays in use from the calls before it until its end.
    """

    samples_ns: Samples
    concurrency: int = 1
    elapsed_ns: Samples | None = None
    holds: str = ""

    @property
    def mean_ns(self) -> float:
        """The mean over all requests."""
        return float(self.samples_ns.mean())


@dataclass(frozen=True, eq=False)
class Wait(Work):
    """Idle time in a branch that pauses or starts later than the others. It uses no core."""


@dataclass(frozen=True, eq=False)
class Call:
    """A synchronous call to another endpoint.

    share: the fraction of requests that make the call.
    times: the mean number of calls in such a request.
    concurrency: the number of these calls that run in parallel.
    network_ns: client time minus server time, for each call that both sides recorded.
    made: the calls of each request that makes any, earliest first, by the request's position in the samples.
    """

    service: str
    endpoint: str
    share: float
    times: float
    concurrency: int
    network_ns: Samples
    made: Mapping[int, Sequence[Activity]] = field(default_factory=dict)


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
