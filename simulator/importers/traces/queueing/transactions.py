"""Connections that a request keeps beyond a query: between the queries of a transaction, and for its commit."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.importers.traces.queueing.holds import Hold, Holds, Link
from simulator.importers.traces.retiming import Retiming

_COMMIT_SHARES, _MATERIAL = (0.5, 0.75, 1.0), 0.05


class Extent(NamedTuple):
    """How far a transaction reaches: into this share of the work after its last query, and across calls to other components."""

    commit_share: float = 0.0
    across_calls: bool = False


def extents(holds: Holds, link: Link, runs: list[Hold]) -> Iterator[tuple[Extent, list[Hold]]]:
    """The extents beyond these runs of queries that would make a difference, with their holds."""
    yield from _with_commits(holds, link, runs, across_calls=False)
    if len(holds.transactions(link, across_calls=True)) < len(runs):
        whole = holds.held_connections(link, across_calls=True)
        if are_longer(whole, runs):
            yield Extent(across_calls=True), whole
            yield from _with_commits(holds, link, whole, across_calls=True)


def _with_commits(holds: Holds, link: Link, plain: list[Hold], across_calls: bool) -> Iterator[tuple[Extent, list[Hold]]]:
    work = (holds.work_after(calls[-1]) for calls in holds.transactions(link, across_calls))
    after_ns = [sum(piece.end_ns - piece.start_ns for _visit, piece in pieces) for pieces in work]
    for share in _COMMIT_SHARES:
        if share * sum(after_ns) > _MATERIAL * _total_ns(plain):
            longer = [hold._replace(end_ns=hold.end_ns + round(share * time_ns)) for hold, time_ns in zip(plain, after_ns, strict=True)]
            yield Extent(share, across_calls), longer


def _total_ns(holds: Sequence[Hold]) -> int:
    return sum(hold.end_ns - hold.start_ns for hold in holds)


def are_longer(holds: Sequence[Hold], others: Sequence[Hold]) -> bool:
    """Whether they would keep a pool noticeably busier."""
    return _total_ns(holds) > (1 + _MATERIAL) * _total_ns(others)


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
