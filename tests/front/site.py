"""Serves the repository's files under the product's Content Security Policy, along with responses stubbed by a test."""

import json
import re
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from websockets.exceptions import ConnectionClosed
from websockets.sync.server import ServerConnection, serve

ADAPTERS = {"actors": "/static/distviz/stage/adapter_actors.js", "traffic": "/static/distviz/systems/load_balancer/adapter_traffic.js"}
FOREVER = "max-age=86400, immutable"
ROOT = Path(__file__).parents[2]
POLICY = "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self' %s; object-src 'none'"
"""The product's Content Security Policy, except that the product serves its WebSockets from the same origin."""


@dataclass(frozen=True)
class Asked:
    """A request from the page. `path` includes the query string."""

    method: str
    path: str
    body: bytes

    def json(self):
        """The body parsed as JSON, or None if it is empty."""
        return json.loads(self.body or b"null")


@dataclass(frozen=True)
class Answer:
    """A stubbed response."""

    body: str | bytes
    content_type: str = "text/html"
    status: int = 200
    cached: bool = False
    headers: tuple[tuple[str, str], ...] = ()


def told(value, status: int = 200) -> Answer:
    """A JSON response."""
    return Answer(json.dumps(value), "application/json", status)


class Site(str):
    """The base URL, without a trailing slash. Stubs take precedence over files. Playwright's routes are not used because they disable the
    browser cache.
    """

    def __init__(self, _address: str):
        """Start with no stubs."""
        self.answers: list[tuple[re.Pattern[str], Callable[[Asked], Answer]]] = []
        self.converse: Callable[[ServerConnection], object] | None = None
        """Handles a WebSocket connection in its own thread for as long as it is open."""
        self.socket = ""
        """The WebSocket URL."""

    def answer(self, path: str, give: Callable[[Asked], Answer]) -> None:
        """Stub requests whose path starts with a match of the regular expression `path`. Later stubs take precedence."""
        self.answers.insert(0, (re.compile(path), give))

    def forget(self) -> None:
        """Remove all stubs, so that only files are served."""
        self.answers.clear()
        self.converse = None

    def made_up(self, asked: Asked) -> Answer | None:
        """The stubbed response to this request, if any."""
        return next((give(asked) for path, give in self.answers if path.match(asked.path)), None)


class _Handler(SimpleHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    site: Site

    def __init__(self, *args, **kwargs):
        super().__init__(*args, directory=str(ROOT), **kwargs)

    def handle(self):
        """A page may be closed in the middle of a response."""
        with suppress(ConnectionError):
            super().handle()

    def do_GET(self):
        """Serve a stubbed response or a file."""
        if not self._made_up():
            super().do_GET()

    def do_POST(self):
        """Serve a stubbed response or 404."""
        if not self._made_up():
            self.send_error(404)

    do_PATCH = do_DELETE = do_PUT = do_POST

    def _made_up(self) -> bool:
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        answer = self.site.made_up(Asked(self.command, self.path, body))
        if answer is None:
            return False
        content = answer.body.encode() if isinstance(answer.body, str) else answer.body
        self.send_response(answer.status)
        self.send_header("Content-Type", answer.content_type)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Cache-Control", FOREVER if answer.cached else "no-store")
        for name, value in answer.headers:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)
        return True

    def send_head(self):
        """Files do not change during a test run, so let the browser cache them."""
        self.kept = True
        return super().send_head()

    def end_headers(self):
        """Add the product's Content Security Policy to every response."""
        self.send_header("Content-Security-Policy", POLICY % self.site.socket)
        if getattr(self, "kept", False):
            self.send_header("Cache-Control", FOREVER)
            self.kept = False
        super().end_headers()

    def log_message(self, *args):
        """Suppress request logging: the tests check the browser, not its requests."""


@contextmanager
def serving() -> Iterator[Site]:
    """Serve a Site on a free loopback port and its WebSockets on another. Playwright's WebSocket routing would pass each segment through
    three processes.
    """

    def converse(socket: ServerConnection) -> None:
        with suppress(ConnectionClosed):
            if site.converse:
                site.converse(socket)

    handler = type("Handler", (_Handler,), {})
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server, serve(converse, "127.0.0.1", 0, compression=None) as sockets:
        handler.site = site = Site(f"http://127.0.0.1:{server.server_port}")
        site.socket = f"ws://127.0.0.1:{sockets.socket.getsockname()[1]}/ws/"
        threads = [threading.Thread(target=listener.serve_forever, daemon=True) for listener in (server, sockets)]
        for thread in threads:
            thread.start()
        yield site
        server.shutdown()
        sockets.shutdown()
        for thread in threads:
            thread.join()
