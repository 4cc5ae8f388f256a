"""The queries that sockets repeat for every viewer."""

from collections.abc import Collection
from typing import NamedTuple, cast
from uuid import UUID

import orjson

from simulator.runs.models import Run, Segment
from simulator.runs.plain_sql import among, rows
from simulator.runs.runs.lineage import Lineage

RUNS, SEGMENTS = Run._meta.db_table, Segment._meta.db_table

READ_AHEAD_BYTES = 1024 * 1024

PAYLOADS = f"""
SELECT number, payload FROM {SEGMENTS} WHERE run_id = %s AND number >= %s AND number <= (
    SELECT MAX(number) FROM (
        SELECT number, SUM(LENGTH(payload)) OVER (ORDER BY number) - LENGTH(payload) AS earlier
        FROM {SEGMENTS} WHERE run_id = %s AND number >= %s
    ) AS sizes WHERE earlier < %s
)"""


class Status(NamedTuple):
    """The columns that decide what a viewer is sent, and who may be one."""

    state: str
    runner: str
    segment_count: int
    visibility: str
    owner_id: int | None
    session_key: str
    lineage: Lineage

    @classmethod
    def of(cls, run: Run) -> "Status":
        """The status of a loaded run."""
        return cls._make(getattr(run, name) for name in cls._fields)


def statuses(ids: Collection[UUID]) -> dict[UUID, Status]:
    """The status of each of these runs that exists."""
    found = rows(f"SELECT id, {', '.join(Status._fields)} FROM {RUNS} WHERE {among(ids)}", *ids) if ids else []
    return {UUID(str(key)): Status._make([*columns, orjson.loads(str(lineage))]) for key, *columns, lineage in found}


def payloads_from(holder: UUID, first: int) -> dict[int, bytes]:
    """The segments that the run `holder` itself stores from number `first` on, until they reach READ_AHEAD_BYTES."""
    found = cast("list[tuple[int, bytes]]", rows(PAYLOADS, holder, first, holder, first, READ_AHEAD_BYTES))
    return {number: bytes(payload) for number, payload in found}
