"""Serves a store on 127.0.0.1, read-only.

GET /?page=N&lang=CODE           the list of tests
GET /files/WORKLOAD/TIME/NAME    a file of a test, as in Maelstrom; all but the stage are plain text
GET /static/NAME                 the list's styles
"""

import re
from contextlib import suppress
from http.server import ThreadingHTTPServer
from pathlib import Path
from shutil import copyfileobj
from threading import Lock
from urllib.parse import parse_qsl, unquote

from simulator.programs.command import ProgramError
from simulator.programs.live.http_server import HTML, LocalHandler
from simulator.programs.replay import replay
from simulator.programs.store import HISTORY_TEXT, JEPSEN_LOG, LOGS, PAGE, RUN, load
from simulator.programs.store_browser.listing import FILES, file_within
from simulator.programs.store_browser.page import ASSETS, list_page
from simulator.python_api.errors import DistvizError
from simulator.rendering import static_files
from simulator.reports.language import ENGLISH, LANGUAGES, override
from simulator.reports.language import gettext as _
from simulator.scenarios.mistake import Mistake

LOOPBACK = re.compile(r"(127\.0\.0\.1|localhost|\[::1\])(:\d+)?", re.ASCII | re.IGNORECASE)
"""The host's name keeps out DNS rebinding. A forwarded port may have any number."""
FILE = re.compile(rf"/files/([^/]+(?:/[^/]+)?)/({'|'.join(map(re.escape, (*FILES, HISTORY_TEXT, JEPSEN_LOG)))}|{LOGS}/[^/]+\.log)")
"""Only the names that a test has, because --store may name a folder with other files."""
TEXT = "text/plain; charset=utf-8"
POLICY = "default-src 'none'; script-src 'self' 'unsafe-inline' blob:; style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:"


class StoreServer(ThreadingHTTPServer):
    """Raises OSError if the port cannot be used."""

    request_queue_size = 64

    def __init__(self, store: Path, port: int) -> None:
        super().__init__(("127.0.0.1", port), _Handler)
        self.store, self.replaying = store.resolve(), Lock()


class _Handler(LocalHandler):
    server: StoreServer

    def do_GET(self) -> None:
        path, _mark, query = self.path.partition("?")
        parameters, asset = dict(parse_qsl(query)), path.removeprefix("/static/")
        with override(self._language(parameters.get("lang", ""))):
            if not LOOPBACK.fullmatch(self.headers.get("Host", "")):
                self._send(403, TEXT, _("Open the URL that distviz maelstrom printed."))
            elif path == "/":
                page = parameters.get("page", "")[:9]
                self._send(200, HTML, list_page(self.server.store, int(page) if page.isdecimal() else 1))
            elif asset in ASSETS:
                self._send(200, ASSETS[asset], static_files.read(f"distviz/{asset}"))
            elif found := FILE.fullmatch(unquote(path, errors="surrogateescape")):
                self._send_file(*found.groups())
            else:
                self._send(404, TEXT, _("There is no such route."))

    do_HEAD = do_GET

    def _language(self, requested: str) -> str:
        accepted = [tag.strip().lower()[:2] for tag in self.headers.get("Accept-Language", "").split(",")]
        return next((code for prefix in (requested[:2], *accepted) for code in LANGUAGES if code[:2] == prefix), ENGLISH)

    def _send_file(self, folder: str, name: str) -> None:
        file, stream = file_within(self.server.store, f"{folder}/{name}"), None
        with suppress(OSError):
            stream = file.open("rb") if file else None
        if stream:
            with stream:
                self._begin(200, HTML if name == PAGE else TEXT)
                if self.command == "GET":
                    copyfileobj(stream, self.wfile)
        elif name == PAGE and (run := file_within(self.server.store, f"{folder}/{RUN}")):
            self._send_replay(run)
        else:
            self._send(404, TEXT, _("This file is not in the store, or cannot be read."))

    def _send_replay(self, run: Path) -> None:
        """The stage of a test whose page was not written. A replay reads the recording and runs no program."""
        try:
            with self.server.replaying:
                html = replay(load(run), with_trace=True).html()
        except (ProgramError, DistvizError, Mistake) as error:
            self._send(422, TEXT, str(error))
        else:
            self._send(200, HTML, html)

    def _send(self, status: int, kind: str, text: str) -> None:
        self._begin(status, kind)
        if self.command == "GET":
            self.wfile.write(text.encode(errors="replace"))

    def _begin(self, status: int, kind: str) -> None:
        """Without a length, because the log of a running test grows. The body ends with the connection."""
        self.begin(status, {"Content-Type": kind, "Content-Security-Policy": POLICY})
