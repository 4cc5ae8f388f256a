"""Connections that a request keeps beyond a query: between the queries of a transaction, and for its commit."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.importers.traces.queueing.holds import Hold, Holds, Link
from simulator.importers.traces.retiming import Retiming

_COMMIT_SHARES, _MATERIAL = (0.5, 0.75, 1.0), 1.05


class Extent(NamedTuple):
    """How far a transaction reaches: into this share of the work after its last query, and across calls to other components."""

    commit_share: float = 0.0
    across_calls: bool = False


def extents(holds: Holds, link: Link) -> Iterator[tuple[Extent, list[Hold]]]:
    """The extents beyond a run of queries that would make a difference, with their holds."""
    runs, whole = holds.held_connections(link), holds.held_connections(link, across_calls=True)
    for across_calls, plain in [(False, runs), *[(True, whole)] * are_longer(whole, runs)]:
        if across_calls:
            yield Extent(0.0, True), plain
        for share in _COMMIT_SHARES:
            if are_longer(committed := holds.held_connections(link, share, across_calls), plain):
                yield Extent(share, across_calls), committed


def are_longer(holds: Sequence[Hold], others: Sequence[Hold]) -> bool:
    """Whether they would keep a pool noticeably busier."""
    first, second = (sum(hold.end_ns - hold.start_ns for hold in some) for some in (holds, others))
    return first > _MATERIAL * second


def hold_work(holds: Holds, retiming: Retiming, link: Link, handover_ns: float, extent: Extent) -> None:
    """Move the caller's work in each transaction behind its last query, where it becomes a step that keeps the connection.

    A handover is part of the work after the transaction, or else of that before it.
    """
    for calls in holds.transactions(link, extent.across_calls):
        (visit, first), last, after = calls[0], calls[-1], holds.work_after(calls[-1])
        between = retiming.work_between(visit, first.end_ns, last.activity.start_ns)
        moved_ns = retiming.cut(between, sum(map(retiming.length, between)))
        moved_ns += retiming.cut(after, extent.commit_share * sum(map(retiming.length, after)))
        retiming.held[last] = moved_ns + retiming.cut([*after, *holds.work_before(visit, first.start_ns)], handover_ns)
