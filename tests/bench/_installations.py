"""The installations that the benchmark `classroom` compares, each with sessions for its students."""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from pathlib import Path

from distviz import redis_server
from distviz.house import free_port, wait_for_port
from tests.postgres import Postgres
from tests.stack import ROOT, STOP_S, WAIT_S, Stack, family, procfs, wait_for_server, wait_until

CSRF = "c" * 32
SIGN_IN = """
import sys
from django.contrib.auth.models import User
from django.test import Client
for number in range(int(sys.stdin.read())):
    client = Client()
    client.force_login(User.objects.create(username=f"student-{User.objects.count()}"))
    print(client.cookies["sessionid"].value)
"""


@dataclass
class Installation:
    """Running processes. `sessions(count)` gives the cookies of that many new users; `log()` is what the processes have printed."""

    ports: list[int]
    web: list[int]
    workers: list[int]
    sessions: Callable[[int], list[str]]
    log: Callable[[], str]

    def request(self, path: str, cookies: str = "", body: dict | None = None, method: str = "", server: int = 0) -> tuple[int, bytes]:
        """The status and body of a response."""
        return _request(self.ports[server % len(self.ports)], path, cookies, body, method)[:2]

    def json(self, *request, **named) -> dict:
        """The JSON of a successful response."""
        status, body = self.request(*request, **named)
        assert status in (200, 201), (status, body)
        return json.loads(body)

    def web_cpu_s(self) -> list[float]:
        """The CPU time of each web server so far, with its job processes."""
        return [_cpu_s(pid) for pid in self.web]

    def worker_cpu_s(self) -> list[float]:
        """The same for each worker."""
        return [_cpu_s(pid) for pid in self.workers]


@contextmanager
def shared(postgres: bool = False, **environment: str) -> Iterator[Installation]:
    """`distviz run --shared` with its default lease, on SQLite or PostgreSQL."""
    with ExitStack() as started:
        folder = Path(started.enter_context(tempfile.TemporaryDirectory(prefix="distviz-bench-")))
        stack = Stack(folder / "var", **({"DATABASE_URL": _postgres(started)} if postgres else {}))
        del stack.environment["DISTVIZ_LEASE_S"], stack.environment["DISTVIZ_SINGLE_USER"]
        stack.environment |= environment
        stack.command = [sys.executable, "-m", "distviz", "run", "--shared"]
        started.callback(stack.start().stop)

        def sessions(count: int) -> list[str]:
            return [f"sessionid={_request(stack.port, '/')[2]['sessionid'].value}" for _student in range(count)]

        pids = stack.pids()
        yield _ready(Installation([stack.port], [pids["web"]], [pids["worker"]], sessions, lambda: "\n".join(stack.lines)))


@contextmanager
def deployed() -> Iterator[Installation]:
    """The commands of docs/operations/deploy.md: two web servers and two workers on PostgreSQL, with accounts and rate limits."""
    with ExitStack() as started:
        folder = Path(started.enter_context(tempfile.TemporaryDirectory(prefix="distviz-bench-")))
        log, broker, ports = started.enter_context((folder / "log").open("a")), free_port(), [free_port(), free_port()]
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("DISTVIZ_", "DJANGO_"))} | {
            "DATABASE_URL": _postgres(started),
            "REDIS_URL": f"redis://127.0.0.1:{broker}/0",
            "DISTVIZ_VAR": str(folder / "var"),
            "DISTVIZ_BEHIND_PROXY": "1",
            "DISTVIZ_ON_DEMAND": "1",
        }

        def start(*command: str) -> subprocess.Popen:
            process = subprocess.Popen(command, cwd=ROOT, env=environment, stdout=log, stderr=log)
            started.callback(process.wait, STOP_S)
            started.callback(process.terminate)
            return process

        def manage(*words: str, stdin: str = "") -> str:
            command = [sys.executable, "manage.py", *words]
            return subprocess.run(command, cwd=ROOT, env=environment, input=stdin, capture_output=True, text=True, check=True).stdout

        def sessions(count: int) -> list[str]:
            return [f"sessionid={key}" for key in manage("shell", "--verbosity=0", "-c", SIGN_IN, stdin=str(count)).split()]

        start(redis_server.find().path, "--port", str(broker), "--bind", "127.0.0.1", "--save", "", "--dir", str(folder))
        wait_for_port(broker)
        manage("prepare")
        programs = Path(sys.executable).parent
        web = [start(str(programs / "daphne"), "--port", str(port), "distviz.asgi:application") for port in ports]
        celery = [str(programs / "celery"), "--quiet", "--app", "distviz", "worker", "--pool", "prefork", "-O", "fair"]
        workers = [start(*celery, "--concurrency", "1", "--hostname", name) for name in ("one", "two")]
        start(sys.executable, "manage.py", "reconcile", "--every", "2")
        for port, process in zip(ports, web, strict=True):
            wait_for_server(port, process)
        yield _ready(Installation(ports, [one.pid for one in web], [one.pid for one in workers], sessions, (folder / "log").read_text))


def _postgres(started: ExitStack) -> str:
    server = Postgres().start()
    started.callback(server.remove)
    return server.url


def _ready(installation: Installation) -> Installation:
    try:
        wait_until(lambda: installation.request("/healthz")[0] == 200, what="a healthy installation", every_s=0.5)
    except AssertionError as error:
        error.add_note(installation.log())
        raise
    for server in range(len(installation.ports)):
        installation.request("/", server=server)  # the first page of a process loads the catalogue
    return installation


def _request(port: int, path: str, cookies: str = "", body: dict | None = None, method: str = "") -> tuple[int, bytes, SimpleCookie]:
    headers = {
        "Cookie": f"csrftoken={CSRF}; {cookies}",
        "X-CSRFToken": CSRF,
        "Content-Type": "application/json",
        "X-Forwarded-Proto": "https",
        "Referer": f"https://127.0.0.1:{port}/",
    }
    with closing(HTTPConnection("127.0.0.1", port, timeout=WAIT_S)) as connection:
        connection.request(method or ("POST" if body else "GET"), path, body and json.dumps(body), headers)
        response = connection.getresponse()
        return response.status, response.read(), SimpleCookie("; ".join(response.headers.get_all("Set-Cookie", ())))


def _cpu_s(pid: int) -> float:
    """The CPU time of a process and its descendants, those that have ended included."""
    ticks = 0
    for member in family(pid):
        try:
            ticks += sum(map(int, (procfs() / f"{member}/stat").read_text().rpartition(")")[2].split()[11:15]))
        except OSError:
            continue  # it has just ended
    return ticks / os.sysconf("SC_CLK_TCK")
