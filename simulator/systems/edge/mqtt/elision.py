"""Heartbeat elision for MQTT pings: ten thousand devices would send fourteen million a day, with no effect.

The pings of a device batch are suspended while they cannot fail: both nodes are up, and the links between them neither lose nor delay
packets. pings.py then replaces the timers of both sides. When that no longer holds, the timers are restored and a ping that would be in
flight is put on its link. Single devices, bridges and the cloud send every ping. See engine/heartbeat_elision.py.
"""

from typing import Any

from simulator.engine.clock import S, ns_from_s
from simulator.systems.edge.messages import SHORT_BYTES, Pingreq, Pingresp
from simulator.systems.edge.mqtt.pings import GRACE, Pings
from simulator.systems.edge.mqtt.session import Session

SLOW_LINK = 0.1
"""Pings are never suspended on a link whose delay exceeds this fraction of the keep-alive interval."""


def fall_silent(node: Any, session: Session) -> bool:
    """Suspend this client's pings if that is safe, and return whether it was. Called when its keep-alive timer fires."""
    if node.role != "device" or node.options.batches == node.options.devices.count:
        return False
    if not (_calm(node, session.peer) and _in_step(node, session)):
        return False
    broker, other = _other_side(node, session)
    if other is None or ("silence", session.client) not in broker.timers:  # the broker has crashed and not yet recovered
        return False
    now_ns, interval_ns = node.cluster.now_ns, ns_from_s(node.options.mqtt.keep_alive_s)
    there_ns, back_ns = map(_delay_ns, _links(node, session.peer))
    if now_ns + there_ns >= other.heard_ns + GRACE * interval_ns:  # the next ping would arrive too late
        return False
    broker_due_ns = broker.timers["silence", session.client].due_ns - broker.skew_ns
    broker.cancel_timer("silence", session.client)
    session.pings = other.pings = Pings(session, other, interval_ns, there_ns, back_ns, now_ns, broker_due_ns,
                                        (node.skew_ns, broker.skew_ns))
    node.books.silent.setdefault(node.id, {})[session.client] = session
    return True


def is_silent(broker: Any, session: Session) -> bool:
    """Whether the session's pings are being computed."""
    return session.pings is not None


def wake(node: Any, session: Session) -> None:
    """Restore the timers of both sides, and any ping in flight, as if pings had been sent all along."""
    pings = session.pings
    if pings is None:
        return
    del node.books.silent[node.id][session.client]
    broker, other = _other_side(node, session)
    assert other is not None, "a broker wakes a connection before it closes it"
    pings.advance(node.cluster.now_ns)
    session.pings = other.pings = None
    for side, timer, due_ns in ((node, "keep_alive", pings.client_due_ns + pings.skews_ns[0]),
                                (broker, "silence", pings.broker_due_ns + pings.skews_ns[1])):
        if _runs(side):
            side.set_timer(timer, max(0, due_ns - side.clock()), session.client)
    if pings.last_ns is None:
        return
    arrives_ns, (there, back) = pings.last_ns + pings.there_ns, _links(node, session.peer)
    if node.cluster.now_ns < arrives_ns and session.sent_ns == pings.last_ns:
        session.pinged = session.heard_ns <= pings.last_ns
        _put_in_flight(there, session, Pingreq, arrives_ns)
    elif arrives_ns <= node.cluster.now_ns < arrives_ns + pings.back_ns and other.sent_ns < arrives_ns:
        session.pinged = session.heard_ns <= pings.last_ns
        _put_in_flight(back, other, Pingresp, arrives_ns + pings.back_ns)


def wake_if_congested(node: Any) -> None:
    """Resume a batch's pings if they could arrive late behind the backlog on its link. Called after the batch has sent data."""
    sessions = node.books.silent.get(node.id)
    if sessions and _is_congested(node, node.site):
        for session in list(sessions.values()):
            wake(node, session)


def disturbed(cluster: Any) -> None:
    """Called before an action. Right after the action, resume the connections that it has put at risk."""
    silent, skews_ns = cluster.ordered[0].books.silent, {node.id: node.skew_ns for node in cluster.ordered}

    def look() -> None:
        for name, sessions in silent.items():
            if not sessions:
                continue
            node, peer = cluster.nodes[name], next(iter(sessions.values())).peer
            calm = _calm(node, peer) and all(cluster.nodes[end].skew_ns == skews_ns[end] for end in (name, peer))
            if not calm or cluster.stale:  # stale: a message was dropped or delayed
                for session in [session for session in sessions.values() if not (calm and _in_step(node, session))]:
                    wake(node, session)

    if any(silent.values()):
        cluster.later(cluster.now_ns, look)


def _put_in_flight(link: Any, session: Session, kind: type, arrives_ns: int) -> None:
    """The packet left before the fault, so it is neither lost by chance nor delayed, and it delays no other."""
    cluster, busy_ns, last_ns = link.sender.cluster, link.busy_ns, link.last_ns
    session.sent += 1
    event = cluster.on_its_way(link, kind(session.client, session.connection, session.sent), cluster.event)
    receiver = link.node.sessions[session.client]
    # FIFO: it must not overtake a packet
    cluster.move(event, arrives_ns if receiver.heard == session.sent - 1 else max(arrives_ns, last_ns + 1))
    link.busy_ns, link.last_ns = busy_ns, last_ns


def _runs(node: Any) -> bool:
    return node.state in ("up", "paused")


def _calm(node: Any, peer: str) -> bool:
    broker = node.cluster.nodes[peer]
    if any(one.state != "up" or one.handling_ns or one.drift_ppm or one.disk.fsync_ns for one in (node, broker)):
        return False
    faulty = any(link.cut or link.loss or link.altered or link.network.reorder or not link.fifo for link in _links(node, peer))
    is_slow = max(map(_delay_ns, _links(node, peer))) > _limit_ns(node)
    return not (faulty or is_slow or _is_congested(node, peer))


def _is_congested(node: Any, peer: str) -> bool:
    there, back = _links(node, peer)
    return bool(max(there.last_ns, back.last_ns) - node.cluster.now_ns > _limit_ns(node))


def _limit_ns(node: Any) -> float:
    return float(SLOW_LINK * S * node.options.mqtt.keep_alive_s)


def _links(node: Any, peer: str) -> tuple[Any, Any]:
    return node.cluster.link(node, peer), node.cluster.link(node.cluster.nodes[peer], node.id)


def _delay_ns(link: Any) -> int:
    """The delay of a ping on an idle link. A fixed draw replaces a random delay, so the link's random stream is not consumed."""
    bandwidth = link.network.bandwidth
    return link.delay(lambda: 0.5) + (round(SHORT_BYTES * S / bandwidth) if bandwidth else 0)


def _in_step(node: Any, session: Session) -> bool:
    """Whether each side has received every packet that the other has sent."""
    other = _other_side(node, session)[1]
    return other is not None and (other.heard, other.sent) == (session.sent, session.heard)


def _other_side(node: Any, session: Session) -> tuple[Any, Session | None]:
    broker = node.cluster.nodes[session.peer]
    other = broker.sessions.get(session.client)
    return broker, other if other is not None and other.connection == session.connection else None
