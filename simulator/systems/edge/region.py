"""The region: the broker for all sites and the cloud, and the storage for readings."""

from collections.abc import Callable
from functools import lru_cache
from math import ceil
from operator import itemgetter

from simulator.systems.edge.endpoint import CLOUD, MqttEndpoint
from simulator.systems.edge.messages import Result, Task
from simulator.systems.edge.mqtt import broker
from simulator.systems.edge.mqtt.session import Session
from simulator.systems.edge.observer import AT_REGION
from simulator.systems.edge.payloads import Message, Reading

STEPS = 8
"""`heard` shows a batch's timestamps as this many quantile intervals, refreshed whenever 1/STEPS of the batch has reported."""

UNTRACED = ("unreported",)
"""Working state, held in slots and not traced."""


@lru_cache
def _quantiles(count: int) -> Callable[[list[int]], tuple[int, ...]]:
    """A function that picks the bounds of the STEPS quantile intervals from `count` sorted values."""
    return tuple if count <= STEPS else itemgetter(*[ceil(step * (count - 1) / STEPS) for step in range(STEPS + 1)])


class Region(MqttEndpoint):
    """The region node. Stored readings survive every fault. unreported: per batch, the readings not yet reflected in `heard`."""

    role = "region"
    __slots__ = UNTRACED
    unreported: list[int]

    def begin(self) -> None:
        """Initialise the fields. heard: device node -> when its devices' newest readings were taken, oldest first. again: duplicates."""
        super().begin()
        self.clients = self.knocking = self.again = 0
        self.unreported = [0] * self.options.batches
        self.heard = {f"device-{batch}": self._timestamps(batch) for batch in range(self.options.batches)}

    def on_start(self) -> None:
        """Recover the broker's state and wait for clients."""
        self.recover()

    def handle_message(self, message: Message, session: Session) -> None:
        """Store a reading, and route any message that may have subscribers."""
        if isinstance(payload := message.payload, Reading):
            self._store(payload, message.urgent)
            if "reading/#" not in self.broker.subscribers:
                return
        broker.route(self, message)

    def _store(self, reading: Reading, alarm: bool) -> None:
        observer, now_ns, serial = self.observer, self.cluster.now_ns, reading.serial
        if observer.reached[serial] >= AT_REGION:
            self.again += 1
            observer.counts["twice"] += 1
            return
        observer.reached[serial] = AT_REGION
        observer.counts["arrived"] += reading.readings
        observer.outcomes.to_region.finish(serial)
        if self.options.cloud.readings:
            observer.outcomes.to_cloud.begin(reading, alarm)
        if serial in observer.summarised:
            observer.delays_ns.extend([now_ns - made_ns for made_ns in observer.summarised.pop(serial)])
        else:
            observer.delays_ns.append(now_ns - reading.made_ns)
        observer.ages.record(reading, now_ns)
        unreported = self.unreported
        batch = reading.device % len(unreported)
        if (unreported[batch] + 1) * STEPS * len(unreported) < len(observer.ages.newest_ns):
            unreported[batch] += 1
            return
        unreported[batch] = 0
        self.heard = heard = self.heard.copy()
        heard[f"device-{batch}"] = self._timestamps(batch)

    def _timestamps(self, batch: int) -> tuple[int, ...]:
        times = self.observer.ages.newest_ns[batch :: len(self.unreported)]
        times.sort()
        return _quantiles(len(times))(times)

    def on_task(self, m: Task, src: str) -> None:
        """Forward a task to the cloud."""
        self.send(CLOUD, m)

    def on_result(self, m: Result, src: str) -> None:
        """Forward a result to its site."""
        self.send(m.site, m)
