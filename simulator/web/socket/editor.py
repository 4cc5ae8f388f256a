"""The socket /ws/editor/, which connects the page "Test a config" to a job process (runs/editors).

Client to server: {"do": "ask", "id", "kind", "is_repeat"}, whose body is the JSON in the binary frames before it;
{"do": "cancel", "id"}; {"do": "warm"}, which starts the process ahead of the first request; {"do": "ping"}.

Server to client: the messages of studies/edit/editor/scheduler.py; {"is": "pong"}; {"is": "ended", "error": object | null} when the
process is gone, with the base and all unfinished requests. The next request gets a new one. {"is": "crashed", "error"} says the
same of a process that was killed; the page shows that error only if its requests crash the next one too.
"""

import asyncio
import json
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Literal, cast

from asgiref.typing import ASGIReceiveCallable, ASGISendCallable, ASGISendEvent, WebSocketScope
from django.utils import translation
from pydantic import BaseModel, Field, ValidationError

from simulator.runs import Mistake
from simulator.runs.access import SIGN_IN_FIRST
from simulator.runs.editors.editor import Crash, Editor
from simulator.runs.editors.orders import Ask, Cancel
from simulator.studies.edit.editor.kinds import SEARCHES
from simulator.web.socket.consumer import FLOOD, SIGNED_OUT
from simulator.web.socket.language import spoken
from simulator.web.socket.shared_state import live
from simulator.web.socket.subscription import Bucket
from simulator.web.socket.uploads import PART_BYTES, Uploads
from simulator.web.throttling import Sender, browser_of, network, scope_address
from simulator.web.who import who_of_socket

MALFORMED = 4400
"""Close code: a text frame is no message of this socket."""


class Message(BaseModel, strict=True, extra="forbid"):
    """A text frame from the page. is_repeat: the page has had the replies, and only restores what its other requests need."""

    do: Literal["ask", "cancel", "warm", "ping"]
    id: int = Field(0, ge=0, lt=2**53)
    kind: str = Field("", max_length=40)
    is_repeat: bool = False


async def editor_socket(scope: WebSocketScope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
    """The ASGI application, behind the checks of routing.py."""
    await receive()  # websocket.connect
    await send({"type": "websocket.accept", "subprotocol": None, "headers": []})
    page = EditorSocket(scope)
    tasks = [asyncio.create_task(page.send_all(send)), asyncio.create_task(page.watch_account())]
    try:
        while (event := await receive())["type"] == "websocket.receive":
            page.hear(event.get("text"), event.get("bytes") or b"")
    finally:
        page.end()
        for task in tasks:
            task.cancel()


class EditorSocket:
    """One open page. It passes bodies on without reading them."""

    def __init__(self, scope: WebSocketScope) -> None:
        self._who, self._language = who_of_socket(scope), spoken(dict(scope))
        self._sender = Sender(self._who, scope_address(scope), browser_of(cast(dict[str, str], scope.get("cookies", {}))))
        self._bucket = Bucket()
        self._loop = asyncio.get_running_loop()
        self._outbox: asyncio.Queue[ASGISendEvent] = asyncio.Queue()
        self._editor: Editor | None = None
        self._is_closed = False
        self._client = f"user {self._who.user.pk}" if self._who.signed_in else network(self._sender.address)
        self._uploads = Uploads(self._client, self._who.budget, lambda: self._editor.queued_bytes if self._editor else 0)

    def hear(self, text: str | None, part: bytes) -> None:
        """One frame. The full parts of a body do not count against the rate, so that a large log arrives."""
        if self._is_closed:
            return
        if len(part) < PART_BYTES and not self._bucket.take(time.monotonic()):
            return self._close(FLOOD)
        if text is None:
            return self._uploads.add(part) if self._who.may_create else None
        try:
            message = Message.model_validate_json(text)
        except ValidationError:
            return self._close(MALFORMED)
        self._handle(message)

    async def send_all(self, send: ASGISendCallable) -> None:
        """Send the events in order, until the client has gone."""
        with suppress(OSError):
            while True:
                await send(await self._outbox.get())

    async def watch_account(self) -> None:
        """Close the socket when its account is deactivated or deleted."""
        if self._who.signed_in:
            await live().accounts.deactivation(self._who.user.pk)
            self._close(SIGNED_OUT)

    def end(self) -> None:
        """Give up the process and the uploads, and ignore whatever else comes."""
        if self._is_closed:
            return
        self._is_closed = True
        self._uploads.close()
        if self._editor:
            self._editor.dismiss()

    def _handle(self, message: Message) -> None:
        if message.do == "ping":
            self._say(json.dumps({"is": "pong"}))
        elif message.do == "ask":
            self._ask(message)
        elif message.do == "cancel" and self._editor:
            self._editor.submit(Cancel(message.id))
        elif message.do == "warm" and self._who.may_create and not self._editor:
            self._create_editor().start()

    def _ask(self, message: Message) -> None:
        try:
            parts = self._uploads.take()
            self._admit(message.kind)
        except Mistake as error:
            if message.kind == "open" and self._editor:  # later edits must not be compared with the former base
                self._editor.dismiss()
            return self._say(json.dumps({"id": message.id, "error": self._describe(error)}))
        is_urgent = not message.is_repeat and message.kind not in SEARCHES
        order = Ask(message.id, message.kind, parts, is_urgent)
        if self._editor is None:
            editor = self._create_editor()
            editor.submit(order)
            editor.start()
        else:
            self._editor.submit(order)

    def _admit(self, kind: str) -> None:
        if not self._who.may_create:
            raise Mistake("", SIGN_IN_FIRST, status=403)
        if kind == "open":
            self._sender.throttle("heavy")

    def _create_editor(self) -> Editor:
        deliver, on_end = partial(self._call_soon, self._say), partial(self._call_soon, self._report_end)
        self._editor = Editor(self._client, self._who.budget, self._language, deliver, on_end)
        return self._editor

    def _call_soon(self, function: Callable[..., None], argument: object) -> None:
        """From the editor's thread, which may outlive the event loop."""
        with suppress(RuntimeError):
            self._loop.call_soon_threadsafe(function, argument)

    def _report_end(self, error: Mistake | None) -> None:
        self._editor = None
        event = "crashed" if isinstance(error, Crash) else "ended"
        self._say(json.dumps({"is": event, "error": error and self._describe(error)}))

    def _describe(self, error: Mistake) -> dict[str, object]:
        with translation.override(self._language):
            return {"message": error.say(translation.gettext), "field": error.field, "status": error.status, "file": None, "line": None}

    def _say(self, text: str) -> None:
        if not self._is_closed:
            self._outbox.put_nowait({"type": "websocket.send", "text": text, "bytes": None})

    def _close(self, code: int) -> None:
        self._outbox.put_nowait({"type": "websocket.close", "code": code, "reason": None})
        self.end()
