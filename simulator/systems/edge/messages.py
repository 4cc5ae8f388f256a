"""MQTT control packets, the TCP reset, and the messages of offloaded tasks.

Each packet has a client ID, a connection number and a sequence `number`. These model TCP's ports and sequence numbers.
"""

from typing import NamedTuple

from simulator.systems.edge.payloads import Message

SHORT_BYTES = 4
"""The size of a packet that holds little more than its type and a packet ID."""


class Connect(NamedTuple):
    """A client requests a connection and registers its will message."""

    client: str
    connection: int
    will: Message | None


class Connack(NamedTuple):
    """The broker accepts the connection and reports whether it still has a session for this client."""

    client: str
    connection: int
    session_present: bool


class Subscribe(NamedTuple):
    """A client subscribes to these topics, with this maximum QoS."""

    client: str
    connection: int
    number: int
    filters: tuple[str, ...]
    qos: int


class Suback(NamedTuple):
    """The broker acknowledges the subscriptions; retained messages follow."""

    client: str
    connection: int
    number: int


class Publish(NamedTuple):
    """A message sent to a broker, or from a broker to a subscriber."""

    client: str
    connection: int
    number: int
    packet: int
    qos: int
    dup: bool
    message: Message


class Puback(NamedTuple):
    """Acknowledges a QoS 1 message: the sender can discard it."""

    client: str
    connection: int
    number: int
    packet: int


class Pubrec(NamedTuple):
    """The receiver acknowledges a QoS 2 message and stores its packet ID."""

    client: str
    connection: int
    number: int
    packet: int


class Pubrel(NamedTuple):
    """The sender will not resend this message: the receiver can release the packet ID."""

    client: str
    connection: int
    number: int
    packet: int


class Pubcomp(NamedTuple):
    """The receiver has released the packet ID: the QoS 2 exchange is complete."""

    client: str
    connection: int
    number: int
    packet: int


class Pingreq(NamedTuple):
    """Keep-alive ping from an idle client."""

    client: str
    connection: int
    number: int


class Pingresp(NamedTuple):
    """The broker's response to a keep-alive ping."""

    client: str
    connection: int
    number: int


class Disconnect(NamedTuple):
    """A client disconnects gracefully, so its will message is not published."""

    client: str
    connection: int


class Reset(NamedTuple):
    """TCP reset: the connection no longer exists on the peer."""

    client: str
    connection: int


class Task(NamedTuple):
    """A device offloads a task and its input to its edge site, or via the site to the cloud."""

    operation: int
    device: str
    site: str
    place: str
    size: int


class Result(NamedTuple):
    """The result of a task, returned along the same path."""

    operation: int
    device: str
    site: str


MESSAGES = (
    Connect,
    Connack,
    Subscribe,
    Suback,
    Publish,
    Puback,
    Pubrec,
    Pubrel,
    Pubcomp,
    Pingreq,
    Pingresp,
    Disconnect,
    Reset,
    Task,
    Result,
)

Sequenced = Subscribe | Suback | Publish | Puback | Pubrec | Pubrel | Pubcomp | Pingreq | Pingresp
"""The packets that have a sequence number."""


def size_of(m: object) -> int:
    """The size of a message on a link, in bytes."""
    return m.message.size if type(m) is Publish else m.size if type(m) is Task else SHORT_BYTES
