"""Message delivery over one hop (MQTT 5.0, 4.3 and 4.4), identical for clients and brokers.

QoS 0  PUBLISH                                 at most once
QoS 1  PUBLISH, PUBACK                         at least once: the sender keeps the message until it is acknowledged
QoS 2  PUBLISH, PUBREC, PUBREL, PUBCOMP        exactly once: the receiver stores the packet ID until PUBREL
"""

from itertools import chain
from typing import Any

from simulator.engine.clock import MS
from simulator.systems.edge.messages import Puback, Pubcomp, Publish, Pubrec, Pubrel
from simulator.systems.edge.mqtt.session import Session, transmit
from simulator.systems.edge.mqtt.spool import Copy
from simulator.systems.edge.outcomes import FULL, LOST, OFFLINE, SESSION
from simulator.systems.edge.payloads import Message, Reading

SOCKET_NS = 100 * MS
"""A bridge's socket buffer, as transmission time. Further messages stay in the spool, where they can be dropped or reordered."""


# Sender


def publish(node: Any, session: Session, message: Message, qos: int) -> None:
    """Send `message` at this QoS, or queue it."""
    copy = node.books.queued(node.role, session.account, message, qos)
    session.held_bytes += message.size
    spool, policy = session.spool, session.policy
    if node.disk.fsync_ns:
        node.stored(session)
    if not qos and not session.open and not node.options.mqtt.queue_qos_0:
        drop(node, session, copy, OFFLINE)
    elif message.size > policy.most_bytes:  # larger than the whole spool
        _overflow(node, session, copy)
    elif session.held_bytes <= policy.most_bytes and _is_next(node, session, qos):
        _launch(node, session, copy)
    else:
        spool.put(copy)
        node.queued += 1
        _make_room(node, session)
        pump(node, session)


def pump(node: Any, session: Session) -> None:
    """Send queued messages while the connection has room."""
    spool = session.spool
    while spool.count and _takes_more(node, session):
        node.queued -= 1
        _launch(node, session, spool.next(session.policy.newest_first))
    while spool.qos_0 and node.options.mqtt.qos_0_skips_window and _is_writable(node, session):
        node.queued -= 1
        _launch(node, session, spool.next_qos_0(session.policy.newest_first))


def resume(node: Any, session: Session) -> None:
    """On a new connection, resend the unacknowledged packets in order, then send the queued messages."""
    if missing := node.books.missing(session.account, chain(session.spool, session.flying.values())):
        node._missing = session.peer, missing
    for packet in session.flying:
        send_again(node, session, packet)
    pump(node, session)
    if session.account.taken:
        node.audit(session)


def send_again(node: Any, session: Session, packet: int) -> None:
    """Retransmit the last packet of an exchange."""
    if packet in session.released:
        _release(node, session, packet)
    else:
        _send(node, session, session.flying[packet], True)


def on_pubrec(node: Any, session: Session, packet: int) -> None:
    """Handle PUBREC: the receiver has the message, so from now on only PUBREL is retransmitted."""
    if packet in session.flying:
        session.released.add(packet)
        node.books.released(node.role, session.flying[packet])
        node.stored(session)
    _release(node, session, packet)


def on_last_answer(node: Any, session: Session, packet: int) -> None:
    """Handle PUBACK or PUBCOMP, which frees a slot in the in-flight window."""
    copy = session.flying.pop(packet, None)
    if copy is None:
        return
    session.released.discard(packet)
    if session.policy.resend_ns:
        node.cancel_timer("resend", (session.client, packet))
    _passed(session, copy)
    node.books.released(node.role, copy)
    if session.spool.count:
        pump(node, session)


def drop(node: Any, session: Session, copy: Copy, cause: str = SESSION) -> None:
    """Count `entry`, already removed from its queue, as dropped. See outcomes.py for the causes."""
    session.held_bytes -= copy.message.size
    node.dropped += 1
    node.books.dropped(node.role, session.account, copy, cause)


def abandon(node: Any, session: Session, cause: str = SESSION) -> None:
    """Drop the unacknowledged messages of a session that ends with its connection."""
    for copy in session.flying.values():
        drop(node, session, copy, cause)
    session.flying, session.released, session.received = {}, set(), set()
    session.account.handed.clear()


def discard(node: Any, session: Session, cause: str = SESSION) -> None:
    """Drop all messages of a session that has ended."""
    abandon(node, session, cause)
    node.queued -= session.spool.count
    while session.spool.count:
        drop(node, session, session.spool.oldest(), cause)


def _is_next(node: Any, session: Session, qos: int) -> bool:
    """Whether a new message with this QoS can be sent immediately."""
    if not qos and node.options.mqtt.qos_0_skips_window:
        return not session.spool.qos_0 and _is_writable(node, session)
    return not session.spool.count and _takes_more(node, session)


def _takes_more(node: Any, session: Session) -> bool:
    """Whether the in-flight window and the connection have room for a message."""
    return len(session.flying) < session.policy.in_flight and _is_writable(node, session)


def _is_writable(node: Any, session: Session) -> bool:
    """Whether the connection has room for a message. If a bridge's uplink is busy, set a timer for when it has room again."""
    if not session.open:
        return False
    if session is not node.bridge:
        return True
    wait_ns = node.links[session.peer].busy_ns - node.cluster.now_ns - SOCKET_NS
    if wait_ns > 0 and ("writable", None) not in node.timers:
        node.set_timer("writable", wait_ns + SOCKET_NS // 2)
    return wait_ns <= 0


def _launch(node: Any, session: Session, copy: Copy) -> None:
    if copy.qos and not node.lacks("forgets_when_sent"):
        session.flying[copy.packet] = copy
    else:
        _passed(session, copy)
        node.books.released(node.role, copy, LOST)
    _send(node, session, copy, False)


def _send(node: Any, session: Session, copy: Copy, dup: bool) -> None:
    packet, qos, message = copy
    if message.payload.__class__ is Reading:
        node.books.count_reading(node.role, copy, dup)
    transmit(node, session, Publish, (packet, qos, dup, message))
    if qos and session.policy.resend_ns:
        _await_answer(node, session, packet)


def _release(node: Any, session: Session, packet: int) -> None:
    node.books.packets += node.books.local[packet]
    transmit(node, session, Pubrel, (packet,))
    if session.policy.resend_ns:
        _await_answer(node, session, packet)


def _await_answer(node: Any, session: Session, packet: int) -> None:
    node.set_timer("resend", session.policy.resend_ns, (session.client, packet))


def _passed(session: Session, copy: Copy) -> None:
    session.held_bytes -= copy.message.size
    session.account.passed += 1


def _make_room(node: Any, session: Session) -> None:
    spool, policy = session.spool, session.policy
    while spool.count and (session.held_bytes > policy.most_bytes or spool.count > policy.most_waiting):
        node.queued -= 1
        _overflow(node, session, spool.victim(policy.drop))


def _overflow(node: Any, session: Session, copy: Copy) -> None:
    node.overflows(session)
    if node.lacks("drops_silently"):
        session.held_bytes -= copy.message.size
        node.books.released(node.role, copy, FULL[node.role])
    else:
        drop(node, session, copy, FULL[node.role])
    node.audit(session)


# Receiver


def on_publish(node: Any, session: Session, m: Publish) -> None:
    """Accept the message unless its packet ID marks it as a duplicate, then acknowledge it."""
    _client, _connection, _number, packet, qos, _dup, message = m
    books = node.books
    if qos < 2 or packet not in session.received or node.lacks("forgets_packet_ids"):
        books.settle(packet)
        if qos == 2 and books.is_handed_again(session.account, packet):
            node.twice = message.topic, packet
        node.take(message, session)
    if qos == 2:
        session.received.add(packet)
        node.stored(session)
    if qos:
        books.packets += books.local[packet]
        transmit(node, session, Puback if qos == 1 else Pubrec, (packet,))


def on_pubrel(node: Any, session: Session, packet: int) -> None:
    """Release the packet ID. PUBCOMP is sent even if the ID is unknown."""
    session.received.discard(packet)
    node.books.packets += node.books.local[packet]
    transmit(node, session, Pubcomp, (packet,))
