"""What an endpoint does to answer a request, step by step."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import TypeAlias

import numpy as np
import numpy.typing as npt

Samples: TypeAlias = npt.NDArray[np.int64]


@dataclass(frozen=True, eq=False)
class Work:
    """The service works itself. samples_ns: its self time in each request to the endpoint, 0 where this step was left out.

    at_once: how many threads share it, each with its part, so that an answer waits for no more than that.
    """

    samples_ns: Samples
    at_once: int = 1

    @property
    def mean_ns(self) -> float:
        """Of all requests."""
        return float(self.samples_ns.mean())


@dataclass(frozen=True, eq=False)
class Wait(Work):
    """A branch pauses while others go on, or begins later than they do. It is no work of anybody."""


@dataclass(frozen=True, eq=False)
class Call:
    """Another endpoint is called, and its answer awaited.

    share: of the requests in which this is done. times: how often, on average, if it is. at_once: how many of these calls are side by side.
    network_ns: for each call that both sides wrote down, the client's time less the server's.
    """

    service: str
    endpoint: str
    share: float
    times: float
    at_once: int
    network_ns: Samples


@dataclass(frozen=True, eq=False)
class Together:
    """Branches that run side by side, each one step after another. The last one to end ends this step."""

    branches: tuple[tuple["Step", ...], ...]


Step: TypeAlias = Work | Wait | Call | Together


def calls_in(steps: Iterable[Step]) -> Iterator[Call]:
    """All calls in `steps`, those in branches among them."""
    for step in steps:
        if isinstance(step, Together):
            yield from calls_in(inner for branch in step.branches for inner in branch)
        elif isinstance(step, Call):
            yield step
