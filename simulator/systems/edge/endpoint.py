"""The base class of devices, sites, the region and the cloud: sessions, and a handler for each MQTT packet."""

from typing import Any

from simulator.engine.actor import Node
from simulator.systems.edge import messages as packets
from simulator.systems.edge.messages import Reset
from simulator.systems.edge.mqtt import broker, client, delivery
from simulator.systems.edge.mqtt.broker import Broker
from simulator.systems.edge.mqtt.session import Session, transmit
from simulator.systems.edge.observer import Books, books_of
from simulator.systems.edge.outcomes import CRASH
from simulator.systems.edge.payloads import Message

REGION, CLOUD = "region-0", "cloud-0"

KEPT = ("books", "bridge", "broker", "sessions")
"""Working state, held in slots and not traced."""


class Station(Node):
    """A node that is an MQTT client, a broker, or both.

    Sessions are not traced fields, because a broker has thousands and changes one with every packet. `recover` determines which of them
    survive a crash, and the fields hold their counts. bridge: a site's session with the region.
    """

    durable: tuple[str, ...] = ("starts",)
    __slots__ = KEPT
    books: Books
    bridge: Session | None

    def __init__(self) -> None:
        self.sessions: dict[str, Session] = {}
        self.broker = Broker()
        self.bridge = None

    def begin(self) -> None:
        """Initialise the fields. The last three exist for the invariants.

        twice: (topic, packet ID) of a QoS 2 message that was accepted again.
        _missing: (peer, count) of messages that a session has lost silently.
        _audited: (event, the sessions whose counters are checked after it).
        """
        self.books = books_of(self.cluster)
        self.starts = self.queued = self.dropped = 0
        self.twice: tuple[str, int] | None = None
        self._missing: tuple[str, int] | None = None
        self._audited: tuple[int, tuple[str, ...]] = (-1, ())

    # Hooks for the roles

    def take(self, message: Message, session: Session) -> None:
        """Handle an application message that has arrived on this session."""
        raise NotImplementedError

    def wants(self, session: Session) -> tuple[tuple[str, ...], int]:
        """The client's topic filters and their QoS."""
        raise NotImplementedError

    def keeps(self, session: Session) -> bool:
        """Whether this session is stored on disk."""
        return not session.calls and self.options.mqtt.persistence and self.options.mqtt.kept_sessions

    def will(self, session: Session) -> Message | None:
        """The will message that the client registers with the broker."""
        return None

    def opened(self, session: Session) -> None:
        """Called when the client has connected."""

    def closed(self, session: Session) -> None:
        """Called when the client has disconnected."""

    def overflows(self, session: Session) -> None:
        """Called before the session's queue drops a message."""

    # Services for the protocol code

    def recover(self) -> None:
        """Recover at every start: all connections are gone, and sessions and retained messages survive only on an intact disk."""
        intact, self.starts = self.starts > 0, self.starts + 1
        self.persist("starts")
        self.queued = sum(session.spool.count for session in self.sessions.values())
        self.broker.line.clear()
        self.books.outcomes.written_off.pop(self.id, None)
        if not (intact and self.options.mqtt.persistence):
            self.broker.retained.clear()
        for session in list(self.sessions.values()):
            session.connection, session.open, session.will, session.subscribed = 0, False, None, False
            if not (intact and self.keeps(session)):
                broker.end(self, session, CRASH)
            elif not session.calls:
                broker.expire_later(self, session)
            elif not self.options.mqtt.kept_sessions:
                delivery.abandon(self, session)

    def stored(self, session: Session) -> None:
        """Write a changed session if it is persistent. On a disk with latency, later sends wait for the write."""
        if self.disk.fsync_ns and self.keeps(session):
            self.persist("starts")

    def audit(self, session: Session) -> None:
        """Have the conservation invariant check this session's counters after the current event."""
        event, before = self._audited
        self._audited = self.cluster.event, (*(before if event == self.cluster.event else ()), session.client)

    def break_off(self, session: Session, tell: bool = True) -> None:
        """Close a broken connection. A client then reconnects."""
        if session.calls:
            client.close(self, session, Reset if tell else None)
            return client.connect_soon(self, session)
        if tell:
            self.send(session.peer, Reset(session.client, session.connection))
        return broker.close(self, session)

    def arrived(self, m: Any, src: str) -> Session | None:
        """Return the session if `m` is the next packet on its connection, or None if `m` must be ignored."""
        session = self.sessions.get(m.client)
        if session is None or session.connection != m.connection:
            self.send(src, Reset(m.client, m.connection))
            return None
        if not session.open or m.number <= session.heard:
            return None
        if m.number > session.heard + 1 and not session.policy.resend_ns:
            self.break_off(session)
            return None
        if session.pings is not None:
            session.pings.advance(self.cluster.now_ns)
        session.heard, session.heard_ns, session.pinged = m.number, self.cluster.now_ns, False
        return session

    def _present(self, m: Any) -> Session | None:
        session = self.sessions.get(m.client)
        return session if session is not None and session.connection == m.connection else None

    # Messages

    def on_publish(self, m: packets.Publish, src: str) -> None:
        """Receive an application message."""
        self.books.outcomes.packet_ended(self.cluster.event)
        if session := self.arrived(m, src):
            delivery.on_publish(self, session, m)

    def on_puback(self, m: packets.Puback | packets.Pubcomp, src: str) -> None:
        """Complete a QoS 1 or QoS 2 exchange."""
        if session := self.arrived(m, src):
            delivery.on_last_answer(self, session, m.packet)

    on_pubcomp = on_puback

    def on_pubrec(self, m: packets.Pubrec, src: str) -> None:
        """Complete the first half of a QoS 2 exchange."""
        if session := self.arrived(m, src):
            delivery.on_pubrec(self, session, m.packet)

    def on_pubrel(self, m: packets.Pubrel, src: str) -> None:
        """Start the second half of a QoS 2 exchange."""
        if session := self.arrived(m, src):
            delivery.on_pubrel(self, session, m.packet)

    def on_resend_timeout(self, about: tuple[str, int]) -> None:
        """Retransmit a packet that is still unacknowledged."""
        session = self.sessions.get(about[0])
        if session is not None and session.open and about[1] in session.flying:
            delivery.send_again(self, session, about[1])

    def on_reset(self, m: Reset, src: str) -> None:
        """Close a connection that the peer has reset."""
        if session := self._present(m):
            self.break_off(session, tell=False)

    # Client

    def on_connect_timeout(self, name: str) -> None:
        """Start a connection attempt."""
        client.connect(self, self.sessions[name])

    def on_connack_timeout(self, name: str) -> None:
        """Abandon a connection attempt that has timed out."""
        client.give_up(self, self.sessions[name])

    def on_connack(self, m: packets.Connack, src: str) -> None:
        """Open the connection, or reset it if the attempt has been abandoned."""
        session = self._present(m)
        if session is None:
            self.send(src, Reset(m.client, m.connection))
        elif not session.open:
            client.on_connack(self, session, m)

    def on_suback(self, m: packets.Suback, src: str) -> None:
        """Mark the subscriptions as acknowledged."""
        if session := self.arrived(m, src):
            session.subscribed = True
            self.cancel_timer("subscribe", m.client)

    def on_subscribe_timeout(self, name: str) -> None:
        """Resend an unacknowledged SUBSCRIBE."""
        client.subscribe(self, self.sessions[name])

    def on_keep_alive_timeout(self, name: str) -> None:
        """Send a ping if one is due."""
        client.keep_alive(self, self.sessions[name])

    def on_pingresp(self, m: packets.Pingresp, src: str) -> None:
        """Record the activity on the connection."""
        self.arrived(m, src)

    # Broker

    def on_connect(self, m: packets.Connect, src: str) -> None:
        """Queue a connection request."""
        broker.on_connect(self, m, src)

    def on_accept_timeout(self) -> None:
        """Accept the next queued connection request."""
        broker.accept_next(self)

    def on_subscribe(self, m: packets.Subscribe, src: str) -> None:
        """Add a client's subscriptions."""
        if session := self.arrived(m, src):
            broker.on_subscribe(self, session, m)

    def on_pingreq(self, m: packets.Pingreq, src: str) -> None:
        """Respond to a ping immediately."""
        if session := self.arrived(m, src):
            transmit(self, session, packets.Pingresp)

    def on_disconnect(self, m: packets.Disconnect, src: str) -> None:
        """Close the connection and discard the client's will."""
        if session := self._present(m):
            session.will = None
            broker.close(self, session)

    def on_silence_timeout(self, name: str) -> None:
        """Check whether a client's keep-alive has expired."""
        broker.watch(self, self.sessions[name])

    def on_will_timeout(self, name: str) -> None:
        """Publish the will of a client that has not reconnected within the will delay."""
        broker.publish_will(self, self.sessions[name])

    def on_expiry_timeout(self, name: str) -> None:
        """End a session that has expired."""
        broker.end(self, self.sessions[name])

    def do_reset(self) -> dict[str, int]:
        """Action: reset all client connections."""
        return {"count": broker.close_all(self)}
