"""Message delivery over one hop (MQTT 5.0, 4.3 and 4.4), identical for clients and brokers.

QoS 0  PUBLISH                                 at most once
QoS 1  PUBLISH, PUBACK                         at least once: the sender keeps the message until it is acknowledged
QoS 2  PUBLISH, PUBREC, PUBREL, PUBCOMP        exactly once: the receiver stores the packet ID until PUBREL
"""

from __future__ import annotations

from itertools import chain

from simulator.engine.clock import MS
from simulator.systems.edge.messages import Puback, Pubcomp, Publish, Pubrec, Pubrel
from simulator.systems.edge.mqtt.session import Session, transmit
from simulator.systems.edge.mqtt.spool import QueueEntry
from simulator.systems.edge.mqtt.state import EndpointState
from simulator.systems.edge.outcomes import FULL, LOST, OFFLINE, SESSION
from simulator.systems.edge.payloads import Message, Reading

SOCKET_NS = 100 * MS
"""A bridge's socket buffer, as transmission time. Further messages stay in the spool, where they can be dropped or reordered."""


# Sender


def publish(node: EndpointState, session: Session, message: Message, qos: int) -> None:
    """Send `message` at this QoS, or queue it."""
    entry = node.observer.queued(node.role, session.counters, message, qos)
    spool, policy, size = session.spool, session.policy, message.size
    session.held_bytes += size
    if node.disk.fsync_ns:
        node.save_session(session)
    if not qos and not session.open and not node.options.mqtt.queue_qos_0:
        drop(node, session, entry, OFFLINE)
    elif size > policy.max_bytes:  # larger than the whole spool
        _overflow(node, session, entry)
    elif session.held_bytes <= policy.max_bytes and _can_send_now(node, session, qos):
        _start_delivery(node, session, entry)
    else:
        spool.put(entry)
        node.queued += 1
        _make_room(node, session)
        if session.open:
            flush(node, session)


def flush(node: EndpointState, session: Session) -> None:
    """Send queued messages while the connection has room."""
    spool = session.spool
    while spool.count and _has_room(node, session):
        node.queued -= 1
        _start_delivery(node, session, spool.next(session.policy.newest_first))
    while spool.qos_0 and node.options.mqtt.qos_0_skips_window and _is_writable(node, session):
        node.queued -= 1
        _start_delivery(node, session, spool.next_qos_0(session.policy.newest_first))


def resume(node: EndpointState, session: Session) -> None:
    """On a new connection, resend the unacknowledged packets in order, then send the queued messages."""
    if not session.counters.enqueued:
        return
    if missing := node.observer.missing(session.counters, chain(session.spool, session.in_flight.values())):
        node._missing = session.peer, missing
    for packet in session.in_flight:
        retransmit(node, session, packet)
    flush(node, session)
    node.audit(session)


def retransmit(node: EndpointState, session: Session, packet: int) -> None:
    """Retransmit the last packet of an exchange."""
    if packet in session.released:
        _release(node, session, packet)
    else:
        _send(node, session, session.in_flight[packet], True)


def on_pubrec(node: EndpointState, session: Session, packet: int) -> None:
    """Handle PUBREC: the receiver has the message, so from now on only PUBREL is retransmitted."""
    if packet in session.in_flight:
        session.released.add(packet)
        node.observer.released(node.role, session.in_flight[packet])
        node.save_session(session)
    _release(node, session, packet)


def on_final_ack(node: EndpointState, session: Session, packet: int) -> None:
    """Handle PUBACK or PUBCOMP, which frees a slot in the in-flight window."""
    entry = session.in_flight.pop(packet, None)
    if entry is None:
        return
    if session.released:
        session.released.discard(packet)
    if session.policy.resend_ns:
        node.cancel_timer("resend", (session.client, packet))
    _count_passed(session, entry)
    node.observer.released(node.role, entry)
    if session.spool.count:
        flush(node, session)


def drop(node: EndpointState, session: Session, entry: QueueEntry, cause: str = SESSION) -> None:
    """Count `entry`, already removed from its queue, as dropped. See outcomes.py for the causes."""
    session.held_bytes -= entry.message.size
    node.dropped += 1
    node.observer.dropped(node.role, session.counters, entry, cause)


def abandon(node: EndpointState, session: Session, cause: str = SESSION) -> None:
    """Drop the unacknowledged messages of a session that ends with its connection."""
    for entry in session.in_flight.values():
        drop(node, session, entry, cause)
    session.in_flight, session.released, session.received = {}, set(), set()
    session.counters.accepted_ids.clear()


def discard(node: EndpointState, session: Session, cause: str = SESSION) -> None:
    """Drop all messages of a session that has ended."""
    abandon(node, session, cause)
    node.queued -= session.spool.count
    while session.spool.count:
        drop(node, session, session.spool.oldest(), cause)
    if session.counters.undelivered:
        node._missing = session.peer, session.counters.undelivered


def _can_send_now(node: EndpointState, session: Session, qos: int) -> bool:
    """Whether a new message with this QoS can be sent immediately."""
    if not qos and node.options.mqtt.qos_0_skips_window:
        is_next = not session.spool.qos_0
    else:
        is_next = not session.spool.count and len(session.in_flight) < session.policy.max_in_flight
    return is_next and session.open and (session is not node.bridge or _is_writable(node, session))


def _has_room(node: EndpointState, session: Session) -> bool:
    """Whether the in-flight window and the connection have room for a message."""
    return len(session.in_flight) < session.policy.max_in_flight and _is_writable(node, session)


def _is_writable(node: EndpointState, session: Session) -> bool:
    """Whether the connection has room for a message. If a bridge's uplink is busy, set a timer for when it has room again."""
    if not session.open:
        return False
    if session is not node.bridge:
        return True
    wait_ns = node.links[session.peer].busy_ns - node.cluster.now_ns - SOCKET_NS
    if wait_ns > 0 and ("writable", None) not in node.timers:
        node.set_timer("writable", wait_ns + SOCKET_NS // 2)
    return wait_ns <= 0


def _start_delivery(node: EndpointState, session: Session, entry: QueueEntry) -> None:
    if entry.qos and not node.lacks("forgets_when_sent"):
        session.in_flight[entry.packet] = entry
    else:
        _count_passed(session, entry)
        node.observer.released(node.role, entry, LOST)
    _send(node, session, entry, False)


def _send(node: EndpointState, session: Session, entry: QueueEntry, dup: bool) -> None:
    packet, qos, message = entry.packet, entry.qos, entry.message  # faster than unpacking a NamedTuple
    if type(message.payload) is Reading:
        node.observer.count_reading(node.role, entry, dup)
    transmit(node, session, Publish, (packet, qos, dup, message))
    if qos and session.policy.resend_ns:
        node.set_timer("resend", session.policy.resend_ns, (session.client, packet))


def _release(node: EndpointState, session: Session, packet: int) -> None:
    node.observer.packets += node.observer.local[packet]
    transmit(node, session, Pubrel, (packet,))
    if session.policy.resend_ns:
        node.set_timer("resend", session.policy.resend_ns, (session.client, packet))


def _count_passed(session: Session, entry: QueueEntry) -> None:
    session.held_bytes -= entry.message.size
    session.counters.passed += 1


def _make_room(node: EndpointState, session: Session) -> None:
    spool, policy = session.spool, session.policy
    while spool.count and (session.held_bytes > policy.max_bytes or spool.count > policy.max_queued):
        node.queued -= 1
        _overflow(node, session, spool.evict(policy.drop))


def _overflow(node: EndpointState, session: Session, entry: QueueEntry) -> None:
    node.queue_overflowed(session)
    if node.lacks("drops_silently"):
        session.held_bytes -= entry.message.size
        node.observer.released(node.role, entry, FULL[node.role])
    else:
        drop(node, session, entry, FULL[node.role])
    if entry.packet in node.observer.undelivered:
        node._missing = session.peer, 1
    node.audit(session)


# Receiver


def on_publish(node: EndpointState, session: Session, m: Publish) -> None:
    """Accept the message unless its packet ID marks it as a duplicate, then acknowledge it."""
    packet, qos, message = m.packet, m.qos, m.message
    observer = node.observer
    if qos < 2 or packet not in session.received or node.lacks("forgets_packet_ids"):
        observer.settle(packet)
        if qos == 2 and observer.accept_qos_2(session.counters, packet):
            node.twice = message.topic, packet
        node.handle_message(message, session)
    if qos == 2:
        session.received.add(packet)
        node.save_session(session)
    if qos:
        observer.packets += observer.local[packet]
        transmit(node, session, Puback if qos == 1 else Pubrec, (packet,))


def on_pubrel(node: EndpointState, session: Session, packet: int) -> None:
    """Release the packet ID. PUBCOMP is sent even if the ID is unknown."""
    session.received.discard(packet)
    node.observer.packets += node.observer.local[packet]
    transmit(node, session, Pubcomp, (packet,))
