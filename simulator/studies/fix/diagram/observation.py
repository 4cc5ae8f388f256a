"""Measures the facts from which a diagram's remedies derive their values."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from simulator.engine.action import Action
from simulator.studies.question import edits
from simulator.studies.question.faults import LOADS
from simulator.studies.question.mitigations import measure_held_s
from simulator.studies.question.trials import LIGHT_LOADS, Lab, Trial
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.calls import Calls
from simulator.systems.architecture.remedies.capacity import count_spare_instances
from simulator.systems.architecture.remedies.observed import ComponentLoad, Observed

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

DEFAULT_LATE_MS = 1000.0
"""For an SLO that limits only errors."""
BUSY = 0.9
"""From this utilisation on, latencies show queueing rather than work."""


class Observation:
    """A run of a diagram without a fault, at a load that it sustains. Its figures are scaled up to the actual load."""

    def __init__(self, lab: Lab, healthy: Trial) -> None:
        self._healthy = healthy
        for factor in (1.0, *LIGHT_LOADS):
            config = edits.with_load(edits.with_load(healthy.config, factor), factor, hostile=True)
            self._factor, self._measured = factor, lab.measure(lab.timed(replace(healthy, config=config, duration_s=None)))
            if _is_relaxed(self._measured):
                break

    def list_utilisations(self) -> dict[str, float]:
        """By component, its load as a share of what its cores or its concurrency limit allow."""
        return {name: usage.utilisation / self._factor for name, usage in self._measured.usage.items() if usage.kind != "clients"}

    def sum_up(self, troubled: list[str], actions: Sequence[Action]) -> Observed:
        """actions: of the tests to pass."""
        config, measured, slo = self._healthy.config, self._measured, self._healthy.slo
        components = {
            name: ComponentLoad(
                calls_per_s=usage.calls / measured.span_s / self._factor,
                busy_cores=usage.cores.used / self._factor,
                present=max(usage.present, usage.pool.used) / self._factor,
                surge=_find_surge(config, name, actions),
            )
            for name, usage in measured.usage.items()
        }
        return Observed(
            late_ms=(slo and slo.below_ms) or max(DEFAULT_LATE_MS, *measured.longest_ms),
            longest_ms=Calls(config).bound_durations_ms(measured.longest_ms),
            held_s=measure_held_s(measured),
            user_rate_per_s=max(_list_user_rates(config), default=0.0),
            components=components,
            troubled=troubled,
            spare_instances=count_spare_instances(config.parts),
            detection_ms=config.detection_ms,
        )


def find_target(config: Config, action: Action) -> str:
    """The component that an action hits, or the receiver of the link that it hits. Empty if there is no single one."""
    target = action.target.rpartition("->")[2]
    names = [part.name for part in config.parts]
    return next((name for name in (target.rpartition("-")[0], target) if name in names), "")


def _is_relaxed(measured: Measurement) -> bool:
    limiter = measured.limiter
    return measured.stable and not (limiter and (limiter.saturated or limiter.utilisation >= BUSY))


def _find_surge(config: Config, name: str, actions: Iterable[Action]) -> float:
    raising = [action for action in actions if action.kind in LOADS or find_target(config, action) == name]
    return float(max([1.0, *(action.params.get("factor", 1.0) for action in raising)]))


def _list_user_rates(config: Config) -> Iterable[float]:
    """A user of a closed loop is taken to wait 10 ms for a response. Without a number of users, each sends one request."""
    for clients in (clients for clients in config.clients if not clients.hostile):
        if clients.arrivals.law == "closed":
            yield 1000 / (clients.arrivals.think_ms + 10)
        elif clients.people:
            yield getattr(clients.arrivals, "rate_per_s", 0.0) / clients.people
