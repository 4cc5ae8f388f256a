"""An edge site: a broker for its devices, local control, and a store-and-forward bridge to the region."""

from array import array
from typing import cast

from simulator.engine.clock import ns_from_s
from simulator.engine.heartbeat_elision import round_trip
from simulator.engine.words import N_
from simulator.engine.world import node_as
from simulator.parts.records import replaced
from simulator.systems.edge import placement, register
from simulator.systems.edge.device import Device
from simulator.systems.edge.endpoint import REGION
from simulator.systems.edge.messages import Puback, Pubcomp, Result, Task
from simulator.systems.edge.mqtt import broker, client, delivery
from simulator.systems.edge.mqtt.session import Session, policy_of
from simulator.systems.edge.observer import AT_SITE, IN_WINDOW
from simulator.systems.edge.payloads import Command, Firmware, Message, Reading, Setpoint, Status, Versions

UNTRACED = ("backlog_ns", "busy_ns", "filling_ns", "window")
"""Working state, held in slots and not traced."""


class Site(register.Replica):
    """An edge site node.

    window: per topic, the readings waiting to be averaged. busy_ns: when the CPU becomes idle.
    filling_ns: when the spool was last empty. backlog_ns: when it began to drain the backlog of an outage; None if there is none.
    """

    role = "site"
    durable = ("starts", "versions")
    __slots__ = UNTRACED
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
        self.clients = self.knocking = 0
        self.alarms = self.commands = 0
        self.wills = self.computing = 0
        self.versions = ()
        self._lost = ()

    def on_start(self) -> None:
        """Serve devices immediately with the stored value, and connect to the region."""
        self.recover()
        self.observer.window_lost(self.window.values())
        for reading in (reading for readings in self.window.values() for reading in readings):
            self.observer.reached[reading.serial] = 0  # a retransmission counts as a new reading
        self.window, self.backlog_ns, self.busy_ns = {}, None, 0
        spool = self.options.sites.spool
        policy = policy_of(self, spool.drop, max_bytes=spool.size_bytes, newest_first=spool.newest_first)
        self.bridge = self.sessions.setdefault(self.id, Session(self.id, True, REGION, policy))
        client.connect(self, self.bridge)
        self.update_spool()
        self.update_rate()
        self._apply_value()
        register.schedule_write(self)
        self._schedule_summary()

    def _schedule_summary(self) -> None:
        if self.options.sites.summary_s:
            self.set_timer("summary", ns_from_s(self.options.sites.summary_s))

    def handle_message(self, message: Message, session: Session) -> None:
        """Forward device messages to the region; route or merge messages from the region."""
        payload = message.payload
        if isinstance(payload, Reading):
            self._handle_reading(payload, message, session)
        elif isinstance(payload, Status):
            self._forward(message)
        elif isinstance(payload, Firmware):
            broker.route(self, message)
        elif register.merge(self, cast("Versions", payload)):
            self._apply_value()

    def send_will(self, will: Message, session: Session) -> None:
        """Publish a device's will. The site cannot distinguish a dead device from one that has roamed or is partitioned."""
        device = node_as(self.cluster, Device, session.peer)
        self.wills += 1
        self.observer.counts["wills"] += 1
        self.observer.counts["false_wills"] += device.engine_state in ("up", "paused")
        if device.devices == 1:
            self.note(N_("{site} publishes the will message of {device}."), site=self.id, device=device.id)
        self._forward(will)

    # Readings

    def _handle_reading(self, reading: Reading, message: Message, session: Session) -> None:
        observer, serial = self.observer, reading.serial
        observer.counts["delivered"] += 1
        known = observer.reached[serial]
        observer.reached[serial] = known or AT_SITE
        if message.urgent:
            self._handle_alarm(reading, session)
            self._forward(message)
        elif not self.options.sites.summary_s:
            self._forward(message)
        elif not known:
            self.window.setdefault(message.topic, []).append(reading)
            observer.outcomes.to_region.hold(serial, IN_WINDOW)

    def _handle_alarm(self, alarm: Reading, session: Session) -> None:
        self.alarms += 1
        if not self.bridge.open and self.lacks("control_needs_uplink"):
            return
        self.commands += 1
        broker.route(self, Message(f"command/{session.client}", Command(alarm.serial), self.options.network.message_bytes))

    def on_summary_timeout(self) -> None:
        """Forward one average per device, the size of a single reading."""
        self._schedule_summary()
        window, self.window = self.window, {}
        for topic, readings in window.items():
            tenths = sum([round(10 * reading.value) for reading in readings])
            made_ns = [reading.made_ns for reading in readings]
            mean = Reading(
                readings[0].device, self.observer.next_serial(), max(made_ns), round(tenths / len(readings) / 10, 2), len(readings)
            )
            for reading in readings:
                self.observer.outcomes.to_region.finish(reading.serial)
            self.observer.summarised[mean.serial] = array("q", made_ns)
            self.observer.outcomes.to_region.begin(mean, False)
            self._forward(Message(topic, mean, self.options.readings.size_bytes, self.options.readings.qos, urgent=False))

    # Bridge

    def _forward(self, message: Message) -> None:
        bridge, qos = self.bridge, message.qos
        if qos and qos > self.options.sites.qos:
            qos = self.options.sites.qos
            message = replaced(message, {"qos": qos})
        if not bridge.held_bytes:
            self.filling_ns = self.cluster.now_ns
        delivery.publish(self, bridge, message, qos)
        self.update_spool()

    def subscriptions(self, session: Session) -> tuple[tuple[str, ...], int]:
        """The shared value and firmware offers."""
        return ("value/#", "firmware/#"), self.options.sites.qos

    def is_persistent(self, session: Session) -> bool:
        """Whether the session is stored on disk. The bridge's spool has a separate option."""
        return self.options.sites.spool.on_disk if session.is_client else super().is_persistent(session)

    def connection_opened(self, session: Session) -> None:
        """Republish the shared value, which a full spool or a restarted region may have lost."""
        self.uplink = "up"
        self.backlog_ns = self.cluster.now_ns if session.spool.count else None
        if self.versions:
            self._forward(register.as_message(self))
        self.update_spool()

    def connection_closed(self, session: Session) -> None:
        """Mark the uplink as down; messages now accumulate in the spool."""
        self.uplink = "down"
        self.update_spool()

    def queue_overflowed(self, session: Session) -> None:
        """On the first overflow, record how long the spool took to fill."""
        if session is self.bridge:
            self.observer.times_ns.setdefault("full", self.cluster.now_ns - self.filling_ns)

    def on_puback(self, m: Puback | Pubcomp, src: str) -> None:
        """Handle the acknowledgement and update the spool's fill level."""
        if session := self.receive(m, src):
            delivery.on_final_ack(self, session, m.packet)
        if self.spool or self.backlog_ns is not None:
            self.update_spool()

    on_pubcomp = on_puback

    def on_writable_timeout(self) -> None:
        """Send more from the spool now that the uplink has room."""
        delivery.flush(self, self.bridge)
        self.update_spool()

    def update_spool(self) -> None:
        """Update the `spool` field and the spool metrics."""
        bridge, observer = self.bridge, self.observer
        self.spool = 100 * bridge.held_bytes // bridge.policy.max_bytes / 100
        held = bridge.spool.count + len(bridge.in_flight)
        if held > observer.counts["spool_most"]:
            observer.counts["spool_most"] = held
        if self.backlog_ns is not None and not bridge.spool.count:
            observer.times_ns["drained"] = max(self.cluster.now_ns - self.backlog_ns, observer.times_ns.get("drained", 0))
            self.backlog_ns = None

    def update_rate(self) -> None:
        """Update the `uplink_kb_s` field."""
        bandwidth = self.cluster.link(self, REGION).network.bandwidth
        self.uplink_kb_s = bandwidth and bandwidth / 1000

    def do_throttle(self, rate_kb_s: float) -> None:
        """Action: set the uplink bandwidth in both directions."""
        for link in round_trip(self, REGION):
            link.throttle(rate_kb_s * 1000)
        self.update_rate()

    # Shared value

    def do_set_value(self, value: float) -> None:
        """Action: write the shared value at this site. It takes effect locally at once, even without an uplink."""
        register.write(self, value)
        self._apply_value()
        if self.starts:  # otherwise the first connection publishes it
            self._forward(register.as_message(self))

    def _apply_value(self) -> None:
        """Publish the setpoint to the devices. Among conflicting versions they get the latest."""
        if self.versions:
            broker.route(self, Message("setpoint/site", Setpoint(self.versions[-1].value), self.options.network.message_bytes, retain=True))

    # Tasks

    def on_task(self, m: Task, src: str) -> None:
        """Queue a task on the site's single CPU, or forward it to the cloud."""
        if m.place == "cloud":
            self.send(REGION, m)
            return
        self.computing += 1
        self.busy_ns = max(self.busy_ns, self.cluster.now_ns) + placement.work_ns(self.options, "edge")
        self.set_timer("computed", self.busy_ns - self.cluster.now_ns, (self.cluster.event, Result(*m[:3])))

    def on_computed_timeout(self, about: tuple[int, Result]) -> None:
        """Return the result of a finished task."""
        self.computing -= 1
        self.send(about[1].device, about[1])

    def on_result(self, m: Result, src: str) -> None:
        """Forward a result from the cloud to its device."""
        self.send(m.device, m)
