"""The packets of MQTT, the end of a TCP connection, and tasks that are sent away.

A packet names its client and its connection, and has a `number` on that connection: these stand for TCP's ports and sequence numbers.
"""

from typing import Any, NamedTuple

from simulator.systems.edge.payloads import Message

SHORT_BYTES = 4
"""Of a packet that holds little more than its kind and a packet id."""


class Connect(NamedTuple):
    """A client asks for a connection, and leaves its will."""

    client: str
    connection: int
    will: Message | None


class Connack(NamedTuple):
    """The broker accepts the connection, and says whether it still had a session of this client."""

    client: str
    connection: int
    session_present: bool


class Subscribe(NamedTuple):
    """A client wants the messages of these topics, with this QoS at most."""

    client: str
    connection: int
    number: int
    filters: tuple[str, ...]
    qos: int


class Suback(NamedTuple):
    """The broker has noted the subscriptions; retained messages follow."""

    client: str
    connection: int
    number: int


class Publish(NamedTuple):
    """A message on its way to a broker, or from a broker to a subscriber."""

    client: str
    connection: int
    number: int
    packet: int
    qos: int
    dup: bool
    message: Message


class Puback(NamedTuple):
    """The receiver has a message with QoS 1: the sender may forget it."""

    client: str
    connection: int
    number: int
    packet: int


class Pubrec(NamedTuple):
    """The receiver has a message with QoS 2, and remembers its packet id."""

    client: str
    connection: int
    number: int
    packet: int


class Pubrel(NamedTuple):
    """The sender will never send this message again: the receiver may forget the packet id."""

    client: str
    connection: int
    number: int
    packet: int


class Pubcomp(NamedTuple):
    """The receiver has forgotten the packet id: the exchange is over."""

    client: str
    connection: int
    number: int
    packet: int


class Pingreq(NamedTuple):
    """A client that has been silent says that it is still there."""

    client: str
    connection: int
    number: int


class Pingresp(NamedTuple):
    """The broker is still there, too."""

    client: str
    connection: int
    number: int


class Disconnect(NamedTuple):
    """A client leaves on purpose: its will is not published."""

    client: str
    connection: int


class Reset(NamedTuple):
    """TCP says that the other side has no such connection any more."""

    client: str
    connection: int


class Task(NamedTuple):
    """A device sends a task with its data to its site, or through it to the cloud."""

    operation: int
    device: str
    site: str
    place: str
    size: int


class Result(NamedTuple):
    """The result of a task goes back the way that the task came."""

    operation: int
    device: str
    site: str


MESSAGES = (Connect, Connack, Subscribe, Suback, Publish, Puback, Pubrec, Pubrel, Pubcomp, Pingreq, Pingresp, Disconnect, Reset, Task,
            Result)


def size_of(m: Any) -> int:
    """Its bytes on a link."""
    return m.message.size if m.__class__ is Publish else m.size if m.__class__ is Task else SHORT_BYTES
