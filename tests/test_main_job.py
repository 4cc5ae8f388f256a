"""The main job on the real stack, without a browser: Daphne, the broker and a Celery worker."""

import asyncio
import csv
import json
from collections import Counter
from statistics import fmean
from urllib.parse import urlencode

import pytest

from simulator.engine.clock import MS, S
from simulator.stage import codec
from simulator.web.socket.frames import HEAD
from tests.bench.sockets import Client
from tests.runs.jobs.watching import ended
from tests.stack import COMPILE_S, Visitor

KEY = "main-job"
SCENARIO = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Four busy servers",
    "duration_s": 6,
    "config": {
        "arrivals": {"law": "poisson", "rate_per_s": 300},
        "service": {"law": "exponential", "mean_ms": 10},
        "servers": [{"count": 4}],
    },
}
CRASH = {"kind": "crash", "target": "server-1"}
CRASH_NS = 3 * S
TEXT, BINARY, CLOSE, PING, PONG = 1, 2, 8, 9, 10
"""WebSocket opcodes."""


def test_a_scenario_is_saved_streamed_branched_exported_and_compared(stack):
    user = Visitor(stack).become_administrator()

    add_scenario_in_admin(user)
    assert SCENARIO["title"] in user.get(f"/admin/runs/scenario/?q={KEY}").decode()

    run = user.post("/api/runs/", {"scenario": KEY})
    segments = call_over_socket(user, run, stream_segments)
    assert [segment["number"] for segment in segments] == list(range(wait_for_run(user, run)["segments"]))
    assert list_state_changes(segments) == []

    branch = call_over_socket(user, run, inject_crash)
    assert branch["parent"] == run["id"]
    segments = call_over_socket(user, branch, stream_segments)
    assert list_state_changes(segments)[0] == (CRASH_NS, 1, "down")

    requests = export_requests(user, branch)
    failed = [row for row in requests if row["outcome"] in ("crashed", "refused")]
    assert {row["server"] for row in failed} == {CRASH["target"]}
    assert min(int(row["done_ns"]) for row in failed) >= CRASH_NS
    check_summary(wait_for_run(user, branch)["summary"], requests)

    random, least_connections = compare_strategies(user, "random", "least_connections")
    for lane in (random, least_connections):
        assert list_arrivals(export_requests(user, lane)) == list_arrivals(requests)
    assert least_connections["summary"]["latency_ms"]["p99"] < random["summary"]["latency_ms"]["p99"]


def add_scenario_in_admin(user: Visitor) -> None:
    form = {"key": KEY, "document": json.dumps(SCENARIO), "visibility": "private"}
    user.send("/admin/runs/scenario/add/", urlencode(form).encode(), "application/x-www-form-urlencoded")


def wait_for_run(user: Visitor, run: dict) -> dict:
    run = ended(user, f"/api/runs/{run['id']}/")
    assert run["state"] == "done", run["error"]
    return run


def compare_strategies(user: Visitor, *names: str) -> list[dict]:
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in names]
    comparison = user.post("/api/comparisons/", {"scenario": KEY, "lanes": lanes})
    return [wait_for_run(user, run) for run in comparison["runs"]]


def export_requests(user: Visitor, run: dict) -> list[dict]:
    wait_for_run(user, run)
    text = user.get(f"/api/runs/{run['id']}/requests.csv").decode()
    return list(csv.DictReader(text.splitlines()))


def check_summary(summary: dict, requests: list[dict]) -> None:
    """Recount the summary from the exported requests."""
    outcomes = Counter(row["outcome"] for row in requests)
    latencies_ms = [(int(row["done_ns"]) - int(row["sent_ns"])) / MS for row in requests if row["outcome"] == "ok"]
    assert summary["sent"] == len(requests)
    assert summary["ok"] == outcomes["ok"]
    assert summary["failed"] == outcomes["crashed"] + outcomes["refused"]
    assert summary["latency_ms"]["mean"] == pytest.approx(fmean(latencies_ms))
    assert summary["latency_ms"]["max"] == pytest.approx(max(latencies_ms))


def list_arrivals(requests: list[dict]) -> list[int]:
    return sorted(int(row["sent_ns"]) for row in requests)


def list_state_changes(segments: list[dict]) -> list[tuple]:
    return [(row["at_ns"], row["server"], row["state"]) for segment in segments for row in segment["tables"]["changes"]]


def call_over_socket(user: Visitor, run: dict, exchange):
    """The result of `exchange(socket, run)` on a new WebSocket with the user's session."""
    cookies = "; ".join(f"{cookie.name}={cookie.value}" for cookie in user.cookies)
    socket = Client(user.stack.port, run["id"], cookies)

    async def call():
        await socket.connect()
        try:
            return await exchange(socket, run)
        finally:
            await socket.close()

    return asyncio.run(asyncio.wait_for(call(), COMPILE_S))


async def stream_segments(socket: Client, run: dict) -> list[dict]:
    socket.say({"do": "watch", "run": run["id"], "v": 2})
    segments = []
    while not segments or segments[-1]["until_ns"] < run["duration_ns"]:
        frame = await receive_frame(socket, BINARY)
        segments.append(codec.unpack(frame[HEAD:]))
        socket.say({"do": "ack", "run": run["id"], "number": segments[-1]["number"]})
    return segments


async def inject_crash(socket: Client, run: dict) -> dict:
    socket.say({"do": "act", "runs": [run["id"]], "at_ns": CRASH_NS, "action": CRASH})
    (branch,) = json.loads(await receive_frame(socket, TEXT))["runs"]
    return branch


async def receive_frame(socket: Client, wanted: int) -> bytes:
    """The next frame with this opcode. An error of the socket or of the run fails the test at once."""
    while True:
        opcode, body = await socket.frame()
        assert opcode != CLOSE, body
        if opcode == PING:
            socket.say({}, PONG, body)
        if opcode == TEXT:
            message = json.loads(body)
            assert not message.get("run", message).get("error"), message
        if opcode == wanted:
            return body
