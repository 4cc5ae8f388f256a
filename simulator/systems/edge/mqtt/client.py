"""The client side of a connection: connecting, keep-alive, timeouts and retries (MQTT 5.0, 3.1 and 3.1.2.10)."""

from __future__ import annotations

from simulator.engine.clock import S, ns_from_s
from simulator.systems.edge.messages import Connack, Connect, Disconnect, Pingreq, Reset, Subscribe
from simulator.systems.edge.mqtt import delivery, elision
from simulator.systems.edge.mqtt.session import Session, begin_connection, transmit
from simulator.systems.edge.mqtt.state import EndpointState

MAX_DOUBLINGS = 30


def schedule_connect(node: EndpointState, session: Session, after_s: float = 0.0) -> None:
    """Schedule the first connection attempt, with jitter so that clients do not all connect at once."""
    session.attempts = 0
    node.set_timer("connect", round((after_s + node.options.reconnect.first_within_s * node.uniform()) * S), session.client)


def connect(node: EndpointState, session: Session) -> None:
    """Start a connection attempt."""
    session.connection = node.observer.next_connection()
    session.attempts += 1
    node.send(session.peer, tuple.__new__(Connect, (session.client, session.connection, node.will(session))))
    node.set_timer("connack", ns_from_s(node.options.reconnect.give_up_s), session.client)


def abandon_attempt(node: EndpointState, session: Session) -> None:
    """Abandon an attempt that has timed out, and retry after an exponential backoff with full jitter."""
    options = node.options.reconnect
    session.connection, session.subscribed = 0, False
    pause_s = min(options.longest_pause_s, options.pause_s * 2 ** min(session.attempts - 1, MAX_DOUBLINGS))
    node.set_timer("connect", round(pause_s * node.uniform() * S), session.client)


def on_connack(node: EndpointState, session: Session, m: Connack) -> None:
    """Open the connection, and subscribe if the session is new.

    The client also subscribes after a failed attempt, because the CONNACK that announced a new session may have been lost.
    """
    node.cancel_timer("connack", session.client)
    begin_connection(node, session, m.connection)
    if not (m.session_present and session.subscribed):
        subscribe(node, session)
    delivery.resume(node, session)
    node.connection_opened(session)
    if keep_alive_s := node.options.mqtt.keep_alive_s:
        node.set_timer("keep_alive", ns_from_s(keep_alive_s), session.client)


def subscribe(node: EndpointState, session: Session) -> None:
    """Subscribe to the client's topics."""
    session.subscribed = False
    transmit(node, session, Subscribe, node.subscriptions(session))
    if session.policy.resend_ns:
        node.set_timer("subscribe", session.policy.resend_ns, session.client)


def keep_alive(node: EndpointState, session: Session) -> None:
    """Ping if either direction has been idle for the keep-alive interval; close if there is no response within another interval."""
    if session.pinged:
        abort(node, session)
        return
    if elision.try_suspend(node, session):
        return
    interval_ns = ns_from_s(node.options.mqtt.keep_alive_s)
    left_ns = (session.sent_ns if session.sent_ns < session.received_ns else session.received_ns) + interval_ns - node.cluster.now_ns
    if left_ns <= 0:
        session.pinged = True
        transmit(node, session, Pingreq)
    node.set_timer("keep_alive", left_ns if left_ns > 0 else interval_ns, session.client)


def abort(node: EndpointState, session: Session, send_reset: bool = True) -> None:
    """Close a broken connection, and reconnect."""
    close(node, session, Reset if send_reset else None)
    schedule_connect(node, session)


def close(node: EndpointState, session: Session, final_packet: type[Disconnect] | type[Reset] | None = None) -> None:
    """Close the connection or cancel the attempt. Without a `final_packet` the broker has to detect this itself."""
    elision.resume(node, session)
    if final_packet is not None and session.connection:
        node.send(session.peer, final_packet(session.client, session.connection))
    was_open, session.connection, session.open = session.open, 0, False
    session.subscribed &= was_open
    for timer in ("connect", "connack", "keep_alive", "subscribe"):
        node.cancel_timer(timer, session.client)
    if not node.options.mqtt.kept_sessions:
        delivery.abandon(node, session)
    if was_open:
        node.connection_closed(session)
