"""What an observer of the whole run writes down, for the judges and the measures.

Nodes take from it only numbers that must be unique, and whether a reading is known by its serial.
"""

from array import array
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from simulator.systems.edge.mqtt.spool import Copy
from simulator.systems.edge.payloads import Message, Reading

AT_SITE, AT_REGION, AT_CLOUD = 1, 2, 3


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
    """

    newest_ns: list[int]
    total_ns: int = 0
    moment_ns2: int = 0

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

    def lasting_mean_ns(self, now_ns: int) -> float:
        """Over the devices and over the time so far."""
        return now_ns / 2 - (self.total_ns * now_ns - self.moment_ns2) / (len(self.newest_ns) * now_ns) if now_ns else 0.0


@dataclass(slots=True)
class Books:
    """counts: how often things have happened, by name. times_ns: how long something took, the first or the longest time.

    owed: packet id -> the Account that owes it. local: whether each packet id is that of a reading on its way from its device.
    packets: how many were sent in the exchanges of those.
    reached: for each serial of a reading, how far it has come. delays_ns: until it was at the region.
    silent: node -> client -> session, see mqtt/quiet.py. lost_changes: (writer, change) of the shared value.
    installed: firmware -> the devices that have ever run it.
    """

    ages: Ages
    counts: defaultdict[str, int] = field(default_factory=lambda: defaultdict(int))
    times_ns: dict[str, int] = field(default_factory=dict)
    owed: dict[int, Account] = field(default_factory=dict)
    local: bytearray = field(default_factory=bytearray)
    packets: int = 0
    reached: bytearray = field(default_factory=bytearray)
    delays_ns: "array[int]" = field(default_factory=lambda: array("q"))
    silent: dict[str, dict[str, Any]] = field(default_factory=dict)
    lost_changes: set[tuple[str, int]] = field(default_factory=set)
    installed: dict[int, set[int]] = field(default_factory=dict)

    def next_connection(self) -> int:
        """A number that is higher than that of any connection before."""
        self.counts["connects"] += 1
        return self.counts["connects"]

    def next_serial(self) -> int:
        """The serial of a new reading or mean."""
        self.reached.append(0)
        return len(self.reached) - 1

    def queued(self, account: Account, message: Message, qos: int) -> Copy:
        """A session is given a message to send."""
        packet = len(self.local)
        self.local.append(False)
        account.taken += 1
        if qos:
            account.owed += 1
            self.owed[packet] = account
        return tuple.__new__(Copy, (packet, qos, message))

    def dropped(self, account: Account, copy: Copy) -> None:
        """A session gives a message up."""
        account.dropped += 1
        if readings := self.at_stake(copy):
            self.counts["dropped"] += readings
            self.counts["alarms_dropped"] += copy.message.urgent
        self.settle(copy.packet)

    def at_stake(self, copy: Copy) -> int:
        """How many readings `copy` stands for, unless the next hop or the region has them already."""
        payload = copy.message.payload
        if not isinstance(payload, Reading) or self.reached[payload.serial] >= AT_REGION:
            return 0
        return payload.readings if not copy.qos or copy.packet in self.owed else 0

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
