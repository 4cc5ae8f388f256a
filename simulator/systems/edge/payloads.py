"""What is published, and under which topic."""

from typing import Any, NamedTuple


class Message(NamedTuple):
    """An application message. size: its bytes on a link and in a spool. urgent: it has the higher of two priorities."""

    topic: str
    payload: Any
    size: int
    qos: int = 1
    retain: bool = False
    urgent: bool = True


class Reading(NamedTuple):
    """reading/<device>: what a device has measured, or the mean of some `readings`.

    serial: no other reading or mean of the run has it. made_ns: the true time; of a mean, that of its newest reading.
    """

    device: int
    serial: int
    made_ns: int
    value: float
    readings: int = 1


class Status(NamedTuple):
    """status/<device>, retained: what a device says of itself when it connects; with `online` false, its will."""

    device: int
    online: bool
    firmware: int
    healthy: bool


class Command(NamedTuple):
    """command/<device>: the answer of a site to the alarm with this serial."""

    alarm: int


class Setpoint(NamedTuple):
    """setpoint/site, retained: the shared value, as a site tells it to its devices."""

    value: float


class Version(NamedTuple):
    """One change of the shared value; value/<node>, retained, holds those that the node keeps.

    change: the how-manieth of its writer. stamp_ns: by the writer's clock. seen: the version vector, as (writer, change) in order.
    """

    value: float
    writer: str
    change: int
    stamp_ns: int
    seen: tuple[tuple[str, int], ...]


class Firmware(NamedTuple):
    """firmware/all, retained: the first `reach` devices are to run this version. It breaks a share of those that do."""

    version: int
    reach: int
    breaks: float
