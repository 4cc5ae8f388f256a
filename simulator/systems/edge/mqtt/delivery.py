"""How a message gets across one hop (MQTT 5.0, 4.3 and 4.4). Clients and brokers do the same.

QoS 0  PUBLISH                                 at most once
QoS 1  PUBLISH, PUBACK                         at least once: it is kept until the answer comes
QoS 2  PUBLISH, PUBREC, PUBREL, PUBCOMP        exactly once: the receiver remembers the packet id until PUBREL
"""

from typing import Any

from simulator.engine.clock import MS, ns_from_s
from simulator.systems.edge.messages import Puback, Pubcomp, Publish, Pubrec, Pubrel
from simulator.systems.edge.mqtt.session import Session, transmit
from simulator.systems.edge.mqtt.spool import Copy
from simulator.systems.edge.payloads import Message

SOCKET_NS = 100 * MS
"""A bridge gives its uplink no more than that can send in this time. The rest stays in the spool, where it can be dropped or overtaken."""


# The sender


def publish(node: Any, session: Session, message: Message, qos: int) -> None:
    """Send `message` with this QoS as soon as it is its turn."""
    copy = node.books.queued(session.account, message, qos, node.cluster.now_ns)
    session.held_bytes += message.size
    if not qos and not session.open and not node.options.mqtt.queue_qos_0:
        return drop(node, session, copy)
    session.spool.put(copy)
    node.queued += 1
    if session.held_bytes > session.policy.most_bytes:
        _make_room(node, session)
    pump(node, session)
    if len(session.spool) > session.policy.most_waiting:
        _make_room(node, session)
    return node.stored()


def pump(node: Any, session: Session) -> None:
    """Send what waits, as far as the connection takes it."""
    spool, window = session.spool, node.options.mqtt.in_flight
    while session.open and (spool.usual or spool.urgent) and len(session.flying) < window:
        if session is node.bridge and _congested(node, session):
            return
        copy = spool.newest() if session.policy.newest_first else spool.oldest()
        node.queued -= 1
        if copy.qos and not node.lacks("forgets_when_sent"):
            session.flying[copy.packet] = copy
        else:
            _passed(session, copy)
        _send(node, session, copy, False)


def resume(node: Any, session: Session) -> None:
    """On a new connection: what was unanswered is sent again in its order, and then what waits."""
    for packet in session.flying:
        send_again(node, session, packet)
    pump(node, session)
    node.audit(session)


def send_again(node: Any, session: Session, packet: int) -> None:
    """The last packet of this exchange is sent once more."""
    if packet in session.released:
        _release(node, session, packet)
    else:
        _send(node, session, session.flying[packet], True)


def on_pubrec(node: Any, session: Session, packet: int) -> None:
    """The receiver has it. From now on only PUBREL is sent again."""
    if packet in session.flying:
        session.released.add(packet)
        node.stored()
    _release(node, session, packet)


def on_last_answer(node: Any, session: Session, packet: int) -> None:
    """PUBACK or PUBCOMP: there is room for the next message."""
    copy = session.flying.pop(packet, None)
    if copy is None:
        return
    session.released.discard(packet)
    if node.options.mqtt.resend_s:
        node.cancel_timer("resend", (session.client, packet))
    _passed(session, copy)
    pump(node, session)


def drop(node: Any, session: Session, copy: Copy) -> None:
    """`copy` is in no queue any more, and will not be sent."""
    session.held_bytes -= copy.message.size
    node.dropped += 1
    node.books.dropped(session.account, copy)


def abandon(node: Any, session: Session) -> None:
    """The session ends with its connection: nothing that was unanswered is sent again."""
    for copy in session.flying.values():
        drop(node, session, copy)
    session.flying, session.released, session.received = {}, set(), set()
    session.account.handed.clear()


def discard(node: Any, session: Session) -> None:
    """The session is gone with all that it held."""
    abandon(node, session)
    node.queued -= len(session.spool)
    while session.spool:
        drop(node, session, session.spool.oldest())


def _send(node: Any, session: Session, copy: Copy, dup: bool) -> None:
    node.books.count_publish(node.role, copy, dup)
    transmit(node, session, Publish, copy.packet, copy.qos, dup, copy.message)
    if copy.qos and node.options.mqtt.resend_s:
        _await_answer(node, session, copy.packet)


def _release(node: Any, session: Session, packet: int) -> None:
    node.books.count_answer(packet)
    transmit(node, session, Pubrel, packet)
    if node.options.mqtt.resend_s:
        _await_answer(node, session, packet)


def _await_answer(node: Any, session: Session, packet: int) -> None:
    node.set_timer("resend", ns_from_s(node.options.mqtt.resend_s), (session.client, packet))


def _passed(session: Session, copy: Copy) -> None:
    session.held_bytes -= copy.message.size
    session.account.passed += 1


def _congested(node: Any, session: Session) -> bool:
    """Whether the uplink has enough to do. Then the bridge is woken when it has not."""
    wait_ns = node.cluster.link(node, session.peer).busy_ns - node.cluster.now_ns - SOCKET_NS
    if wait_ns > 0 and ("writable", None) not in node.timers:
        node.set_timer("writable", wait_ns + SOCKET_NS // 2)
    return wait_ns > 0


def _make_room(node: Any, session: Session) -> None:
    spool, policy = session.spool, session.policy
    node.overflows(session)
    while spool and (session.held_bytes > policy.most_bytes or len(spool) > policy.most_waiting):
        copy = spool.victim(policy.drop)
        node.queued -= 1
        if node.lacks("drops_silently"):
            session.held_bytes -= copy.message.size
        else:
            drop(node, session, copy)
    node.audit(session, thorough=False)


# The receiver


def on_publish(node: Any, session: Session, m: Publish) -> None:
    """The message is taken, unless it is known by its packet id, and then answered."""
    if m.qos < 2 or m.packet not in session.received or node.lacks("forgets_packet_ids"):
        if node.books.handed_on(session.account, m):
            node.twice = m.message.topic, m.packet
        node.take(m.message, session)
    if m.qos == 2:
        session.received.add(m.packet)
        node.stored()
    if m.qos:
        node.books.count_answer(m.packet)
        transmit(node, session, Puback if m.qos == 1 else Pubrec, m.packet)


def on_pubrel(node: Any, session: Session, packet: int) -> None:
    """The packet id is forgotten. PUBCOMP is sent even if it was not known."""
    session.received.discard(packet)
    node.books.count_answer(packet)
    transmit(node, session, Pubcomp, packet)
