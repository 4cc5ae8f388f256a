"""Keeps the engine's attributes intact when a custom node uses one of their names for a field of its own."""

import sys
from types import FrameType

from simulator.engine.actor import Node
from simulator.engine.custom.node_code import is_engine_class
from simulator.engine.custom.node_warnings import NodeError, report
from simulator.engine.words import N_

RESERVED = (*(name for name in Node.__slots__ if name not in ("__dict__", "state")), "dice", "engine_state")
"""Names that a custom node may read but should not assign or declare."""
ASSIGNABLE = ("drift_ppm", "handling_ns", "hindered", "options", "random", "roster", "skew_ns", "skew_since_ns")
"""Assigning one of these had a useful effect on the engine in earlier releases, and still has. Any other becomes a field."""
PROVIDED = (*ASSIGNABLE, "cluster", "id", "index")
"""A value that the class or its `__init__` gives to one of these is a placeholder, which the engine's value replaces."""

RESERVED_NAME = N_("{name} is reserved by the engine: choose another name.")
_UNDECLARED = object()


def guarded(name: str) -> property:
    """The attribute `name` of Node, with a report if other code than the engine's assigns it."""
    slot = vars(Node)[name]

    def assign(node: Node, value: object) -> None:
        _assign(node, name, value, sys._getframe(1))

    return property(slot.__get__, assign)


def separate(role: type[Node], name: str) -> None:
    """From now on, `name` means the engine's attribute to the engine, and the node's field or class attribute to the system."""
    owners = (base for base in role.__mro__ if not is_engine_class(base))
    declared = next((vars(base)[name] for base in owners if name in vars(base)), _UNDECLARED)
    if not isinstance(declared, _Separated):
        type.__setattr__(role, name, _Separated(name, _UNDECLARED if name in PROVIDED else declared))


class _Separated:
    """Looks at the caller on every access, which is slow. So only a class that needs it gets one."""

    def __init__(self, name: str, declared: object) -> None:
        self._name, self._declared = name, declared

    def __get__(self, node: Node | None, owner: type | None = None) -> object:
        declared = self._declared
        if node is None:
            return self if declared is _UNDECLARED else declared
        if not _is_engine(sys._getframe(1)):
            if self._name in node.__dict__:
                return node.__dict__[self._name]
            if declared is not _UNDECLARED:
                bind = getattr(type(declared), "__get__", None)
                return bind(declared, node, owner) if bind else declared
        return vars(Node)[self._name].__get__(node)

    def __set__(self, node: Node, value: object) -> None:
        _assign(node, self._name, value, sys._getframe(1))


def _assign(node: Node, name: str, value: object, caller: FrameType) -> None:
    if not _is_engine(caller):
        report(node, NodeError(RESERVED_NAME, name=f"{type(node).__name__}.{name}"))
        if name in PROVIDED and not hasattr(node, "cluster"):
            return
        if name not in ASSIGNABLE:
            separate(type(node), name)
            node.__dict__[name] = value
            return
    vars(Node)[name].__set__(node, value)


def _is_engine(caller: FrameType) -> bool:
    while caller.f_code.co_name in ("__setattr__", "__getattribute__") and caller.f_back:  # the node's own, which pass the access on
        caller = caller.f_back
    module = caller.f_globals.get("__name__", "")
    return module.startswith("simulator.") and not module.startswith(("simulator.systems.", "simulator.parts."))
