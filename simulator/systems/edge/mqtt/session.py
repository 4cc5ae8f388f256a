"""One side of a session, and its current connection.

Like TCP, a connection delivers packets in order and once. A missing packet breaks the connection, unless packets are retransmitted on a
timer: then the connection continues across the gap.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import lru_cache
from math import inf

from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.systems.edge.config import Config
from simulator.systems.edge.messages import Sequenced
from simulator.systems.edge.mqtt.pings import Pings
from simulator.systems.edge.mqtt.spool import QueueEntry, Spool
from simulator.systems.edge.payloads import Message


@dataclass(frozen=True, slots=True)
class Policy:
    """A session's limits and send policy.

    resend_ns: the retransmission timeout; 0 if nothing is resent on the same connection. drop: see SpoolOptions.
    max_queued excludes the messages in flight; max_bytes includes them.
    """

    max_in_flight: int
    resend_ns: int
    drop: str
    max_queued: float = inf
    max_bytes: float = inf
    newest_first: bool = False


_shared_policy = lru_cache(typed=True)(Policy)
"""Thousands of sessions have the same policy, and a frozen dataclass is slow to build."""


def policy_of(node: Node[Config], drop: str, max_queued: float = inf, max_bytes: float = inf, newest_first: bool = False) -> Policy:
    """The policy of a queue on `node`."""
    options = node.options.mqtt
    return _shared_policy(options.in_flight, ns_from_s(options.resend_s or 0), drop, max_queued, max_bytes, newest_first)


@dataclass(slots=True, eq=False)
class QueueCounters:
    """Message counts for one side of a session: enqueued, passed on to the peer, and dropped.

    undelivered: QoS 1 and 2 messages that have been neither received by the peer nor dropped.
    accepted_ids: the QoS 2 packet IDs that this side has accepted.
    """

    enqueued: int = 0
    passed: int = 0
    dropped: int = 0
    undelivered: int = 0
    accepted_ids: set[int] = field(default_factory=set)


@dataclass(slots=True, eq=False)
class Session:
    """Session state. client: the client ID. is_client: whether this is the client's side. peer: the node on the other side.

    in_flight: unacknowledged messages by packet ID. released: those for which PUBREC has arrived.
    received: the IDs of QoS 2 packets for which PUBREL has not arrived. held_bytes: the size of all queued and in-flight messages.
    connection: the current connection's number, 0 if there is none. open: whether the broker has accepted it.
    last_sent, last_received: the latest sequence number in each direction. sent_ns, received_ns: their times.
    pings: set while pings are computed.

    Client only: attempts: connection attempts since the last disconnection. pinged: a PINGRESP is outstanding. subscribed: the broker is
    known to have the subscriptions for as long as it has the session.
    Broker only: filters, will.
    """

    client: str
    is_client: bool
    peer: str
    policy: Policy
    spool: Spool = field(default_factory=Spool)
    in_flight: dict[int, QueueEntry] = field(default_factory=dict)
    released: set[int] = field(default_factory=set)
    received: set[int] = field(default_factory=set)
    held_bytes: int = 0
    counters: QueueCounters = field(default_factory=QueueCounters)
    connection: int = 0
    open: bool = False
    last_sent: int = 0
    last_received: int = 0
    sent_ns: int = 0
    received_ns: int = 0
    attempts: int = 0
    pinged: bool = False
    subscribed: bool = False
    filters: tuple[str, ...] = ()
    will: Message | None = None
    pings: Pings | None = None


def transmit(node: Node[Config], session: Session, kind: type[Sequenced], fields: tuple[object, ...] = ()) -> None:
    """Send the next packet on the connection. `fields` are those after the sequence number."""
    now_ns = node.cluster.now_ns
    if session.pings is not None:
        session.pings.advance(now_ns)
    session.last_sent = number = session.last_sent + 1
    session.sent_ns = now_ns
    header = session.client, session.connection, number
    node.send(session.peer, tuple.__new__(kind, header + fields))


def begin_connection(node: Node[Config], session: Session, connection: int) -> None:
    """Open a connection and reset its sequence numbers."""
    session.connection, session.open, session.pinged = connection, True, False
    session.last_sent = session.last_received = 0
    session.sent_ns = session.received_ns = node.cluster.now_ns
