"""Backpressure for Daphne: request bodies are streamed to the application, and responses wait for slow clients.

Daphne buffers a whole body before calling the application, and buffers unread responses without limit. `install` changes that for every
server in this process. tests/web/test_backpressure.py pins the internals that this relies on.
"""

import asyncio
from typing import Any, Protocol, cast

from asgiref.typing import ASGI3Application, ASGIReceiveCallable, ASGIReceiveEvent, ASGISendCallable, ASGISendEvent, Scope
from daphne.cli import CommandLineInterface  # first: it installs the asyncio reactor

from daphne import http_protocol, ws_protocol  # isort: skip
from daphne.server import Server  # isort: skip
from autobahn.twisted import websocket as transport  # isort: skip
from autobahn.websocket import protocol  # isort: skip

from simulator.web.access_log import in_configured_format
from simulator.web.socket.daphne_protocol import QuickProtocol

AHEAD_BYTES = 256 * 1024
"""The maximum amount of a body buffered ahead of the application."""

STUCK_S = 60
"""A client that reads nothing of its response for this long is disconnected."""

BODY = "distviz.body"


class Pausable(Protocol):
    """The flow control methods of a Twisted transport."""

    def pauseProducing(self) -> None:
        """Stop reading from the socket."""

    def resumeProducing(self) -> None:
        """Resume reading."""


class Body:
    """The received part of a request body that the application has not consumed yet."""

    def __init__(self, connection: Pausable):
        self.connection = connection
        self.parts: list[bytes] = []
        self.arrived = asyncio.Event()
        self.complete = self.taken = False

    def put(self, data: bytes) -> None:
        """Buffer a chunk, and pause the connection if the buffer is full."""
        self.parts.append(data)
        self.arrived.set()
        if sum(map(len, self.parts)) > AHEAD_BYTES:
            self.connection.pauseProducing()

    def end(self) -> None:
        """Mark the body as complete."""
        self.complete = True
        self.arrived.set()

    def lose(self) -> None:
        """Abort the body because the client has disconnected."""
        self.taken = True
        self.arrived.set()

    async def message(self) -> ASGIReceiveEvent | None:
        """The next ASGI message with the buffered data, or None after the end."""
        await self.arrived.wait()
        if self.taken:
            return None
        data = b"".join(self.parts)
        self.parts.clear()
        self.taken = self.complete
        if not self.complete:
            self.arrived.clear()
            self.connection.resumeProducing()
        return {"type": "http.request", "body": data, "more_body": not self.complete}


class StreamedRequest(http_protocol.WebRequest):
    """A request that is passed to the application as soon as its headers have arrived."""

    body: Body | None = None

    def __init__(self, *arguments: object, **named: object):
        super().__init__(*arguments, **named)
        self.writable = asyncio.Event()
        self.writable.set()

    # Twisted's request callbacks

    def gotLength(self, length: int | None) -> None:
        """The headers have arrived. `length` is the Content-Length, or None for a chunked body."""
        super().gotLength(0)
        if length != 0:
            self.body = Body(self.transport)
            super().requestReceived(self.channel._command, self.channel._path, self.channel._version)

    def handleContentChunk(self, data: bytes) -> None:
        """A chunk of the body has arrived."""
        if self.body:
            self.body.put(data)

    def requestReceived(self, command: bytes, path: bytes, version: bytes) -> None:
        """The whole request has arrived."""
        if self.body is None:
            super().requestReceived(command, path, version)
        else:
            self.body.end()

    def connectionLost(self, reason: object) -> None:
        """The client has disconnected."""
        if self.body:
            self.body.lose()
        self.writable.set()
        super().connectionLost(reason)

    # Daphne's response handling

    def handle_reply(self, message: ASGISendEvent) -> None:
        """Handle a message from the application."""
        if message["type"] == "http.response.start" and not self.finished and self.channel:
            self.registerProducer(self, True)
        super().handle_reply(message)

    def finish(self) -> None:
        """Finish the response. The connection cannot be reused if the request body is incomplete."""
        self.unregisterProducer()
        self.writable.set()  # no resumeProducing will follow, and there is nothing left to hold back
        if self.body and not self.body.complete:
            self.channel.persistent = False
        super().finish()

    def handle_exception(self, exception: Exception) -> None:
        """Handle an application error. A partly sent response cannot become an error page, so the connection is aborted."""
        if self._response_started:
            self.transport.abortConnection()
        else:
            super().handle_exception(exception)

    async def drained(self) -> None:
        """Wait until the connection's write buffer has room."""
        if self.writable.is_set():
            return
        try:
            await asyncio.wait_for(self.writable.wait(), STUCK_S)
        except TimeoutError:
            self.transport.abortConnection()

    # Twisted's IPushProducer interface

    def pauseProducing(self) -> None:
        """The write buffer is full."""
        self.writable.clear()

    def resumeProducing(self) -> None:
        """The write buffer has drained."""
        self.writable.set()

    stopProducing = resumeProducing


class StreamingServer(Server):
    """A Daphne server that streams request bodies and blocks `send` on slow clients."""

    def __init__(self, application: ASGI3Application, **options: Any):
        super().__init__(_streamed(application), **options | {"action_logger": in_configured_format(options.get("action_logger"))})

    def create_application(self, protocol: object, scope: Scope) -> asyncio.Queue[ASGIReceiveEvent] | None:
        """Start the application for `protocol`, a request or a websocket."""
        return super().create_application(protocol, {**scope, BODY: getattr(protocol, "body", None)})

    async def handle_reply(self, protocol: object, message: ASGISendEvent) -> None:
        """The implementation of the application's `send`."""
        await super().handle_reply(protocol, message)
        if isinstance(protocol, StreamedRequest):
            await protocol.drained()


def _streamed(application: ASGI3Application) -> ASGI3Application:
    """Wrap `application` so that it receives the streamed Body instead of the empty one that Daphne saw."""

    async def with_body(scope: Scope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
        body = cast("dict[str, Body]", scope).pop(BODY)

        async def part() -> ASGIReceiveEvent:
            if message := await body.message():
                return message
            while (event := await receive())["type"] == "http.request":
                pass
            return event

        await application(scope, part if body else receive, send)

    return with_body


def install() -> None:
    """Enable backpressure for every Daphne server started from now on, including from its command line."""
    http_protocol.WebRequest = StreamedRequest
    ws_protocol.WebSocketFactory.protocol = QuickProtocol
    CommandLineInterface.server_class = StreamingServer
    for module in (protocol, transport):
        # Autobahn colours function names for a disabled debug message, twice per frame. With 200 sockets that took a fifth of the server's
        # time.
        vars(module).update(dict.fromkeys(("hltype", "hlval"), lambda *_arguments, **_named: ""))
