"""The kernel's initial arrays for circuit breakers, and their results."""

import numpy as np

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.parts.jit.tables import Ints, Table, table_of
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.enums import BreakerState
from simulator.systems.architecture.kernel.feature_records import Breaker
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.results.result_types import Metric, metric
from simulator.systems.architecture.translation.program import Program


def breaker_arrays(program: Program) -> tuple[Table[Breaker], Ints]:
    """(breakers, their windows): a row for each link, or no rows if no link has a breaker."""
    by_ends = {(link.source, link.target): link.circuit_breaker for link in program.config.links}
    breakers, slots = [], 0
    for ends in program.links:
        if options := by_ends.get(ends):
            breakers.append(
                Breaker(
                    state=BreakerState.CLOSED,
                    window=options.window,
                    min_calls=options.min_calls,
                    threshold=options.failure_threshold,
                    open_duration=laws.whole(options.open_s * S),
                    trial_calls=options.half_open_calls,
                    first_slot=slots,
                )
            )
            slots += max(options.window, options.half_open_calls)
        else:
            breakers.append(Breaker())
    return table_of(Breaker, breakers if slots else []), np.zeros(slots, np.int64)


def breaker_metrics(state: State) -> list[Metric]:
    """The totals of all breakers, including the warm-up."""
    breakers = state.breakers
    if not len(breakers):
        return []
    ongoing = (state.cells["now"][0] - breakers["since"])[breakers["state"] > BreakerState.CLOSED.value]
    return [
        metric("breaker_openings", N_("Circuit breaker openings"), int(breakers["openings"].sum())),
        metric("short_circuits", N_("Short-circuited calls"), int(breakers["short_circuits"].sum())),
        metric(
            "breaker_open_s", N_("Time with an open or half-open breaker"), int(breakers["time_not_closed"].sum() + ongoing.sum()) / S, "s"
        ),
    ]
