"""A client's side of a connection: connecting, pinging, giving up and trying again (MQTT 5.0, 3.1 and 3.1.2.10)."""

from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.messages import Connack, Connect, Disconnect, Pingreq, Reset, Subscribe
from simulator.systems.edge.mqtt import delivery, quiet
from simulator.systems.edge.mqtt.session import Session, begin_connection, transmit

DOUBLINGS_AT_MOST = 30


def connect_soon(node: Any, session: Session, after_s: float = 0.0) -> None:
    """The first try comes at a random time, so that not all come at once."""
    session.tries = 0
    node.set_timer("connect", ns_from_s(after_s + node.options.reconnect.first_within_s * node.uniform()), session.client)


def connect(node: Any, session: Session) -> None:
    """One more try."""
    session.connection = node.books.next_connection()
    session.tries += 1
    node.send(session.peer, Connect(session.client, session.connection, node.will(session)))
    node.set_timer("connack", ns_from_s(node.options.reconnect.give_up_s), session.client)


def give_up(node: Any, session: Session) -> None:
    """The broker has not answered. The next try comes after a random part of a pause that doubles."""
    options = node.options.reconnect
    session.connection, session.subscribed = 0, False
    pause_s = min(options.longest_pause_s, options.pause_s * 2 ** min(session.tries - 1, DOUBLINGS_AT_MOST))
    node.set_timer("connect", ns_from_s(pause_s * node.uniform()), session.client)


def on_connack(node: Any, session: Session, m: Connack) -> None:
    """It subscribes where the session is new, and after a try that failed: the CONNACK that told of a new one may have been lost."""
    node.cancel_timer("connack", session.client)
    begin_connection(node, session, m.connection)
    if not (m.session_present and session.subscribed):
        subscribe(node, session)
    delivery.resume(node, session)
    node.opened(session)
    if node.options.mqtt.keep_alive_s:
        node.set_timer("keep_alive", ns_from_s(node.options.mqtt.keep_alive_s), session.client)


def subscribe(node: Any, session: Session) -> None:
    """Ask for the topics of this client."""
    session.subscribed = False
    transmit(node, session, Subscribe, node.wants(session))
    if session.policy.resend_ns:
        node.set_timer("subscribe", session.policy.resend_ns, session.client)


def keep_alive(node: Any, session: Session) -> None:
    """Ping if either side has been silent for the keep-alive; close if the broker stays silent for as long again."""
    if session.pinged:
        return node.break_off(session)
    interval_ns = ns_from_s(node.options.mqtt.keep_alive_s)
    left_ns = min(session.sent_ns, session.heard_ns) + interval_ns - node.cluster.now_ns
    if quiet.fall_silent(node, session):
        return None
    if left_ns <= 0:
        session.pinged = True
        transmit(node, session, Pingreq)
    return node.set_timer("keep_alive", left_ns if left_ns > 0 else interval_ns, session.client)


def close(node: Any, session: Session, last_word: type[Disconnect] | type[Reset] | None = None) -> None:
    """The connection is over, or the try for one. Without a `last_word` the broker has to find out by itself."""
    quiet.wake(node, session)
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
