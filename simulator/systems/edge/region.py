"""The region: the broker for all sites and the cloud, and the storage for readings."""

from math import ceil

from simulator.systems.edge.endpoint import CLOUD, Station
from simulator.systems.edge.messages import Result, Task
from simulator.systems.edge.mqtt import broker
from simulator.systems.edge.mqtt.session import Session
from simulator.systems.edge.observer import AT_REGION
from simulator.systems.edge.payloads import Message, Reading

STEPS = 8
"""`heard` shows a batch's timestamps as this many quantile intervals, refreshed whenever 1/STEPS of the batch has reported."""

KEPT = ("untold",)
"""Working state, held in slots and not traced."""


class Region(Station):
    """The region node. Stored readings survive every fault. unreported: per batch, the readings not yet reflected in `heard`."""

    role = "region"
    __slots__ = KEPT
    untold: list[int]

    def begin(self) -> None:
        """Initialise the fields. heard: device node -> when its devices' newest readings were taken, oldest first. again: duplicates."""
        super().begin()
        self.clients = self.knocking = self.again = 0
        self.untold = [0] * self.options.batches
        self.heard = {f"device-{batch}": self._heard_of(batch) for batch in range(self.options.batches)}

    def on_start(self) -> None:
        """Recover the broker's state and wait for clients."""
        self.recover()

    def take(self, message: Message, session: Session) -> None:
        """Store a reading, and route any message that may have subscribers."""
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
        """Forward a task to the cloud."""
        self.send(CLOUD, m)

    def on_result(self, m: Result, src: str) -> None:
        """Forward a result to its site."""
        self.send(m.site, m)
