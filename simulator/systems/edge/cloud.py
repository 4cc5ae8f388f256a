"""The cloud: an MQTT client of the region that monitors devices, rolls out firmware and runs offloaded tasks."""

from simulator.engine.action import ActionRefused
from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.systems.edge import placement, register, rollout
from simulator.systems.edge.endpoint import REGION, Station
from simulator.systems.edge.messages import Result, Task
from simulator.systems.edge.mqtt import client, delivery
from simulator.systems.edge.mqtt.session import Session, policy_of
from simulator.systems.edge.observer import AT_CLOUD
from simulator.systems.edge.payloads import Firmware, Message, Reading, Status
from simulator.systems.edge.rollout import FIRST_FIRMWARE, Rollout

KEPT = ("statuses",)
"""Working state, held in slots and not traced."""


class Cloud(Station):
    """The cloud node. `statuses` has the latest status of each device; after a crash the region's retained messages restore it."""

    role = "cloud"
    durable = ("starts", "versions", "rollout")
    __slots__ = KEPT
    statuses: dict[int, Status]

    def begin(self) -> None:
        """Initialise the fields. offline: the number of devices whose latest status is their will message."""
        super().begin()
        self.statuses = {}
        self.uplink = "down"
        self.offline = self.readings = self.computing = 0
        self.versions: register.Versions = ()
        self._lost: register.Versions = ()
        self.rollout: Rollout | None = None

    def on_start(self) -> None:
        """Connect to the region and resume an unfinished rollout."""
        self.recover()
        client.connect(self, self.sessions.setdefault(self.id, Session(self.id, True, REGION, policy_of(self, "oldest"))))
        register.change_later(self)
        if self.rollout is not None and self.rollout.phase == "rolling":
            self.rollout = self.rollout._replace(healthy=0, broken=0)
            self._watch_wave()

    # MQTT client

    def wants(self, session: Session) -> tuple[tuple[str, ...], int]:
        """Device status, the shared value and, optionally, readings."""
        return ("status/#", "value/#", *["reading/#"] * self.options.cloud.readings), self.options.cloud.qos

    def keeps(self, session: Session) -> bool:
        """The cloud's session is always persistent."""
        return True

    def opened(self, session: Session) -> None:
        """Republish the retained messages, which the region may have lost."""
        self.uplink = "up"
        if self.versions:
            self._publish(register.told(self))
        if self.rollout is not None:
            self._offer(self.rollout)

    def closed(self, session: Session) -> None:
        """Mark the uplink as down."""
        self.uplink = "down"

    def take(self, message: Message, session: Session) -> None:
        """Handle a reading, a device status, or versions of the shared value."""
        payload = message.payload
        if isinstance(payload, Reading):
            self.readings += 1
            self.books.counts["at_cloud"] += payload.readings * (self.books.reached[payload.serial] < AT_CLOUD)
            self.books.reached[payload.serial] = AT_CLOUD
            self.books.outcomes.to_cloud.finish(payload.serial)
        elif isinstance(payload, Status):
            self._tally(self.statuses.get(payload.device), -1)
            self.statuses[payload.device] = payload
            self._tally(payload, 1)
        else:
            register.merge(self, payload)

    def _publish(self, message: Message) -> None:
        """Publish to the region. Before the start there is no session; the first connection republishes everything."""
        if self.id in self.sessions:
            delivery.publish(self, self.sessions[self.id], message, message.qos)

    def _tally(self, status: Status | None, sign: int) -> None:
        if status is None:
            return
        self.offline += sign * (not status.online)
        now = self.rollout
        if now is not None and now.phase == "rolling" and status.firmware == now.version:
            self.rollout = now._replace(healthy=now.healthy + sign * status.healthy, broken=now.broken + sign * (not status.healthy))

    # Shared value

    def do_set_value(self, value: float) -> None:
        """Action: write the shared value in the cloud."""
        register.change(self, value)
        self._publish(register.told(self))

    def on_change_timeout(self) -> None:
        """Write a random value and schedule the next write."""
        self.do_set_value(register.drawn(self))
        register.change_later(self)

    # Firmware rollouts

    def do_roll_out(self, breaks: float) -> dict[str, int]:
        """Action: offer a new firmware version to the first wave."""
        last = self.rollout
        if last is not None and last.phase == "rolling":
            raise ActionRefused("target", N_("Firmware {version} is still being rolled out."), version=last.version)
        before = FIRST_FIRMWARE if last is None else last.version if last.phase == "done" else last.before
        self.books.counts["firmwares"] += 1  # versions stay unique even if the disk is wiped
        version = FIRST_FIRMWARE + self.books.counts["firmwares"]
        self._go_on(rollout.in_wave(self.options, Rollout(version, 0, 0, 0.0, "rolling", 0, 0, before, breaks), 1))
        return {"version": version}

    def on_wave_timeout(self) -> None:
        """The bake time is over: roll back, wait for more reports, start the next wave, or finish."""
        now, options = self.rollout, self.options
        assert now is not None, "a wave belongs to an update"
        if rollout.has_failed(options, now):
            self.note(N_("Firmware {version} is being rolled back (broken devices: {broken})."), version=now.version, broken=now.broken)
            self._go_on(now._replace(phase="halted"))
        elif not rollout.is_heard(options, now) and not self.lacks("silence_is_health"):
            self._go_on(now)  # the offer or the reports may have been lost
        else:
            self._go_on(now._replace(phase="done") if now.wave == now.waves else rollout.in_wave(options, now, now.wave + 1))

    def _go_on(self, now: Rollout) -> None:
        self.rollout = now
        self.persist("rollout")
        if now.phase != "done":
            self._offer(now)
        if now.phase == "rolling":
            self._watch_wave()

    def _offer(self, now: Rollout) -> None:
        version, breaks = (now.before, 0.0) if now.phase == "halted" else (now.version, now.breaks)
        firmware = Firmware(version, rollout.reach(self.options, now), breaks)
        self._publish(Message("firmware/all", firmware, self.options.network.message_bytes, retain=True))

    def _watch_wave(self) -> None:
        self.set_timer("wave", ns_from_s(self.options.updates.watch_s))

    # Tasks

    def on_task(self, m: Task, src: str) -> None:
        """Start the task immediately: the cloud has no queue."""
        self.computing += 1
        self.set_timer("computed", placement.work_ns(self.options, "cloud"), (self.cluster.event, Result(*m[:3])))

    def on_computed_timeout(self, about: tuple[int, Result]) -> None:
        """Return the result of a finished task."""
        self.computing -= 1
        self.send(REGION, about[1])
