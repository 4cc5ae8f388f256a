"""Serves lessons as a static site, for browser tests and benchmarks."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from simulator.web.course.site import Site


@contextmanager
def exported(root: Path, chapters: Sequence[str]) -> Iterator[str]:
    """The URL of an export of these lessons in a subfolder of a plain file server."""
    Site(root / "course", lessons=chapters).write([], [], lambda _done, _total: None)
    with served(root) as url:
        yield f"{url}course/"


@contextmanager
def served(root: Path) -> Iterator[str]:
    """The URL of a plain file server for `root`."""
    with _Server(("127.0.0.1", 0), partial(_QuietHandler, directory=str(root))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


class _Server(ThreadingHTTPServer):
    request_queue_size = 64  # a browser opens more connections at once than the default of 5


class _QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_arguments: object) -> None:
        pass
