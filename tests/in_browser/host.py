"""The file server of the interactive site. It can replace Pyodide with the native engine, for tests whose subject is a page.

Pyodide takes seconds to start on every page. The replacement keeps the names of the engine's files and the worker's protocol,
so all of the page's own code runs. Its worker relays each message to this process.
"""

import gzip
import json
from base64 import b64encode
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from hashlib import sha256
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Lock, Thread

from simulator.browser_engine.editor.entry import Editor
from simulator.browser_engine.entry import Connection
from simulator.browser_engine.runtime.bundle import MANIFEST

MAX_STEPS = 250
"""For one response. A step gives one segment of a run, and a page that gets them one at a time renders after each."""

RELAY = """
const url = `${self.origin}/lab/relay/${crypto.randomUUID()}`, inbox = [];
let isRelaying = false;
async function relay() {
  isRelaying = true;
  for (let isBusy = true; isBusy || inbox.length; ) {
    const response = await (await fetch(url, { method: "POST", body: JSON.stringify(inbox.splice(0)) })).json();
    for (const [text, encoded] of response.replies) {
      const bytes = encoded === null ? null : Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0));
      postMessage({ is: "message", text, bytes });
    }
    isBusy = response.is_busy;
  }
  isRelaying = false;
}
onmessage = ({ data }) => {
  if (data.do === "start") postMessage({ is: "ready" });
  if (data.do !== "receive") return;
  inbox.push(data.text);
  if (!isRelaying) relay().catch((error) => postMessage({ is: "failed", detail: String(error) }));
};
"""


@contextmanager
def hosted(site_folder: Path) -> Iterator["Host"]:
    """A running server with the site in a subfolder."""
    with Host(site_folder) as host:
        Thread(target=host.serve_forever, daemon=True).start()
        try:
            yield host
        finally:
            host.shutdown()


class Host(ThreadingHTTPServer):
    request_queue_size = 64  # a browser opens more connections at once than the default of 5

    def __init__(self, site_folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), partial(_Handler, directory=str(site_folder.parent)))
        self.url = f"http://127.0.0.1:{self.server_port}/{site_folder.name}/"
        self.replaced: dict[str, bytes] = {}
        self._folder = site_folder
        self._engines: dict[str, _NativeEngine] = {}
        self._lock = Lock()  # the engine is not written for threads

    @contextmanager
    def native_engine(self) -> Iterator[None]:
        """Pages that load in this block get the native engine."""
        files = _replace_engine((self._folder / "engine" / MANIFEST).read_bytes())
        self.replaced = {f"/{self._folder.name}/engine/{name}": content for name, content in files.items()}
        try:
            yield
        finally:
            self.replaced = {}
            with self._lock:
                self._engines.clear()

    def relay(self, worker: str, texts: list[str]) -> dict:
        with self._lock:
            if worker not in self._engines:
                self._engines[worker] = _NativeEngine()
            return self._engines[worker].advance(texts)


class _NativeEngine:
    """Does what the entry modules do. They keep their state in globals, and a test may have several workers."""

    def __init__(self) -> None:
        self._replies: list[tuple[str, str | None]] = []
        self._connection = Connection(self._post)
        self._editor = Editor(self._post)

    def advance(self, texts: list[str]) -> dict:
        self._replies = []
        for text in texts:
            message = json.loads(text)
            if "editor" in message:
                self._editor.receive(message["editor"], message.get("language", "en"))
            else:
                self._connection.receive(text)
        is_running = all(self._connection.step() for _step in range(MAX_STEPS))
        is_busy = self._editor.step() or is_running
        return {"replies": self._replies, "is_busy": is_busy}

    def _post(self, text: str, content: bytes | None) -> None:
        self._replies.append((text, None if content is None else b64encode(content).decode()))


class _Handler(SimpleHTTPRequestHandler):
    server: Host
    protocol_version = "HTTP/1.1"  # a page has over a hundred modules, and each would otherwise cost a connection and a thread
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with suppress(ConnectionError):  # a page was closed
            super().handle()

    def do_GET(self) -> None:
        if content := self.server.replaced.get(self.path):
            self._respond(content)
        else:
            super().do_GET()

    def do_POST(self) -> None:
        texts = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self._respond(json.dumps(self.server.relay(self.path, texts)).encode())

    def end_headers(self) -> None:
        if "/static/" in getattr(self, "path", ""):
            self.send_header("Cache-Control", "max-age=600")
        super().end_headers()

    def log_message(self, *_arguments: object) -> None:
        pass

    def _respond(self, content: bytes) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)


def _replace_engine(manifest_text: bytes) -> dict[str, bytes]:
    """The engine's files with the relay as their worker. Each other file holds only its name."""
    manifest, files = json.loads(manifest_text), {}
    for name, facts in manifest["files"].items():
        content = (RELAY if name == manifest["worker"] else name).encode()
        files[name] = gzip.compress(content)
        facts.update(unpacked_size=len(content), unpacked_sha256=sha256(content).hexdigest())
        facts.update(size=len(files[name]), sha256=sha256(files[name]).hexdigest())
    return files | {MANIFEST: json.dumps(manifest).encode()}
