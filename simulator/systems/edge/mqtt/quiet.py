"""Pings that are computed instead of sent: ten thousand devices ping fourteen million times a day, and nothing comes of it.

A connection of a batch of devices falls silent while nothing can go wrong with it: both nodes run, and the links between them lose
and delay nothing. Neither side keeps a timer then. As soon as that is no longer so, both are given the times of the last ping that
there would have been, and their timers. Single devices, bridges and the cloud send every ping.
"""

from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.mqtt.session import Session


def fall_silent(node: Any, session: Session) -> bool:
    """Whether the pings of this client are computed from now on."""
    if node.role != "device" or node.options.batches == node.options.devices.count:
        return False
    if not (_calm(node, session.peer) and _in_step(node, session)):
        return False
    node.books.silent.setdefault(node.id, {})[session.client] = session
    return True


def is_silent(broker: Any, session: Session) -> bool:
    """Whether the other side of a broker's session has fallen silent."""
    other = broker.books.silent.get(session.peer, {}).get(session.client)
    return other is not None and other.connection == session.connection


def wake(node: Any, session: Session) -> None:
    """Pings are sent and expected again, from where they would be now."""
    if node.books.silent.get(node.id, {}).pop(session.client, None) is None:
        return
    cluster, interval_ns = node.cluster, ns_from_s(node.options.mqtt.keep_alive_s)
    since_ns = min(session.sent_ns, session.heard_ns)
    pinged_ns = cluster.now_ns - (cluster.now_ns - since_ns) % interval_ns
    session.sent_ns, session.heard_ns = max(session.sent_ns, pinged_ns), max(session.heard_ns, pinged_ns)
    if _runs(node):
        node.set_timer("keep_alive", pinged_ns + interval_ns - cluster.now_ns, session.client)
    broker, other = _other_side(node, session)
    if other is not None and _runs(broker):
        other.heard_ns = max(other.heard_ns, pinged_ns)
        broker.set_timer("silence", other.heard_ns + interval_ns - cluster.now_ns + 1, session.client)


def disturbed(cluster: Any) -> None:
    """An Action is about to be done: right after it, the connections that it has put at risk are woken."""
    silent, dropped = cluster.ordered[0].books.silent, cluster.counts.dropped

    def look() -> None:
        for name, sessions in silent.items():
            node = cluster.nodes[name]
            calm = not sessions or _calm(node, next(iter(sessions.values())).peer)
            if not calm or cluster.counts.dropped > dropped:
                for session in [one for one in sessions.values() if not (calm and _in_step(node, one))]:
                    wake(node, session)

    if any(silent.values()):
        cluster.later(cluster.now_ns, look)


def _runs(node: Any) -> bool:
    return node.state in ("up", "paused")


def _calm(node: Any, peer: str) -> bool:
    broker = node.cluster.nodes[peer]
    if any(one.state != "up" or one.handling_ns or one.drift_ppm or one.disk.fsync_ns for one in (node, broker)):
        return False
    links = node.cluster.link(node, peer), node.cluster.link(broker, node.id)
    return not any(link.cut or link.loss or link.extra_ns or link.network.reorder or not link.fifo for link in links)


def _in_step(node: Any, session: Session) -> bool:
    """Whether each side has heard all that the other has said."""
    other = _other_side(node, session)[1]
    return other is not None and (other.heard, other.sent) == (session.sent, session.heard)


def _other_side(node: Any, session: Session) -> tuple[Any, Session | None]:
    broker = node.cluster.nodes[session.peer]
    other = broker.sessions.get(session.client)
    return broker, other if other is not None and other.connection == session.connection else None
