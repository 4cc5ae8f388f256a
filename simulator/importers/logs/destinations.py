"""Decides for each row of a log which pool gets it, if any, and counts the rows that no pool gets."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import IntEnum

import numpy as np

from simulator.scenarios.recordings.columns import Column, Columns, parts
from simulator.scenarios.recordings.fit_notes import SERVER_ERROR
from simulator.scenarios.recordings.placement import Placement, Rule

_BAD_REQUEST = 400
_NOT_ANSWERED = (0, 408, 429, 499)
"""Status codes of requests that may have been meant for a server: rate limited, or abandoned while they waited."""


class Reach(IntEnum):
    """Whether the log shows that a request reached a server. REFUSED: it did not, but may have been meant for one."""

    UNKNOWN = 0
    SERVED = 1
    REFUSED = 2
    ANSWERED = 3


@dataclass
class PoolCounts:
    """The requests that a pool gets, and those among them that are `assumed` to be its own or have an `open_route`.

    shared: assumed ones that may be another pool's. undecided: requests that it does not get, but that may be its own.
    """

    requests: int = 0
    assumed: int = 0
    shared: int = 0
    open_route: int = 0
    overruled: int = 0
    recognised: int = 0
    undecided: int = 0
    unevaluated: dict[Rule, None] = field(default_factory=dict)


def is_own_response(status: Column, failed: Column) -> Column:
    """Which requests the proxy answered itself, if they reached no server."""
    return (status < SERVER_ERROR) & ~np.isin(status, _NOT_ANSWERED) & ~failed


def find_reach(columns: Columns) -> Column:
    """The Reach of each row. A row without a server, or else without an upstream time, reached none if others have one."""
    evidence = next((columns[name] for name in ("server", "upstream") if name in columns and columns[name].max() >= 0), None)
    reach = np.full(columns.count, Reach.UNKNOWN if evidence is None else Reach.REFUSED, np.int8)
    if "status" in columns:
        for part in parts(columns.count):
            status = columns["status"][part]
            if evidence is None:
                reach[part][status == _BAD_REQUEST] = Reach.REFUSED
            else:
                reach[part][is_own_response(status, columns["failed"][part])] = Reach.ANSWERED
    if evidence is not None:
        reach[evidence >= 0] = Reach.SERVED
    return reach


class Destinations:
    """pools: the counts of each wanted pool. others: requests for pools that are not wanted.

    With one wanted pool, the user has said whose log it is, so that pool gets every request that may be its own.
    is_selected: row conditions have chosen its servers, so it gets the others too.
    """

    def __init__(self, wanted: Sequence[str], is_selected: bool) -> None:
        self.pools = {pool: PoolCounts() for pool in wanted}
        self.answered = self.undecided = self.others = 0
        self.unevaluated: Counter[Rule] = Counter()
        self._only = wanted[0] if len(wanted) == 1 else None
        self._is_selected = is_selected

    def add(self, placement: Placement, reach: Reach, count: int) -> str | None:
        """Count equal rows, and return the pool that gets them."""
        pool = None if reach == Reach.ANSWERED else self._choose(placement, reach)
        if pool is None:
            self._leave_out(placement, reach, count)
            return None
        counts, is_shared = self.pools[pool], len(placement.positions) > 1 and not self._is_selected
        is_assumed = is_shared or (placement.may_answer and reach == Reach.UNKNOWN)
        is_route_open = placement.positions.get(pool) is None
        counts.requests += count
        counts.assumed += count * is_assumed
        counts.shared += count * is_shared
        counts.open_route += count * is_route_open
        counts.overruled += count * placement.is_overruled
        counts.recognised += count * placement.is_recognised
        if is_assumed or is_route_open:
            counts.unevaluated |= dict.fromkeys(placement.unevaluated)
        return pool

    def _choose(self, placement: Placement, reach: Reach) -> str | None:
        if self._only:
            return self._only if self._is_selected or self._only in placement.positions else None
        if len(placement.positions) != 1 or (placement.may_answer and reach == Reach.REFUSED):
            return None
        return next((pool for pool in placement.positions if pool in self.pools), None)

    def _leave_out(self, placement: Placement, reach: Reach, count: int) -> None:
        wanted = [self.pools[pool] for pool in placement.positions if pool in self.pools]
        if reach != Reach.ANSWERED and placement.positions and not wanted:
            self.others += count
        elif reach == Reach.SERVED or (reach == Reach.UNKNOWN and wanted):
            self.undecided += count
            self.unevaluated.update(dict.fromkeys(placement.unevaluated, count))
            for counts in wanted:
                counts.undecided += count
                counts.unevaluated |= dict.fromkeys(placement.unevaluated)
        else:
            self.answered += count
