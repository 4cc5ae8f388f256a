"""Repairs or reports declarations of a custom system that would have no effect, such as a property that watches no existing field."""

import dis
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import fields, is_dataclass, replace
from inspect import signature
from itertools import pairwise
from types import CodeType

from simulator.engine.actor import Node, snake
from simulator.engine.cluster import Cluster
from simulator.engine.custom.node_code import code_objects, module_values, own_code, own_methods
from simulator.engine.custom.node_warnings import Findings, NodeError
from simulator.engine.custom.reserved_names import RESERVED, RESERVED_NAME
from simulator.engine.properties import Property
from simulator.engine.system import System
from simulator.engine.words import N_

EVENTS = ("operations", "health")
"""Events that a property may watch besides fields."""
DYNAMIC_ACCESS = ("setattr", "vars", "__dict__")
"""Code that uses one of these may create a field of any name."""
NOT_WATCHED = N_("{property} would never be checked: it watches {name}, which is not a field of any node.")
NOT_A_TUPLE = N_("{property} would never be checked: watch must be a tuple, and a single name needs a trailing comma.")
TAKEN_HANDLER = N_(
    "The message name {name} clashes with {handler}, a callback that the engine calls without a message. Rename the message."
)
SETTINGS = ("handling_ns", "skew_ns", "drift_ppm")
"""Engine attributes that a released system could assign with the intended effect. `check_nodes=False` still allows that."""


def with_distinct_keys(properties: Iterable[Property]) -> tuple[Property, ...]:
    """Functions from one factory share a name, and one would hide the other: the second is called NAME_2, and so on."""
    found: dict[str, Property] = {}
    for declared in properties:
        key, number = declared.key, 2
        while key in found:
            key, number = f"{declared.key}_{number}", number + 1
        found[key] = declared if key == declared.key else replace(declared, key=key)
    return tuple(found.values())


def name_fields(messages: Iterable[type]) -> None:
    """Give `_fields` to a message class that is not a NamedTuple, so that the stage and the exports can show it."""
    for message in messages if isinstance(messages, (tuple, list)) else ():
        if isinstance(message, type) and not hasattr(message, "_fields"):
            with suppress(TypeError, ValueError):  # a built-in class
                names = [field.name for field in fields(message)] if is_dataclass(message) else signature(message).parameters
                type.__setattr__(message, "_fields", tuple(names))


def check_messages(cluster: Cluster, findings: Findings) -> None:
    """Report a message that shares its handler with the start of a node. NodeError if a node could not even start."""
    for message in cluster.message_kinds:
        handler = f"on_{snake(message.__name__)}"
        if handler in ("on_start", "on_restart"):
            methods = [getattr(node, handler) for node in cluster.ordered]
            error, starts = NodeError(TAKEN_HANDLER, name=message.__name__, handler=handler), all(accepts(method, 0) for method in methods)
            if handler == "on_start" and not starts:
                raise error
            if not (starts and any(accepts(method, 2) for method in methods)):
                findings.report(error)


def accepts(method: Callable[..., object], arguments: int) -> bool:
    """Whether `method` can be called with this many positional arguments."""
    try:
        signature(method).bind(*[None] * arguments)
    except TypeError:
        return False
    return True


def check_watches(cluster: Cluster, findings: Findings) -> None:
    """Report each such property. A field counts if a node has it, or if the system's code names it: its node may join later."""
    known = {*EVENTS, *(name for node in cluster.ordered for name in vars(node))}
    roles = dict.fromkeys(type(node) for node in cluster.ordered)
    for checked in cluster.telling.properties:
        if checked.watch and known.isdisjoint(checked.watch):
            modules = dict.fromkeys([checked.check.__module__, *(role.__module__ for role in roles)])
            codes = code_objects([*roles, *(value for module in modules for value in module_values(module))])
            if any(name in code.co_names for code in codes for name in checked.watch):
                continue
            if isinstance(checked.watch, str):
                findings.report(NodeError(NOT_A_TUPLE, property=checked.key))
            elif not any(name in code.co_names for role in roles for code in own_code(role) for name in DYNAMIC_ACCESS):
                findings.report(NodeError(NOT_WATCHED, property=checked.key, name=", ".join(checked.watch)))


def check_unchecked_nodes(system: System, config: object) -> None:
    """NodeError if a custom node with `check_nodes=False` assigns a name of the engine. Faults would silently have no effect."""
    if system.actors.cast is None or system.actors.cast.__module__.startswith("simulator.systems."):
        return
    passed = system.cache.setdefault("no reserved names", set())
    for role in dict.fromkeys(system.actors.cast(config).values()):
        if role not in passed and not role.__module__.startswith("simulator.systems."):
            for name, _code, _line in reserved_assignments(role, tuple(name for name in (*RESERVED, "state") if name not in SETTINGS)):
                raise NodeError(RESERVED_NAME, name=f"{role.__name__}.{name}")
            passed.add(role)


def reserved_assignments(role: type[Node], names: tuple[str, ...]) -> Iterator[tuple[str, CodeType, int]]:
    """The name, method and line of each `self.NAME = ...` in the class and its custom base classes, for these names."""
    for code in (method.__code__ for method in own_methods(role)):
        for before, step in pairwise(dis.get_instructions(code)) if code.co_argcount and set(names) & set(code.co_names) else ():
            loaded = before.argval[-1:] if isinstance(before.argval, tuple) else (before.argval,)  # Python 3.13 loads two at once
            if step.opname == "STORE_ATTR" and step.argval in names and "LOAD_" in before.opname and loaded == code.co_varnames[:1]:
                yield step.argval, code, (step.positions and step.positions.lineno) or code.co_firstlineno
