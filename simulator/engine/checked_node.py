"""Keeps the names of a custom node apart from the engine's: `state` is free, and the other engine attributes are read-only.

`CheckedNode` is inserted between a custom class and `Node` when the class is first used, so built-in nodes pay nothing for it.
"""

import sys
from collections.abc import Hashable
from copy import deepcopy
from dataclasses import is_dataclass
from traceback import walk_tb
from typing import Literal

from simulator.engine.actor import Node
from simulator.engine.checked_calls import NodeError, check_point, check_rule, check_send, check_then, check_timer
from simulator.engine.field_values import immutable, unsupported
from simulator.engine.words import N_

RESERVED = (*(name for name in Node.__slots__ if name not in ("__dict__", "state")), "dice", "engine_state")
"""Names that a custom node may read but not assign or declare."""

RESERVED_NAME = N_("{name} is reserved by the engine: choose another name.")
HIDDEN_METHOD = N_("The field {name} shadows a method with the same name: rename the field.")
LIST = N_("{name} contains a list: use a tuple, and replace it instead of mutating it.")
SET = N_("{name} contains a set: use a frozenset, and replace it instead of mutating it.")
NOT_FINITE = N_("{name} contains {value}, which a trace cannot record: use None or a finite number.")
OTHER_TYPE = N_("{name} contains a value of type {type}, which a trace cannot record: use a number, str, Enum, tuple, frozenset or dict.")


class _EngineState:
    """Reads as "up", "paused", "down" or "removed" unless the node has a field called `state`, which takes precedence."""

    def __get__(self, node: Node | None, _owner: type | None = None) -> object:
        return self if node is None else node.engine_state


class CheckedNode(Node):
    """The base of custom nodes. A value that leaves a node is checked, and copied if it could still be changed."""

    __slots__ = ()
    state = _EngineState()

    def send(self, dst: str, m: object) -> None:
        """See Node.send."""
        check_send(self, dst, m)
        names = getattr(m, "_fields", None)
        if isinstance(m, tuple) and names and not immutable(m):
            for name, value in zip(names, m, strict=True):
                check_type(f"{type(m).__name__}.{name}", value, finite=False)
        super().send(dst, detached(m))

    def set_timer(self, name: str, after_ns: int, about: Hashable = None) -> None:
        """See Node.set_timer."""
        check_timer(self, name)
        super().set_timer(name, after_ns, about)

    def persist(self, *fields: str, force: bool = True, then: str = "", about: Hashable = None) -> None:
        """See Node.persist."""
        check_then(self, then)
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
        for name, value in values.items():
            check_type(f"{type(self).__name__}.note({name})", value)
        super().note(template, **values)

    def invoke(self, f: str, key: object = None, value: object = None) -> int:
        """See Node.invoke."""
        check_type(f"{type(self).__name__}.invoke(key)", key)
        check_type(f"{type(self).__name__}.invoke(value)", value)
        return super().invoke(f, detached(key), detached(value))

    def complete(self, operation: int, outcome: Literal["ok", "fail", "info"], result: object = None) -> None:
        """See Node.complete."""
        check_type(f"{type(self).__name__}.complete(result)", result)
        super().complete(operation, outcome, detached(result))


def install_checks(role: type[Node]) -> None:
    """Make `role` a CheckedNode. NodeError if it declares a reserved name as a class attribute, a method or a durable field."""
    hidden_state = any("state" in vars(base) for base in role.__mro__[role.__mro__.index(Node) + 1 :])  # in a mixin listed after Node
    for name in (*RESERVED, "state") if hidden_state else RESERVED:
        declared = any(name in vars(base) for base in role.__mro__ if base not in (Node, CheckedNode))
        if declared or (isinstance(role.durable, (tuple, list, set, frozenset)) and name in role.durable):
            raise NodeError(RESERVED_NAME, name=f"{role.__name__}.{name}")
    if not issubclass(role, CheckedNode):
        bases = role.__bases__
        role.__bases__ = tuple(CheckedNode if base is Node else base for base in bases) if Node in bases else (*bases, CheckedNode)


def check_type(name: str, value: object, finite: bool = True) -> None:
    """NodeError if `value`, which is called `name`, holds something that a trace cannot record."""
    found = unsupported(value, finite)
    if isinstance(found, list):
        raise NodeError(LIST, name=name)
    if isinstance(found, set):
        raise NodeError(SET, name=name)
    if found.__class__ is float:
        raise NodeError(NOT_FINITE, name=name, value=str(found))
    if found is not None:
        raise NodeError(OTHER_TYPE, name=name, type=type(found).__name__)


def detached(value: object) -> object:
    """`value` itself if it cannot change, otherwise a copy, as if it had been serialised."""
    if immutable(value) or not (isinstance(value, (tuple, dict)) or is_dataclass(value)):
        return value
    return deepcopy(value)


def hidden_method(node: Node, error: TypeError) -> NodeError | None:
    """The explanation of `error` if it came from calling a field that has the name of a method of Node."""
    if not str(error).endswith("is not callable"):
        return None
    *_outer, (frame, _line) = walk_tb(error.__traceback__)
    for name in frame.f_code.co_names:
        if callable(getattr(Node, name, None)) and not callable(getattr(node, name, None)):
            return NodeError(HIDDEN_METHOD, name=f"{type(node).__name__}.{name}")
    return None


def _read_only(name: str) -> property:
    """The attribute `name` of Node, which only the engine may assign."""
    attribute = vars(Node)[name]

    def assign(node: Node, value: object) -> None:
        if sys._getframe(1).f_globals.get("__package__") != __package__:
            raise NodeError(RESERVED_NAME, name=f"{type(node).__name__}.{name}")
        attribute.__set__(node, value)

    return property(attribute.__get__, assign)


for _name in RESERVED:
    setattr(CheckedNode, _name, _read_only(_name))
