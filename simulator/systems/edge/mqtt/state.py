"""The state of an MQTT endpoint, and the hooks through which the protocol code calls its role."""

from collections import deque
from dataclasses import dataclass, field
from typing import ClassVar

from simulator.engine.actor import Node
from simulator.systems.edge.config import Config
from simulator.systems.edge.messages import Connect
from simulator.systems.edge.mqtt.session import Session
from simulator.systems.edge.observer import Observer, observer_of
from simulator.systems.edge.payloads import Message

UNTRACED = ("bridge", "broker", "observer", "sessions")
"""Working state, held in slots and not traced."""


@dataclass(slots=True)
class Broker:
    """Broker state. Topics have two levels, and a filter is either a topic or "<first level>/#".

    subscribers: filter -> client ID -> QoS. retained: first level -> topic -> retained message.
    backlog: queued CONNECTs, each with its sender. latest: each client's newest connection; the TCP handshake rejects older ones.
    """

    subscribers: dict[str, dict[str, int]] = field(default_factory=dict)
    retained: dict[str, dict[str, Message]] = field(default_factory=dict)
    backlog: deque[tuple[Connect, str]] = field(default_factory=deque)
    latest: dict[str, int] = field(default_factory=dict)


class EndpointState(Node[Config]):
    """The fields of an endpoint.

    Sessions are not traced fields, because a broker has thousands and changes one with every packet. `recover` determines which of them
    survive a crash, and the fields hold their counts. bridge: a site's session with the region.
    """

    durable: ClassVar[tuple[str, ...]] = ("starts",)
    __slots__ = UNTRACED
    observer: Observer
    bridge: Session | None

    # Fields of the roles that run a broker: connected clients, and queued CONNECTs.
    clients: int
    knocking: int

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
        self.observer = observer_of(self.cluster)
        self.starts = self.queued = self.dropped = 0
        self.twice: tuple[str, int] | None = None
        self._missing: tuple[str, int] | None = None
        self._audited: tuple[int, tuple[str, ...]] = (-1, ())

    # Hooks for the roles

    def handle_message(self, message: Message, session: Session) -> None:
        """Handle an application message that has arrived on this session."""
        raise NotImplementedError

    def subscriptions(self, session: Session) -> tuple[tuple[str, ...], int]:
        """The client's topic filters and their QoS."""
        raise NotImplementedError

    def is_persistent(self, session: Session) -> bool:
        """Whether this session is stored on disk."""
        return not session.is_client and self.options.mqtt.persistence and self.options.mqtt.kept_sessions

    def will(self, session: Session) -> Message | None:
        """The will message that the client registers with the broker."""
        return None

    def send_will(self, will: Message, session: Session) -> None:
        """Publish the will message of this broker's client."""
        raise NotImplementedError

    def connection_opened(self, session: Session) -> None:
        """Called when the client has connected."""

    def connection_closed(self, session: Session) -> None:
        """Called when the client has disconnected."""

    def queue_overflowed(self, session: Session) -> None:
        """Called before the session's queue drops a message."""

    # Services for the protocol code

    def save_session(self, session: Session) -> None:
        """Write a changed session if it is persistent. On a disk with latency, later sends wait for the write."""
        if self.disk.fsync_ns and self.is_persistent(session):
            self.persist("starts")

    def audit(self, session: Session) -> None:
        """Have the conservation invariant check this session's counters after the current event."""
        event, before = self._audited
        self._audited = self.cluster.event, (*(before if event == self.cluster.event else ()), session.client)
