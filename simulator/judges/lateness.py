"""When a request counts as late, and how many did. The share of requests that failed or were late is the first measure under load."""

from collections.abc import Iterator
from itertools import count
from typing import TYPE_CHECKING

from simulator.engine.clock import MS
from simulator.judges.objective import Objective

if TYPE_CHECKING:  # loads NumPy
    from simulator.judges.load import Load

SERVICE_TIMES = 10
"""Without an SLO, a request is late after this many mean service times, rounded up to a step."""


def default_limit_ms(service_time_ms: float) -> int:
    """The limit for a system without an SLO. It is at least a second, so that the network's delay alone makes no request late."""
    return round_up_limit_ms(SERVICE_TIMES * service_time_ms)


def round_up_limit_ms(time_ms: float) -> int:
    """The first step from `time_ms` on."""
    return next(limit_ms for limit_ms in _list_steps_ms() if limit_ms >= time_ms)


def count_late(load: "Load", objective: Objective | None) -> list[tuple[float, int, int]]:
    """Timeline.late: (limit in ms, successes that took longer, open requests that are older), for the SLO's limit and each step.

    Lanes are compared at one limit, which is not known while each runs. The steps end with the first at which nothing is late.
    """
    latencies = load.latencies()

    def count_at(limit_ms: float) -> tuple[float, int, int]:
        limit_ns = round(limit_ms * MS)
        return limit_ms, latencies.count - latencies.within(limit_ns), load.open_longer_than(limit_ns)

    rows = [count_at(objective.below_ms)] if objective and objective.below_ms else []
    for step_ms in _list_steps_ms():
        rows.append(count_at(step_ms))
        if not any(rows[-1][1:]):
            break
    return rows


def _list_steps_ms() -> Iterator[int]:
    """1 s, 2 s, 5 s, 10 s and so on."""
    return (digit * 10**power for power in count(3) for digit in (1, 2, 5))
