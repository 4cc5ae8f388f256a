"""Heartbeat elision: a system computes periodic messages that carry no news, instead of sending them.

HDFS, MapReduce, Kafka and MQTT would spend most of their events on such messages. Each of them decides what counts as news. This
module decides when skipping is safe, and restores a skipped message when it no longer is:

1. An exchange may be suspended while both nodes keep their timing and the links between them are reliable.
2. Before an action is applied, the engine calls the system's `disturbed`, which resumes the exchanges that the action could affect.
3. On resuming, the system sets its timers again and calls `put_in_flight` for a message that would have been on its way.

Every such system has an option that sends all heartbeats, and a test that both modes give the same history.
"""

from heapq import heappush

from simulator.engine.actor import Node
from simulator.engine.agenda import BIRTH
from simulator.engine.network import Link
from simulator.engine.rows import MESSAGE


def is_responsive(node: Node) -> bool:
    """Whether the node handles a message when it arrives: it has started, and is not crashed, paused or slow."""
    return node.engine_state == "up" and not node.handling_ns and BIRTH not in node.timers


def is_punctual(node: Node) -> bool:
    """Whether the node sends on time: its clock does not drift, it is not slow, and no disk write holds back its messages."""
    return not (node.drift_ppm or node.handling_ns or node.held_ns)


def is_reliable(link: Link) -> bool:
    """Whether every message on the link arrives, without added delay."""
    return not (link.cut or link.loss or link.extra_ns)


def is_ordered(link: Link) -> bool:
    """Whether messages on the link arrive in the order in which they were sent."""
    return link.fifo and not link.network.reorder


def is_plain(link: Link) -> bool:
    """Whether nothing but its delay happens to a message: no loss, duplication, ordering or bandwidth limit."""
    return not link.special


def round_trip(node: Node, peer: str) -> tuple[Link, Link]:
    """The links from `node` to `peer` and back."""
    cluster = node.cluster
    out = node.links.get(peer) or cluster.link(node, peer)
    return out, out.node.links.get(node.id) or cluster.link(out.node, node.id)


def put_in_flight(link: Link, message: object, arrives_ns: int) -> None:
    """Put a skipped message on its link. It left earlier, so it draws no delay and a fault that starts now cannot lose it at random."""
    cluster = link.sender.cluster
    kind, handler = link.kinds[type(message)]
    event = cluster.row(arrives_ns, link.sender.index, link.node.index, kind, MESSAGE)
    cluster.bodies[event - cluster.base] = message
    heappush(cluster.heap, (arrives_ns, event, link, message, handler))
