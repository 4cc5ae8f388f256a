"""`World[Config]`: the typed, read-only view of a running system that properties, gauges and metrics receive."""

from collections.abc import Callable, Hashable, Mapping, Sequence
from functools import wraps
from typing import Any, Protocol, TypeVar, overload

from simulator.engine.actor import Node
from simulator.engine.telling import Operation

Config_co = TypeVar("Config_co", covariant=True)
Role = TypeVar("Role", bound=Node)
AnyWorld = TypeVar("AnyWorld", bound="World[object]")
Kept = TypeVar("Kept")


class World(Protocol[Config_co]):
    """The global state of a run. Handlers must not use it: a node knows only its own fields and its messages."""

    @property
    def now_ns(self) -> int:
        """The true simulated time."""

    @property
    def seed(self) -> int:
        """The seed of the run."""

    @property
    def options(self) -> Config_co:
        """The system's config."""

    @property
    def nodes(self) -> Mapping[str, Node[Config_co]]:
        """All nodes by id, including those that have crashed or left."""

    @property
    def roster(self) -> Mapping[str, tuple[str, ...]]:
        """For each role, the ids of the nodes that the run started with."""

    @property
    def node(self) -> Node:
        """The node whose event is being handled."""

    @property
    def operation(self) -> Operation:
        """The client operation that has just started or ended. Set only for a property that watches "operations"."""

    @property
    def operations(self) -> Sequence[Operation]:
        """All client operations in the order of their invocation."""

    @property
    def ghost(self) -> dict[Hashable, Any]:
        """History variables: state that properties keep for themselves, under keys of their choice."""

    @overload
    def of(self, role: str) -> Sequence[Node[Config_co]]: ...
    @overload
    def of(self, role: type[Role]) -> list[Role]: ...
    def of(self, role: str | type[Role]) -> Sequence[Node[Config_co]] | list[Role]:
        """The nodes of a role, given by its name or by its class. With the class, their fields are typed."""

    def up(self, id: str) -> bool:
        """Whether the node is running: neither crashed, paused nor removed."""

    def disk(self, id: str) -> dict[str, object]:
        """The durable fields that are on the node's disk."""

    def sent_kinds(self) -> dict[str, int]:
        """The number of messages sent so far, by class name."""


def node_as(world: World[object], role: type[Role], id: str | None = None) -> Role:
    """The node `id`, or the node whose event is being handled, typed as `role`. The caller knows that it has that role."""
    return world.node if id is None else world.nodes[id]  # type: ignore[return-value]  # `cast` would double the time


def once_per_run(create: Callable[[AnyWorld], Kept]) -> Callable[[AnyWorld], Kept]:
    """Decorator: the first call in a run keeps its result in `ghost`, and later calls return it."""

    @wraps(create)
    def get(world: AnyWorld) -> Kept:
        kept: Kept | None = world.ghost.get(create)
        if kept is None:
            kept = world.ghost[create] = create(world)
        return kept

    return get
