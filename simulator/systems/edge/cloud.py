"""The cloud: an MQTT client of the region that monitors devices, rolls out firmware and runs offloaded tasks."""

from typing import cast

from simulator.engine.action import ActionRefused
from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.systems.edge import placement, register, rollout
from simulator.systems.edge.endpoint import REGION
from simulator.systems.edge.messages import Result, Task
from simulator.systems.edge.mqtt import client, delivery
from simulator.systems.edge.mqtt.session import Session, policy_of
from simulator.systems.edge.observer import AT_CLOUD
from simulator.systems.edge.payloads import Firmware, Message, Reading, Status, Versions
from simulator.systems.edge.rollout import FIRST_FIRMWARE, Rollout

UNTRACED = ("statuses",)
"""Working state, held in slots and not traced."""


class Cloud(register.Replica):
    """The cloud node. `statuses` has the latest status of each device; after a crash the region's retained messages restore it."""

    role = "cloud"
    durable = ("starts", "versions", "rollout")
    __slots__ = UNTRACED
    statuses: dict[int, Status]

    def begin(self) -> None:
        """Initialise the fields. offline: the number of devices whose latest status is their will message."""
        super().begin()
        self.statuses = {}
        self.uplink = "down"
        self.offline = self.readings = self.computing = 0
        self.versions = ()
        self._lost = ()
        self.rollout: Rollout | None = None

    def on_start(self) -> None:
        """Connect to the region and resume an unfinished rollout."""
        self.recover()
        client.connect(self, self.sessions.setdefault(self.id, Session(self.id, True, REGION, policy_of(self, "oldest"))))
        register.schedule_write(self)
        if self.rollout is not None and self.rollout.phase == "rolling":
            self.rollout = self.rollout._replace(healthy=0, broken=0)
            self._watch_wave()

    # MQTT client

    def subscriptions(self, session: Session) -> tuple[tuple[str, ...], int]:
        """Device status, the shared value and, optionally, readings."""
        return ("status/#", "value/#", *["reading/#"] * self.options.cloud.readings), self.options.cloud.qos

    def is_persistent(self, session: Session) -> bool:
        """The cloud's session is always persistent."""
        return True

    def connection_opened(self, session: Session) -> None:
        """Republish the retained messages, which the region may have lost."""
        self.uplink = "up"
        if self.versions:
            self._publish(register.as_message(self))
        if self.rollout is not None:
            self._offer(self.rollout)

    def connection_closed(self, session: Session) -> None:
        """Mark the uplink as down."""
        self.uplink = "down"

    def handle_message(self, message: Message, session: Session) -> None:
        """Handle a reading, a device status, or versions of the shared value."""
        payload = message.payload
        if isinstance(payload, Reading):
            self.readings += 1
            self.observer.counts["at_cloud"] += payload.readings * (self.observer.reached[payload.serial] < AT_CLOUD)
            self.observer.reached[payload.serial] = AT_CLOUD
            self.observer.outcomes.to_cloud.finish(payload.serial)
        elif isinstance(payload, Status):
            self._count_status(self.statuses.get(payload.device), -1)
            self.statuses[payload.device] = payload
            self._count_status(payload, 1)
        else:
            register.merge(self, cast("Versions", payload))

    def _publish(self, message: Message) -> None:
        """Publish to the region. Before the start there is no session; the first connection republishes everything."""
        if self.id in self.sessions:
            delivery.publish(self, self.sessions[self.id], message, message.qos)

    def _count_status(self, status: Status | None, sign: int) -> None:
        if status is None:
            return
        self.offline += sign * (not status.online)
        state = self.rollout
        if state is not None and state.phase == "rolling" and status.firmware == state.version:
            self.rollout = state._replace(healthy=state.healthy + sign * status.healthy, broken=state.broken + sign * (not status.healthy))

    # Shared value

    def do_set_value(self, value: float) -> None:
        """Action: write the shared value in the cloud."""
        register.write(self, value)
        self._publish(register.as_message(self))

    # Firmware rollouts

    def do_roll_out(self, breaks: float) -> dict[str, int]:
        """Action: offer a new firmware version to the first wave."""
        last = self.rollout
        if last is not None and last.phase == "rolling":
            raise ActionRefused("target", N_("Firmware {version} is still being rolled out."), version=last.version)
        before = FIRST_FIRMWARE if last is None else last.version if last.phase == "done" else last.before
        self.observer.counts["firmwares"] += 1  # versions stay unique even if the disk is wiped
        version = FIRST_FIRMWARE + self.observer.counts["firmwares"]
        self._set_rollout(rollout.in_wave(self.options, Rollout(version, 0, 0, 0.0, "rolling", 0, 0, before, breaks), 1))
        return {"version": version}

    def on_wave_timeout(self) -> None:
        """The bake time is over: roll back, wait for more reports, start the next wave, or finish."""
        state, options = self.rollout, self.options
        assert state is not None, "a wave belongs to an update"
        if rollout.has_failed(options, state):
            self.note(N_("Firmware {version} is being rolled back (broken devices: {broken})."), version=state.version, broken=state.broken)
            self._set_rollout(state._replace(phase="halted"))
        elif not rollout.has_enough_reports(options, state) and not self.lacks("silence_is_health"):
            self._set_rollout(state)  # the offer or the reports may have been lost
        else:
            self._set_rollout(
                state._replace(phase="done") if state.wave == state.waves else rollout.in_wave(options, state, state.wave + 1)
            )

    def _set_rollout(self, state: Rollout) -> None:
        self.rollout = state
        self.persist("rollout")
        if state.phase != "done":
            self._offer(state)
        if state.phase == "rolling":
            self._watch_wave()

    def _offer(self, state: Rollout) -> None:
        version, breaks = (state.before, 0.0) if state.phase == "halted" else (state.version, state.breaks)
        firmware = Firmware(version, rollout.reach(self.options, state), breaks)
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
