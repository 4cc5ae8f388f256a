"""A sample as a row of integers: five totals, then three numbers for each server.

The kernel writes many such rows in one call (`note_sample` in kernel/event_loop.py) while Python has nothing to do in between.
"""

import numpy as np

from simulator.parts.jit.tables import Ints
from simulator.systems.load_balancer.layout import COUNTED, OK, TOTAL, State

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
