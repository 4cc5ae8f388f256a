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
_BOTH = np.array([OUTBOUND, INBOUND]).T  # [field of Direction, kind]
_DETAILS = np.array([LogColumn.ENDPOINT, LogColumn.OUTCOME])  # by kind


class Messages(NamedTuple):
    """Columns with a value for each message."""

    id: Ints
    sent_ns: Ints
    arrive_ns: Ints
    cause: Ints
    src: Ints
    dst: Ints
    kind: Ints
    fate: Ints
    request: Ints
    detail: Ints  # the endpoint of a call, or the outcome of a response
    attempt: Ints


def is_in_window(calls: Ints, from_ns: int) -> Bools:
    """[kind, call]: whether the message was sent, and arrived or would have arrived after from_ns."""
    sent, arrived, _number, _cause, source, target = calls.T[_BOTH]
    mask: Bools = np.minimum(sent, np.minimum(source, target)) >= 0
    if from_ns:
        mask &= (np.where(arrived >= 0, arrived, calls[:, LogColumn.DUE]) > from_ns) | (arrived == -1)
    return mask


def messages_of(calls: Ints, from_ns: int) -> Messages:
    """The messages of these calls in the window that begins at from_ns, ordered by their numbers."""
    kind, rows = (is_in_window(calls, from_ns) & (calls[:, LogColumn.LINK] >= 0)).nonzero()
    directed = calls[rows, _BOTH[:, kind]]
    order = np.argsort(directed[Direction._fields.index("number")], kind="stable")
    sent, arrived, number, cause, source, target = directed.take(order, axis=1)
    kind, rows, is_delivered = kind[order], rows[order], arrived >= 0
    undelivered = np.where(arrived == Undelivered.LINK_DOWN.value, CUT, np.where(arrived == Undelivered.DROPPED.value, LOST, IN_FLIGHT))
    return Messages(
        id=number,
        sent_ns=sent,
        arrive_ns=np.where(is_delivered, arrived, calls[:, LogColumn.DUE][rows]),
        cause=cause,
        src=source,
        dst=target,
        kind=kind,
        fate=np.where(is_delivered, DELIVERED, undelivered),
        request=calls[:, LogColumn.REQUEST][rows],
        detail=calls[rows, _DETAILS[kind]],
        attempt=calls[:, LogColumn.ATTEMPT][rows],
    )
