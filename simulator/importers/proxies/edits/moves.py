"""Logged requests that an edit sends to another pool. They keep their times and their work, and join that pool's recording."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.importers.proxies.logged_traffic import select_rows
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.recording import COLUMNS, Recording
from simulator.systems.load_balancer.config.workload import RequestClass

Rows = NDArray[np.bool_]
_NUMBERED = ("endpoint", "asked")
"""Each recording numbers their values for itself."""


class Move(NamedTuple):
    """The requests of one class of the base that now take one route of another pool. rows: of the recording that they leave.

    parent: the index of the class. pool, position: of the route. endpoints: their names.
    """

    parent: int
    request_class: RequestClass
    pool: str
    position: int
    endpoints: tuple[str, ...]
    rows: Rows


class Arrival(NamedTuple):
    """log: the recording that the move leaves."""

    move: Move
    log: Recording


def exchange_requests(log: Recording, classes: Sequence[RequestClass], leaving: Sequence[Move], arriving: Sequence[Arrival]) -> Recording:
    """A pool's recording after the moves. Its kinds are `classes`, and then the arrivals."""
    kinds, stays = np.zeros(log.rows, np.int64), np.ones(log.rows, np.bool_)
    for index, request_class in enumerate(classes):
        kinds[select_rows(log, request_class, classes)] = index
    for move in leaving:
        stays &= ~move.rows
    parts = [(replace(log, kind=kinds), stays)]
    for kind, (move, source) in enumerate(arriving, len(classes)):
        times_ns = source.arrival_ns + (source.offset_ns - log.offset_ns)
        parts.append((replace(source, kind=np.full(source.rows, kind), arrival_ns=times_ns), move.rows))
    columns = {name: _join_column(name, parts) for name in COLUMNS}
    times = columns.pop("arrival_ns")
    assert times is not None, "every recording has them"
    order = np.argsort(times, kind="stable")
    methods = [each.method for each in (*classes, *(arrival.move.request_class for arrival in arriving))]
    return replace(
        log,
        **{name: None if column is None else column[order] for name, column in columns.items()},  # type: ignore[arg-type]  # its columns
        arrival_ns=times[order] - times.min(),
        endpoints=[name for source, _rows in parts for name in source.endpoints],
        kinds=[RequestKind(None, method) for method in methods],
    )


def _join_column(name: str, parts: Sequence[tuple[Recording, Rows]]) -> NDArray[np.int64] | None:
    joined, first = [], 0
    for log, rows in parts:
        column = getattr(log, name)
        if column is None:
            return None
        values = column[rows].astype(np.int64)
        if name in _NUMBERED:
            values[values >= 0] += first
            first += len(log.endpoints) if name == "endpoint" else int(column.max()) + 1
        joined.append(values)
    return np.concatenate(joined)
