"""Heartbeat elision for Kafka: idle heartbeats and empty fetches are computed instead of sent (see engine/heartbeat_elision.py).

Three exchanges repeat in an idle cluster: follower and consumer fetches (idle_fetches.py), controller fetches, and broker heartbeats (both
in idle_controllers.py). An exchange is suspended while both nodes and their links are healthy and none of its timeouts can expire. New
data or an action resumes it: its timers and its in-flight message are restored as if it had never stopped.

With one constant network delay the history is the same as with the option `every_heartbeat`. With random delays, elided messages are
assumed to have a typical delay.

These modules stand in for messages, so they access both nodes of an exchange.
"""

from heapq import heappush
from typing import Any, NamedTuple

from simulator.engine.actor import Node
from simulator.engine.agenda import BIRTH
from simulator.engine.clock import ns_from_ms
from simulator.engine.rows import MESSAGE
from simulator.parts.options import ConstantDelay, Delay, ExponentialDelay, UniformDelay

BACK_OFF_NS = 1_000_000_000
"""Kafka's replica.fetch.backoff.ms: the time from a fetch's maximum wait to its retry."""
TAIL = 20
"""The assumed upper bound of an exponential delay, in multiples of its mean; two draws in a billion exceed it."""


class Delays(NamedTuple):
    """Typical delays of any message, of a fetch and of its response, and an upper bound for a round trip."""

    any_ns: int
    fetch_ns: int
    records_ns: int
    round_trip_ns: int


def delays(options: Any) -> Delays | None:
    """The assumed delays of elided messages; None if every message must be sent."""
    network = options.network
    if options.every_heartbeat or network.bandwidth_kb_s is not None or network.reorder:
        return None
    legs = [_typical_and_longest_ms(delay or network.delay) for delay in (None, network.fetch, network.records)]
    longest_ms = 2 * max([longest for _typical, longest in legs])
    if longest_ms >= BACK_OFF_NS / 1e6:
        return None
    return Delays(ns_from_ms(legs[0][0]), ns_from_ms(legs[1][0]), ns_from_ms(legs[2][0]), ns_from_ms(longest_ms))


def _typical_and_longest_ms(delay: Delay) -> tuple[float, float]:
    if isinstance(delay, ConstantDelay):
        return delay.delay_ms, delay.delay_ms
    if isinstance(delay, UniformDelay):
        return (delay.minimum_ms + delay.maximum_ms) / 2, delay.maximum_ms
    if isinstance(delay, ExponentialDelay):
        return delay.mean_ms, delay.minimum_ms + TAIL * (delay.mean_ms - delay.minimum_ms)
    pareto_ms = delay.minimum_ms * 2 ** min(64, int(30 / delay.shape) + 1)  # exceeded with a probability below 2 ** -30
    return delay.minimum_ms, max(pareto_ms, TAIL / delay.rate_per_ms)


def reachable(node: Any, other: str) -> bool:
    """Whether a request from `node` to `peer` and its response are certain to arrive."""
    cluster = node.cluster
    there = cluster.nodes[other]
    if there.state != "up" or cluster.armed:
        return False
    out, back = node.links.get(other) or cluster.link(node, other), there.links.get(node.id) or cluster.link(there, node.id)
    return not (out.cut or out.loss or out.extra_ns or back.cut or back.loss or back.extra_ns)


def calm(node: Any, other: str) -> bool:
    """Whether a request from `node` and its response arrive exactly once and on time, so that they need no timeout."""
    if node.delays is None or not reachable(node, other):
        return False
    there = node.cluster.nodes[other]
    if node.handling_ns or there.handling_ns or node.drift_ppm or there.drift_ppm or node.held_ns or there.held_ns:
        return False
    if node.cluster.worked or BIRTH in there.timers:  # a backlog outlasts the slowness that caused it
        return False
    return not (node.links[other].duplicate or there.links[node.id].duplicate)


def in_flight(sender: Node, receiver: Node, m: tuple[object, ...], arrives_ns: int) -> None:
    """Put an elided message on its link. On a FIFO link, later messages queue behind it."""
    cluster = sender.cluster
    link = cluster.link(sender, receiver.id)
    kind, handler = link.kinds[type(m)]
    event = cluster.row(arrives_ns, sender.index, receiver.index, kind, MESSAGE)
    cluster.bodies[event - cluster.base] = m
    link.last_ns = max(link.last_ns, arrives_ns)
    heappush(cluster.heap, (arrives_ns, event, link, m, handler))
