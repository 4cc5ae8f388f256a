"""Checks what a custom node passes to the engine, and keeps its names apart from the engine's.

`CheckedNode` is inserted between a custom class and `Node` when the class is first used, so built-in nodes pay nothing for it.
"""

from collections.abc import Hashable
from traceback import walk_tb
from typing import Literal

from simulator.engine.actor import Node
from simulator.engine.custom.checked_calls import check_point, check_rule, check_send, check_then, check_timer
from simulator.engine.custom.node_warnings import NodeError, is_strict, report
from simulator.engine.custom.reserved_names import RESERVED, RESERVED_NAME, guarded, separate
from simulator.engine.tracing.field_values import detached, unsupported
from simulator.engine.words import N_

HIDDEN_METHOD = N_("The field {name} shadows a method with the same name: rename the field.")
LIST = N_("{name} contains a list: use a tuple, and replace it instead of mutating it.")
SET = N_("{name} contains a set: use a frozenset, and replace it instead of mutating it.")
NOT_FINITE = N_("{name} contains {value}, which a trace cannot record: use None or a finite number.")
OTHER_TYPE = N_("{name} contains a value of type {type}, which a trace cannot record: use a number, str, Enum, tuple, frozenset or dict.")
TYPE_ERRORS = (LIST, SET, NOT_FINITE, OTHER_TYPE)
"""Only a strict run reports these."""
SHARED_OBJECT = N_("{name} contains an object of class {type}, which sender and receiver share: use a NamedTuple or a frozen dataclass.")


class _EngineState:
    """Reads as "up", "paused", "down" or "removed" unless the node has a field called `state`, which takes precedence."""

    def __get__(self, node: Node | None, _owner: type | None = None) -> object:
        return self if node is None else node.engine_state


class CheckedNode(Node):
    """The base of custom nodes. A value that leaves a node is copied if it could still be changed. Only a strict run checks its type."""

    __slots__ = ()
    state = _EngineState()

    def send(self, dst: str, m: object) -> None:
        """See Node.send."""
        check_send(self, dst, m)
        names = getattr(m, "_fields", None)
        if isinstance(m, tuple) and names and is_strict(self):
            for name, value in zip(names, m, strict=True):
                check_type(f"{type(m).__name__}.{name}", value, finite=False)
        shared: list[object] = []
        compared = getattr(self.cluster.telling, "compared", ())  # a class keeps this base if it is used again with check_nodes=False
        super().send(dst, detached(m, shared, compared))
        for value in shared:
            report(self, NodeError(SHARED_OBJECT, name=type(m).__name__, type=type(value).__name__))

    def set_timer(self, name: str, after_ns: int, about: Hashable = None) -> None:
        """See Node.set_timer."""
        check_timer(self, name)
        super().set_timer(name, after_ns, about)

    def persist(self, *fields: str, force: bool = True, then: str = "", about: Hashable = None) -> None:
        """See Node.persist."""
        check_then(self, then, force)
        super().persist(*fields, force=force, then=then, about=about)

    def reach(self, point: str, chance: float = 0.0, restart_after_ns: int | None = None) -> None:
        """See Node.reach."""
        check_point(self, point)
        super().reach(point, chance, restart_after_ns)

    def lacks(self, rule: str) -> bool:
        """See Node.lacks."""
        check_rule(self, rule)
        return super().lacks(rule)

    def note(self, template: str, **values: object) -> None:
        """See Node.note."""
        for name, value in values.items() if is_strict(self) else ():
            check_type(f"{type(self).__name__}.note({name})", value)
        super().note(template, **values)

    def invoke(self, f: str, key: object = None, value: object = None) -> int:
        """See Node.invoke."""
        if is_strict(self):
            check_type(f"{type(self).__name__}.invoke(key)", key)
            check_type(f"{type(self).__name__}.invoke(value)", value)
        return super().invoke(f, key, value)

    def complete(self, operation: int, outcome: Literal["ok", "fail", "info"], result: object = None) -> None:
        """See Node.complete."""
        if is_strict(self):
            check_type(f"{type(self).__name__}.complete(result)", result)
        super().complete(operation, outcome, result)


def install_checks(role: type[Node]) -> list[NodeError]:
    """Make `role` a CheckedNode. Returns a finding for each reserved name that it declares as an attribute, a method or a durable field."""
    hidden_state = any("state" in vars(base) for base in role.__mro__[role.__mro__.index(Node) + 1 :])  # in a mixin listed after Node
    durable = role.durable if isinstance(role.durable, (tuple, list, set, frozenset)) else ()
    declared = [name for name in RESERVED if any(name in vars(base) for base in role.__mro__ if base not in (Node, CheckedNode))]
    for name in declared:
        if name != "dice":  # overriding the random stream works as it is
            separate(role, name)
    if not issubclass(role, CheckedNode):
        bases = role.__bases__
        bases = tuple(CheckedNode if base is Node else base for base in bases) if Node in bases else (*bases, CheckedNode)
        type.__setattr__(role, "__bases__", bases)
    names = [name for name in RESERVED if name in declared or name in durable] + ["state"] * hidden_state
    return [NodeError(RESERVED_NAME, name=f"{role.__name__}.{name}") for name in names]


def check_type(name: str, value: object, finite: bool = True) -> None:
    """NodeError if `value`, which is called `name`, holds a type that the node API does not list."""
    found = unsupported(value, finite)
    if isinstance(found, list):
        raise NodeError(LIST, name=name)
    if isinstance(found, set):
        raise NodeError(SET, name=name)
    if found.__class__ is float:
        raise NodeError(NOT_FINITE, name=name, value=str(found))
    if found is not None:
        raise NodeError(OTHER_TYPE, name=name, type=type(found).__name__)


def hidden_method(node: Node, error: TypeError) -> NodeError | None:
    """The explanation of `error` if it came from calling a field that has the name of a method of Node."""
    if not str(error).endswith("is not callable"):
        return None
    *_outer, (frame, _line) = walk_tb(error.__traceback__)
    for name in frame.f_code.co_names:
        if callable(getattr(Node, name, None)) and not callable(getattr(node, name, None)):
            return NodeError(HIDDEN_METHOD, name=f"{type(node).__name__}.{name}")
    return None


for _name in RESERVED:
    setattr(CheckedNode, _name, guarded(_name))
