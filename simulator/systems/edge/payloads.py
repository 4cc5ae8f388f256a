"""Application messages: their topics and payloads."""

from typing import NamedTuple


class Reading(NamedTuple):
    """reading/<device>: a measurement, or the average of several `readings`.

    serial: unique within the run. made_ns: the true time at which it was taken; for an average, that of its newest reading.
    """

    device: int
    serial: int
    made_ns: int
    value: float
    readings: int = 1


class Status(NamedTuple):
    """status/<device>, retained: published when a device connects. With `online` false it is the device's will message."""

    device: int
    online: bool
    firmware: int
    healthy: bool


class Command(NamedTuple):
    """command/<device>: a site's response to the alarm with this serial."""

    alarm: int


class Setpoint(NamedTuple):
    """setpoint/site, retained: the shared value, as a site publishes it to its devices."""

    value: float


class Version(NamedTuple):
    """One write to the shared value. value/<node>, retained, holds the versions that the node keeps.

    change: the writer's sequence number. stamp_ns: by the writer's clock. seen: the version vector, as sorted (writer, change) pairs.
    """

    value: float
    writer: str
    change: int
    stamp_ns: int
    seen: tuple[tuple[str, int], ...]


class Firmware(NamedTuple):
    """firmware/all, retained: the first `reach` devices should run this version. It breaks the fraction `breaks` of those that do."""

    version: int
    reach: int
    breaks: float


Versions = tuple[Version, ...]


class Message(NamedTuple):
    """An application message. size: bytes on a link and in a spool. urgent: whether it has the higher of the two priorities."""

    topic: str
    payload: Reading | Status | Command | Setpoint | Versions | Firmware
    size: int
    qos: int = 1
    retain: bool = False
    urgent: bool = True
