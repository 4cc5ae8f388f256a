"""The client side of fetching, shared by followers and consumers. A node has one fetcher per leader."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from simulator.systems.replicated_log.messages import Fetch, Wanted
from simulator.systems.replicated_log.quiet import BACK_OFF_NS, calm


@dataclass(slots=True)
class Feed:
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
    refused: dict[str, None] = field(default_factory=dict)
    whole: bool = True
    number: int = 0
    waits: bool = False
    asked_ns: int = 0
    timed: bool = False
    rests: bool = False
    held: bool = False


def ask(node: Any, feed: Feed, wants: Callable[[Any, str], Wanted], follower: bool, wait_ns: int) -> None:
    """Send a fetch. It replaces any fetch that is still parked at the leader."""
    wake(node, feed)
    unwatch(node, feed)
    names = feed.partitions if feed.whole else feed.changed
    wanted = tuple([wants(node, name) for name in names if name not in feed.refused])
    after = feed.number
    feed.number, feed.asked_ns, feed.waits = max(feed.number + 1, node.cluster.event), node.cluster.now_ns, True
    node.send(feed.leader, Fetch(feed.number, after, follower, feed.whole, wanted))
    feed.whole, feed.changed = False, {}
    if not feed.timed and (feed.refused or not calm(node, feed.leader)):
        watch(node, feed, wait_ns)


def watch(node: Any, feed: Feed, wait_ns: int) -> None:
    """Set the `patience` timer for the time at which the response is overdue."""
    feed.timed = True
    node.set_timer("patience", max(0, feed.asked_ns + wait_ns + BACK_OFF_NS - node.cluster.now_ns), feed.leader)


def unwatch(node: Any, feed: Feed) -> None:
    """Cancel the timer of a completed or replaced fetch, unless delayed partitions need it."""
    if feed.timed and not feed.refused:
        feed.timed = False
        node.cancel_timer("patience", feed.leader)


def wake(node: Any, feed: Feed) -> None:
    """Resume a suspended fetch before the fetcher changes."""
    if feed.rests:
        node.cluster.nodes[feed.leader].wake_fetch(node.id)


def stir(node: Any, feed: Feed, wait_ns: int) -> None:
    """Resume the fetch and set its timeout: after an action, a fetch sent on a healthy link can still be lost."""
    wake(node, feed)
    if feed.waits and not feed.timed:
        watch(node, feed, wait_ns)


def is_late(feed: Feed) -> bool:
    """Handle the `patience` timer; return whether a full fetch must be sent."""
    feed.timed = False
    if feed.refused or feed.waits:
        feed.refused, feed.whole = {}, True
        return True
    return False
