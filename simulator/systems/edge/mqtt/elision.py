"""Heartbeat elision for MQTT pings: ten thousand devices would send fourteen million a day, with no effect.

The pings of a device batch are suspended while they cannot fail: both nodes are up, and the links between them neither lose nor delay
packets. pings.py then replaces the timers of both sides. When that no longer holds, the timers are restored and a ping that would be in
flight is put on its link. Single devices, bridges and the cloud send every ping. See engine/heartbeat_elision.py.
"""

from __future__ import annotations

from typing import cast

from simulator.engine.clock import S, ns_from_s
from simulator.engine.cluster import Cluster
from simulator.engine.heartbeat_elision import is_ordered, is_punctual, is_reliable, is_responsive, put_in_flight, round_trip
from simulator.engine.network import Link
from simulator.systems.edge.config import Config
from simulator.systems.edge.messages import SHORT_BYTES, Pingreq, Pingresp
from simulator.systems.edge.mqtt.pings import GRACE, Pings
from simulator.systems.edge.mqtt.session import Session
from simulator.systems.edge.mqtt.state import EndpointState
from simulator.systems.edge.observer import observer_of

SLOW_LINK = 0.1
"""Pings are never suspended on a link whose delay exceeds this fraction of the keep-alive interval."""


def try_suspend(node: EndpointState, session: Session) -> bool:
    """Suspend this client's pings if that is safe, and return whether it was. Called when its keep-alive timer fires."""
    devices = node.options.devices
    if node.role != "device" or devices.count <= devices.nodes:  # not a batch
        return False
    delays_ns = _healthy_delays_ns(node, session.peer)
    if delays_ns is None or not _is_in_sync(node, session):
        return False
    broker, other = _broker_side(node, session)
    if other is None or ("silence", session.client) not in broker.timers:  # the broker has crashed and not yet recovered
        return False
    now_ns, interval_ns = node.cluster.now_ns, ns_from_s(node.options.mqtt.keep_alive_s)
    request_ns, response_ns = delays_ns
    if now_ns + request_ns >= other.received_ns + GRACE * interval_ns:  # the next ping would arrive too late
        return False
    broker_due_ns = broker.timers["silence", session.client].due_ns - broker.skew_ns
    broker.cancel_timer("silence", session.client)
    session.pings = other.pings = Pings(
        session, other, interval_ns, request_ns, response_ns, now_ns, broker_due_ns, (node.skew_ns, broker.skew_ns)
    )
    node.observer.suspended.setdefault(node.id, {})[session.client] = session
    return True


def resume(node: EndpointState, session: Session) -> None:
    """Restore the timers of a client and its broker, and any ping in flight, as if pings had been sent all along."""
    pings = session.pings
    if pings is None:
        return
    del node.observer.suspended[node.id][session.client]
    broker, other = _broker_side(node, session)
    assert other is not None, "a broker resumes a connection's pings before it closes it"
    pings.advance(node.cluster.now_ns)
    session.pings = other.pings = None
    for side, timer, due_ns in (
        (node, "keep_alive", pings.client_due_ns + pings.skews_ns[0]),
        (broker, "silence", pings.broker_due_ns + pings.skews_ns[1]),
    ):
        if side.engine_state in ("up", "paused"):
            side.set_timer(timer, max(0, due_ns - side.clock()), session.client)
    if pings.last_ns is None:
        return
    arrives_ns = pings.last_ns + pings.request_ns
    to_broker, to_client = round_trip(node, session.peer)
    if node.cluster.now_ns < arrives_ns and session.sent_ns == pings.last_ns:
        session.pinged = session.received_ns <= pings.last_ns
        _restore_packet(to_broker, session, other, Pingreq, arrives_ns)
    elif arrives_ns <= node.cluster.now_ns < arrives_ns + pings.response_ns and other.sent_ns < arrives_ns:
        session.pinged = session.received_ns <= pings.last_ns
        _restore_packet(to_client, other, session, Pingresp, arrives_ns + pings.response_ns)


def resume_peer(broker: EndpointState, session: Session) -> None:
    """Like `resume`, for the broker's side of a session."""
    if session.pings is not None:
        device = _endpoint(broker.cluster, session.peer)
        resume(device, device.sessions[session.client])


def resume_if_congested(node: EndpointState, peer: str) -> None:
    """Resume a batch's pings if they could arrive late behind the backlog on its link. Called after the batch has sent data."""
    sessions = node.observer.suspended.get(node.id)
    if sessions and _is_congested(node, peer):
        for session in list(sessions.values()):
            resume(node, session)


def resume_after_action(cluster: Cluster[Config]) -> None:
    """Called before an action. Right after the action, resume the connections that it has put at risk."""
    suspended = observer_of(cluster).suspended
    skews_ns = {node.id: node.skew_ns for node in cluster.ordered}

    def resume_affected() -> None:
        for name, sessions in suspended.items():
            if not sessions:
                continue
            node, peer = _endpoint(cluster, name), next(iter(sessions.values())).peer
            same_clocks = all(cluster.nodes[end].skew_ns == skews_ns[end] for end in (name, peer))
            healthy = _healthy_delays_ns(node, peer) is not None and same_clocks
            if not healthy or cluster.stale:  # stale: a message was dropped or delayed
                for session in [session for session in sessions.values() if not (healthy and _is_in_sync(node, session))]:
                    resume(node, session)

    if any(suspended.values()):
        cluster.later(cluster.now_ns, resume_affected)


def _restore_packet(link: Link, sender: Session, receiver: Session, kind: type[Pingreq | Pingresp], arrives_ns: int) -> None:
    """Put a skipped packet in flight. It does not overtake an earlier packet of its connection, and delays no other."""
    if receiver.last_received != sender.last_sent:
        arrives_ns = max(arrives_ns, link.last_ns + 1)
    sender.last_sent += 1
    link.delay(link.random)  # every packet on a link consumes one delay from its random stream, even if its arrival time is known
    put_in_flight(link, kind(sender.client, sender.connection, sender.last_sent), arrives_ns)


def _healthy_delays_ns(node: EndpointState, peer: str) -> tuple[int, int] | None:
    """The delays of a ping and of its response, or None if they are not certain to arrive in time."""
    to_broker, to_client = round_trip(node, peer)
    for link in (to_broker, to_client):
        end = link.sender
        if not (is_responsive(end) and is_punctual(end) and is_reliable(link) and is_ordered(link)) or end.disk.fsync_ns or link.altered:
            return None
    request_ns, response_ns, limit_ns = _delay_ns(to_broker), _delay_ns(to_client), _limit_ns(node)
    return None if request_ns > limit_ns or response_ns > limit_ns or _is_congested(node, peer) else (request_ns, response_ns)


def _is_congested(node: EndpointState, peer: str) -> bool:
    to_broker, to_client = round_trip(node, peer)
    last_ns: int = to_broker.last_ns if to_broker.last_ns > to_client.last_ns else to_client.last_ns
    return last_ns - node.cluster.now_ns > _limit_ns(node)


def _limit_ns(node: EndpointState) -> float:
    return SLOW_LINK * S * node.options.mqtt.keep_alive_s


def _delay_ns(link: Link) -> int:
    """The delay of a ping on an idle link. A fixed draw replaces a random delay, so the link's random stream is not consumed."""
    bandwidth = link.network.bandwidth
    return link.delay(lambda: 0.5) + (round(SHORT_BYTES * S / bandwidth) if bandwidth else 0)


def _is_in_sync(node: EndpointState, session: Session) -> bool:
    """Whether each side has received every packet that the other has sent."""
    other = _broker_side(node, session)[1]
    return other is not None and (other.last_received, other.last_sent) == (session.last_sent, session.last_received)


def _broker_side(node: EndpointState, session: Session) -> tuple[EndpointState, Session | None]:
    """A client's broker, and the broker's side of the session if it has the same connection."""
    broker = _endpoint(node.cluster, session.peer)
    other = broker.sessions.get(session.client)
    return broker, other if other is not None and other.connection == session.connection else None


def _endpoint(cluster: Cluster[Config], id: str) -> EndpointState:
    return cast("EndpointState", cluster.nodes[id])
