"""Maelstrom's services, which programs use as building blocks: three key-value stores and a timestamp oracle."""

from collections import deque
from typing import NamedTuple

from simulator.engine.chance import Stream
from simulator.maelstrom.values import Body, Json, excerpt, identity

NOT_SUPPORTED, MALFORMED_REQUEST, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED = 10, 12, 20, 22
KEPT_STATES = 32
"""The number of states of seq-kv, including the newest, from which it may answer."""


class Service:
    """A node that the simulator provides. It replies to every request at once."""

    types: tuple[str, ...] = ()

    def __init__(self, random: Stream) -> None:
        self.random = random
        self.requests = 0

    def handle(self, src: str, body: Body) -> Body:
        """The reply to a request from the node `src`, without `in_reply_to`."""
        self.requests += 1
        kind = body.get("type")
        if not isinstance(kind, str):
            return _error(MALFORMED_REQUEST, "the request needs a type")
        if kind not in self.types:
            return _error(NOT_SUPPORTED, f"this service supports {', '.join(self.types)}, but not {excerpt(kind)}")
        return self._reply(src, body)

    def describe(self) -> dict[str, Json]:
        """A few fields for the service's card."""
        return {"requests": self.requests}

    def _reply(self, src: str, body: Body) -> Body:
        raise NotImplementedError


def service_for(name: str, random: Stream) -> Service:
    """A new instance of one of config.SERVICES."""
    return {"lin-kv": _Linearizable, "seq-kv": _Sequential, "lww-kv": _LastWriteWins, "lin-tso": _TimestampOracle}[name](random)


class _Cell(NamedTuple):
    """A stored value, which may be null. `timestamp` is used by lww-kv only."""

    value: Json
    timestamp: int = 0


class _TimestampOracle(Service):
    """lin-tso: counts from 0."""

    types = ("ts",)

    def __init__(self, random: Stream) -> None:
        super().__init__(random)
        self._next = 0

    def describe(self) -> dict[str, Json]:
        return super().describe() | {"next_timestamp": self._next}

    def _reply(self, src: str, body: Body) -> Body:
        self._next += 1
        return {"type": "ts_ok", "ts": self._next - 1}


class _Linearizable(Service):
    """lin-kv: a single map."""

    types = ("read", "write", "cas")

    def __init__(self, random: Stream) -> None:
        super().__init__(random)
        self._cells: dict[str, _Cell] = {}

    def describe(self) -> dict[str, Json]:
        return super().describe() | {"keys": len(self._cells)}

    def _reply(self, src: str, body: Body) -> Body:
        if "key" not in body:
            return _error(MALFORMED_REQUEST, "the request needs a key")
        return self._access(src, identity(body["key"]), body)

    def _access(self, src: str, key: str, body: Body) -> Body:
        reply, written = _execute(self._cells.get(key), body)
        if written is not None:
            self._cells[key] = written
        return reply


class _Sequential(_Linearizable):
    """seq-kv: a request that would change nothing in a random recent state is answered from that state. All others use the newest.

    A node never sees an older state than it has seen before.
    """

    def __init__(self, random: Stream) -> None:
        super().__init__(random)
        self._version = 0
        self._seen: dict[str, int] = {}
        self._undo: deque[tuple[str, _Cell | None]] = deque(maxlen=KEPT_STATES - 1)
        """For each recent version, oldest first, the key that it concerns and the key's previous content."""

    def describe(self) -> dict[str, Json]:
        return super().describe() | {"version": self._version}

    def _access(self, src: str, key: str, body: Body) -> Body:
        age = self.random.below(1 + min(len(self._undo), self._version - self._seen.get(src, 0)))
        cell = self._cells.get(key)
        for back in range(1, age + 1):
            if self._undo[-back][0] == key:
                cell = self._undo[-back][1]
        reply, written = _execute(cell, body)
        if written is None or (cell is not None and _equal(cell.value, written.value)):
            self._seen[src] = self._version - age
            return reply
        self._undo.append((key, self._cells.get(key)))
        self._seen[src] = self._version = self._version + 1
        return super()._access(src, key, body)


class _Replica:
    """A replica of lww-kv, with its Lamport clock and the writes that the other has not received."""

    def __init__(self) -> None:
        self.clock = 0
        self.cells: dict[str, _Cell] = {}
        self.unsent: dict[str, _Cell] = {}

    def merge_into(self, other: "_Replica") -> None:
        other.clock = max(other.clock, self.clock)
        for key, cell in self.unsent.items():
            if key not in other.cells or other.cells[key].timestamp <= cell.timestamp:
                other.cells[key] = cell
                other.unsent.pop(key, None)
        self.unsent = {}


class _LastWriteWins(_Linearizable):
    """lww-kv: one of two replicas answers. Before every other request, on average, one is merged into the other.

    Maelstrom computes the same merges but discards them, so that its replicas never converge. This one converges, as documented there.
    """

    def __init__(self, random: Stream) -> None:
        super().__init__(random)
        self._replicas = (_Replica(), _Replica())

    def describe(self) -> dict[str, Json]:
        return {
            "requests": self.requests,
            "keys": max(len(replica.cells) for replica in self._replicas),
            "unreplicated": sum(len(replica.unsent) for replica in self._replicas),
        }

    def _access(self, src: str, key: str, body: Body) -> Body:
        source, target, replica = (self._replicas[self.random.below(2)] for _ in range(3))
        if source is not target:
            source.merge_into(target)
        reply, written = _execute(replica.cells.get(key), body)
        if written is not None:
            replica.cells[key] = replica.unsent[key] = _Cell(written.value, replica.clock)
            replica.clock += 1
        return reply


def _execute(cell: _Cell | None, body: Body) -> tuple[Body, _Cell | None]:
    """The reply to a request on a key that holds `cell`, and what to store, if anything. As in Maelstrom, an omitted value is null."""
    if body["type"] == "write":
        return {"type": "write_ok"}, _Cell(body.get("value"))
    if cell is None:
        create = body.get("create_if_not_exists")
        if body["type"] == "read" or create is None or create is False:
            return _error(KEY_DOES_NOT_EXIST, "key does not exist"), None
    elif body["type"] == "read":
        return {"type": "read_ok", "value": cell.value}, None
    elif not _equal(cell.value, body.get("from")):
        return _error(PRECONDITION_FAILED, f"current value {excerpt(cell.value)} is not {excerpt(body.get('from'))}"), None
    return {"type": "cas_ok"}, _Cell(body.get("to"))


def _equal(first: Json, second: Json) -> bool:
    return first == second and identity(first) == identity(second)


def _error(code: int, text: str) -> Body:
    return {"type": "error", "code": code, "text": text}
