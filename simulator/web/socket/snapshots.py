"""The watched runs as the database last had them. All sockets of a process share these snapshots, and the queries that refresh them."""

import asyncio
import time
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from itertools import islice
from uuid import UUID

import orjson
from django.utils import translation

from simulator.runs import access, plain_sql
from simulator.runs.challenges.submissions import with_teachers
from simulator.runs.models import Run, Scenario
from simulator.runs.privacy.redaction import hidden_from
from simulator.runs.reader import Pointer
from simulator.runs.runs import stream_queries
from simulator.runs.runs.presentation import status_key
from simulator.runs.runs.stream_queries import Status
from simulator.runs.scheduling.workers import has_attendance_changed
from simulator.web import shown
from simulator.web.socket.database_threads import DatabaseThreads
from simulator.web.socket.frames import Source

MAX_SNAPSHOTS = 2500
"""Enough for 1,000 viewers of two lanes each."""

KEEP_S = 10.0
MAX_BATCH = 200


@dataclass(slots=True)
class Snapshot:
    """A run, with the answers to everything that its JSON asks the database or the broker. `checked` is when it was last current."""

    run: Run
    checked: float = field(default_factory=time.monotonic)
    _sources: list[tuple[int, Source]] = field(init=False)  # (first segment number, holder), last first; the final one begins at 0
    _shown: dict[tuple[object, ...], orjson.Fragment] = field(default_factory=dict)  # by the viewer's permissions and language

    def __post_init__(self) -> None:
        # Both calls cache their answers on the run. They run here, in a database thread, so that `json` never blocks the event loop.
        status_key(self.run)
        hidden_from(self.run, access.Who())
        self._sources = [(first, Source(UUID(holder), self.run.engine_version)) for first, holder in reversed(self.run.lineage)]

    def source(self, number: int) -> Source:
        """Where segment `number` is stored."""
        return next(source for first, source in self._sources if first <= number)

    def json(self, who: access.Who, language: str) -> orjson.Fragment:
        """The RUN for this viewer. It is serialised once for all viewers with the same permissions."""
        run = self.run
        knows_scenario = run.scenario is not None and access.can_see(who, run.scenario)
        kind = (who.made(run), access.can_change(who, run), who.may_create, knows_scenario, hidden_from(run, who), language)
        if kind not in self._shown:
            with translation.override(language):
                self._shown[kind] = orjson.Fragment(orjson.dumps(shown.run(run, who)))
        return self._shown[kind]

    def knows(self, pointer: Pointer | None, seconds: float) -> bool:
        """Whether this is not older than `seconds`, and as new as `pointer`."""
        if time.monotonic() - self.checked >= seconds:
            return False
        if pointer is None:
            return True
        has_segments = self.run.segment_count >= pointer.segments
        # A notification may arrive after a query that already saw the end. Its earlier state is then no news.
        has_state = self.run.state == pointer.state or not self.run.unfinished
        return has_segments and has_state


class Snapshots:
    """A request never joins a query that is already under way, which could have missed a change. It joins the next one."""

    def __init__(self, read: DatabaseThreads) -> None:
        self._read = read
        self._kept: dict[UUID, Snapshot] = {}  # in the order in which they were checked
        self._wanted: dict[UUID, asyncio.Future[Snapshot | None]] = {}  # for the next query; a query removes its runs before it begins
        self._whole: set[UUID] = set()  # those of `_wanted` that are loaded again even if their status is unchanged
        self._refreshing: asyncio.Task[None] | None = None  # never None while `_wanted` has an entry

    def add(self, snapshot: Snapshot) -> None:
        """Keep `snapshot`, and drop those that were checked longest ago if they are too many or too old."""
        self._kept.pop(snapshot.run.pk, None)  # so that it moves to the end
        self._kept[snapshot.run.pk] = snapshot
        while True:
            key, oldest = next(iter(self._kept.items()))
            is_fresh = snapshot.checked - oldest.checked <= KEEP_S
            if is_fresh and len(self._kept) <= MAX_SNAPSHOTS:
                return
            del self._kept[key]

    async def get(
        self, run_id: UUID, who: access.Who, pointer: Pointer | None = None, seconds: float = 0.0, whole: bool = False
    ) -> Snapshot | None:
        """A snapshot that `knows` the pointer and is at most `seconds` old, or None if the run is gone or `who` may not see it.

        `whole` loads the run and its scenario again even if its status is unchanged, as a new viewer needs.
        """
        snapshot = self._kept.get(run_id)
        if whole or snapshot is None or not snapshot.knows(pointer, seconds):
            snapshot = await self._refreshed(run_id, whole)
        if snapshot is None or access.can_see(who, snapshot.run):
            return snapshot
        if not hasattr(snapshot.run, "teachers"):
            await self._read(with_teachers, snapshot.run)
        return snapshot if access.can_see(who, snapshot.run) else None

    async def _refreshed(self, run_id: UUID, whole: bool) -> Snapshot | None:
        if run_id not in self._wanted:
            self._wanted[run_id] = asyncio.get_running_loop().create_future()
        if whole:
            self._whole.add(run_id)
        self._refreshing = self._refreshing or asyncio.create_task(self._refresh_wanted())
        return await asyncio.shield(self._wanted[run_id])  # a socket that closes must not cancel it for the others

    async def _refresh_wanted(self) -> None:
        while self._wanted:
            batch = {key: self._wanted.pop(key) for key in list(islice(self._wanted, MAX_BATCH))}
            known = {key: self._kept[key] for key in batch if key in self._kept and key not in self._whole}
            self._whole -= batch.keys()
            try:
                found = await self._read(_current, batch, known)
            except Exception as error:  # each waiting socket reports it
                for future in batch.values():
                    future.set_exception(error)
                continue
            for key, future in batch.items():
                if key in found:
                    self.add(found[key])
                else:
                    self._kept.pop(key, None)
                future.set_result(found.get(key))
        self._refreshing = None


def _current(ids: Iterable[UUID], known: Mapping[UUID, Snapshot]) -> dict[UUID, Snapshot]:
    """The runs that exist. A known one is loaded again only if it has changed."""
    now = time.monotonic()  # before the queries, which may miss a change that happens while they run
    found = {}
    for key, status in stream_queries.statuses(known).items():
        if _is_unchanged(known[key].run, status):
            known[key].checked = now
            found[key] = known[key]
    outdated = [key for key in ids if key not in found]
    for run in loaded(outdated):
        found[run.pk] = Snapshot(run, now)
    return found


def loaded(ids: Collection[UUID]) -> list[Run]:
    """Those of these runs that exist, with their scenarios."""
    runs = plain_sql.by_key(Run, ids)
    scenarios = {row.pk: row for row in plain_sql.by_key(Scenario, {run.scenario_id for run in runs} - {None})}
    for run in runs:
        run.scenario = scenarios.get(run.scenario_id)
    return runs


def _is_unchanged(run: Run, status: Status) -> bool:
    """A teacher's access depends on other tables, so a run that one has asked for counts as changed."""
    return status == Status.of(run) and not hasattr(run, "teachers") and not has_attendance_changed(run)
