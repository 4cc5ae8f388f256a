"""Connections that a request keeps beyond a query: between the queries of a transaction, and for its commit."""

from collections.abc import Sequence

from simulator.importers.traces.queueing.holds import Hold, Holds, Link
from simulator.importers.traces.retiming import Retiming

COMMIT_SHARES = (0.5, 0.75, 1.0)
"""The shares of the work after a transaction's last query for which its connection may be kept."""
_MATERIAL = 1.05


def are_longer(holds: Sequence[Hold], others: Sequence[Hold]) -> bool:
    """Whether they would keep a pool noticeably busier."""
    first, second = (sum(hold.end_ns - hold.start_ns for hold in some) for some in (holds, others))
    return first > _MATERIAL * second


def hold_work(holds: Holds, retiming: Retiming, link: Link, handover_ns: float, commit_share: float) -> None:
    """Move the caller's work in each transaction behind its last query, where it becomes a step that keeps the connection.

    A handover is part of the work after the transaction, or else of that before it. commit_share: see Holds.held_connections.
    """
    for calls in holds.transactions(link):
        (visit, first), last, after = calls[0], calls[-1], holds.work_after(calls[-1])
        between = retiming.work_between(visit, first.end_ns, last.activity.start_ns)
        moved_ns = sum(retiming.cut(work, share * sum(map(retiming.length, work))) for work, share in ((between, 1), (after, commit_share)))
        retiming.held[last] = moved_ns + retiming.cut([*after, *holds.work_before(visit, first.start_ns)], handover_ns)
