"""One real run of a cell: the proxy, its servers, the cell's actions, and a client that records every request."""

import random
import socket
import tempfile
import time
from collections.abc import Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import NamedTuple

from tests.validation.rig.backend import Backend
from tests.validation.rig.loop import Loop, read_head
from tests.validation.rig.programs import RigError, check_alive, running, wait_for_port
from tests.validation.rig.proxy import ARGUMENTS, Client, percentile
from tests.validation.setups import Errors, Request, Server
from tests.validation.stress.cases import SERVERS, WORKERS, Table
from tests.validation.stress.trial import Action, Record, Trial, draw_requests

PLAIN_ACTIONS = ("crash", "restart", "pause", "resume", "unreachable", "reachable")


class Observed(NamedTuple):
    """late_p99_ms: how long after their planned time the client sent its requests."""

    records: list[Record]
    late_p99_ms: float


class RecordingClient(Client):
    """Keeps the outcome of every request, including failed and open ones."""

    def __init__(self, loop: Loop, port: int, start: float) -> None:
        super().__init__(loop, port, start)
        self.records: dict[Request, Record] = {}

    def send(self, request: Request) -> None:
        self.records[request] = Record(request.at_s)
        super().send(request)

    def _receive(self, request: Request, sock: socket.socket) -> None:
        is_ok = read_head(sock)[9:12] == b"200"
        self.records[request] = Record(request.at_s, time.monotonic() - self.start, is_ok)
        self.loop.close(sock)


def run_cell(table: Table, row: str, trial: Trial, seed: int, port: int) -> Observed:
    """Runs until the trial's duration is over, and does not wait for the open requests."""
    loop = Loop()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="distviz-validate-")))
        stack.callback(loop.shut_down)
        backends = [Backend(loop, number, Server(workers=WORKERS), port + 1 + number) for number in range(SERVERS)]
        for backend in backends:
            stack.callback(backend.close)
        (folder / table.config_name).write_text(table.write_config(row, port))
        process = stack.enter_context(running(table.proxy, ARGUMENTS[table.proxy], folder))
        wait_for_port(process, folder, port)
        client = RecordingClient(loop, port, time.monotonic() + 2 + random.random())  # at any phase of the health checks
        for request in draw_requests(trial, seed):
            loop.at(client.start + request.at_s, partial(client.send, request))
        for action in trial.actions:
            loop.at(client.start + action.at_s, partial(apply_action, action, backends))
        loop.run(lambda: time.monotonic() > client.start + trial.duration_s)
        check_alive(process, folder)
    return Observed(list(client.records.values()), round(percentile(client.late_ms, 0.99), 1))


def apply_action(action: Action, backends: Sequence[Backend]) -> None:
    if action.kind == "rate":  # already part of the arrivals
        return
    backend, params = backends[action.server], action.params
    if action.kind in PLAIN_ACTIONS:
        getattr(backend, action.kind)()
    elif action.kind == "slow":
        backend.slow(params["factor"])
    elif action.kind == "errors":
        backend.fail(Errors(action.at_s, action.server, params["share"], params.get("status", 500), params.get("when", "at_once")))
    else:
        raise RigError(f"The rig has no action {action.kind}.")
