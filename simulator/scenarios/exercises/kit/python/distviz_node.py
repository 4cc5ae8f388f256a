"""A node of Maelstrom's protocol that runs unchanged in real time and in the virtual time of `distviz maelstrom --deterministic`.

Copy this file next to your program. It needs only the standard library. Handlers run one at a time, so they need no locks; an
`async` handler lets others run at each `await`. Await only `rpc`, `sleep` and your own coroutines: this is not asyncio.

A run repeats only if the program does. Use `node.now_ms`, `node.random` and the node's timers instead of `time`, `random`, `uuid`
and threads. Sort a set of strings before you iterate over it, because its order differs between processes.
"""

from __future__ import annotations

import heapq
import itertools
import json
import queue
import random
import sys
import threading
import time
from collections.abc import Callable, Coroutine, Generator, Mapping
from types import SimpleNamespace
from typing import NamedTuple

TIMEOUT, NODE_NOT_FOUND, NOT_SUPPORTED, TEMPORARILY_UNAVAILABLE, MALFORMED_REQUEST, CRASH, ABORT = 0, 1, 10, 11, 12, 13, 14
KEY_DOES_NOT_EXIST, KEY_ALREADY_EXISTS, PRECONDITION_FAILED, TXN_CONFLICT = 20, 21, 22, 30
HOST = "distviz"


class Body(SimpleNamespace):
    """A received body. Its fields are attributes: `body.key`, or `vars(body)["from"]` for a keyword or an optional field."""


class Message(NamedTuple):
    """A received message."""

    src: str
    dest: str
    body: Body


Handler = Callable[[Message], object]


class RpcError(Exception):
    """An error reply or a timeout. If a handler raises it or lets it pass, it becomes the reply to the handler's request."""

    def __init__(self, code: int, text: str = "") -> None:
        super().__init__(f"error {code}: {text}")
        self.code, self.text = code, text


class Future:
    """The outcome of an `rpc` or a `sleep` that is already under way. Start several before you await them to overlap them."""

    def __init__(self) -> None:
        self._outcome: Body | RpcError | None = None
        self._waiting: list[Callable[[], None]] = []

    def __await__(self) -> Generator[Future, None, Body]:
        while self._outcome is None:
            yield self
        if isinstance(self._outcome, RpcError):
            raise self._outcome
        return self._outcome

    def _resolve(self, outcome: Body | RpcError) -> None:
        self._outcome = outcome
        for resume in self._waiting:
            resume()


class Node:
    """Register handlers, then call `run`. `id`, `node_ids` and the seed of `random` are set by `init`."""

    def __init__(self) -> None:
        self.id = ""
        self.node_ids: list[str] = []
        self.random = random.Random()
        self._handlers: dict[str, Handler] = {}
        self._calls: dict[int, tuple[Future, int]] = {}
        self._timers: dict[int, tuple[Callable[[], object], float | None]] = {}
        self._deadlines: list[tuple[float, int]] = []
        self._before_init: list[Callable[[], None]] = []
        self._reported: dict[str, str] = {}
        self._output: list[str] = []
        self._msg_ids, self._timer_ids = itertools.count(1), itertools.count(1)
        self._virtual_ns: int | None = None
        self._started_s = time.monotonic()

    @property
    def peers(self) -> list[str]:
        """The other nodes."""
        return [name for name in self.node_ids if name != self.id]

    @property
    def now_ms(self) -> float:
        """The node's monotonic clock. It starts near 0 and is not comparable between nodes."""
        return (time.monotonic() - self._started_s) * 1000 if self._virtual_ns is None else self._virtual_ns / 1e6

    def on(self, kind: str) -> Callable[[Handler], Handler]:
        """Decorate the handler of a message type. A handler of "init" runs after the adapter has replied to it."""

        def register(handler: Handler) -> Handler:
            self._handlers[kind] = handler
            return handler

        return register

    def send(self, dest: str, body: Mapping[str, object]) -> None:
        """Send a message that expects no reply."""
        self._output.append(json.dumps({"src": self.id, "dest": dest, "body": body}, separators=(",", ":")) + "\n")

    def reply(self, request: Message, body: Mapping[str, object] | None = None) -> None:
        """Reply, unless the request has no `msg_id`. The type defaults to the request's with `_ok`."""
        if hasattr(request.body, "msg_id"):
            kind = getattr(request.body, "type", "")
            self.send(request.src, {"type": f"{kind}_ok", **(body or {}), "in_reply_to": request.body.msg_id})

    def fail(self, request: Message, code: int, text: str = "") -> None:
        """Reply with an error."""
        self.reply(request, {"type": "error", "code": code, "text": text})

    def rpc(self, dest: str, body: Mapping[str, object], timeout_ms: float = 1000) -> Future:
        """Send a request now. Awaiting the result returns the reply's body or raises RpcError, with code 0 after the timeout."""
        msg_id, future = next(self._msg_ids), Future()
        self.send(dest, {**body, "msg_id": msg_id})
        timer = self.after(timeout_ms, lambda: self._end_call(msg_id, RpcError(TIMEOUT, f"{dest} did not reply")))
        self._calls[msg_id] = future, timer
        return future

    def sleep(self, delay_ms: float) -> Future:
        """Await this to continue after a delay."""
        future = Future()
        self.after(delay_ms, lambda: future._resolve(Body()))
        return future

    def spawn(self, coroutine: Coroutine[Future, None, object]) -> None:
        """Run a coroutine up to its first `await` now, and the rest in the background."""
        self._resume(coroutine, None)

    def after(self, delay_ms: float, callback: Callable[[], object]) -> int:
        """Call a function, which may be `async`, once. Returns the timer for `cancel`. Timers set before `init` start with it."""
        return self._add_timer(delay_ms, callback, None)

    def every(self, period_ms: float, callback: Callable[[], object]) -> int:
        """Like `after`, but repeats until it is cancelled."""
        return self._add_timer(period_ms, callback, period_ms)

    def cancel(self, timer: int) -> None:
        """Stop a timer. One that has already ended is ignored."""
        if self._timers.pop(timer, None) and self._virtual_ns is not None:
            self.send(HOST, {"type": "cancel_timer", "timer": timer})

    def state(self, **fields: object) -> None:
        """Show fields on the node's card. Only changes are written."""
        encoded = {name: json.dumps(value) for name, value in fields.items()}
        changed = {name: fields[name] for name, text in encoded.items() if self._reported.get(name) != text}
        if changed:
            self._reported.update(encoded)
            self.log("@state", json.dumps(changed))

    def log(self, *words: object) -> None:
        """Write a line to stderr. Never print to stdout, which carries the messages."""
        sys.stderr.write(" ".join(map(str, words)) + "\n")
        sys.stderr.flush()

    def run(self) -> None:
        """Handle input until stdin ends. An exception other than RpcError ends the process with its traceback."""
        # Unbuffered, because a thread that is blocked in a buffered read would abort the interpreter's shutdown.
        stdin = open(sys.stdin.fileno(), "rb", buffering=0, closefd=False)  # noqa: SIM115
        chunks: queue.SimpleQueue[bytes] = queue.SimpleQueue()

        def read() -> None:
            while chunk := stdin.read(1 << 16):
                chunks.put(chunk)
            chunks.put(b"")

        rest = b""
        reader = threading.Thread(target=read, daemon=True)
        while True:
            if self._deadlines and reader.ident is None:  # only real timers need a read with a timeout
                reader.start()
            try:
                chunk = stdin.read(1 << 16) if reader.ident is None else chunks.get(timeout=self._next_deadline_s())
            except queue.Empty:
                chunk = None
            if chunk == b"":
                return
            *lines, rest = (rest + (chunk or b"")).split(b"\n")
            for line in filter(bytes.strip, lines):
                self._receive(line)
            now_ms = self.now_ms
            while self._deadlines and self._deadlines[0][0] < now_ms:
                self._fire(heapq.heappop(self._deadlines)[1])
            sys.stdout.write("".join(self._output))
            sys.stdout.flush()
            self._output.clear()

    def _next_deadline_s(self) -> float | None:
        return max(0, self._deadlines[0][0] - self.now_ms) / 1000 if self._deadlines else None

    def _receive(self, line: bytes) -> None:
        envelope = json.loads(line)
        self._virtual_ns = envelope.get("time")
        message = Message(envelope["src"], envelope["dest"], Body(**envelope["body"]))
        if self.id:
            self._dispatch(message)
        elif getattr(message.body, "type", None) == "init":
            self._init(message)
        else:  # from a peer that started sooner
            self._before_init.append(lambda: self._dispatch(message))
        if self._virtual_ns is not None:
            self._output.append(json.dumps({"src": message.dest, "dest": HOST, "body": {"type": "done"}}) + "\n")

    def _init(self, message: Message) -> None:
        self.id, self.node_ids = message.body.node_id, message.body.node_ids
        self.random.seed(getattr(message.body, "seed", None))
        # A restarted node must not take a late reply to its previous process for the reply to a new request.
        self._msg_ids = itertools.count(self.random.randrange(1_000_000))
        self.reply(message)
        if "init" in self._handlers:
            self._dispatch(message)
        for deferred in self._before_init:
            deferred()

    def _dispatch(self, message: Message) -> None:
        body = vars(message.body)
        kind = body.get("type")
        if message.src == HOST and kind == "timer":
            self._fire(body["timer"])
        elif body.get("in_reply_to") is not None:
            outcome = RpcError(body.get("code", CRASH), body.get("text", "")) if kind == "error" else message.body
            self._end_call(body["in_reply_to"], outcome)
        elif kind in self._handlers:
            self._invoke(lambda: self._handlers[kind](message), message)
        elif "msg_id" in body:
            self.fail(message, NOT_SUPPORTED, f"no handler for {kind}")
        else:
            self.log(f"no handler for {kind} from {message.src}")

    def _end_call(self, msg_id: int, outcome: Body | RpcError) -> None:
        if msg_id in self._calls:
            future, timer = self._calls.pop(msg_id)
            self.cancel(timer)
            future._resolve(outcome)

    def _add_timer(self, delay_ms: float, callback: Callable[[], object], period_ms: float | None) -> int:
        timer = next(self._timer_ids)
        self._timers[timer] = callback, period_ms
        self._arm(timer, max(0, delay_ms))
        return timer

    def _arm(self, timer: int, delay_ms: float) -> None:
        if not self.id:
            self._before_init.append(lambda: self._arm(timer, delay_ms))
        elif self._virtual_ns is None:
            heapq.heappush(self._deadlines, (self.now_ms + delay_ms, timer))
        else:
            self.send(HOST, {"type": "set_timer", "timer": timer, "after_ms": delay_ms})

    def _fire(self, timer: int) -> None:
        if timer not in self._timers:
            return
        callback, period_ms = self._timers[timer]
        if period_ms is None:
            del self._timers[timer]
        else:
            self._arm(timer, max(0, period_ms))
        self._invoke(callback, None)

    def _invoke(self, function: Callable[[], object], request: Message | None) -> None:
        async def call() -> None:
            result = function()
            if isinstance(result, Coroutine):
                await result

        self._resume(call(), request)

    def _resume(self, coroutine: Coroutine[Future, None, object], request: Message | None) -> None:
        try:
            awaited = coroutine.send(None)
        except StopIteration:
            return
        except RpcError as error:
            if request and hasattr(request.body, "msg_id"):
                self.fail(request, error.code, error.text)
            else:
                self.log("unhandled", error)
            return
        if not isinstance(awaited, Future):
            raise TypeError("Await only node.rpc, node.sleep and your own coroutines: asyncio is not available.")
        awaited._waiting.append(lambda: self._resume(coroutine, request))
