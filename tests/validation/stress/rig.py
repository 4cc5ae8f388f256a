"""One real run of a cell: the proxy, its servers, the cell's actions, and a client that records every request."""

import random
import re
import socket
import tempfile
import time
from collections.abc import Sequence
from contextlib import AbstractContextManager, ExitStack, nullcontext
from functools import partial
from pathlib import Path
from typing import NamedTuple

from tests.validation.rig.backend import Backend
from tests.validation.rig.loop import Loop, read_head
from tests.validation.rig.programs import RigError, check_alive, running, wait_for_port
from tests.validation.rig.proxy import ARGUMENTS, Client, percentile, wait_for_routes
from tests.validation.setups import Errors, Request, Server
from tests.validation.stress.cases import SERVERS, WORKERS, Table
from tests.validation.stress.trial import Action, Record, Trial, draw_requests

PLAIN_ACTIONS = ("crash", "restart", "pause", "resume", "unreachable", "reachable")
SET_COOKIE = re.compile(rb"\r\nset-cookie: ([^;\r]+)", re.IGNORECASE)
NO_LOCK = nullcontext()


class Deployment(NamedTuple):
    """A proxy with its command line and file. It listens on `port`, and its servers on the following ports."""

    proxy: str
    arguments: list[str]
    config_name: str
    config: str
    port: int
    servers: Sequence[Server]


class Observed(NamedTuple):
    """late_p99_ms: how long after their planned time the client sent its requests. log: the proxy's access log, if it writes one."""

    records: list[Record]
    late_p99_ms: float
    log: bytes = b""


class RecordingClient(Client):
    """Keeps the outcome of every request, including failed and open ones. Each address returns the last cookie that it got."""

    def __init__(self, loop: Loop, port: int, start: float) -> None:
        super().__init__(loop, port, start)
        self.records: dict[Request, Record] = {}

    def send(self, request: Request) -> None:
        self.records[request] = Record(request.at_s)
        super().send(request)

    def _receive(self, request: Request, sock: socket.socket) -> None:
        head = read_head(sock)
        self.records[request] = Record(request.at_s, time.monotonic() - self.start, is_ok=head[9:12] == b"200")
        if cookie := SET_COOKIE.search(head):
            self.cookies[request.client] = cookie[1].decode()
        self.loop.close(sock)


def run_cell(table: Table, row: str, trial: Trial, seed: int, port: int) -> Observed:
    servers = [Server(workers=WORKERS)] * SERVERS
    deployment = Deployment(table.proxy, ARGUMENTS[table.proxy], table.config_name, table.write_config(row, port), port, servers)
    return run_trial(deployment, trial, draw_requests(trial, seed), 2 + random.random())  # at any phase of the health checks


def run_trial(
    deployment: Deployment, trial: Trial, requests: Sequence[Request], lead_s: float, start_lock: AbstractContextManager = NO_LOCK
) -> Observed:
    """Runs until the trial's duration is over, and does not wait for the open requests.

    lead_s: from the start of the proxy to that of the trial. start_lock: is held while the proxy starts.
    """
    loop, port = Loop(), deployment.port
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="distviz-validate-")))
        stack.callback(loop.shut_down)
        backends = [Backend(loop, number, server, port + 1 + number) for number, server in enumerate(deployment.servers)]
        for backend in backends:
            stack.callback(backend.close)
        (folder / deployment.config_name).write_text(deployment.config)
        log = stack.enter_context((folder / "access.log").open("ab"))
        with start_lock:
            process = stack.enter_context(running(deployment.proxy, deployment.arguments, folder, stdout=log))
            wait_for_port(process, folder, port)
            if deployment.proxy == "traefik":
                wait_for_routes(loop, port)
        client = RecordingClient(loop, port, time.monotonic() + lead_s)
        probed: list[int] = []  # the size of the log before the first request
        loop.at(client.start - 0.1, lambda: probed.append((folder / "access.log").stat().st_size))
        for request in requests:
            loop.at(client.start + request.at_s, partial(client.send, request))
        for action in trial.actions:
            loop.at(client.start + action.at_s, partial(apply_action, action, backends))
        loop.run(lambda: time.monotonic() > client.start + trial.duration_s)
        check_alive(process, folder)
        written = (folder / "access.log").read_bytes()[probed[0] :]
    return Observed(list(client.records.values()), round(percentile(client.late_ms, 0.99), 1), written)


def apply_action(action: Action, backends: Sequence[Backend]) -> None:
    if action.kind == "rate":  # already part of the arrivals
        return
    params = action.params
    for backend in backends if action.server is None else [backends[action.server]]:
        if action.kind in PLAIN_ACTIONS:
            getattr(backend, action.kind)()
        elif action.kind == "slow":
            backend.slow(params["factor"])
        elif action.kind == "errors":
            backend.fail(Errors(action.at_s, backend.number, params["share"], params.get("status", 500), params.get("when", "at_once")))
        else:
            raise RigError(f"The rig has no action {action.kind}.")
