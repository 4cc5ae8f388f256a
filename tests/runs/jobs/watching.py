"""Requests and measurements for tests of a running product under its limits."""

import json
import os
import socket
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path
from threading import Event, Thread
from urllib.error import HTTPError

from tests.stack import Visitor, alive, children, family, peak_mb, wait_until

WEB_MB = 400
FINAL = ("done", "failed", "budget", "cancelled")
SMALL = {"format": "distviz-scenario/1", "system": "paxos", "title": "Small", "duration_s": 1}
_seeds = count(1)


def response(request, *arguments):
    """(status, body) of one of a Visitor's requests."""
    try:
        return 200, request(*arguments)
    except HTTPError as error:
        with error:
            body = error.read()
        return error.code, json.loads(body) if body.startswith(b"{") else body


def responds(stack):
    """A visitor, if the web server serves the home page."""
    with suppress(OSError):
        return Visitor(stack)


def ended(visitor, path):
    """The run, hunt or experiment at `path`, once it has ended."""
    return wait_until(lambda: (found := visitor.json(path))["state"] in FINAL and found, what=f"the end of {path}", every_s=0.1)


def small_run_finishes(visitor):
    """Whether a small run with a fresh seed finishes."""
    run = visitor.post("/api/runs/", {"document": SMALL, "seed": next(_seeds)})
    return ended(visitor, f"/api/runs/{run['id']}/")["state"] == "done"


def cpu_s(pid):
    """The CPU time of a process so far; 0 if it has ended."""
    ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13] if alive(pid) else ()
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


@contextmanager
def impatient(visitor, path):
    """Send a GET, and disconnect at the end of the block."""
    cookies = "; ".join(f"{cookie.name}={cookie.value}" for cookie in visitor.cookies)
    with socket.create_connection(("127.0.0.1", visitor.stack.port)) as wire:
        wire.sendall(f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nCookie: {cookies}\r\n\r\n".encode())
        yield wire


class Peaks:
    """Peak resident memory of the web server and of the largest other process, from the kernel. Jobs are sampled while they run."""

    def __init__(self, stack):
        self._web, self._worker = stack.pids()["web"], stack.pids()["worker"]
        self.jobs_mb = 0.0
        self._over = Event()
        self._thread = Thread(target=self._sample, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_error):
        self._over.set()
        self._thread.join()

    @property
    def web_mb(self):
        return peak_mb(self._web)

    def _sample(self):
        while not self._over.wait(0.2):
            for pid in children(self._web) | family(self._worker):
                with suppress(OSError, IndexError):  # the process has exited
                    self.jobs_mb = max(self.jobs_mb, peak_mb(pid))
