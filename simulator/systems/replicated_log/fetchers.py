"""The client side of fetching, shared by followers and consumers. A node has one fetcher per leader."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Protocol, TypeVar, cast

from simulator.engine.actor import Node
from simulator.systems.replicated_log.elision import BACK_OFF_NS, ElidingNode, can_suspend
from simulator.systems.replicated_log.messages import Fetch, FetchPosition, FetchResponse

Reader = TypeVar("Reader", bound=ElidingNode)


class FetchLeader(Protocol):
    """The broker at which a fetch is parked."""

    def resume_fetch(self, reader: str) -> None:
        """Resume this reader's suspended fetch."""


@dataclass(slots=True)
class Fetcher:
    """The state of fetching from one leader.

    partitions: all partitions fetched from it. changed: those to include in the next incremental fetch.
    delayed: partitions that returned an error; they are retried after a backoff.
    full: whether the next fetch must be a full fetch.
    number, sent_ns: the number and the send time of the last fetch. in_flight: whether its response is outstanding.
    timer_set: whether the timeout timer is set.
    suspended: see idle_fetches.py.
    throttled: whether a quota delays the next fetch.
    """

    leader: str
    partitions: dict[str, None] = field(default_factory=dict)
    changed: dict[str, None] = field(default_factory=dict)
    delayed: dict[str, None] = field(default_factory=dict)
    full: bool = True
    number: int = 0
    in_flight: bool = False
    sent_ns: int = 0
    timer_set: bool = False
    suspended: bool = False
    throttled: bool = False


def send_fetch(node: Reader, fetcher: Fetcher, position_of: Callable[[Reader, str], FetchPosition], follower: bool, wait_ns: int) -> None:
    """Send a fetch. It replaces any fetch that is still parked at the leader."""
    if fetcher.suspended:
        resume(node, fetcher)
    if fetcher.timer_set:
        cancel_timeout(node, fetcher)
    wanted = []
    for name in fetcher.partitions if fetcher.full else fetcher.changed:
        if name not in fetcher.delayed:
            wanted.append(position_of(node, name))
    after = fetcher.number
    cluster = node.cluster
    fetcher.number, fetcher.sent_ns, fetcher.in_flight = cluster.event if cluster.event > after else after + 1, cluster.now_ns, True
    node.send(fetcher.leader, tuple.__new__(Fetch, (fetcher.number, after, follower, fetcher.full, tuple(wanted))))
    fetcher.full, fetcher.changed = False, {}
    if not fetcher.timer_set and (fetcher.delayed or not can_suspend(node, fetcher.leader)):
        set_timeout(node, fetcher, wait_ns)


def on_response(node: Node, fetcher: Fetcher, m: FetchResponse) -> None:
    """End the fetch in flight. If the leader does not know the session, the next fetch is a full one."""
    if fetcher.suspended:
        resume(node, fetcher)
    if fetcher.timer_set:
        cancel_timeout(node, fetcher)
    fetcher.in_flight, fetcher.full = False, fetcher.full or not m.known


def set_timeout(node: Node, fetcher: Fetcher, wait_ns: int) -> None:
    """Set the `patience` timer for the time at which the response is overdue."""
    fetcher.timer_set = True
    left_ns = fetcher.sent_ns + wait_ns + BACK_OFF_NS - node.cluster.now_ns
    node.set_timer("patience", left_ns if left_ns > 0 else 0, fetcher.leader)


def cancel_timeout(node: Node, fetcher: Fetcher) -> None:
    """Cancel the timer of a completed or replaced fetch, unless delayed partitions need it."""
    if fetcher.timer_set and not fetcher.delayed:
        fetcher.timer_set = False
        node.cancel_timer("patience", fetcher.leader)


def resume(node: Node, fetcher: Fetcher) -> None:
    """Resume a suspended fetch before the fetcher changes."""
    if fetcher.suspended:
        cast("FetchLeader", node.cluster.nodes[fetcher.leader]).resume_fetch(node.id)


def resume_with_timeout(node: Node, fetcher: Fetcher, wait_ns: int) -> None:
    """Resume the fetch and set its timeout: after an action, a fetch sent on a healthy link can still be lost."""
    resume(node, fetcher)
    if fetcher.in_flight and not fetcher.timer_set:
        set_timeout(node, fetcher, wait_ns)


def on_timeout(fetcher: Fetcher) -> bool:
    """Handle the `patience` timer; return whether a full fetch must be sent."""
    fetcher.timer_set = False
    if fetcher.delayed or fetcher.in_flight:
        fetcher.delayed, fetcher.full = {}, True
        return True
    return False
