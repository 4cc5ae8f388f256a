"""Groups the processes of a service into instances, by their resource attributes."""

from collections.abc import Callable, Hashable, Sequence
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.span import Origin
from simulator.importers.traces.visits import Visit

_MIN_SHARE, _MARGIN = 0.1, 10
"""An instance counts if it gets this share of the busiest one's requests, and lives this many of its pauses longer than it was seen."""


class Grouping(NamedTuple):
    """A way to tell instances apart. running: how many run at the same time."""

    of: dict[Origin, int]
    running: int


class Groupings(NamedTuple):
    """process: each on its own. socket: workers that accept requests at one port of one host. host: those that share its cores.

    usual: what counts as an instance unless the queueing shows otherwise. whole: the service as one.
    """

    process: Grouping
    socket: Grouping
    host: Grouping
    whole: Grouping
    usual: Grouping


def groupings(visits: Sequence[Visit]) -> Groupings:
    """The groupings of the requests to one service."""
    origins = list(dict.fromkeys(visit.origin for visit in visits))
    ports: dict[str, str] = {}
    for origin in origins:  # a process may also consume messages, or listen at further ports
        ports[origin.process] = ports.get(origin.process) or origin.port
    is_named = any(origin.process for origin in origins)

    def grouping(label: Callable[[Origin], Hashable]) -> Grouping:
        numbers: dict[Hashable, int] = {}
        of = {origin: numbers.setdefault(label(origin), len(numbers)) for origin in origins}
        return Grouping(of, _running(visits, of) if len(numbers) > 1 else 1)

    process = grouping(lambda origin: origin.process)
    socket = grouping(lambda origin: (origin.host, ports[origin.process]) if is_named else "")
    is_located = socket.running > 1 or any(origin.host for origin in origins)
    return Groupings(process, socket, grouping(lambda origin: origin.host), grouping(lambda _origin: ""), socket if is_located else process)


def _running(visits: Sequence[Visit], of: dict[Origin, int]) -> int:
    """The median number of instances that exist when a request arrives. A deploy or a restart replaces them under new names."""
    groups = np.array([of[visit.origin] for visit in visits])
    starts = np.array([visit.start_ns for visit in visits], float)
    counts = np.bincount(groups)
    first, last = np.full(len(counts), np.inf), np.full(len(counts), -np.inf)
    np.minimum.at(first, groups, starts)
    np.maximum.at(last, groups, starts)
    pause = (last - first) / np.maximum(1, counts - 1)
    margin = np.where(counts >= 3, _MARGIN * pause, np.inf)
    kept = counts >= _MIN_SHARE * counts.max()
    alive = np.searchsorted(np.sort((first - margin)[kept]), starts, "right") - np.searchsorted(np.sort((last + margin)[kept]), starts)
    return max(1, int(np.median(alive)))
