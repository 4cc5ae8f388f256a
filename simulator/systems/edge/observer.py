"""A global observer that records the run for properties and metrics.

Nodes read only two things from it: unique numbers, and whether a reading's serial has been seen before.
"""

from __future__ import annotations

from array import array
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from heapq import heapreplace

from simulator.engine.world import World, once_per_run
from simulator.systems.edge.config import Config
from simulator.systems.edge.mqtt.session import QueueCounters, Session
from simulator.systems.edge.mqtt.spool import QueueEntry
from simulator.systems.edge.outcomes import CRASH, Outcomes
from simulator.systems.edge.payloads import Message, Reading

AT_SITE, AT_REGION, AT_CLOUD = 1, 2, 3
IN_WINDOW = -1
"""The holder ID, used in place of a packet ID, of a reading in a site's aggregation window."""


@dataclass(slots=True)
class DataAges:
    """The age of each device's data at the region.

    newest_ns: per device, when its newest stored reading was taken; 0 if there is none.
    moment_ns2: the sum, over all arrivals, of the reduction in age times the arrival time.
    heap: (time, device) for every device. An entry is refreshed lazily when it reaches the top.
    """

    newest_ns: list[int]
    total_ns: int = 0
    moment_ns2: int = 0
    heap: list[tuple[int, int]] = field(default_factory=list)

    def record(self, reading: Reading, now_ns: int) -> None:
        """Record the arrival of a reading."""
        device, made_ns = reading.device, reading.made_ns
        gain_ns = made_ns - self.newest_ns[device]
        if gain_ns > 0:
            self.moment_ns2 += gain_ns * now_ns
            self.newest_ns[device] = made_ns
            self.total_ns += gain_ns

    def mean_ns(self, now_ns: int) -> float:
        """The current age, averaged over all devices."""
        return now_ns - self.total_ns / len(self.newest_ns)

    def oldest_ns(self, now_ns: int) -> int:
        """The current maximum age over all devices."""
        heap = self.heap = self.heap or [(0, device) for device in range(len(self.newest_ns))]
        while heap[0][0] != self.newest_ns[device := heap[0][1]]:
            heapreplace(heap, (self.newest_ns[device], device))
        return now_ns - heap[0][0]

    def time_average_ns(self, now_ns: int) -> float:
        """The age averaged over all devices and over the run so far."""
        return now_ns / 2 - (self.total_ns * now_ns - self.moment_ns2) / (len(self.newest_ns) * now_ns) if now_ns else 0.0


@dataclass(slots=True)
class Observer:
    """Measurements of one run.

    counts: event counters by name. times_ns: durations by name, either the first or the longest.
    undelivered: packet ID -> the counters of the session that has yet to deliver it.
    local: per packet ID, whether it carries a reading from a device to its site. packets: the packets sent in those exchanges.
    reached: per serial, the furthest tier that the reading has reached. delays_ns: device-to-region latencies.
    summarised: serial of an average in transit -> when each of its readings was taken.
    suspended: node -> client ID -> session; see mqtt/elision.py. lost_changes: (writer, change) of lost writes to the shared value.
    installed: firmware version -> the devices that have ever run it. broken: the devices that an update has ever broken.
    commanded: the serials of the alarms whose command has reached the device.
    """

    ages: DataAges
    counts: defaultdict[str, int] = field(default_factory=lambda: defaultdict(int))
    times_ns: dict[str, int] = field(default_factory=dict)
    undelivered: dict[int, QueueCounters] = field(default_factory=dict)
    local: bytearray = field(default_factory=bytearray)
    packets: int = 0
    reached: bytearray = field(default_factory=bytearray)
    delays_ns: array[int] = field(default_factory=lambda: array("q"))
    summarised: dict[int, array[int]] = field(default_factory=dict)
    suspended: dict[str, dict[str, Session]] = field(default_factory=dict)
    lost_changes: set[tuple[str, int]] = field(default_factory=set)
    installed: dict[int, set[int]] = field(default_factory=dict)
    broken: set[int] = field(default_factory=set)
    commanded: set[int] = field(default_factory=set)
    outcomes: Outcomes = field(default_factory=Outcomes)

    def next_connection(self) -> int:
        """Allocate a connection number. Numbers increase throughout the run."""
        self.counts["connects"] += 1
        return self.counts["connects"]

    def next_serial(self) -> int:
        """Allocate the serial of a new reading or average."""
        self.reached.append(0)
        return len(self.reached) - 1

    def queued(self, role: str, counters: QueueCounters, message: Message, qos: int) -> QueueEntry:
        """Record that a node with this role has enqueued a message, and assign its packet ID."""
        packet = len(self.local)
        self.local.append(False)
        counters.enqueued += 1
        if qos:
            counters.undelivered += 1
            self.undelivered[packet] = counters
        if type(payload := message.payload) is Reading:
            self.outcomes.legs[role].hold(payload.serial, packet)
        return tuple.__new__(QueueEntry, (packet, qos, message))

    def dropped(self, role: str, counters: QueueCounters, entry: QueueEntry, cause: str) -> None:
        """Record that a session has dropped a message."""
        counters.dropped += 1
        self.released(role, entry, cause)
        self.settle(entry.packet)

    def released(self, role: str, entry: QueueEntry, cause: str = "") -> None:
        """Record that a node will not send `entry` again. `cause` is the outcome if the reading never arrives; see outcomes.py."""
        if type(payload := entry.message.payload) is Reading:
            self.outcomes.legs[role].release(payload.serial, entry.packet, role, cause)

    def window_lost(self, window: Iterable[list[Reading]]) -> None:
        """Record that a site has crashed with readings in its aggregation window."""
        for readings in window:
            for reading in readings:
                self.outcomes.to_region.release(reading.serial, IN_WINDOW, "site", CRASH)

    def accept_qos_2(self, counters: QueueCounters, packet: int) -> bool:
        """Record that a session accepts a QoS 2 packet, and return whether it has accepted it before."""
        duplicate = packet in counters.accepted_ids
        counters.accepted_ids.add(packet)
        return duplicate

    def missing(self, counters: QueueCounters, held: Iterable[QueueEntry]) -> int:
        """Count the undelivered messages that a session no longer holds. Called when a connection opens, when none is in transit."""
        return counters.undelivered and counters.undelivered - sum(entry.packet in self.undelivered for entry in held)

    def count_reading(self, role: str, entry: QueueEntry, dup: bool) -> None:
        """Record that a node with this role sends a PUBLISH that carries a reading."""
        if role == "device":
            self.local[entry.packet] = True
            self.packets += 1
            self.counts["published"] += not dup
        elif role == "site":
            self.counts["uplink_bytes"] += entry.message.size

    def settle(self, packet: int) -> None:
        """Mark a message as delivered or dropped."""
        counters = self.undelivered.pop(packet, None)
        if counters is not None:
            counters.undelivered -= 1


@once_per_run
def observer_of(world: World[Config]) -> Observer:
    """The run's observer, created on first use."""
    return Observer(DataAges([0] * world.options.devices.count))
