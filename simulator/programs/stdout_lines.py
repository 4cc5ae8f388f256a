"""Turns a node's standard output into messages and timers, and names the usual mistakes."""

import json
from codecs import BOM_UTF8
from collections.abc import Iterator

from simulator.engine.clock import MAX_NS, MS
from simulator.maelstrom.config import HOST, SERVER, Config
from simulator.maelstrom.endpoints import cast
from simulator.maelstrom.entries import MIN_TIMER_NS, is_timer_name
from simulator.maelstrom.outputs import Output, Problem, Send, Timer
from simulator.maelstrom.problems import problem
from simulator.maelstrom.values import MAX_NESTING, Json, dumps, excerpt, loads, nesting, shortened

MAX_LINE_MB = 16
SHORT_LINE = 2 * MAX_NESTING
"""A line of this many bytes needs no shortening, and cannot be nested too deeply."""
QUOTED = 160


class StdoutLines:
    """The output of one process. `done` is set by the message that ends a deterministic step; the host resets it."""

    def __init__(self, node: str, config: Config) -> None:
        self._node, self._deterministic = node, config.deterministic
        self._roles = {name: kind.role for name, kind in cast(config).items()}
        self.partial = bytearray()
        self.done = False

    def feed(self, chunk: bytes) -> Iterator[Output]:
        """The output in the lines that `chunk` completes."""
        self.partial += chunk
        if b"\n" in chunk:
            *lines, rest = bytes(self.partial).split(b"\n")
            self.partial = bytearray(rest)
            yield from (output for line in lines if line.strip() and (output := self._decoded(line)) is not None)
        if len(self.partial) > MAX_LINE_MB * 1_000_000:
            yield problem("line_limit", node=self._node, most=MAX_LINE_MB)

    def unterminated(self) -> Problem | None:
        """The problem, if the unfinished line begins with a whole message."""
        return self._problem("no_newline", bytes(self.partial)) if _value_end(bytes(self.partial)) else None

    def _decoded(self, line: bytes) -> Output | None:
        try:
            parsed = loads(line.removeprefix(BOM_UTF8))
        except (ValueError, RecursionError):
            return self._problem(_syntax_error(line), line)
        if self.done:
            return self._problem("after_done", line)
        if not (type(parsed) is dict and "body" in parsed):
            return self._problem("bad_envelope", line)
        src, dest, body = parsed.get("src"), parsed.get("dest"), parsed["body"]
        if type(src) is not str or type(dest) is not str:
            return self._problem("bad_envelope", line)
        if dest == HOST:
            return self._control(body, line) if self._deterministic else self._problem("not_deterministic", line)
        if dest not in self._roles:
            return self._problem("unknown_dest", line, dest=excerpt(dest))
        if src not in self._roles:
            return self._problem("unknown_src", line, src=excerpt(src))
        if dest == self._node and src[0] == "c" and type(body) is dict and str(body.get("type")).endswith("_ok"):
            return self._problem("swapped", line)
        return self._message(src, dest, body, line)

    def _message(self, src: str, dest: str, body: Json, line: bytes) -> Output:
        is_long = len(line) > SHORT_LINE
        if is_long and line.count(b"[") + line.count(b"{") > MAX_NESTING and nesting(body) > MAX_NESTING:
            return self._problem("too_deep", line)
        if self._roles[dest] != SERVER:
            return Send(src, dest, body) if type(body) is dict else self._problem("body_not_object", line, dest=dest)
        return Send(src, dest, shortened(body) if is_long else body, dumps({"src": src, "dest": dest, "body": body}))

    def _control(self, body: Json, line: bytes) -> Output | None:
        match body:
            case {"type": "done"}:
                self.done = True
                return None
            case {"type": "set_timer", "timer": int() | str() as name, "after_ms": int() | float() as after_ms} if (
                is_timer_name(name) and after_ms >= 0
            ):
                return Timer(name, max(MIN_TIMER_NS, round(min(after_ms * MS, MAX_NS))))
            case {"type": "cancel_timer", "timer": int() | str() as name} if is_timer_name(name):
                return Timer(name, None)
        return self._problem("bad_timer", line)

    def _problem(self, kind: str, line: bytes, **values: str) -> Problem:
        text = line[: 4 * QUOTED].decode(errors="replace").strip()
        return problem(kind, node=self._node, line=text if len(text) <= QUOTED else f"{text[:QUOTED]}…", **values)


def _syntax_error(line: bytes) -> str:
    text = line.strip()
    if b"[" * MAX_NESTING in text:
        return "too_deep"
    if text.startswith(b"{") and (end := _value_end(text)) and text.decode(errors="replace")[end:].lstrip().startswith("{"):
        return "joined_json"
    if text == b"{" or (text.startswith(b'{"') and text.count(b"{") > text.count(b"}")):
        return "split_json"
    return "almost_json" if text.startswith(b"{") and b"dest" in text else "not_json"


def _value_end(line: bytes) -> int:
    """Where the JSON object at the start of `line` ends, or 0."""
    try:
        value, end = json.JSONDecoder().raw_decode(line.decode(errors="replace").lstrip())
    except (ValueError, RecursionError):
        return 0
    return end if isinstance(value, dict) else 0
