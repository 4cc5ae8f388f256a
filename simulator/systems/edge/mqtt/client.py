"""The client side of a connection: connecting, keep-alive, timeouts and retries (MQTT 5.0, 3.1 and 3.1.2.10)."""

from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.messages import Connack, Connect, Disconnect, Pingreq, Reset, Subscribe
from simulator.systems.edge.mqtt import delivery, elision
from simulator.systems.edge.mqtt.session import Session, begin_connection, transmit

DOUBLINGS_AT_MOST = 30


def connect_soon(node: Any, session: Session, after_s: float = 0.0) -> None:
    """Schedule the first connection attempt, with jitter so that clients do not all connect at once."""
    session.tries = 0
    node.set_timer("connect", ns_from_s(after_s + node.options.reconnect.first_within_s * node.uniform()), session.client)


def connect(node: Any, session: Session) -> None:
    """Start a connection attempt."""
    session.connection = node.books.next_connection()
    session.tries += 1
    node.send(session.peer, Connect(session.client, session.connection, node.will(session)))
    node.set_timer("connack", ns_from_s(node.options.reconnect.give_up_s), session.client)


def give_up(node: Any, session: Session) -> None:
    """Abandon an attempt that has timed out, and retry after an exponential backoff with full jitter."""
    options = node.options.reconnect
    session.connection, session.subscribed = 0, False
    pause_s = min(options.longest_pause_s, options.pause_s * 2 ** min(session.tries - 1, DOUBLINGS_AT_MOST))
    node.set_timer("connect", ns_from_s(pause_s * node.uniform()), session.client)


def on_connack(node: Any, session: Session, m: Connack) -> None:
    """Open the connection, and subscribe if the session is new.

    The client also subscribes after a failed attempt, because the CONNACK that announced a new session may have been lost.
    """
    node.cancel_timer("connack", session.client)
    begin_connection(node, session, m.connection)
    if not (m.session_present and session.subscribed):
        subscribe(node, session)
    delivery.resume(node, session)
    node.opened(session)
    if node.options.mqtt.keep_alive_s:
        node.set_timer("keep_alive", ns_from_s(node.options.mqtt.keep_alive_s), session.client)


def subscribe(node: Any, session: Session) -> None:
    """Subscribe to the client's topics."""
    session.subscribed = False
    transmit(node, session, Subscribe, node.wants(session))
    if session.policy.resend_ns:
        node.set_timer("subscribe", session.policy.resend_ns, session.client)


def keep_alive(node: Any, session: Session) -> None:
    """Ping if either direction has been idle for the keep-alive interval; close if there is no response within another interval."""
    if session.pinged:
        return node.break_off(session)
    interval_ns = ns_from_s(node.options.mqtt.keep_alive_s)
    left_ns = min(session.sent_ns, session.heard_ns) + interval_ns - node.cluster.now_ns
    if elision.fall_silent(node, session):
        return None
    if left_ns <= 0:
        session.pinged = True
        transmit(node, session, Pingreq)
    return node.set_timer("keep_alive", left_ns if left_ns > 0 else interval_ns, session.client)


def close(node: Any, session: Session, last_word: type[Disconnect] | type[Reset] | None = None) -> None:
    """Close the connection or cancel the attempt. Without a `final_packet` the broker has to detect this itself."""
    elision.wake(node, session)
    if last_word is not None and session.connection:
        node.send(session.peer, last_word(session.client, session.connection))
    was_open, session.connection, session.open = session.open, 0, False
    session.subscribed &= was_open
    for timer in ("connect", "connack", "keep_alive", "subscribe"):
        node.cancel_timer(timer, session.client)
    if not node.options.mqtt.kept_sessions:
        delivery.abandon(node, session)
    if was_open:
        node.closed(session)
