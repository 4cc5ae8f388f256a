"""The broker side: connections, sessions, topic routing, retained messages and will messages (MQTT 5.0, 3.1, 3.3, 3.8, 4.1)."""

from __future__ import annotations

from math import inf

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.messages import Connack, Connect, Reset, Suback, Subscribe
from simulator.systems.edge.mqtt import delivery, elision
from simulator.systems.edge.mqtt.pings import GRACE
from simulator.systems.edge.mqtt.session import Session, begin_connection, policy_of, transmit
from simulator.systems.edge.mqtt.state import EndpointState
from simulator.systems.edge.outcomes import SESSION
from simulator.systems.edge.payloads import Message

# Connections


def on_connect(node: EndpointState, m: Connect, src: str) -> None:
    """Queue a connection request. It is processed even if the client has timed out by then."""
    node.broker.backlog.append((m, src))
    node.knocking += 1
    if ("accept", None) not in node.timers:
        accept_next(node)


def accept_next(node: EndpointState) -> None:
    """Accept the first queued request. The accept rate determines when the next one is processed."""
    if not node.broker.backlog:
        return
    node.knocking -= 1
    _accept(node, *node.broker.backlog.popleft())
    if rate := node.options.mqtt.connects_per_s:
        node.set_timer("accept", ns_from_s(1 / rate))


def _accept(node: EndpointState, m: Connect, src: str) -> None:
    client, connection, options = m.client, m.connection, node.options.mqtt
    if connection <= node.broker.latest.get(client, 0):
        return
    node.broker.latest[client] = connection
    session = node.sessions.get(client)
    if session is not None and session.open:  # session takeover
        if options.takeover_cancels_will and options.kept_sessions:
            session.will = None
        close(node, session)
        session = node.sessions.get(client)
    present = session is not None
    if session is None:
        policy = policy_of(node, "newest", max_queued=inf if options.queue is None else options.queue)
        session = node.sessions[client] = Session(client, False, src, policy)
    session.will = m.will
    begin_connection(node, session, connection)
    node.clients += 1
    node.cancel_timer("expiry", client)
    node.cancel_timer("will", client)
    node.save_session(session)
    node.send(src, tuple.__new__(Connack, (client, connection, present)))
    delivery.resume(node, session)
    if options.keep_alive_s:
        check_keep_alive(node, session)


def check_keep_alive(node: EndpointState, session: Session) -> None:
    """Close the connection if its keep-alive has expired; otherwise set a timer for when it would."""
    left_ns = session.received_ns + ns_from_s(GRACE * node.options.mqtt.keep_alive_s) - node.cluster.now_ns
    if left_ns > 0:
        node.set_timer("silence", left_ns, session.client)
    else:
        abort(node, session)


def abort(node: EndpointState, session: Session, send_reset: bool = True) -> None:
    """Close a broken connection."""
    if send_reset:
        node.send(session.peer, Reset(session.client, session.connection))
    close(node, session)


def close(node: EndpointState, session: Session) -> None:
    """Close a connection. The will is published now or after its delay; the session ends now, on expiry or never."""
    options = node.options.mqtt
    elision.resume_peer(node, session)
    session.connection, session.open = 0, False
    node.clients -= 1
    node.cancel_timer("silence", session.client)
    if not options.kept_sessions:
        end(node, session)
        return
    schedule_expiry(node, session)
    if options.will_delay_s and session.will is not None:
        node.set_timer("will", ns_from_s(options.will_delay_s), session.client)
    else:
        publish_will(node, session)


def close_all(node: EndpointState) -> int:
    """Reset all client connections and return their number."""
    connected = [session for session in node.sessions.values() if session.open and not session.is_client]
    for session in connected:
        abort(node, session)
    return len(connected)


# Sessions


def schedule_expiry(node: EndpointState, session: Session) -> None:
    """Start the expiry timer of a disconnected session (version 5 only)."""
    if node.options.mqtt.version == "v5":
        node.set_timer("expiry", ns_from_s(node.options.mqtt.session_expiry_s), session.client)


def end(node: EndpointState, session: Session, cause: str = SESSION) -> None:
    """Discard a session with its subscriptions and messages, and publish its pending will."""
    del node.sessions[session.client]
    for topic_filter in session.filters:
        del node.broker.subscribers[topic_filter][session.client]
    delivery.discard(node, session, cause)
    node.cancel_timer("will", session.client)
    publish_will(node, session)


def publish_will(node: EndpointState, session: Session) -> None:
    """Publish the session's will message, at most once."""
    will, session.will = session.will, None
    if will is not None:
        node.send_will(will, session)


# Messages


def on_subscribe(node: EndpointState, session: Session, m: Subscribe) -> None:
    """Add the subscriptions and send the retained message of every matching topic."""
    broker = node.broker
    session.filters = m.filters
    node.save_session(session)
    transmit(node, session, Suback)
    for topic_filter in m.filters:
        broker.subscribers.setdefault(topic_filter, {})[session.client] = m.qos
        level, _slash, rest = topic_filter.partition("/")
        if level not in broker.retained:
            continue
        retained = broker.retained[level]
        for topic in retained if rest == "#" else [topic_filter] * (topic_filter in retained):
            delivery.publish(node, session, retained[topic], min(retained[topic].qos, m.qos))


def route(node: EndpointState, message: Message) -> None:
    """Send a message to its subscribers, each at the lower of the message's QoS and the subscription's."""
    broker, level = node.broker, message.topic.partition("/")[0]
    if message.retain:
        broker.retained.setdefault(level, {})[message.topic] = message
    for topic_filter in (message.topic, level + "/#"):
        if topic_filter in broker.subscribers:
            for client, qos in broker.subscribers[topic_filter].items():
                delivery.publish(node, node.sessions[client], message, min(message.qos, qos))
