"""The region: the broker of all sites and of the cloud, and the place where readings are stored."""

from math import ceil

from simulator.systems.edge.books import AT_REGION
from simulator.systems.edge.messages import Result, Task
from simulator.systems.edge.mqtt import broker
from simulator.systems.edge.mqtt.session import Session
from simulator.systems.edge.payloads import Message, Reading
from simulator.systems.edge.station import CLOUD, Station

STEPS = 8
"""Of a batch, `heard` tells the ages at so many even steps, and anew each time that such a part of it has been heard."""

KEPT = ("untold",)
"""What it has beside its fields."""


class Region(Station):
    """Its store of readings survives everything. untold: readings of each batch that `heard` does not show yet."""

    role = "region"
    __slots__ = KEPT
    untold: list[int]

    def begin(self) -> None:
        """heard: node -> when the newest readings of its devices were made, oldest first. again: readings that it had already."""
        super().begin()
        self.clients = self.knocking = self.again = 0
        self.untold = [0] * self.options.batches
        self.heard = {f"device-{batch}": self._heard_of(batch) for batch in range(self.options.batches)}

    def on_start(self) -> None:
        """It waits for its clients."""
        self.recover()

    def take(self, message: Message, session: Session) -> None:
        """It stores a reading, and routes whatever somebody may want."""
        if isinstance(message.payload, Reading):
            self._store(message.payload, message.urgent)
            if "reading/#" not in self.broker.subscribers:
                return
        broker.route(self, message)

    def _store(self, reading: Reading, alarm: bool) -> None:
        books, now_ns = self.books, self.cluster.now_ns
        if books.reached[reading.serial] >= AT_REGION:
            self.again += 1
            books.counts["twice"] += 1
            return
        books.reached[reading.serial] = AT_REGION
        books.counts["arrived"] += reading.readings
        books.outcomes.to_region.finish(reading.serial)
        if self.options.cloud.readings:
            books.outcomes.to_cloud.begin(reading, alarm)
        for made_ns in books.summarised.pop(reading.serial, (reading.made_ns,)):
            books.delays_ns.append(now_ns - made_ns)
        books.ages.hear(reading, now_ns)
        batch = reading.device % len(self.untold)
        self.untold[batch] += 1
        if self.untold[batch] * STEPS * len(self.untold) >= len(books.ages.newest_ns):
            self.untold[batch] = 0
            self.heard = self.heard | {f"device-{batch}": self._heard_of(batch)}

    def _heard_of(self, batch: int) -> tuple[int, ...]:
        times = sorted(self.books.ages.newest_ns[batch::len(self.untold)])
        return tuple(times) if len(times) <= STEPS else tuple(times[ceil(step * (len(times) - 1) / STEPS)] for step in range(STEPS + 1))

    def on_task(self, m: Task, src: str) -> None:
        """A task goes on to the cloud."""
        self.send(CLOUD, m)

    def on_result(self, m: Result, src: str) -> None:
        """Its result goes back."""
        self.send(m.site, m)
