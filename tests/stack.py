"""The whole product in a folder of its own, on a free port, for tests that need it alive."""

import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.cookiejar import CookieJar
from pathlib import Path
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, Request, build_opener

from distviz.house import free_port

ROOT = Path(__file__).resolve().parent.parent
START_S = 90
"""Until the first page."""
STOP_S = 30
"""Longer than the supervisor waits for its children before it kills them."""
WAIT_S = 90
"""For a state or a response. Not less than a start: many tests wait for a new worker process, or for the run that it takes over."""
UPLOAD_S = 900
"""For a streamed upload: the server reads two large logs at a time, and a test queues ten of the largest."""
COMPILE_S = 300
"""For long work, which may need a kernel to be compiled first, on a core that may be shared."""


def wait_until(true: Callable, seconds: float = WAIT_S, what: str = "", every_s: float = 0.02):
    """The first truthy answer of `true()`, asked every so often; AssertionError after `seconds`."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        answer = true()
        if answer:
            return answer
        time.sleep(every_s)
    raise AssertionError(f"{what or true} did not come true within {seconds} s")


def wait_for_server(port: int, process: subprocess.Popen) -> None:
    """Wait until `process` listens; AssertionError where it ended."""
    def listens() -> bool:
        assert process.poll() is None, f"it ended with {process.returncode}"
        with socket.socket() as wire:
            return wire.connect_ex(("127.0.0.1", port)) == 0

    wait_until(listens, what=f"a server on port {port}")


def procfs() -> Path:
    """/proc. Where there is none, as on macOS, the test that inspects processes is skipped."""
    if sys.platform != "linux":
        import pytest  # the benchmarks use this module too

        pytest.skip("reads /proc")
    return Path("/proc")


def alive(pid: int) -> bool:
    """Whether the process is there and not a zombie."""
    try:
        return (procfs() / f"{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


def command_of(pid: int) -> str:
    """What the process was started with; "" where it has ended."""
    try:
        return (procfs() / f"{pid}/cmdline").read_text().replace("\0", " ")
    except OSError:
        return ""


def resident_mb(pid: int) -> float:
    """The memory of a process."""
    status = (procfs() / f"{pid}/status").read_text()
    return int(status.split("VmRSS:")[1].split()[0]) / 1024


def peak_mb(pid: int) -> float:
    """The most memory that a process had since `forget_peak`."""
    return int((procfs() / f"{pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024


def forget_peak(pid: int) -> None:
    """Count the most memory of a process from now on."""
    (procfs() / f"{pid}/clear_refs").write_text("5")


def _parents() -> dict[int, int]:
    parents = {}
    for entry in procfs().iterdir():
        if entry.name.isdigit():
            try:
                fields = (entry / "stat").read_text().rpartition(")")[2].split()
            except OSError:
                continue  # it ended meanwhile
            parents[int(entry.name)] = int(fields[1])
    return parents


def children(pid: int) -> set[int]:
    """The children of `pid`, now."""
    return {child for child, parent in _parents().items() if parent == pid}


def family(pid: int) -> set[int]:
    """`pid` and all that descend from it, now."""
    parents, found = _parents(), {pid}
    while grown := {child for child, parent in parents.items() if parent in found} - found:
        found |= grown
    return found


class Stack:
    """`make run` without make: the supervisor and all its children."""

    def __init__(self, var: Path, **environment: str):
        self.var = var
        self.port = free_port()
        self.environment = {name: value for name, value in os.environ.items() if name not in (
            "SECRET_KEY", "REDIS_URL", "DATABASE_URL", "DJANGO_SETTINGS_MODULE", "MAKELEVEL")} | {
            "DISTVIZ_VAR": str(var), "DISTVIZ_OPEN": "1", "PORT": str(self.port), "DISTVIZ_LEASE_S": "5",
            "DISTVIZ_ON_DEMAND": "1", "DISTVIZ_SINGLE_USER": "0"} | environment  # each client of a test is a separate person
        self.lines: list[str] = []  # what it said since its last start
        self.past: list[str] = []  # and before
        self.started_s = 0.0
        self.process: subprocess.Popen | None = None
        self.command, self.folder = [sys.executable, "-m", "distviz.supervisor"], ROOT

    @property
    def url(self) -> str:
        """http://127.0.0.1:port, without a slash at the end."""
        return f"http://127.0.0.1:{self.port}"

    def start(self) -> "Stack":
        """Start it and wait for the end of its greeting, which has the address and any new password."""
        began = time.monotonic()
        self.past += self.lines
        self.lines.clear()
        self.process = subprocess.Popen(self.command, cwd=self.folder, env=self.environment,
                                        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        threading.Thread(target=self._read, daemon=True).start()
        try:
            wait_until(lambda: self.said("press Ctrl-C") or self.process.poll() is not None, START_S, "the first page")
            assert self.process.poll() is None, "the supervisor ended:\n" + "\n".join(self.lines)
        except AssertionError:
            self.process.kill()
            raise
        self.started_s = time.monotonic() - began
        return self

    def runs(self) -> bool:
        """Whether its supervisor is there."""
        return self.process is not None and self.process.poll() is None

    def stop(self) -> float:
        """Ctrl-C; how many seconds it took until the supervisor was gone."""
        began = time.monotonic()
        if self.runs():
            self.process.send_signal(signal.SIGINT)
            self.process.wait(STOP_S)
        return time.monotonic() - began

    def redis_url(self) -> str:
        """The address of its Valkey, password included."""
        told = (procfs() / f"{self.pids()['web']}/environ").read_bytes().split(b"\0")
        return next(line.decode().partition("=")[2] for line in told if line.startswith(b"REDIS_URL="))

    def said(self, words: str) -> bool:
        """Whether a line of its output holds `words`."""
        return any(words in line for line in self.lines)

    def pids(self) -> dict[str, int]:
        """Process ids by name, as the supervisor noted them."""
        return json.loads((self.var / "pids.json").read_text())

    def pool(self) -> list[int]:
        """The worker's pool children."""
        worker = self.pids()["worker"]
        return sorted(children(worker)) if worker else []

    def jobs(self) -> list[int]:
        """The job processes of the pool children."""
        return sorted(pid for parent in self.pool() for pid in children(parent))

    def _read(self) -> None:
        with self.process.stdout as output:
            for line in output:
                self.lines.append(line.rstrip("\n"))


@dataclass
class Uvicorn:
    """Another web server for the same product, in place of Daphne."""

    port: int
    pid: int

    @property
    def url(self) -> str:
        """http://127.0.0.1:port, without a slash at the end."""
        return f"http://127.0.0.1:{self.port}"


@contextmanager
def uvicorn(stack: Stack) -> Iterator[Uvicorn]:
    """uvicorn beside a running Stack."""
    port = free_port()
    command = [sys.executable, "-m", "uvicorn", "--port", str(port), "--log-level", "warning", "--lifespan", "off",
               "--ws-per-message-deflate", "false", "distviz.asgi:application"]
    environment = stack.environment | {"REDIS_URL": stack.redis_url()}
    process = subprocess.Popen(command, cwd=ROOT, env=environment)
    try:
        wait_for_server(port, process)
        yield Uvicorn(port, process.pid)
    finally:
        process.terminate()
        process.wait(STOP_S)


class Visitor:
    """A person with a browser's cookies, without a browser."""

    def __init__(self, stack: Stack | Uvicorn):
        self.stack = stack
        self.cookies = CookieJar()
        self._opener = build_opener(HTTPCookieProcessor(self.cookies))
        self.get("/")

    def get(self, path: str) -> bytes:
        """The body at `path`; HTTPError for an error status."""
        with self._opener.open(self.stack.url + path, timeout=WAIT_S) as answer:
            return answer.read()

    def json(self, path: str):
        """The JSON at `path`."""
        return json.loads(self.get(path))

    def post(self, path: str, body: dict):
        """Post JSON; the JSON that comes back."""
        return json.loads(self.send(path, json.dumps(body).encode(), "application/json"))

    def send(self, path: str, body, media: str, method: str = "POST", **headers: str) -> bytes:
        """Post `body`, bytes or an iterable of them; the body that comes back."""
        token = next(cookie.value for cookie in self.cookies if cookie.name == "csrftoken")
        request = Request(self.stack.url + path, body, {"Content-Type": media, "X-CSRFToken": token} | headers, method=method)
        with self._opener.open(request, timeout=WAIT_S if isinstance(body, bytes) else UPLOAD_S) as answer:
            return answer.read()

    def become_administrator(self) -> "Visitor":
        """Sign in with the password that the product told when it was new."""
        told, = [line for line in [*self.stack.past, *self.stack.lines] if "with the password" in line]
        password = told.split("with the password ")[1].split()[0]
        self.send("/accounts/login/", urlencode({"username": "admin", "password": password}).encode(), "application/x-www-form-urlencoded")
        return self
