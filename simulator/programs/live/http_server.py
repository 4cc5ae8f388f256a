"""Serves the page on 127.0.0.1. Every path starts with the token, and only the page's own origin may use it.

    GET  /TOKEN/                          the page
    GET  /TOKEN/events                    server-sent events, each with the status of all tests
    GET  /TOKEN/N/VIEW/data               the stage's data for the live or finished run of test N
    GET  /TOKEN/N/VIEW/segments?from=K    segments from K on, each prefixed with its length
    GET  /TOKEN/N/finished/verdicts, why?event=E, run.html
    POST /TOKEN/N/fault, branch           {"kind", "target", "params", "at_ns"}
    POST /TOKEN/N/again, keep

A POST returns {"test", "at_ns"} of a Response (messages.py), or {"refused"} if it is valid but not possible at that time.
"""

import json
import re
import select
import socket
from collections.abc import Mapping
from contextlib import suppress
from hmac import compare_digest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import cast
from urllib.parse import parse_qsl

from simulator.engine.words import N_
from simulator.maelstrom.system import KEY
from simulator.programs.live.messages import Verb
from simulator.programs.live.session import Session
from simulator.reports.language import ENGLISH, LANGUAGES, gettext, override
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.stage import html_file

ENTRY, STYLE = "distviz/live/opened_test.js", "distviz/live/live.css"
MAX_BODY_BYTES = 16_384
MAX_SEGMENT_BYTES = 4_000_000
"""Of one response, unless a single segment is larger."""
CHECK_S = 0.5
"""A stream of events looks this often whether its page has closed."""
LOOPBACK = re.compile(r"(127\.0\.0\.1|localhost):\d+", re.ASCII)
VIEW = re.compile(r"(\d{1,9})/(live|finished)/(data|segments|verdicts|why|run\.html)", re.ASCII)
VERB = re.compile(r"(\d{1,9})/(fault|branch|again|keep)", re.ASCII)
HEADERS = {
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",
    "X-Frame-Options": "DENY",
    "Cross-Origin-Resource-Policy": "same-origin",
}
HTML, JSON = "text/html; charset=utf-8", "application/json"


class PageServer(ThreadingHTTPServer):
    """Accepts connections on `listener`, which is already bound."""

    def __init__(self, listener: socket.socket, token: str, session: Session) -> None:
        super().__init__(listener.getsockname(), _Handler, bind_and_activate=False)
        self.socket.close()
        self.socket, self.token, self.session = listener, token, session
        self.page = html_file.served_page("Maelstrom", KEY, ENTRY, STYLE).encode()


class LocalHandler(BaseHTTPRequestHandler):
    """The base of the handlers of this server and of the store's."""

    timeout = 30

    def handle(self) -> None:
        """Serve a connection, which the page may close at any time."""
        with suppress(ConnectionError):
            super().handle()

    def log_message(self, *_arguments: object) -> None:
        """Log nothing."""

    def begin(self, status: int, headers: Mapping[str, str]) -> None:
        """Send the status and the headers, with those that every response has."""
        self.send_response(status)
        for name, value in {**HEADERS, **headers}.items():
            self.send_header(name, value)
        self.end_headers()


class _Handler(LocalHandler):
    server: PageServer

    def do_GET(self) -> None:
        path, _mark, query = self.path.partition("?")
        token, slash, route = path.removeprefix("/").partition("/")
        parameters = dict(parse_qsl(query))
        language = parameters.get("lang", "")
        with override(language if language in LANGUAGES else ENGLISH):
            try:
                self._check_sender(token if slash else "")
                if self.command == "POST":
                    self._post(route)
                else:
                    self._get(route, parameters)
            except Mistake as error:
                self._send_json({"error": error.say(gettext)}, error.status)

    do_POST = do_GET

    def _check_sender(self, token: str) -> None:
        """A forwarded port may have another number, so only the host's name is fixed. That keeps out DNS rebinding."""
        host, origin = self.headers.get("Host", ""), self.headers.get("Origin")
        is_own = origin == f"http://{host}" or (origin is None and self.command == "GET")
        if not (LOOPBACK.fullmatch(host) and is_own and compare_digest(token.encode(), self.server.token.encode())):
            raise Mistake("", N_("Open the URL that distviz maelstrom printed."), status=403)

    def _get(self, route: str, parameters: Mapping[str, str]) -> None:
        if not route:
            return self._send(HTML, self.server.page)
        if route == "events":
            return self._stream_events()
        number, view, part = _matched(VIEW, route)
        test = self.server.session.test(int(number))
        if part == "segments":
            return self._send("application/octet-stream", _joined(test.payloads(view)[_number(parameters, "from") :]))
        if part == "run.html":
            return self._send(HTML, test.html().encode())
        if part == "why":
            return self._send_json(test.why(_number(parameters, "event")))
        self._send_json(test.page_data(view) if part == "data" else test.verdicts())
        return self.server.session.report_pages()  # the page can now build its stage

    def _post(self, route: str) -> None:
        number, verb = _matched(VERB, route)
        body, session = self._body(), self.server.session
        test = session.test(int(number))
        response = session.request(cast(Verb, verb), int(number), test.checked_action(body) if verb in ("fault", "branch") else None)
        refusal = response.error if isinstance(response.error, Phrase) else Phrase(response.error)
        self._send_json({"refused": refusal.say(gettext)} if refusal else {"test": response.test, "at_ns": response.at_ns})

    def _body(self) -> Mapping[str, object]:
        length = _number({"Content-Length": self.headers.get("Content-Length", "")}, "Content-Length")
        if length > MAX_BODY_BYTES:
            raise Mistake("", Phrase(N_("The body must have at most {most:,} bytes."), most=MAX_BODY_BYTES), status=413)
        with suppress(ValueError, RecursionError):
            if isinstance(body := json.loads(self.rfile.read(length)), dict):
                return body
        raise Mistake("", N_("The body must be a JSON object."))

    def _stream_events(self) -> None:
        """The connection stays open while its tab is in the background or frozen, so it shows whether the page is still open."""
        session, version = self.server.session, -1
        self.begin(200, {"Content-Type": "text/event-stream"})
        self.connection.settimeout(None)
        session.count_pages(1)
        try:
            while not select.select([self.connection], [], [], 0)[0]:
                version, statuses = session.statuses(version, CHECK_S)
                if statuses is not None:
                    self.wfile.write(f"data: {json.dumps(statuses)}\n\n".encode())
        finally:
            session.count_pages(-1)

    def _send_json(self, document: object, status: int = 200) -> None:
        self._send(JSON, json.dumps(document).encode(), status)

    def _send(self, kind: str, body: bytes, status: int = 200) -> None:
        self.begin(status, {"Content-Type": kind, "Content-Length": str(len(body))})
        self.wfile.write(body)


def _matched(pattern: re.Pattern[str], route: str) -> tuple[str, ...]:
    if found := pattern.fullmatch(route):
        return found.groups()
    raise Mistake("", N_("There is no such route."), status=404)


def _number(parameters: Mapping[str, str], name: str) -> int:
    if not re.fullmatch(r"\d{1,12}", text := parameters.get(name, ""), re.ASCII):
        raise Mistake(name, Phrase(N_("{name} must be a number."), name=name))
    return int(text)


def _joined(payloads: list[bytes]) -> bytes:
    block = bytearray()
    for payload in payloads:
        block += len(payload).to_bytes(4, "little") + payload
        if len(block) > MAX_SEGMENT_BYTES:
            break
    return bytes(block)
