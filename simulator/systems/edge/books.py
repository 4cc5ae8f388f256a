"""What an observer of the whole run writes down, for the judges and the measures.

Nodes take from it only numbers that must be unique, and whether a reading is known by its serial.
"""

from array import array
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from heapq import heapreplace
from typing import Any

from simulator.systems.edge.mqtt.spool import Copy
from simulator.systems.edge.outcomes import CRASH, Outcomes
from simulator.systems.edge.payloads import Message, Reading

AT_SITE, AT_REGION, AT_CLOUD = 1, 2, 3
IN_WINDOW = -1
"""In place of a packet id: the holder of a reading that waits at a site to be summarised."""


@dataclass(slots=True, eq=False)
class Account:
    """Of one side of a session: messages that it was given to send, that it passed on, that it dropped.

    owed: those with QoS 1 or 2 that the other side has not got, and that were not dropped. handed: packet ids with QoS 2 that it took.
    """

    taken: int = 0
    passed: int = 0
    dropped: int = 0
    owed: int = 0
    handed: set[int] = field(default_factory=set)


@dataclass(slots=True)
class Ages:
    """When the newest reading that the region has of each device was made; 0 where it has none.

    moment_ns2: the sum over all arrivals of the age that each took away, times when it did.
    heap: (time, device) of every device; a time is brought up to date when it comes to the top.
    """

    newest_ns: list[int]
    total_ns: int = 0
    moment_ns2: int = 0
    heap: list[tuple[int, int]] = field(default_factory=list)

    def hear(self, reading: Reading, now_ns: int) -> None:
        """`reading` has arrived."""
        gain_ns = reading.made_ns - self.newest_ns[reading.device]
        if gain_ns > 0:
            self.moment_ns2 += gain_ns * now_ns
            self.newest_ns[reading.device] = reading.made_ns
            self.total_ns += gain_ns

    def mean_ns(self, now_ns: int) -> float:
        """Over the devices, now."""
        return now_ns - self.total_ns / len(self.newest_ns)

    def oldest_ns(self, now_ns: int) -> int:
        """The highest age of any device, now."""
        heap = self.heap = self.heap or [(0, device) for device in range(len(self.newest_ns))]
        while heap[0][0] != self.newest_ns[device := heap[0][1]]:
            heapreplace(heap, (self.newest_ns[device], device))
        return now_ns - heap[0][0]

    def lasting_mean_ns(self, now_ns: int) -> float:
        """Over the devices and over the time so far."""
        return now_ns / 2 - (self.total_ns * now_ns - self.moment_ns2) / (len(self.newest_ns) * now_ns) if now_ns else 0.0


@dataclass(slots=True)
class Books:
    """counts: how often things have happened, by name. times_ns: how long something took, the first or the longest time.

    owed: packet id -> the Account that owes it. local: whether each packet id is that of a reading on its way from its device.
    packets: how many were sent in the exchanges of those.
    reached: for each serial of a reading, how far it has come. delays_ns: until it was at the region.
    summarised: by the serial of a mean on its way, when each of its readings was made.
    silent: node -> client -> session, see mqtt/quiet.py. lost_changes: (writer, change) of the shared value.
    installed: firmware -> the devices that have ever run it. broken: those that an update has ever broken.
    commanded: the serials of the alarms whose command has reached its device.
    """

    ages: Ages
    counts: defaultdict[str, int] = field(default_factory=lambda: defaultdict(int))
    times_ns: dict[str, int] = field(default_factory=dict)
    owed: dict[int, Account] = field(default_factory=dict)
    local: bytearray = field(default_factory=bytearray)
    packets: int = 0
    reached: bytearray = field(default_factory=bytearray)
    delays_ns: "array[int]" = field(default_factory=lambda: array("q"))
    summarised: dict[int, "array[int]"] = field(default_factory=dict)
    silent: dict[str, dict[str, Any]] = field(default_factory=dict)
    lost_changes: set[tuple[str, int]] = field(default_factory=set)
    installed: dict[int, set[int]] = field(default_factory=dict)
    broken: set[int] = field(default_factory=set)
    commanded: set[int] = field(default_factory=set)
    outcomes: Outcomes = field(default_factory=Outcomes)

    def next_connection(self) -> int:
        """A number that is higher than that of any connection before."""
        self.counts["connects"] += 1
        return self.counts["connects"]

    def next_serial(self) -> int:
        """The serial of a new reading or mean."""
        self.reached.append(0)
        return len(self.reached) - 1

    def queued(self, role: str, account: Account, message: Message, qos: int) -> Copy:
        """A session of a node of this role is given a message to send."""
        packet = len(self.local)
        self.local.append(False)
        account.taken += 1
        if qos:
            account.owed += 1
            self.owed[packet] = account
        if message.payload.__class__ is Reading:
            self.outcomes.legs[role].hold(message.payload.serial, packet)
        return tuple.__new__(Copy, (packet, qos, message))

    def dropped(self, role: str, account: Account, copy: Copy, cause: str) -> None:
        """A session gives a message up."""
        account.dropped += 1
        self.released(role, copy, cause)
        self.settle(copy.packet)

    def released(self, role: str, copy: Copy, cause: str = "") -> None:
        """A node of this role will not send `copy` again. cause: the outcome if the reading never arrives; see outcomes.py."""
        if copy.message.payload.__class__ is Reading:
            self.outcomes.legs[role].release(copy.message.payload.serial, copy.packet, role, cause)

    def window_lost(self, window: Iterable[list[Reading]]) -> None:
        """A site has crashed with readings that it had not summarised."""
        for readings in window:
            for reading in readings:
                self.outcomes.to_region.release(reading.serial, IN_WINDOW, "site", CRASH)

    def is_handed_again(self, account: Account, packet: int) -> bool:
        """A session takes a message with QoS 2: whether it has taken it before."""
        again = packet in account.handed
        account.handed.add(packet)
        return again

    def missing(self, account: Account, held: Iterable[Copy]) -> int:
        """How many messages a session owes and does not hold. Asked when a connection begins, for then none is on its way."""
        return account.owed and account.owed - sum(copy.packet in self.owed for copy in held)

    def count_reading(self, role: str, copy: Copy, dup: bool) -> None:
        """A node of this role sends a PUBLISH with a reading."""
        if role == "device":
            self.local[copy.packet] = True
            self.packets += 1
            self.counts["published"] += not dup
        elif role == "site":
            self.counts["uplink_bytes"] += copy.message.size

    def settle(self, packet: int) -> None:
        """Nobody owes this message any more."""
        account = self.owed.pop(packet, None)
        if account is not None:
            account.owed -= 1


def books_of(cluster: Any) -> Books:
    """The books of a run."""
    if "books" not in cluster.ghost:
        cluster.ghost["books"] = Books(Ages([0] * cluster.options.devices.count))
    books: Books = cluster.ghost["books"]
    return books
