"""Students on real WebSockets. Each has a session of its own, and sends the messages that the stage sends."""

import asyncio
import json
import time
from dataclasses import dataclass, field
from uuid import UUID

import orjson

from tests.bench.sockets import Client

TEXT, BINARY, CLOSE, PING, PONG = 1, 2, 8, 9, 10
UNFINISHED = ("queued", "running")


@dataclass
class Lane:
    """A watched run: its latest JSON, and the segments held."""

    run: dict
    held: set[int] = field(default_factory=set)

    @property
    def has_everything(self) -> bool:
        """Whether all segments have arrived."""
        return len(self.held) == -(-self.run["duration_ns"] // self.run["window_ns"])


@dataclass
class Outcome:
    """Seconds from the action to its first frame, its last frame and its results."""

    first_s: float = 0.0
    all_s: float = 0.0
    done_s: float = 0.0
    unexplained_s: float = 0.0
    """The longest time without a frame during which no lane was reported as queued."""
    repeated: int = 0
    """Frames of segments that the student already held."""


class Student(Client):
    """One browser on the stage."""

    def __init__(self, port: int, cookies: str, origin: str = ""):
        super().__init__(port, "", cookies, origin)
        self.lanes: dict[str, Lane] = {}
        self.outcome = Outcome()
        self._branch: asyncio.Future | None = None
        self._changed = asyncio.Event()
        self._silent_since = 0.0

    async def enter(self) -> None:
        """Open the socket."""
        await self.connect()
        self._listening = asyncio.create_task(self._listen())
        self._listening.add_done_callback(lambda _task: self._changed.set())

    async def leave(self) -> None:
        """Close the socket."""
        self._listening.cancel()
        await self.close()

    async def view(self, runs: list[dict]) -> None:
        """Watch finished runs until all their segments are here."""
        self._watch(runs, 0)
        await self._until(lambda: all(lane.has_everything for lane in self.lanes.values()))

    async def crash(self, target: str, at_ns: int) -> Outcome:
        """Crash a server in the runs on the stage, and follow the branch to its end."""
        self.outcome, parents = Outcome(), list(self.lanes)
        began = self._silent_since = time.monotonic()
        self._branch = asyncio.get_running_loop().create_future()
        self.say({"do": "act", "runs": parents, "at_ns": at_ns, "action": {"kind": "crash", "target": target}, "tag": "crash"})
        await self._until(self._branch.done)
        runs = self._branch.result()
        first = at_ns // runs[0]["window_ns"]
        self._watch(runs, first)
        lanes = self.lanes.values()
        await self._until(lambda: all(first in lane.held for lane in lanes))
        self.outcome.first_s = time.monotonic() - began
        for parent in parents:
            self.say({"do": "unwatch", "run": parent})
        await self._until(lambda: all(lane.has_everything for lane in lanes))
        self.outcome.all_s = time.monotonic() - began
        await self._until(lambda: all(lane.run["state"] not in UNFINISHED for lane in lanes))
        assert all(lane.run["state"] == "done" and lane.run["change"] for lane in lanes), [lane.run["error"] for lane in lanes]
        self.outcome.done_s = time.monotonic() - began
        return self.outcome

    def _watch(self, runs: list[dict], shared: int) -> None:
        self.lanes = {run["id"]: Lane(run, set(range(shared))) for run in runs}
        for run in runs:
            self.say({"do": "watch", "run": run["id"], "have": shared - 1, "v": 2})

    async def _until(self, condition) -> None:
        while not condition():
            if self._listening.done():
                self._listening.result()
            self._changed.clear()
            await self._changed.wait()

    async def _listen(self) -> None:
        while True:
            opcode, body = await self.frame()
            self._note_silence(opcode == BINARY)
            if opcode == BINARY:
                self._segment(str(UUID(bytes=body[1:17])), int.from_bytes(body[17:21], "little"))
            elif opcode == TEXT:
                self._message(orjson.loads(body))
            elif opcode == PING:
                self.say({}, PONG, body)
            assert opcode != CLOSE, f"the server closed the socket with code {int.from_bytes(body[:2], 'big')}"
            self._changed.set()

    def _note_silence(self, is_frame: bool) -> None:
        now, lanes = time.monotonic(), self.lanes.values()
        is_pending = self._branch is not None and not self._branch.done()
        is_waiting = is_pending or not all(lane.has_everything for lane in lanes)
        if not is_waiting or any(lane.run["state"] == "queued" for lane in lanes):
            self._silent_since = now
        self.outcome.unexplained_s = max(self.outcome.unexplained_s, now - self._silent_since)
        if is_frame:
            self._silent_since = now

    def _segment(self, run: str, number: int) -> None:
        self.say({"do": "ack", "run": run, "number": number})
        if lane := self.lanes.get(run):
            self.outcome.repeated += number in lane.held
            lane.held.add(number)

    def _message(self, message: dict) -> None:
        assert message["is"] != "error", json.dumps(message)
        if message["is"] == "branch":
            self._branch.set_result(message["runs"])
        elif message["is"] == "run" and message["run"]["id"] in self.lanes:
            self.lanes[message["run"]["id"]].run = message["run"]
