"""The graceful stop: when the duration is over, no new request is sent, and the requests in flight get time to finish.

Without it, the requests that are still queued at the end are in no percentile, and they are the slowest ones. Outcomes and latencies
include the graceful stop. Rates, utilisation, samples and the stability verdict do not: the caller takes them before it begins.
"""

from collections.abc import Callable
from typing import Protocol

import numpy as np

from simulator.engine.clock import MS, NEVER, ns_from_s
from simulator.systems.load_balancer.config import Config

STEPS = 1000
"""The longest step is this fraction of the limit, so that a worker can report progress and check its budget between steps."""


class Stoppable(Protocol):
    """The part of LoadBalancer that the graceful stop uses."""

    now_ns: int
    overrun_ns: int

    @property
    def cells(self) -> np.void:
        """The kernel's scalar variables."""

    def advance_unsampled(self, until_ns: int) -> None:
        """Process the events up to `until_ns` without taking samples."""


def limit_ns(config: Config, duration_ns: int) -> int:
    """The time limit of the graceful stop. 0 if it is disabled, or if closed-loop clients or an attack would keep sending."""
    attacked = any(ns_from_s(attack.start_s + attack.length_s) > duration_ns for attack in config.attacks)
    if not config.graceful_stop_s or config.arrivals.law == "closed" or attacked:
        return 0
    return ns_from_s(config.graceful_stop_s)


def finish_requests(run: Stoppable, within_ns: int, heartbeat: Callable[[], None] = lambda: None) -> None:
    """Stop the arrivals and simulate until no request is in flight, for at most `within_ns`. `run.now_ns` stays at the duration."""
    end_ns, step_ns = run.now_ns, MS
    run.cells["next_arrival"] = NEVER
    while run.cells["in_system"] and run.now_ns < end_ns + within_ns:
        run.advance_unsampled(min(run.now_ns + step_ns, end_ns + within_ns))
        step_ns = min(2 * step_ns, max(MS, within_ns // STEPS))
        heartbeat()
    run.overrun_ns, run.now_ns = run.now_ns - end_ns, end_ns
