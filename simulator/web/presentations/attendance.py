"""The lesson protocol of one websocket, which either leads or follows a lesson.

From the browser:
    {"do": "lead", "lesson": code or "" for a new one, "key", "window", "take", "number", "shown", "tag"}: see `parse_lead`
    {"do": "end", "lesson", "key"}
    {"do": "follow", "lesson"}, {"do": "leave"}
To the teacher: {"is": "led", "lesson": code, "key", "followers": count}, and finally {"is": "ended"}.
To followers, on every change: {"is": "lesson", "lesson", "state": "led" | "away" | "silent" | "over", "age_ms", "shown"}.
"""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.runs.presentations import storage
from simulator.runs.presentations.messages import parse_lead
from simulator.web.presentations.room import Seat, take_seat
from simulator.web.throttling import Sender

Send = Callable[[dict[str, object]], Awaitable[None]]
Work = Callable[[Coroutine[object, None, None]], Coroutine[object, None, None]]


class Attendance:
    """The lesson state of one websocket. `work` wraps a task so that its failure is reported."""

    def __init__(self, send: Send, work: Work, sender: Sender):
        self._send = send
        self._work = work
        self._sender = sender
        self._tried: str | None = None
        self._seat: Seat | None = None
        self._forwarding: asyncio.Task[None] | None = None

    async def handle_message(self, message: dict[str, object]) -> None:
        """Handle one message."""
        await {"lead": self._lead, "end": self._end, "follow": self._follow, "leave": self._leave}[str(message["do"])](message)

    async def over(self) -> None:
        """Clean up after the socket has closed."""
        await self._leave({})

    async def _lead(self, message: dict[str, object]) -> None:
        update = parse_lead(message)
        if update.lesson:
            code, key = update.lesson, update.key
            followers = await asyncio.to_thread(storage.lead, update, self._sender.who)
        else:
            self._sender.throttle("write")
            code, key = await asyncio.to_thread(storage.begin, update, self._sender.who)
            followers = 0
        await self._send({"is": "led", "lesson": code, "key": key, "followers": followers})

    async def _end(self, message: dict[str, object]) -> None:
        await asyncio.to_thread(storage.end, _text(message, "lesson"), _text(message, "key"), self._sender.who)
        await self._send({"is": "ended"})

    async def _follow(self, message: dict[str, object]) -> None:
        await self._leave({})
        self._sender.throttle("read")
        code = storage.normalized(_text(message, "lesson"))
        if code != self._tried:  # followers retry while a lesson is restored after an outage, which is no further guess
            self._sender.throttle("code", count=await asyncio.to_thread(storage.find, code) is None)
            self._tried = code
        self._seat = await take_seat(code)
        self._forwarding = asyncio.create_task(self._work(self._forward(self._seat)))

    async def _forward(self, seat: Seat) -> None:
        while True:
            await self._send(await seat.next())

    async def _leave(self, _message: dict[str, object]) -> None:
        seat, self._seat = self._seat, None
        forwarding, self._forwarding = self._forwarding, None
        if forwarding:
            forwarding.cancel()
            with suppress(asyncio.CancelledError):
                await forwarding
        if seat:
            await seat.leave()


def _text(message: dict[str, object], name: str) -> str:
    value = message.get(name)
    if not isinstance(value, str) or len(value) > 64:
        raise Mistake(name, Phrase(N_("{field} must be a string of at most {most} characters."), field=name, most=64))
    return value
