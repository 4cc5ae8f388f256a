"""What is measured while an architecture runs, and how much there will be to do."""

from math import isnan, nan
from typing import Any

import numpy as np

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.systems.architecture.checked import calls
from simulator.systems.architecture.drawing import Drawn
from simulator.systems.architecture.queues import pending
from simulator.systems.architecture.recorded import recorded


def waiting(world: Any) -> float:
    """Requests and messages that are queued, or that hang at an instance which is paused or unreachable, timed out or not."""
    there = world.run.recording.recent.waiting
    return float(there.length.sum())


def busiest(world: Any) -> float:
    """The highest utilisation of a component over the last two seconds, in %."""
    return 100.0 * max((share for share in world.run.recording.recent.utilisation if not isnan(share)), default=nan)


def dead_letters(world: Any) -> float:
    """Of all queues so far; unknown without a queue."""
    return float(world.run.state.nodes["refused"].sum()) if _has_queue(world.options.parts) else nan


def pending_messages(world: Any) -> float:
    """Accepted by a queue and not finished; unknown without a queue."""
    return float(pending(world.run.state.nodes)) if _has_queue(world.options.parts) else nan


def _has_queue(parts: list[Drawn]) -> bool:
    return any(part.kind == "queue" for part in parts)


GAUGES = {
    "waiting": (N_("Queued requests"), "", waiting),
    "busiest": (N_("Highest utilisation, last 2 s"), "%", busiest),
    "dead_letters": (N_("Dead letters"), "", dead_letters),
    "pending_messages": (N_("Pending messages"), "", pending_messages),
}


def calls_added_up(config: Any, duration_ns: int, inputs: Any) -> float:
    """Three events a call, and as many calls a request as there are in all endpoints together, at most fifty.

    The estimate by which stored documents were accepted, so it must not grow. New runs go by costs.py.
    """
    each = sum(len(list(calls(one.steps))) for part in config.parts if part.kind == "service" for one in part.endpoints)
    clients = [part.arrivals for part in config.parts if part.kind == "clients"]
    arrivals = recorded(config, inputs)[0]
    replayed = sum(law.law == "recorded" for law in clients) * int(np.searchsorted(arrivals, duration_ns, "right"))
    drawn = sum(_rate(law) for law in clients if law.law != "recorded") * duration_ns / S
    return (replayed + drawn) * 3 * min(50, 2 + each)


def _rate(arrivals: Any) -> float:
    return float(getattr(arrivals, "rate_per_s", 0.0) or getattr(arrivals, "high_rate_per_s", 0.0) or getattr(arrivals, "clients",
        0) or 100.0)
