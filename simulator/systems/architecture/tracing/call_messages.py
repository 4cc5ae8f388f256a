"""Converts rows of the call log into messages: one for each call and one for its response."""

from typing import NamedTuple

import numpy as np

from simulator.engine.rows import CUT, DELIVERED, IN_FLIGHT, LOST
from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.kernel.enums import Undelivered
from simulator.systems.architecture.kernel.layout import LogColumn

CALL, RESPONSE = range(2)
"""The `kind` of a message: indexes of the system's `messages`."""


class Direction(NamedTuple):
    """The columns of the call log that describe a call's message, or its response's."""

    sent: LogColumn
    arrived: LogColumn
    number: LogColumn
    cause: LogColumn
    source: LogColumn
    target: LogColumn


OUTBOUND = Direction(LogColumn.SENT, LogColumn.ARRIVED, LogColumn.CALL_MESSAGE, LogColumn.CALL_CAUSE, LogColumn.CALLER, LogColumn.NODE)
INBOUND = Direction(LogColumn.LEFT, LogColumn.DONE, LogColumn.RESPONSE_MESSAGE, LogColumn.RESPONSE_CAUSE, LogColumn.NODE, LogColumn.CALLER)


def is_in_window(calls: Ints, direction: Direction, from_ns: int) -> Bools:
    """Whether each call's message in this direction was sent, and arrived or would have arrived after from_ns."""
    arrived = calls[:, direction.arrived]
    is_later = (np.where(arrived >= 0, arrived, calls[:, LogColumn.DUE]) > from_ns) | (arrived == -1) | (from_ns == 0)
    mask: Bools = is_later & (calls[:, direction.sent] >= 0) & (calls[:, direction.source] >= 0) & (calls[:, direction.target] >= 0)
    return mask


def message_rows(calls: Ints, direction: Direction, kind: int, detail: LogColumn) -> Ints:
    """(number, sent, arrives, cause, source, target, kind, fate, request, detail, attempt) of each call's message in this direction."""
    arrived = calls[:, direction.arrived]
    undelivered = np.where(arrived == Undelivered.LINK_DOWN.value, CUT, np.where(arrived == Undelivered.DROPPED.value, LOST, IN_FLIGHT))
    return np.column_stack(
        [
            calls[:, direction.number],
            calls[:, direction.sent],
            np.where(arrived >= 0, arrived, calls[:, LogColumn.DUE]),
            calls[:, direction.cause],
            calls[:, direction.source],
            calls[:, direction.target],
            np.full(len(calls), kind),
            np.where(arrived >= 0, DELIVERED, undelivered),
            calls[:, LogColumn.REQUEST],
            calls[:, detail],
            calls[:, LogColumn.ATTEMPT],
        ]
    )
