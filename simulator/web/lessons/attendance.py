"""The lesson protocol of one websocket, which either leads or follows a lesson.

From the browser:
    {"do": "lead", "lesson": code or "" for a new one, "key", "window", "take", "number", "shown", "tag"}: see runs/lessons/shown.py
    {"do": "end", "lesson", "key"}
    {"do": "follow", "lesson"}, {"do": "leave"}
To the teacher: {"is": "led", "lesson": code, "key", "followers": count}, and finally {"is": "ended"}.
To followers, on every change: {"is": "lesson", "lesson", "state": "led" | "away" | "silent" | "over", "age_ms", "shown"}.
"""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from typing import Any

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who
from simulator.runs.lessons import storage
from simulator.runs.lessons.shown import lead
from simulator.web.lessons.room import Seat, take_seat
from simulator.web.throttling import throttle

Say = Callable[[dict[str, Any]], Awaitable[None]]
Work = Callable[[Coroutine[Any, Any, None]], Coroutine[Any, Any, None]]


class Attendance:
    """The lesson state of one websocket. `work` wraps a task so that its failure is reported."""

    def __init__(self, say: Say, work: Work, who: Who, address: str):
        self._say, self._work, self._who, self._address = say, work, who, address
        self._seat: Seat | None = None
        self._telling: asyncio.Task[None] | None = None

    async def hear(self, said: dict[str, Any]) -> None:
        """Handle one message."""
        await {"lead": self._lead, "end": self._end, "follow": self._follow, "leave": self._leave}[said["do"]](said)

    async def over(self) -> None:
        """Clean up after the socket has closed."""
        await self._leave({})

    async def _lead(self, said: dict[str, Any]) -> None:
        asked = lead(said)
        if asked.lesson:
            code, key = asked.lesson, asked.key
            followers = await asyncio.to_thread(storage.lead, asked, self._who)
        else:
            throttle("write", self._who, self._address)
            code, key = await asyncio.to_thread(storage.begin, asked, self._who)
            followers = 0
        await self._say({"is": "led", "lesson": code, "key": key, "followers": followers})

    async def _end(self, said: dict[str, Any]) -> None:
        await asyncio.to_thread(storage.end, _text(said, "lesson"), _text(said, "key"), self._who)
        await self._say({"is": "ended"})

    async def _follow(self, said: dict[str, Any]) -> None:
        await self._leave({})
        throttle("read", self._who, self._address)  # codes are short, so prevent enumeration
        self._seat = await take_seat(_text(said, "lesson"))
        self._telling = asyncio.create_task(self._work(self._tell(self._seat)))

    async def _tell(self, seat: Seat) -> None:
        while True:
            await self._say(await seat.next())

    async def _leave(self, _said: dict[str, Any]) -> None:
        seat, telling, self._seat, self._telling = self._seat, self._telling, None, None
        if telling:
            telling.cancel()
            with suppress(asyncio.CancelledError):
                await telling
        if seat:
            await seat.leave()


def _text(said: dict[str, Any], name: str) -> str:
    value = said.get(name)
    if not isinstance(value, str) or len(value) > 64:
        raise Mistake(name, Phrase(N_("{field} must be a string of at most {most} characters."), field=name, most=64))
    return value
