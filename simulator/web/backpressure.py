"""Daphne with backpressure: a body reaches the application as it arrives, and an answer waits for whoever reads it.

Daphne takes in a whole body before it asks the application, and keeps whatever of an answer the client has not read.
`install` changes that for every Daphne of this process. What it relies on there is held by tests/web/test_backpressure.py.
"""

import asyncio
from typing import Any

from daphne.cli import CommandLineInterface  # first: it installs the asyncio reactor

from daphne import http_protocol  # isort: skip
from daphne.server import Server  # isort: skip
from autobahn.twisted import websocket as transport  # isort: skip
from autobahn.websocket import protocol  # isort: skip

from simulator.web.access_log import in_configured_format

AHEAD_BYTES = 256 * 1024
"""How much of a body may have arrived before the application takes it."""

STUCK_S = 60
"""After so long a client that reads nothing of its answer is given up."""

BODY = "distviz.body"


class Body:
    """What has arrived of a body and not been taken yet."""

    def __init__(self, connection: Any):
        self.connection = connection
        self.parts: list[bytes] = []
        self.news = asyncio.Event()
        self.complete = self.taken = False

    def put(self, data: bytes) -> None:
        """Keep the next part; the client waits where there are too many."""
        self.parts.append(data)
        self.news.set()
        if sum(map(len, self.parts)) > AHEAD_BYTES:
            self.connection.pauseProducing()

    def end(self) -> None:
        """There is no more."""
        self.complete = True
        self.news.set()

    def lose(self) -> None:
        """There is no more, and nobody to answer."""
        self.taken = True
        self.news.set()

    async def message(self) -> dict[str, Any] | None:
        """What has arrived since the last one, for the application; None after the end."""
        await self.news.wait()
        if self.taken:
            return None
        data = b"".join(self.parts)
        self.parts.clear()
        self.taken = self.complete
        if not self.complete:
            self.news.clear()
            self.connection.resumeProducing()
        return {"type": "http.request", "body": data, "more_body": not self.complete}


class StreamedRequest(http_protocol.WebRequest):
    """A request that is handed to the application once its head is there."""

    body: Body | None = None

    def __init__(self, *arguments: Any, **named: Any):
        super().__init__(*arguments, **named)
        self.writable = asyncio.Event()
        self.writable.set()

    # What Twisted tells of the request

    def gotLength(self, length: int | None) -> None:
        """The head is there; `length` is the declared one of the body, None for a chunked body."""
        super().gotLength(0)
        if length != 0:
            self.body = Body(self.transport)
            super().requestReceived(self.channel._command, self.channel._path, self.channel._version)

    def handleContentChunk(self, data: bytes) -> None:
        """A part of the body."""
        if self.body:
            self.body.put(data)

    def requestReceived(self, command: bytes, path: bytes, version: bytes) -> None:
        """The whole request is there."""
        if self.body is None:
            super().requestReceived(command, path, version)
        else:
            self.body.end()

    def connectionLost(self, reason: Any) -> None:
        """The client is gone."""
        if self.body:
            self.body.lose()
        self.writable.set()
        super().connectionLost(reason)

    # What Daphne does with the answer

    def handle_reply(self, message: dict[str, Any]) -> None:
        """The application says something."""
        if message["type"] == "http.response.start" and not self.finished and self.channel:
            self.registerProducer(self, True)
        super().handle_reply(message)

    def finish(self) -> None:
        """The answer is written. Where the body is not there yet, the connection is of no further use."""
        self.unregisterProducer()
        if self.body and not self.body.complete:
            self.channel.persistent = False
        super().finish()

    def handle_exception(self, exception: Exception) -> None:
        """The application failed. Half an answer cannot become an error page: the client sees a broken connection."""
        if self._response_started:
            self.transport.abortConnection()
        else:
            super().handle_exception(exception)

    async def drained(self) -> None:
        """Wait while the client has more to read than the connection holds."""
        if self.writable.is_set():
            return
        try:
            await asyncio.wait_for(self.writable.wait(), STUCK_S)
        except TimeoutError:
            self.transport.abortConnection()

    # What the connection asks of whoever writes to it

    def pauseProducing(self) -> None:
        """It is full."""
        self.writable.clear()

    def resumeProducing(self) -> None:
        """It is empty."""
        self.writable.set()

    stopProducing = resumeProducing


class StreamingServer(Server):
    """Daphne's server, whose applications get a body as it arrives and wait in `send` for their client."""

    def __init__(self, application: Any, **options: Any):
        super().__init__(_streamed(application), **options | {"action_logger": in_configured_format(options.get("action_logger"))})

    def create_application(self, protocol: Any, scope: dict[str, Any]) -> asyncio.Queue[Any] | None:
        """Call the application for `protocol`, a request or a socket."""
        return super().create_application(protocol, {**scope, BODY: getattr(protocol, "body", None)})

    async def handle_reply(self, protocol: Any, message: dict[str, Any]) -> None:
        """What the application's `send` does."""
        await super().handle_reply(protocol, message)
        if isinstance(protocol, StreamedRequest):
            await protocol.drained()


def _streamed(application: Any) -> Any:
    """`application`, which receives the Body in its scope in place of the empty one that Daphne saw."""

    async def with_body(scope: dict[str, Any], receive: Any, send: Any) -> None:
        body = scope.pop(BODY)

        async def part() -> dict[str, Any]:
            if message := await body.message():
                return message
            while (message := await receive())["type"] == "http.request":
                pass
            return message

        await application(scope, part if body else receive, send)

    return with_body


def install() -> None:
    """Whatever Daphne starts from now on, from its command line too, has backpressure."""
    http_protocol.WebRequest = StreamedRequest
    CommandLineInterface.server_class = StreamingServer
    modules: list[Any] = [protocol, transport]
    for module in modules:
        # Autobahn colours the names of functions for a debug line that nobody reads, twice for every frame. At two hundred
        # sockets that was a fifth of the server's time.
        module.hltype = module.hlval = lambda *_arguments, **_named: ""
