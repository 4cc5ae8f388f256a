"""What all sockets of one server process share: a bounded way to the database, and caches before it."""

import asyncio
from weakref import WeakKeyDictionary

from simulator.stage.codec import version as version_of_segment, written_out
from simulator.runs.jobs import web_jobs
from simulator.runs.runs import stream_queries
from simulator.stage.codec import EDITS, WHOLE
from simulator.web.socket import snapshots
from simulator.web.socket.action_batches import ActionBatches
from simulator.web.socket.active_accounts import ActiveAccounts
from simulator.web.socket.database_threads import DatabaseThreads
from simulator.web.socket.frames import Payloads, Source, frame

READS_AT_MOST, DEEDS_AT_MOST = 2, 2
"""Database calls under way at a time for all sockets of a process: looking, and acting, which may take longer."""

STUDIES_AT_MOST = 2
"""Studies whose results are put together at a time. They have threads of their own, because a large table takes a second."""

SENDERS = 8
"""Sockets that send in one iteration of the event loop."""

WRITTEN_OUT_AT_MOST = 16 * 1024 * 1024
"""Bytes of the frames that are kept for clients that read version 1 alone."""

SMALL_SEGMENT = 16 * 1024
"""Compressed bytes of a segment that the web server converts to version 1 itself."""


class SharedState:
    """The shared things of one event loop. `read`, `do` and `studies` call a function in a thread that may use the database."""

    def __init__(self):
        self.read = DatabaseThreads(READS_AT_MOST)
        self.do = DatabaseThreads(DEEDS_AT_MOST)
        self.studies = DatabaseThreads(STUDIES_AT_MOST)
        self.actions = ActionBatches(self.do)
        self.payloads = Payloads(self._stored)
        self.written_out = Payloads(self._written_out, WRITTEN_OUT_AT_MOST)
        self.writing = asyncio.Semaphore(1)
        self.senders = asyncio.Semaphore(SENDERS)
        self.accounts = ActiveAccounts(self.read)
        self.snapshots = snapshots.Snapshots(self.read)

    async def turn(self) -> None:
        """Wait for a turn to send. If a whole class sent in each iteration of the event loop, a page would take seconds."""
        async with self.senders:
            await asyncio.sleep(0)

    async def frame(self, snapshot: snapshots.Snapshot, number: int, newest: int) -> bytes | None:
        """The frame of a Segment for a client that reads versions up to `newest`; None if it is not where `snapshot` says."""
        payload = await (self.payloads if newest >= EDITS else self.written_out).get(snapshot.source(number), number)
        return None if payload is None else frame(snapshot.run.pk, number, payload)

    async def _stored(self, source: Source, number: int) -> dict[int, bytes]:
        return await self.read(stream_queries.payloads_from, source.holder, number)

    async def _written_out(self, source: Source, number: int) -> dict[int, bytes]:
        payload = await self.payloads.get(source, number)
        if payload is None:
            return {}
        if version_of_segment(payload) == WHOLE:
            return {number: payload}
        async with self.writing:
            return {number: await asyncio.to_thread(_in_version_1, payload)}


def _in_version_1(payload: bytes) -> bytes:
    with web_jobs.serving(web_jobs.Client("sockets")):  # several sockets may wait for it, so it does not end with one of them
        return web_jobs.call(written_out, payload, small=len(payload) <= SMALL_SEGMENT)


_lives: WeakKeyDictionary[asyncio.AbstractEventLoop, SharedState] = WeakKeyDictionary()


def live() -> SharedState:
    """The state of the running event loop."""
    loop = asyncio.get_running_loop()
    return _lives.get(loop) or _lives.setdefault(loop, SharedState())
