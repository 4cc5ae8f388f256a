"""Fan-out of a lesson within one server process. It is read once, and each follower gets the latest state at its own pace."""

import asyncio
import logging
import time
from contextlib import suppress
from uuid import uuid4
from weakref import WeakKeyDictionary

from redis.exceptions import RedisError

from simulator.runs.presentations import storage
from simulator.runs.presentations.storage import Lesson
from simulator.runs.reader import subscribe

POLL_S = 5.0
"""The polling interval when no update is announced."""

AWAY_MS = 90_000
"""The teacher counts as away after this long without an update. Browsers throttle hidden windows to one timer a minute."""

MISSING_GRACE_S = 20.0
"""The grace period for a missing lesson. After Redis loses its data, the teacher's next update restores it."""

log = logging.getLogger(__name__)


class Seat:
    """One follower. Updates are coalesced, so a slow follower gets the latest state and never a backlog."""

    def __init__(self, room: "Room"):
        self.id = str(uuid4())
        self.room = room
        self.changed = asyncio.Event()
        self._sent: tuple[str, int] | None = None

    async def next(self) -> dict[str, object]:
        """Wait until the state differs from the last one sent, and return the message."""
        while self._sent == self.room.version:
            self.changed.clear()
            await self.changed.wait()
        self._sent = self.room.version
        return self.room.message()

    async def leave(self) -> None:
        """Leave the room. The last follower closes it."""
        await self.room.remove(self)


class Room:
    """The local followers of one lesson. `state` is "led", "away" (the teacher), "silent" (Redis) or "over"."""

    def __init__(self, code: str):
        self.code = code
        self.seats: dict[str, Seat] = {}
        self.lesson: Lesson | None = None
        self.state = "led"
        self._read = self._last_seen = time.monotonic()
        self._poller: asyncio.Task[None] | None = None

    @property
    def version(self) -> tuple[str, int]:
        """Changes whenever followers need an update."""
        return self.state, self.lesson.number if self.lesson else 0

    def message(self) -> dict[str, object]:
        """The message for followers. `age_ms` is the age of the clock reading in it."""
        shown = self.lesson and self.lesson.shown
        age_ms = self.lesson.age_ms + round(1000 * (time.monotonic() - self._read)) if self.lesson else 0
        return {"is": "lesson", "lesson": self.code, "state": self.state, "age_ms": age_ms, "shown": shown}

    async def take(self) -> Seat:
        """Add a follower. Raises Mistake if the lesson does not exist or is full."""
        seat = Seat(self)
        self.seats[seat.id] = seat
        try:
            if self._poller is None or self.state != "led":
                self._update(await asyncio.to_thread(storage.get, self.code))
            await asyncio.to_thread(storage.join, self.code, seat.id)
        except BaseException:
            self._close_without(seat)
            raise
        if self._poller is None:
            self._poller = asyncio.create_task(self._poll(), name=f"lesson {self.code}")
        return seat

    async def remove(self, seat: Seat) -> None:
        """Remove a follower."""
        self._close_without(seat)
        with suppress(RedisError):  # the entry expires after 30 s anyway
            await asyncio.to_thread(storage.leave, self.code, seat.id)

    def _close_without(self, seat: Seat) -> None:
        self.seats.pop(seat.id, None)
        if self.seats:
            return
        if _rooms().get(self.code) is self:
            del _rooms()[self.code]
        if self._poller:
            self._poller.cancel()
            self._poller = None

    async def _poll(self) -> None:
        """Reload the lesson on every announcement, and periodically without one."""
        counted = time.monotonic()
        async with subscribe([storage.topic(self.code)]) as queue:
            while True:  # read after subscribing, so that no update is missed
                try:
                    self._update(await asyncio.to_thread(storage.find, self.code))
                    if time.monotonic() - counted >= storage.SEAT_S / 3:
                        await asyncio.to_thread(storage.mark_present, self.code, list(self.seats))
                        counted = time.monotonic()
                except RedisError as error:
                    if self.state != "silent":
                        log.warning("cannot read lesson %s: %s", self.code, error)
                    self.state = "silent"
                for seat in self.seats.values():
                    seat.changed.set()
                with suppress(TimeoutError):
                    await asyncio.wait_for(queue.get(), POLL_S)

    def _update(self, lesson: Lesson | None) -> None:
        now = time.monotonic()
        if lesson is None:
            self.state = "silent" if now - self._last_seen < MISSING_GRACE_S else "over"
            return
        self.lesson, self._read, self._last_seen = lesson, now, now
        self.state = "over" if lesson.shown is None else "away" if lesson.age_ms > AWAY_MS else "led"


_all: WeakKeyDictionary[asyncio.AbstractEventLoop, dict[str, Room]] = WeakKeyDictionary()


def _rooms() -> dict[str, Room]:
    return _all.setdefault(asyncio.get_running_loop(), {})


async def take_seat(code: str) -> Seat:
    """Join the lesson with this code. Raises Mistake or RedisError on failure."""
    code = storage.normalized(code)
    return await _rooms().setdefault(code, Room(code)).take()
