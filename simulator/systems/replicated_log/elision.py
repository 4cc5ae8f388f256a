"""Heartbeat elision for Kafka: idle heartbeats and empty fetches are computed instead of sent (see engine/heartbeat_elision.py).

Three exchanges repeat in an idle cluster: follower and consumer fetches (idle_fetches.py), controller fetches, and broker heartbeats (both
in idle_controllers.py). An exchange is suspended while both nodes and their links are healthy and none of its timeouts can expire. New
data or an action resumes it: its timers and its in-flight message are restored as if it had never stopped.

With one constant network delay the history is the same as with the option `every_heartbeat`. With random delays, elided messages are
assumed to have a typical delay.

These modules stand in for messages, so they access both nodes of an exchange.
"""

from typing import NamedTuple

from simulator.engine.actor import Node
from simulator.engine.agenda import BIRTH
from simulator.engine.clock import ns_from_ms
from simulator.engine.heartbeat_elision import is_reliable, put_in_flight, round_trip
from simulator.parts.options import ConstantDelay, Delay, ExponentialDelay, UniformDelay
from simulator.systems.replicated_log.config import Config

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


class ElidingNode(Node[Config]):
    """A node whose exchanges can be suspended. delays: the assumed delays of its elided messages."""

    __slots__ = ()
    delays: Delays | None

    def resume_exchanges(self) -> None:
        """Resume this node's suspended exchanges, because an action is about to be applied."""
        raise NotImplementedError


def delays(options: Config) -> Delays | None:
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


def is_reachable(node: Node, peer: str) -> bool:
    """Whether a request from `node` to `peer` and its response are certain to arrive."""
    cluster = node.cluster
    if cluster.nodes[peer].engine_state != "up" or cluster.armed:
        return False
    out, back = round_trip(node, peer)
    return is_reliable(out) and is_reliable(back)


def can_suspend(node: ElidingNode, peer: str) -> bool:
    """Whether a request from `node` and its response arrive exactly once and on time, so that they need no timeout."""
    cluster = node.cluster
    other = cluster.nodes[peer]
    if node.delays is None or cluster.armed or cluster.worked:  # `worked`: a backlog outlasts the slowness that caused it
        return False
    # is_responsive, is_punctual and is_reliable, written out: this runs twice for every fetch.
    if other.engine_state != "up" or BIRTH in other.timers:
        return False
    if node.drift_ppm or node.handling_ns or node.held_ns or other.drift_ppm or other.handling_ns or other.held_ns:
        return False
    out, back = round_trip(node, peer)
    return not (out.cut or out.loss or out.extra_ns or out.duplicate or back.cut or back.loss or back.extra_ns or back.duplicate)


def restore_in_flight(sender: Node, receiver: Node, m: tuple[object, ...], arrives_ns: int) -> None:
    """Put an elided message on its link. On a FIFO link, later messages queue behind it."""
    link = sender.cluster.link(sender, receiver.id)
    link.last_ns = max(link.last_ns, arrives_ns)
    put_in_flight(link, m, arrives_ns)
