"""Tracks the outcome of every reading: delivered, queued, on a link, dropped (by cause) or lost in transit.

A reading can have several copies, because a sender keeps its own until the acknowledgement and may retransmit it. A reading counts as
dropped only when its last copy is gone, and the loss is attributed to the copy that got furthest. No node reads this record.
"""

from collections import Counter, defaultdict
from collections.abc import Container
from dataclasses import dataclass

from simulator.systems.edge.payloads import Reading

QUEUED, ON_LINK, LOST = "queued", "on_link", "lost"
FULL = {"device": "dropped_at_device", "site": "dropped_at_site", "region": "dropped_at_region", "cloud": ""}
"""The cause of a drop from a full queue, by the role of its node. The cloud sends no readings."""
CRASH = "dropped_in_crash"
SESSION = "dropped_with_session"
OFFLINE = "dropped_offline"
UNSUBSCRIBED = "dropped_unsubscribed"
DROP_CAUSES = (FULL["device"], FULL["site"], FULL["region"], CRASH, SESSION, OFFLINE, UNSUBSCRIBED)

TIERS = {"device": 1, "site": 2, "region": 3}


@dataclass(slots=True, eq=False)
class Tracked:
    """A reading, or an average of several `readings`. holders: the copies that nodes hold. loss: (tier, cause) if it never arrives."""

    readings: int
    alarm: bool
    loss: tuple[int, str]
    outcome: str
    holders: set[int]


class Leg:
    """The readings that have entered one leg of the path and have not reached its end.

    readings, alarms: counts by outcome. in_transit: serial -> the number of packets known to carry it.
    unheld: readings that no node holds and whose last packet may have been lost.
    """

    def __init__(self, default_loss: str) -> None:
        """`default_loss` is the outcome of a reading that disappears without having been dropped or sent at QoS 0."""
        self._default_loss = 0, default_loss
        self._tracked: dict[int, Tracked] = {}
        self.unheld: dict[int, Tracked] = {}
        self.in_transit: Counter[int] = Counter()
        self.readings = defaultdict[str, int](int)  # twice as fast to update as a Counter
        self.alarms = defaultdict[str, int](int)

    def begin(self, reading: Reading, alarm: bool, outcome: str = ON_LINK) -> None:
        """Start tracking a reading on this leg. It may begin as QUEUED if `hold` follows at once."""
        serial, count = reading.serial, reading.readings
        tracked = self._tracked[serial] = Tracked(count, alarm, self._default_loss, outcome, set())
        if outcome == ON_LINK:
            self.unheld[serial] = tracked
        self.readings[outcome] += count
        if alarm:
            self.alarms[outcome] += count

    def hold(self, serial: int, holder: int) -> None:
        """Record that a node holds a copy. `holder` is unique among the copies of this reading."""
        tracked = self._tracked.get(serial)
        if tracked is None:
            return
        tracked.holders.add(holder)
        if tracked.outcome != QUEUED:
            self.unheld.pop(serial, None)
            self._change(tracked, QUEUED)

    def release(self, serial: int, holder: int, role: str, cause: str = "") -> None:
        """Record that a node discards its copy, for `cause` or because the next hop has it. Idempotent."""
        tracked = self._tracked.get(serial)
        if tracked is None or holder not in tracked.holders:
            return
        tracked.holders.remove(holder)
        if cause and (TIERS[role], cause) > tracked.loss:
            tracked.loss = TIERS[role], cause
        if not tracked.holders:
            self.unheld[serial] = tracked
            self._change(tracked, ON_LINK)

    def finish(self, serial: int) -> None:
        """Stop tracking a reading that has arrived or has been merged into an average."""
        tracked = self._tracked.pop(serial, None)
        if tracked is None:
            return
        self.unheld.pop(serial, None)
        self.readings[tracked.outcome] -= tracked.readings
        if tracked.alarm:
            self.alarms[tracked.outcome] -= tracked.readings

    def packet_ended(self, serial: int) -> None:
        """Record that a packet `in_transit` has been delivered or lost."""
        self.in_transit[serial] -= 1
        if not self.in_transit[serial]:
            del self.in_transit[serial]
            tracked = self._tracked.get(serial)
            if tracked is not None and tracked.outcome == ON_LINK:
                self.unheld[serial] = tracked

    def resolve(self, unsent: Container[int]) -> None:
        """Mark unheld readings as lost, unless they are in transit or `unsent` (waiting for a disk write)."""
        for serial in [serial for serial in self.unheld if serial not in unsent]:
            tracked = self.unheld.pop(serial)
            if serial not in self.in_transit:
                self._change(tracked, tracked.loss[1])

    def _change(self, tracked: Tracked, outcome: str) -> None:
        self.readings[tracked.outcome] -= tracked.readings
        self.readings[outcome] += tracked.readings
        if tracked.alarm:
            self.alarms[tracked.outcome] -= tracked.readings
            self.alarms[outcome] += tracked.readings
        tracked.outcome = outcome


class Outcomes:
    """Both legs of the path: to the region, and from there to a cloud that subscribes to readings.

    written_off: the crashed nodes whose memory has been accounted for, and whether each was removed.
    packets: event -> (leg, serial) for the undelivered packets among the first `scanned` rows of the run.
    undeliverable: the network's count of lost messages when those were last checked. resolved: the run's position at the last update.
    """

    def __init__(self) -> None:
        self.to_region, self.to_cloud = Leg(LOST), Leg(UNSUBSCRIBED)
        self.legs = {"device": self.to_region, "site": self.to_region, "region": self.to_cloud}
        self.written_off: dict[str, bool] = {}
        self.packets: dict[int, tuple[Leg, int]] = {}
        self.scanned = self.undeliverable = 0
        self.resolved = -1, -1

    def packet_ended(self, event: int) -> None:
        """Record that the message with this event number has been delivered or lost."""
        if event in self.packets:
            leg, serial = self.packets.pop(event)
            leg.packet_ended(serial)

    def readings(self, *outcomes: str) -> int:
        """The number of readings with any of these outcomes."""
        count = 0
        for outcome in outcomes:
            count += self.to_region.readings.get(outcome, 0) + self.to_cloud.readings.get(outcome, 0)
        return count

    def alarms(self, *outcomes: str) -> int:
        """The number of alarms with any of these outcomes."""
        return sum(leg.alarms[outcome] for leg in (self.to_region, self.to_cloud) for outcome in outcomes)
