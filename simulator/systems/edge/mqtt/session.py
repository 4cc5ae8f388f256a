"""One side of a session, and its current connection.

Like TCP, a connection delivers packets in order and once. A missing packet breaks the connection, unless packets are retransmitted on a
timer: then the connection continues across the gap.
"""

from dataclasses import dataclass, field
from math import inf
from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.mqtt.pings import Pings
from simulator.systems.edge.mqtt.spool import Copy, Spool
from simulator.systems.edge.observer import Account
from simulator.systems.edge.payloads import Message


@dataclass(frozen=True, slots=True)
class Policy:
    """A session's limits and send policy.

    resend_ns: the retransmission timeout; 0 if nothing is resent on the same connection. drop: see SpoolOptions.
    max_queued excludes the messages in flight; max_bytes includes them.
    """

    in_flight: int
    resend_ns: int
    drop: str
    most_waiting: float = inf
    most_bytes: float = inf
    newest_first: bool = False


def policy_of(node: Any, drop: str, **limits: Any) -> Policy:
    """The policy of a queue on `node`."""
    return Policy(node.options.mqtt.in_flight, ns_from_s(node.options.mqtt.resend_s or 0), drop, **limits)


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
    calls: bool
    peer: str
    policy: Policy
    spool: Spool = field(default_factory=Spool)
    flying: dict[int, Copy] = field(default_factory=dict)
    released: set[int] = field(default_factory=set)
    received: set[int] = field(default_factory=set)
    held_bytes: int = 0
    account: Account = field(default_factory=Account)
    connection: int = 0
    open: bool = False
    sent: int = 0
    heard: int = 0
    sent_ns: int = 0
    heard_ns: int = 0
    tries: int = 0
    pinged: bool = False
    subscribed: bool = False
    filters: tuple[str, ...] = ()
    will: Message | None = None
    pings: Pings | None = None


def transmit(node: Any, session: Session, kind: type, fields: tuple[Any, ...] = ()) -> None:
    """Send the next packet on the connection. `fields` are those after the sequence number."""
    if session.pings is not None:
        session.pings.advance(node.cluster.now_ns)
    session.sent += 1
    session.sent_ns = node.cluster.now_ns
    node.send(session.peer, tuple.__new__(kind, (session.client, session.connection, session.sent, *fields)))


def begin_connection(node: Any, session: Session, connection: int) -> None:
    """Open a connection and reset its sequence numbers."""
    session.connection, session.open, session.pinged = connection, True, False
    session.sent = session.heard = 0
    session.sent_ns = session.heard_ns = node.cluster.now_ns
