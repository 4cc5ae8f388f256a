"""A device or a batch of devices: takes readings, roams, installs firmware and submits tasks."""

from dataclasses import dataclass
from typing import Literal

from simulator.engine import chance
from simulator.engine.action import ActionRefused
from simulator.engine.clock import S, ns_from_s
from simulator.engine.words import N_
from simulator.systems.edge import placement
from simulator.systems.edge.endpoint import MqttEndpoint
from simulator.systems.edge.messages import Disconnect, Result, Task
from simulator.systems.edge.mqtt import client, delivery, elision
from simulator.systems.edge.mqtt.session import Session, policy_of
from simulator.systems.edge.outcomes import QUEUED
from simulator.systems.edge.payloads import Command, Firmware, Message, Reading, Setpoint, Status
from simulator.systems.edge.rollout import FIRST_FIRMWARE

UNTRACED = ("batch", "gaps_ns", "location", "tasks", "turns", "units")
"""Working state, held in slots and not traced."""


@dataclass(slots=True)
class Unit:
    """One physical device. Its firmware is in flash memory and survives every fault.

    topic: that of its readings. pending: the firmware being installed. free_ns: when its CPU becomes idle.
    """

    number: int
    client: str
    topic: str
    firmware: int = FIRST_FIRMWARE
    healthy: bool = True
    pending: Firmware | None = None
    offered: Firmware | None = None
    readings: int = 0
    free_ns: int = 0


class Device(MqttEndpoint):
    """A batch of devices. They act in round-robin order at even intervals, so one timer serves the whole batch."""

    role = "device"
    __slots__ = UNTRACED
    units: dict[str, Unit]
    batch: list[Unit]
    location: str

    def __init__(self) -> None:
        super().__init__()
        self.turns = {"reading": 0, "task": 0}
        self.tasks: dict[int, tuple[str, int]] = {}

    def begin(self) -> None:
        """Initialise the fields. place: where the last task ran. costs: the measured latency of each placement.

        `location` holds the current site and survives a crash.
        """
        super().begin()
        if not hasattr(self, "units"):
            number = int(self.id.partition("-")[2])
            self.batch = [Unit(device, f"d{device}", f"reading/d{device}") for device in self.options.batch(number)]
            self.units = {unit.client: unit for unit in self.batch}
            self.location = f"site-{number % self.options.sites.count}"
        self.site, self.devices, self.place = self.location, len(self.batch), ""
        self.connected = self.installing = self.commands = 0
        self.setpoint: float | None = None
        self.costs = {place: placement.Cost() for place in placement.PLACES if self.options.tasks.place == "measured"}
        self._update_firmware_fields()

    def on_start(self) -> None:
        """Connect every device. An interrupted update is offered again by the broker."""
        self.recover()
        self.tasks.clear()
        policy = policy_of(self, "oldest", max_queued=self.options.devices.queue)
        for unit in self.batch:
            unit.pending, unit.offered, unit.free_ns = None, None, 0
            session = self.sessions.setdefault(unit.client, Session(unit.client, True, self.site, policy))
            join_s = self.options.devices.join_within_s * self.uniform()
            client.schedule_connect(self, session, max(0.0, join_s - self.cluster.now_ns / S))
        periods_s = {"reading": self.options.readings.every_s, "task": self.options.tasks.every_s}
        self.gaps_ns = {timer: max(1, ns_from_s(every_s / len(self.batch))) for timer, every_s in periods_s.items() if every_s}
        for timer, gap_ns in self.gaps_ns.items():
            self.set_timer(timer, round(gap_ns * self.uniform()))
        self._schedule_move()

    # MQTT client

    def subscriptions(self, session: Session) -> tuple[tuple[str, ...], int]:
        """The device's own commands, and the broadcast topics."""
        return (f"command/{session.client}", "setpoint/#", "firmware/#"), 1

    def is_persistent(self, session: Session) -> bool:
        """Whether device sessions are stored on disk."""
        return self.options.devices.on_disk

    def will(self, session: Session) -> Message | None:
        """An offline status, if will messages are enabled."""
        return self._status(self.units[session.client], False) if self.options.mqtt.wills else None

    def connection_opened(self, session: Session) -> None:
        """Publish an online status, which replaces a retained will message."""
        self.connected += 1
        if self.options.mqtt.wills:
            delivery.publish(self, session, self._status(self.units[session.client], True), 1)

    def connection_closed(self, session: Session) -> None:
        """Count the disconnected device."""
        self.connected -= 1

    def handle_message(self, message: Message, session: Session) -> None:
        """Handle a command, a setpoint or a firmware offer. A device that already runs the firmware reports its status."""
        payload, unit = message.payload, self.units[session.client]
        if isinstance(payload, Command):
            self.commands += 1
            self.observer.commanded.add(payload.alarm)
        elif isinstance(payload, Setpoint):
            self.setpoint = payload.value
        elif isinstance(payload, Firmware) and unit.number < payload.reach:
            self._handle_offer(payload, unit, session)

    def _handle_offer(self, firmware: Firmware, unit: Unit, session: Session) -> None:
        if firmware.version != unit.firmware:
            unit.offered = firmware
            self.set_timer("install", 0, unit.client)  # after the message has been acknowledged
        else:
            delivery.publish(self, session, self._status(unit, True), 1)

    def _status(self, unit: Unit, online: bool) -> Message:
        status = tuple.__new__(Status, (unit.number, online, unit.firmware, unit.healthy))
        return Message(f"status/{unit.client}", status, self.options.network.message_bytes, 1, True)

    # Readings

    def on_reading_timeout(self) -> None:
        """Take a reading on the next device, unless it is installing or broken."""
        options, unit = self.options.readings, self._next("reading")
        if options.at_most is not None and unit.readings >= options.at_most:
            return
        self.set_timer("reading", self.gaps_ns["reading"])
        unit.readings += 1
        if unit.pending is not None or not unit.healthy:
            return
        draw, observer, qos = self.uniform(), self.observer, options.qos
        alarm = draw < options.alarm_share
        celsius = (300 - int(100 * draw)) / 10  # 20 to 30
        reading = tuple.__new__(Reading, (unit.number, observer.next_serial(), self.cluster.now_ns, celsius, 1))
        observer.counts["made"] += 1
        observer.outcomes.to_region.begin(reading, alarm, QUEUED)
        message = tuple.__new__(Message, (unit.topic, reading, options.size_bytes, qos, False, alarm))
        delivery.publish(self, self.sessions[unit.client], message, qos)
        if observer.suspended:
            elision.resume_if_congested(self, self.site)

    def _next(self, timer: str) -> Unit:
        turn = self.turns[timer]
        self.turns[timer] = turn + 1
        return self.batch[turn % len(self.batch)]

    # Roaming

    def do_move(self, site: int) -> dict[str, str]:
        """Action: move to the site with this number, or to the next site if it is -1."""
        sites = self.roster["site"]
        if site >= len(sites):
            raise ActionRefused("params.site", N_("Unknown node: {target}."), target=f"site-{site}")
        destination = sites[(sites.index(self.site) + 1) % len(sites) if site < 0 else site]
        if destination == self.site:
            raise ActionRefused("params.site", N_("{target} is already at {site}."), target=self.id, site=destination)
        self._move(destination)
        return {"site": destination}

    def on_move_timeout(self) -> None:
        """Move to a random other site."""
        others = [site for site in self.roster["site"] if site != self.site]
        self._move(others[self.below(len(others))])
        self._schedule_move()

    def _schedule_move(self) -> None:
        if self.options.devices.move_every_s and self.options.sites.count > 1:
            self.set_timer("move", ns_from_s(self.exponential(self.options.devices.move_every_s)))

    def _move(self, site: str) -> None:
        """Reconnect at `site`. The client-side session state moves along; the broker-side state stays at the old site."""
        self.site = self.location = site
        for name, session in self.sessions.items():
            client.close(self, session, Disconnect if self.options.devices.says_goodbye else None)
            session.peer, session.subscribed = site, False
            if self.units[name].pending is None:
                client.schedule_connect(self, session)

    # Firmware updates

    def on_install_timeout(self, name: str) -> None:
        """Disconnect and start installing the offered firmware."""
        unit = self.units[name]
        self.installing += unit.pending is None
        unit.pending = unit.offered
        client.close(self, self.sessions[name], Disconnect)
        self.set_timer("installed", ns_from_s(self.options.updates.install_s * (0.5 + self.uniform())), name)

    def on_installed_timeout(self, name: str) -> None:
        """Boot the new firmware. Whether it breaks this device depends only on the seed and the version."""
        unit = self.units[name]
        assert unit.pending is not None, "it was installing"
        draw = chance.uniform(chance.key(self.cluster.seed, f"firmware/{unit.pending.version}"), unit.number)
        unit.firmware, unit.healthy, unit.pending = unit.pending.version, draw >= unit.pending.breaks, None
        if not unit.healthy:
            self.observer.broken.add(unit.number)
        self.observer.installed.setdefault(unit.firmware, set()).add(unit.number)
        self.installing -= 1
        self._update_firmware_fields()
        self.sessions[name].subscribed = False  # resubscribing delivers the retained offer, which triggers a status report
        client.schedule_connect(self, self.sessions[name])

    def _update_firmware_fields(self) -> None:
        versions = [unit.firmware for unit in self.batch]
        self.firmware = max(versions)
        self.updated = versions.count(self.firmware) if self.firmware > FIRST_FIRMWARE else 0
        self.broken = [unit.healthy for unit in self.batch].count(False)

    # Tasks

    def on_task_timeout(self) -> None:
        """Create a task on the next device, and run it locally or offload it."""
        options, unit, now_ns = self.options, self._next("task"), self.cluster.now_ns
        self.set_timer("task", self.gaps_ns["task"])
        self.place = placement.choose(options, self.costs, self.turns["task"])
        if self.costs:
            self.costs = self.costs | {self.place: placement.Cost(self.costs[self.place].ms, self.turns["task"])}
        operation = self.invoke("task", self.place)
        self.tasks[operation] = self.place, now_ns
        self.observer.counts[f"tasks_{self.place}"] += 1
        if self.place == "device":
            unit.free_ns = max(unit.free_ns, now_ns) + placement.work_ns(options, "device")
            self.set_timer("done", unit.free_ns - now_ns, operation)
            return
        self.send(self.site, tuple.__new__(Task, (operation, self.id, self.site, self.place, round(options.tasks.data_kb * 1000))))
        elision.resume_if_congested(self, self.site)
        self.set_timer("overdue", ns_from_s(options.tasks.give_up_s), operation)

    def on_done_timeout(self, operation: int) -> None:
        """Complete a task that ran locally."""
        self._end(operation, "ok")

    def on_result(self, m: Result, src: str) -> None:
        """Complete an offloaded task."""
        if m.operation in self.tasks:
            self.cancel_timer("overdue", m.operation)
            self._end(m.operation, "ok")

    def on_overdue_timeout(self, operation: int) -> None:
        """Fail an offloaded task that has timed out."""
        self._end(operation, "fail")

    def _end(self, operation: int, outcome: Literal["ok", "fail"]) -> None:
        place, since_ns = self.tasks.pop(operation)
        if self.costs:
            self.costs = self.costs | {place: placement.with_sample(self.costs[place], self.cluster.now_ns - since_ns)}
        self.complete(operation, outcome)
