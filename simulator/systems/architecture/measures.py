"""The gauges of a running architecture, and the size estimate for stored documents."""

from __future__ import annotations

from collections.abc import Mapping
from math import nan
from typing import TYPE_CHECKING

import numpy as np

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.parts.load.options import Arrivals
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.wiring import calls
from simulator.systems.architecture.results.queues import pending
from simulator.systems.architecture.translation.recorded import recorded

if TYPE_CHECKING:
    from simulator.systems.architecture.world import World


def queued_requests(world: World) -> float:
    """Requests and messages that are queued, or that hang at an instance which is paused or unreachable, timed out or not."""
    return float(sum(world.run.recording.recent.backlog.length.tolist()))


def highest_utilisation(world: World) -> float:
    """The highest utilisation of a component over the last two seconds, in %."""
    return 100.0 * world.run.recording.recent.highest


def dead_letters(world: World) -> float:
    """The dead letters of all queues so far; NaN without a queue."""
    return float(sum(world.run.state.nodes["dead_letters"].tolist())) if world.run.recording.recent.has_queue else nan


def pending_messages(world: World) -> float:
    """Messages that a queue has accepted and not finished; NaN without a queue."""
    return float(sum(pending(world.run.state.nodes).tolist())) if world.run.recording.recent.has_queue else nan


GAUGES = {
    "waiting": (N_("Queued requests"), "", queued_requests),
    "busiest": (N_("Highest utilisation, last 2 s"), "%", highest_utilisation),
    "dead_letters": (N_("Dead letters"), "", dead_letters),
    "pending_messages": (N_("Pending messages"), "", pending_messages),
}


def legacy_estimate(config: Config, duration_ns: int, inputs: Mapping[str, object]) -> float:
    """The events of a run: three for each call, and for each request as many calls as all endpoints have together, at most fifty.

    Stored documents were accepted by this estimate, so it must not grow. New runs use costs.py.
    """
    steps = [step for part in config.parts if part.kind == "service" for endpoint in part.endpoints for step in endpoint.steps]
    processes = [client.arrivals for client in config.clients]
    times = recorded(config, inputs)[0]
    replayed = sum(arrivals.law == "recorded" for arrivals in processes) * int(np.searchsorted(times, duration_ns, "right"))
    generated = sum(_rate(arrivals) for arrivals in processes if arrivals.law != "recorded") * duration_ns / S
    return (replayed + generated) * 3 * min(50, 2 + len(list(calls(steps))))


def _rate(arrivals: Arrivals) -> float:
    options = vars(arrivals)
    return float(options.get("rate_per_s") or options.get("high_rate_per_s") or options.get("clients") or 100.0)
