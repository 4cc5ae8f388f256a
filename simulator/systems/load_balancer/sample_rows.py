"""A sample as a row of integers: five totals, then three numbers for each server.

The kernel writes many such rows in one call (`note_sample` in kernel/event_loop.py) while Python has nothing to do in between.
"""

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from simulator.parts.jit.tables import Ints
from simulator.systems.load_balancer.layout import COUNTED, OK, TOTAL, State
from simulator.systems.load_balancer.queues import known_by_levels

if TYPE_CHECKING:
    from simulator.systems.load_balancer.simulation import LoadBalancer

OPEN, SENT, SUCCEEDED, FAILED, FAILED_AFTER_WARM_UP, FIRST_SERVER = range(6)
"""The requests in the system, and totals since time 0."""
SERVER_COLUMNS = 3
QUEUED, BUSY, IN_FLIGHT = (slice(FIRST_SERVER + column, None, SERVER_COLUMNS) for column in range(SERVER_COLUMNS))


def width(servers: int) -> int:
    """The length of a row."""
    return FIRST_SERVER + SERVER_COLUMNS * servers


def read(state: State) -> Ints:
    """The sample of this moment."""
    cells, nodes, outcomes = state.cells, state.nodes, state.outcomes.tolist()
    sent, row = cells["next_k"].item() + cells["others"].item(), np.empty(width(len(nodes)), np.int64)
    failures = sum(outcomes[TOTAL][OK + 1 :]), sum(outcomes[COUNTED][OK + 1 :])
    row[:FIRST_SERVER] = cells["in_system"].item(), sent, outcomes[TOTAL][OK], *failures
    row[QUEUED] = nodes["queued"]
    row[BUSY] = nodes["slots"] - nodes["free"]
    row[IN_FLIGHT] = state.in_flight[0] if len(state.in_flight) == 1 else state.in_flight.sum(axis=0)
    return row


def advance_through(run: "LoadBalancer", times: Sequence[int]) -> Ints:
    """Run the kernel alone through these ascending times, and return the sample of each."""
    rows = np.zeros((len(times), width(len(run.state.nodes))), np.int64)
    run.advance_through(np.array(times, np.int64), rows)
    return rows


def take_before(run: "LoadBalancer", end_ns: int) -> None:
    """Advance through the recorder's samples before end_ns, as far as the kernel alone can take them. Nothing else may be due."""
    recorder, cut = run.recorder, run.cut
    window_end_ns = -(-recorder.next_ns // cut.window_ns) * cut.window_ns
    end_ns = min(end_ns, window_end_ns, cut.duration_ns, run.warm_ns if run.now_ns < run.warm_ns else end_ns)
    times = range(recorder.next_ns, end_ns, cut.sample_ns)[: recorder.before_touch]
    if len(times) > 1 and known_by_levels(run.state):
        recorder.take_rows(times, advance_through(run, times))
