"""Static types of telling.py, which writes the trace of a cluster and checks its properties."""

from array import array
from collections.abc import Callable, Mapping
from typing import Any, Literal, NotRequired, TypedDict

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.properties import Property
from simulator.engine.trace import Trace
from simulator.engine.tracing.display_log import DisplayLog

IS_MESSAGE: bytes
OPERATIONS: tuple[str]
INVOKED: tuple[str, str]

class _BreachRow(TypedDict):
    at_ns: int
    property: str
    template: str
    values: dict[str, object]
    node: str
    event: NotRequired[int]

class Operation:
    id: int
    client: str
    f: str
    key: Any  # keys, values and results are whatever the system's clients use
    value: Any
    result: Any
    invoked_ns: int
    completed_ns: int | None
    outcome: Literal["ok", "fail", "info"] | None
    def __init__(self, id: int, client: str, f: str, key: object, value: object, invoked_ns: int) -> None: ...
    def row(self) -> dict[str, object]: ...

class Telling:
    trace: Trace | None
    properties: tuple[Property, ...]
    breaches: dict[str, _BreachRow]
    reached: dict[str, int]
    operations: list[Operation]
    open: dict[int, Operation]
    latencies_ns: array[int]
    outcomes: dict[str, int]
    values: list[object]
    _changes: list[tuple[int, str, str, int, object, int]]
    hashed: int
    settled_at: int
    display: DisplayLog
    observer: Callable[[Node, tuple[str, ...]], None] | None
    revision: int
    may_reorder: bool
    def __init__(
        self, trace: Trace | None, properties: tuple[Property, ...], cache: dict[object, object], timed: tuple[str, ...] = ()
    ) -> None: ...
    def begun(self, node: Node) -> None: ...
    def changed(self, world: Cluster, node: Node, handler: Callable[..., None] | None = None) -> None: ...
    def ask(self, world: Cluster, node: Node, names: tuple[str, ...]) -> None: ...
    def catch_up(self, world: Cluster, node: Node) -> None: ...
    def write(self, world: Cluster, node: Node, fields: tuple[str, ...], forced: bool, done_ns: int) -> None: ...
    def note(self, world: Cluster, node: Node, template: str, values: Mapping[str, object]) -> None: ...
    def health(self, world: Cluster, node: Node, point: str = "") -> None: ...
    def network(self, world: Cluster) -> None: ...
    def action(self, world: Cluster, row: dict[str, object]) -> None: ...
    def joined(self, world: Cluster, node: Node) -> None: ...
    def invoke(self, world: Cluster, node: Node, f: str, key: object, value: object) -> int: ...
    def complete(self, world: Cluster, number: int, outcome: str, result: object) -> None: ...
    def abandon(self, world: Cluster, node: Node) -> None: ...
    def settle(self, world: Cluster) -> None: ...
    def sent(self, world: Cluster) -> dict[str, int]: ...

def condition(node: Node) -> dict[str, object]: ...
def picture(node: Node, known: dict[int, object] | None = None) -> dict[str, object]: ...
def shown(fields: Mapping[str, object], known: dict[int, object] | None = None) -> dict[str, object]: ...
def wiring(world: Cluster) -> dict[str, object]: ...
