"""One run: the client sends a case's requests through the real proxy to the mock servers."""

import random
import subprocess
import tempfile
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack, nullcontext
from functools import partial
from pathlib import Path
from time import monotonic
from typing import NamedTuple

from tests.validation.patches.cases import NOT_IDEMPOTENT, Case, Fault, Request, draw_requests
from tests.validation.patches.client import Client, Exchange
from tests.validation.patches.criteria import Counts
from tests.validation.patches.deployment import list_arguments, move_ports, reserve_ports, write_files
from tests.validation.patches.servers import Server
from tests.validation.patches.setups import PLACEHOLDERS, Setup
from tests.validation.rig.loop import Loop
from tests.validation.rig.programs import START_S, RigError, check_alive, running
from tests.validation.rig.proxy import percentile

LEAD_S, PHASES_S = 1, 5
"""The requests begin at a random time after the proxy's start, so that a fault meets different phases of the health checks."""
GRACE_S = 20
"""How much longer than its work a stream, an upload or an export may take."""
NO_LOCK = nullcontext()


class Observed(NamedTuple):
    """lag_ms: the p99 of how late the client sent its requests. failures: their number by method, path and status."""

    counts: Counts
    lag_ms: float
    failures: Counter[str]
    log: str


def run_case(setup: Setup, files: Mapping[str, str], case: Case, seed: str, start_lock: AbstractContextManager = NO_LOCK) -> Observed:
    """start_lock: held while the proxy starts, because many starts at once would delay the runs beside them."""
    loop, executions = Loop(), Counter()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="distviz-validate-")))
        folder.chmod(0o755)  # the workers of a proxy that root starts run as another user
        log = folder / "access.log"
        with start_lock:
            requests = draw_requests(setup, case, seed)
            port = stack.enter_context(reserve_ports())
            stack.callback(loop.shut_down)
            servers = [Server(loop, setup, port + number - PLACEHOLDERS[0], executions) for number in setup.servers]
            for server in servers:
                stack.callback(server.close)
            write_files({path: move_ports(text, PLACEHOLDERS[0], port) for path, text in files.items()}, folder)
            process = stack.enter_context(running(setup.proxy, list_arguments(setup), folder, stack.enter_context(log.open("ab"))))
            _wait_for_routes(Client(loop, port, setup.host), setup, process, folder)
        _wait(loop, LEAD_S + PHASES_S * random.Random(f"{seed}/lead").random())
        client, logged_before = Client(loop, port, setup.host), log.stat().st_size
        exchanges = _send_all(client, setup, case, requests, servers)
        _wait(loop, 0.3)  # the proxy logs a request after it has responded
        check_alive(process, folder)
        written = move_ports(log.read_bytes()[logged_before:].decode(), port, PLACEHOLDERS[0])
    lag_ms = round(1000 * percentile(client.lags_s or [0], 0.99), 1)
    return Observed(count_outcomes(exchanges, executions, setup.late_s), lag_ms, _list_failures(exchanges), written)


def count_outcomes(exchanges: Sequence[Exchange], executions: Mapping[int, int], late_s: float) -> Counts:
    """A request without a response counts as failed. Those to a broken URL fail by design, and count only if they are repeated POSTs."""
    usual = [exchange for exchange in exchanges if exchange.request.kind == "usual"]
    long = [exchange for exchange in exchanges if exchange.request.kind not in ("usual", "broken")]
    bad = [exchange for exchange in usual if not exchange.is_ok or exchange.latency_s > late_s]
    return Counts(
        requests=len(usual),
        bad_requests=len(bad),
        posts=sum(map(_is_post, usual)),
        bad_posts=sum(map(_is_post, bad)),
        long=len(long),
        unfinished=sum(not exchange.is_ok for exchange in long),
        repeated_posts=sum(executions.get(exchange.number, 0) > 1 for exchange in exchanges if _is_post(exchange)),
    )


def _is_post(exchange: Exchange) -> bool:
    return exchange.request.method in NOT_IDEMPOTENT


def _list_failures(exchanges: Sequence[Exchange]) -> Counter[str]:
    failed = (exchange for exchange in exchanges if not exchange.is_ok and exchange.request.kind != "broken")
    return Counter(f"{exchange.request.method} {exchange.request.path} (status {exchange.status})" for exchange in failed)


def _wait(loop: Loop, duration_s: float) -> None:
    """The servers go on responding meanwhile."""
    end = monotonic() + duration_s
    loop.at(end, partial(loop.at, end + 0.001, lambda: None))  # the loop looks at its condition only after it has slept
    loop.run(lambda: monotonic() >= end)


def _wait_for_routes(client: Client, setup: Setup, process: subprocess.Popen, folder: Path) -> None:
    """Traefik listens before it has loaded its dynamic file, and responds with 404 until then."""
    request = Request(0, "usual", setup.mix[0].method, setup.mix[0].path, 0)
    deadline = monotonic() + START_S
    while monotonic() < deadline:
        check_alive(process, folder)
        client.send(probe := Exchange(-1, request, monotonic()))
        _wait(client.loop, 0.03)
        client.loop.run(lambda: not client.open_requests or monotonic() > deadline)
        if probe.status not in (0, 404):
            return
    raise RigError(f"{setup.name} did not serve {request.path} within {START_S} s; its last status was {probe.status}.")


def _send_all(client: Client, setup: Setup, case: Case, requests: Sequence[Request], servers: Sequence[Server]) -> list[Exchange]:
    """Returns when every request has ended or is overdue."""
    loop, start = client.loop, monotonic()
    exchanges = [Exchange(number, request, start + request.at_s) for number, request in enumerate(requests)]
    for exchange in exchanges:
        loop.at(exchange.due, partial(client.send, exchange))
    if case.fault:
        _schedule_fault(loop, case.fault, servers, start)
    long_ends_s = [request.at_s + request.work_s + GRACE_S for request in requests if request.kind != "usual"]
    deadline = start + max([case.duration_s + setup.late_s, *long_ends_s])
    loop.at(deadline, lambda: None)
    loop.run(lambda: (len(client.lags_s) == len(exchanges) and not client.open_requests) or monotonic() >= deadline)
    return exchanges


def _schedule_fault(loop: Loop, fault: Fault, servers: Sequence[Server], start: float) -> None:
    for number, server in enumerate(servers if fault.next_after_s else servers[:1]):
        begin = start + fault.at_s + number * (fault.next_after_s or 0)
        loop.at(begin, partial(server.begin_fault, fault.kind))
        loop.at(begin + fault.duration_s, server.end_fault)
