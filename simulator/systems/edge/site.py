"""An edge site: a broker for its devices, local control, and a store-and-forward bridge to the region."""

from array import array

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.systems.edge import placement, register
from simulator.systems.edge.endpoint import REGION, Station
from simulator.systems.edge.messages import Puback, Pubcomp, Result, Task
from simulator.systems.edge.mqtt import broker, client, delivery
from simulator.systems.edge.mqtt.session import Session, policy_of
from simulator.systems.edge.observer import AT_SITE, IN_WINDOW
from simulator.systems.edge.payloads import Command, Firmware, Message, Reading, Setpoint, Status

KEPT = ("backlog_ns", "busy_ns", "filling_ns", "window")
"""Working state, held in slots and not traced."""


class Site(Station):
    """An edge site node.

    window: per topic, the readings waiting to be averaged. busy_ns: when the CPU becomes idle.
    filling_ns: when the spool was last empty. backlog_ns: when it began to drain the backlog of an outage; None if there is none.
    """

    role = "site"
    durable = ("starts", "versions")
    __slots__ = KEPT
    bridge: Session

    def __init__(self) -> None:
        super().__init__()
        self.window: dict[str, list[Reading]] = {}
        self.backlog_ns: int | None = None

    def begin(self) -> None:
        """Initialise the fields. spool: its fill level, from 0 to 1. knocking: queued CONNECTs. _lost: writes lost in the last merge."""
        super().begin()
        self.uplink, self.spool = "down", 0.0
        self.uplink_kb_s: float | None = self.options.network.uplink.rate_kb_s
        self.clients = self.knocking = self.alarms = self.commands = self.wills = self.computing = 0
        self.versions: register.Versions = ()
        self._lost: register.Versions = ()

    def on_start(self) -> None:
        """Serve devices immediately with the stored value, and connect to the region."""
        self.recover()
        self.books.window_lost(self.window.values())
        for reading in (reading for readings in self.window.values() for reading in readings):
            self.books.reached[reading.serial] = 0  # a retransmission counts as a new reading
        self.window, self.backlog_ns, self.busy_ns = {}, None, 0
        spool = self.options.sites.spool
        policy = policy_of(self, spool.drop, most_bytes=spool.size_bytes, newest_first=spool.newest_first)
        self.bridge = self.sessions.setdefault(self.id, Session(self.id, True, REGION, policy))
        client.connect(self, self.bridge)
        self.show_spool()
        self.show_rate()
        self._apply_value()
        register.change_later(self)
        if self.options.sites.summary_s:
            self.set_timer("summary", ns_from_s(self.options.sites.summary_s))

    def take(self, message: Message, session: Session) -> None:
        """Forward device messages to the region; route or merge messages from the region."""
        payload = message.payload
        if isinstance(payload, Reading):
            self._take_reading(message, session)
        elif isinstance(payload, Status):
            self._forward(message)
        elif isinstance(payload, Firmware):
            broker.route(self, message)
        elif register.merge(self, payload):
            self._apply_value()

    def mourn(self, will: Message, session: Session) -> None:
        """Publish a device's will. The site cannot distinguish a dead device from one that has roamed or is partitioned."""
        device = self.cluster.nodes[session.peer]
        self.wills += 1
        self.books.counts["wills"] += 1
        self.books.counts["false_wills"] += device.state in ("up", "paused")
        if device.devices == 1:
            self.note(N_("{site} publishes the will message of {device}."), site=self.id, device=device.id)
        self._forward(will)

    # Readings

    def _take_reading(self, message: Message, session: Session) -> None:
        reading, books = message.payload, self.books
        books.counts["delivered"] += 1
        known, books.reached[reading.serial] = books.reached[reading.serial], books.reached[reading.serial] or AT_SITE
        if message.urgent:
            self._control(reading, session)
        if message.urgent or not self.options.sites.summary_s:
            self._forward(message)
        elif not known:
            self.window.setdefault(message.topic, []).append(reading)
            books.outcomes.to_region.hold(reading.serial, IN_WINDOW)

    def _control(self, alarm: Reading, session: Session) -> None:
        self.alarms += 1
        if not self.bridge.open and self.lacks("control_needs_uplink"):
            return
        self.commands += 1
        broker.route(self, Message(f"command/{session.client}", Command(alarm.serial), self.options.network.message_bytes))

    def on_summary_timeout(self) -> None:
        """Forward one average per device, the size of a single reading."""
        self.set_timer("summary", ns_from_s(self.options.sites.summary_s))
        window, self.window = self.window, {}
        for topic, readings in window.items():
            tenths = sum(round(10 * reading.value) for reading in readings)
            mean = Reading(readings[0].device, self.books.next_serial(), max(reading.made_ns for reading in readings),
                           round(tenths / len(readings) / 10, 2), len(readings))
            for reading in readings:
                self.books.outcomes.to_region.finish(reading.serial)
            self.books.summarised[mean.serial] = array("q", [reading.made_ns for reading in readings])
            self.books.outcomes.to_region.begin(mean, False)
            self._forward(Message(topic, mean, self.options.readings.size_bytes, self.options.readings.qos, urgent=False))

    # Bridge

    def _forward(self, message: Message) -> None:
        if message.qos > self.options.sites.qos:
            message = message._replace(qos=self.options.sites.qos)
        if not self.bridge.held_bytes:
            self.filling_ns = self.cluster.now_ns
        delivery.publish(self, self.bridge, message, message.qos)
        self.show_spool()

    def wants(self, session: Session) -> tuple[tuple[str, ...], int]:
        """The shared value and firmware offers."""
        return ("value/#", "firmware/#"), self.options.sites.qos

    def keeps(self, session: Session) -> bool:
        """Whether the session is stored on disk. The bridge's spool has a separate option."""
        return self.options.sites.spool.on_disk if session.calls else super().keeps(session)

    def opened(self, session: Session) -> None:
        """Republish the shared value, which a full spool or a restarted region may have lost."""
        self.uplink = "up"
        self.backlog_ns = self.cluster.now_ns if session.spool.count else None
        if self.versions:
            self._forward(register.told(self))
        self.show_spool()

    def closed(self, session: Session) -> None:
        """Mark the uplink as down; messages now accumulate in the spool."""
        self.uplink = "down"
        self.show_spool()

    def overflows(self, session: Session) -> None:
        """On the first overflow, record how long the spool took to fill."""
        if session is self.bridge:
            self.books.times_ns.setdefault("full", self.cluster.now_ns - self.filling_ns)

    def on_puback(self, m: Puback | Pubcomp, src: str) -> None:
        """Handle the acknowledgement and update the spool's fill level."""
        super().on_puback(m, src)
        if self.spool or self.backlog_ns is not None:
            self.show_spool()

    on_pubcomp = on_puback

    def on_writable_timeout(self) -> None:
        """Send more from the spool now that the uplink has room."""
        delivery.pump(self, self.bridge)
        self.show_spool()

    def show_spool(self) -> None:
        """Update the `spool` field and the spool metrics."""
        bridge, books = self.bridge, self.books
        self.spool = 100 * bridge.held_bytes // bridge.policy.most_bytes / 100
        held = bridge.spool.count + len(bridge.flying)
        if held > books.counts["spool_most"]:
            books.counts["spool_most"] = held
        if self.backlog_ns is not None and not bridge.spool.count:
            books.times_ns["drained"] = max(self.cluster.now_ns - self.backlog_ns, books.times_ns.get("drained", 0))
            self.backlog_ns = None

    def show_rate(self) -> None:
        """Update the `uplink_kb_s` field."""
        bandwidth = self.cluster.link(self, REGION).network.bandwidth
        self.uplink_kb_s = bandwidth and bandwidth / 1000

    def do_throttle(self, rate_kb_s: float) -> None:
        """Action: set the uplink bandwidth in both directions."""
        for link in (self.cluster.link(self, REGION), self.cluster.link(self.cluster.nodes[REGION], self.id)):
            link.throttle(rate_kb_s * 1000)
        self.show_rate()

    # Shared value

    def do_set_value(self, value: float) -> None:
        """Action: write the shared value at this site. It takes effect locally at once, even without an uplink."""
        register.change(self, value)
        self._apply_value()
        if self.starts:  # otherwise the first connection publishes it
            self._forward(register.told(self))

    def on_change_timeout(self) -> None:
        """Write a random value and schedule the next write."""
        self.do_set_value(register.drawn(self))
        register.change_later(self)

    def _apply_value(self) -> None:
        """Publish the setpoint to the devices. Among conflicting versions they get the latest."""
        if self.versions:
            broker.route(self, Message("setpoint/site", Setpoint(self.versions[-1].value), self.options.network.message_bytes, retain=True))

    # Tasks

    def on_task(self, m: Task, src: str) -> None:
        """Queue a task on the site's single CPU, or forward it to the cloud."""
        if m.place == "cloud":
            return self.send(REGION, m)
        self.computing += 1
        self.busy_ns = max(self.busy_ns, self.cluster.now_ns) + placement.work_ns(self.options, "edge")
        return self.set_timer("computed", self.busy_ns - self.cluster.now_ns, (self.cluster.event, Result(*m[:3])))

    def on_computed_timeout(self, about: tuple[int, Result]) -> None:
        """Return the result of a finished task."""
        self.computing -= 1
        self.send(about[1].device, about[1])

    def on_result(self, m: Result, src: str) -> None:
        """Forward a result from the cloud to its device."""
        self.send(m.device, m)
