"""The socket /ws/: Segments to the browser, Actions from it. What a client may say is in messages.py.

Server to client: {"is": "run", "run": RUN}, {"is": "branch", "tag", "runs": [RUN, ...], "comparison": id | null},
{"is": "error", "error": sentence, "field", "tag"}, {"is": "pong"}; and binary frames (stage/codec.py). Of lessons: web/presentations/attendance.py.
Of studies: studies.py.
"""

import asyncio
import contextlib
import logging
import math
import time
from functools import partial
from uuid import UUID

import orjson
from django.db import OperationalError
from django.http import Http404
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_

from simulator.runs import Forbidden, Mistake, Phrase
from simulator.runs.runs.presentation import status_key
from simulator.runs.reader import Pointer, Queue, subscribe
from simulator.web.errors import SENTENCES, outage_status
from simulator.web.presentations.attendance import Attendance
from simulator.web.socket import actions
from simulator.web.socket.language import spoken
from simulator.web.socket.messages import Message, read, tag_of
from simulator.web.socket.send_window import Window
from simulator.web.socket.shared_state import live
from simulator.web.socket.snapshots import Snapshot
from simulator.web.socket.studies import stream_study
from simulator.web.socket.subscription import HELD_BACK_NEWS_S, HELD_BACK_S, Bucket, Watch, held_back_pace
from simulator.web.throttling import Sender, browser_of, scope_address
from simulator.web.who import who_of_socket

RUNS_AT_MOST = 8

LOOK_S = 2.0
"""An unfinished Run that nothing is announced of is looked up in the database this often. A Segment is sent only if the
viewer's permission was checked within this time."""

STUCK, FLOOD, BROKEN = 4408, 4429, 4500
"""Close codes: acknowledged nothing for 30 s; spoke too often; our own mistake. Daphne can send only 1000 and 3000 to 4999."""

SIGNED_OUT = 4401
"""Close code: the account was deactivated or deleted. The browser reconnects as a visitor."""

FREQUENT = frozenset({"ping", "ack", "need", "unwatch", "lead"})
"""Messages that cost no query of the account; `watch_account` closes their socket within a second."""

log = logging.getLogger(__name__)


async def socket(scope, receive, send) -> None:
    """The ASGI application behind the doors of routing.py.

    Plain ASGI: Channels' consumers hop into a thread and make a task for every message, which at two hundred
    sockets and forty thousand messages cost half a minute of latency.
    """
    await receive()  # websocket.connect
    async with contextlib.AsyncExitStack() as belongings:
        client = Socket(scope, scope.get("wire", send), await belongings.enter_async_context(subscribe()))
        belongings.push_async_callback(client.attendance.over)
        belongings.push_async_callback(client.drop_study)
        await client.emit({"type": "websocket.accept"})
        for work in (client.listen(), client.send_segments(), client.look_after(), client.watch_account()):
            belongings.push_async_callback(_end, asyncio.create_task(client.work(work)))
        while (message := await receive())["type"] != "websocket.disconnect":
            await client.hear(message.get("text"))


class Socket:
    """One browser. Four tasks beside its messages: hear announcements, send Segments, look after what is silent, watch the account."""

    def __init__(self, scope, send, queue: Queue):
        self._send = send
        self.closed = False
        self.queue = queue
        self.live = live()
        self.who = who_of_socket(scope)
        self.language = spoken(scope)
        self.sender = Sender(self.who, scope_address(scope), browser_of(scope.get("cookies", {})))
        self.watches: dict[UUID, Watch] = {}
        self.branched: dict[UUID, float] = {}  # when the Runs of the latest "act" were made
        self.early: dict[UUID, Pointer | None] = {}  # announcements that came while "watch" was being answered
        self.bucket = Bucket()
        self.wake = asyncio.Event()
        self.attendance = Attendance(self._say, self.work, self.sender)
        self.study: asyncio.Task | None = None

    async def emit(self, event: dict) -> None:
        """Hand one event to the server, unless the connection is closed."""
        if self.closed:
            return
        try:
            await self._send(event)
        except OSError:  # some servers say so when the client has gone
            self.closed = True

    async def close(self, code: int) -> None:
        """Close the connection with a code."""
        await self.emit({"type": "websocket.close", "code": code})
        self.closed = True

    async def hear(self, text: str | None) -> None:
        """One message: its verb, or one sentence about what is wrong with it. None is a binary frame."""
        message, trouble = None, None
        try:
            message = read(text)
        except Mistake as slip:
            trouble = slip
        if self.closed or not await self._allowed(message):
            return
        try:
            if message is not None and (message.do in FREQUENT or await self._signed_in()):
                await getattr(self, f"do_{message.do}")(message)
        except Exception as failure:  # the outermost edge: whatever it is, the connection stays
            trouble = failure
        if trouble is not None:
            await self._complain(trouble, tag_of(text))

    async def do_ping(self, message: Message):
        """Still here?"""
        await self._say({"is": "pong"})

    async def do_watch(self, message: Message):
        """Follow a Run: its state at once, then the Segments that the client lacks. Again: start over."""
        if message.run not in self.watches and len(self.watches) >= RUNS_AT_MOST:
            sentence = N_("At most {most} runs can be watched at a time: stop watching one first.")
            raise Mistake("run", Phrase(sentence, most=RUNS_AT_MOST))
        self.queue.watch(message.run)  # before the look, so that nothing falls between
        is_new = time.monotonic() - self.branched.pop(message.run, -math.inf) < LOOK_S
        snapshot = await self.live.snapshots.get(message.run, self.who, whole=not is_new)
        if snapshot is None:
            self._drop(message.run)
            raise Http404
        await self.live.turn()
        run = snapshot.run
        window = Window(message.number, run.segment_count, message.also, message.need)
        self.watches[run.pk] = Watch(run.pk, window, status_key(run), run.unfinished, run.segment_count, time.monotonic(), message.newest)
        await self._say({"is": "run", "run": snapshot.json(self.who, self.language)})
        if run.pk in self.early:
            self.queue.put(run.pk, self.early.pop(run.pk))
        self.wake.set()

    async def do_unwatch(self, message: Message):
        """Follow a Run no longer."""
        self._drop(message.run)

    async def do_ack(self, message: Message):
        """A Segment arrived. One that was not on the way (the Run was unwatched meanwhile, say) changes nothing."""
        watch = self.watches.get(message.run)
        if watch is not None and watch.window.acknowledge(message.number, time.monotonic()) and watch.window.waiting:
            self.wake.set()

    async def do_need(self, message: Message):
        """Send this Segment first, then what follows."""
        watch = self.watches.get(message.run)
        if watch is None:
            raise Mistake("run", N_("You are not watching this run. Start watching it first."))
        watch.window.need(message.number)
        watch.pace = held_back_pace()
        self.wake.set()

    async def do_act(self, message: Message):
        """Branch."""
        branch = partial(actions.act, message, self.sender, self.language)
        made = await self.live.actions.submit(message.runs, actions.key_of(message, self.who), branch)
        for snapshot in made:
            self.live.snapshots.add(snapshot)
        self.branched = {snapshot.run.pk: snapshot.checked for snapshot in made}
        await self.live.turn()
        runs = [snapshot.json(self.who, self.language) for snapshot in made]
        await self._say({"is": "branch", "tag": message.tag, "runs": runs, "comparison": made[0].run.comparison_id})

    async def do_cancel(self, message: Message):
        """Stop computing; those who watch hear of it."""
        await self.live.do(actions.cancel, message.run, self.sender)

    async def do_watch_study(self, message: Message):
        """Follow a study: all of it at once, then what changes."""
        await self.drop_study()
        self.study = asyncio.create_task(self._send_study(message.study))

    async def drop_study(self) -> None:
        """Stop following a study."""
        if self.study:
            await _end(self.study)

    async def _send_study(self, study: UUID) -> None:
        await self.work(stream_study(study, self.who, self.language, self._say, partial(self._complain, tag="")))

    async def do_lead(self, message: Message):
        """Lead a lesson, or follow one."""
        await self.attendance.handle_message(message.said)

    do_end = do_follow = do_leave = do_lead

    async def _allowed(self, message: Message | None) -> bool:
        """Whether one more message is within the rate; a client that goes over it is dropped.

        Acknowledging what is really on the way costs nothing: it is bounded by what was sent.
        """
        if message is not None and message.do == "ack":
            watch = self.watches.get(message.run)
            if watch is not None and message.number in watch.window.on_the_way:
                return True
        if self.bucket.take(time.monotonic()):
            return True
        await self.close(FLOOD)
        return False

    async def _signed_in(self) -> bool:
        """False, and the socket is closed, if it belongs to an account that is no longer active."""
        if self.who.user is None or await self.live.accounts.is_active(self.who.user.pk):
            return True
        await self.close(SIGNED_OUT)
        return False

    async def watch_account(self) -> None:
        """Close the socket when its account is deactivated or deleted."""
        if self.who.user is not None:
            await self.live.accounts.deactivation(self.who.user.pk)
            await self.close(SIGNED_OUT)

    def _drop(self, run: UUID) -> None:
        self.queue.unwatch(run)
        self.watches.pop(run, None)
        self.early.pop(run, None)

    async def work(self, task) -> None:
        """A task that must not fail unseen: the browser comes back by itself to a closed socket."""
        try:
            await task
        except Exception:
            log.exception("a websocket task failed")
            await self.close(BROKEN)

    async def listen(self) -> None:
        """Hear announcements."""
        while True:
            changed = await self.queue.get()
            for run, pointer in changed.items():
                self._heard(run, pointer)
            for run, pointer in changed.items():
                await self._tell(run, pointer)

    async def look_after(self) -> None:
        """Look up what nothing is announced of, tell what had to wait, and drop a client that is stuck."""
        while True:
            await asyncio.sleep(LOOK_S - time.monotonic() % LOOK_S)  # all sockets at once, so that they share a query
            if await self._stuck(time.monotonic()):
                return
            for run, watch in list(self.watches.items()):
                if watch.unfinished or watch.window.stored != watch.told_segments:
                    await self._tell(run, None)

    def _heard(self, run: UUID, pointer: Pointer | None) -> None:
        watch = self.watches.get(run)
        if watch is None:
            self.early[run] = pointer
        elif pointer is not None and pointer.segments > watch.window.stored:
            watch.window.stored = pointer.segments
            self.wake.set()

    async def _tell(self, run: UUID, pointer: Pointer | None) -> None:
        """Tell the client about a Run if its news are due; without a pointer the database says whether there are any."""
        watch = self.watches.get(run)
        if watch is None or (pointer and not watch.due(pointer.segments, pointer.state, time.monotonic())):
            return
        if self.live.actions.has_backlog and time.monotonic() - watch.told_at < HELD_BACK_NEWS_S:
            return  # `look_after` tries again
        try:
            await self._tell_one(watch, await self.live.snapshots.get(run, self.who, pointer, LOOK_S / 2))
        except OperationalError as trouble:
            log.warning("the database did not respond: %s", trouble)

    async def _tell_one(self, watch: Watch, snapshot: Snapshot | None) -> None:
        await self.live.turn()
        if self.watches.get(watch.run) is not watch:
            return
        if snapshot is None:
            self._drop(watch.run)
            return await self._complain(Http404(), "")
        run = snapshot.run
        self._heard(run.pk, Pointer(run.segment_count, run.state))
        if watch.due(run.segment_count, status_key(run), time.monotonic()):
            watch.told(run.segment_count, status_key(run), run.unfinished, time.monotonic())
            await self._say({"is": "run", "run": snapshot.json(self.who, self.language)})

    async def _stuck(self, now: float) -> bool:
        """Drop a client that takes nothing; True where it was dropped."""
        for watch in self.watches.values():
            until = watch.window.stuck_at()
            if until is not None and now >= until:
                await self.close(STUCK)
                return True
        return False

    async def send_segments(self) -> None:
        """Send what the windows let through, one Segment of each Run in turn."""
        while True:
            self.wake.clear()
            try:
                sent = [await self._send_one(watch) for watch in list(self.watches.values())]
            except OperationalError as trouble:
                log.warning("the database did not respond: %s", trouble)
                await asyncio.sleep(LOOK_S / 2)
                continue
            if not any(sent):
                is_held_back = any(watch.window.waiting for watch in self.watches.values())
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(HELD_BACK_S if is_held_back else None):
                        await self.wake.wait()
                await self.live.turn()

    async def _send_one(self, watch: Watch) -> bool:
        number = watch.window.next()
        if number is None or (self.live.actions.has_backlog and not watch.pace.take(time.monotonic())):
            return False
        trouble = frame = None
        try:
            frame = await self._frame(watch, number)
        except (Mistake, Http404) as error:
            trouble = error
        if self.watches.get(watch.run) is not watch:
            return False
        if trouble is not None:
            self._drop(watch.run)
            await self._complain(trouble, "")
            return False
        if frame is None:  # started again by another engine, it seems: the next look says what is
            watch.window.stored = min(watch.window.stored, number)
            watch.unfinished = True
            return False
        watch.window.sent(number, time.monotonic())
        await self.emit({"type": "websocket.send", "bytes": frame})
        return True

    async def _frame(self, watch: Watch, number: int) -> bytes | None:
        """The frame of a Segment, or None if it is not stored. Http404 if the viewer may no longer see the Run."""
        for seconds in (LOOK_S, 0.0):  # the second time with the current lineage: another Run may store the Segment by now
            snapshot = await self.live.snapshots.get(watch.run, self.who, seconds=seconds)
            if snapshot is None:
                raise Http404
            if frame := await self.live.frame(snapshot, number, watch.newest):
                return frame
        return None

    async def _complain(self, trouble: Exception, tag: str) -> None:
        """Say what is wrong in one sentence."""
        field = ""
        status = None if isinstance(trouble, (Mistake, Forbidden, Http404)) else await asyncio.to_thread(outage_status, trouble)
        with translation.override(self.language):
            if isinstance(trouble, Mistake):
                field, sentence = trouble.field, trouble.say(_)
            elif isinstance(trouble, Forbidden):
                sentence = trouble.sentence.say(_)
            elif isinstance(trouble, Http404):
                field, sentence = "run", str(SENTENCES[404])
            elif status:
                sentence = str(SENTENCES[status])
            else:
                log.error("handling a websocket message failed", exc_info=trouble)
                sentence = str(SENTENCES[500])
        await self._say({"is": "error", "error": sentence, "field": field, "tag": tag})

    async def _say(self, message: dict) -> None:
        await self.emit({"type": "websocket.send", "text": orjson.dumps(message).decode()})


async def _end(task: asyncio.Task) -> None:
    task.cancel()
    with contextlib.suppress(asyncio.CancelledError):
        await task
