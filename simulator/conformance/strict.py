"""Watches the handlers of a run: a node may replace its own fields, and change nothing else."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import fields, is_dataclass
from enum import Enum
from functools import wraps
from typing import Literal

from simulator.conformance.shared_state import SharedState
from simulator.engine.actor import Node
from simulator.engine.log import Log
from simulator.engine.system import System

SCALARS = (str, int, float, bool, type(None), Enum)

Handler = Callable[..., object]
Wrap = Callable[[Handler, type[Node], str], Handler]
"""Given a method, its class and its name, returns what is called in its place."""


class RuleBroken(AssertionError):
    """`field` is the name of the value, and `role` the class whose handler broke the rule."""

    def __init__(
        self, rule: Literal["in place", "type", "other node", "shared"], message: str, role: type[Node], field: str, handler: Handler
    ) -> None:
        super().__init__(message)
        self.rule, self.role, self.field, self.handler = rule, role, field, handler


def handlers(role: type[Node]) -> list[str]:
    """The names of a role's handlers, inherited ones included."""
    return [name for name in dir(role) if (name == "begin" or name.startswith(("on_", "do_"))) and callable(getattr(role, name))]


@contextmanager
def intercepted(system: System, roles: Iterable[type[Node]], wrap: Wrap, more: tuple[str, ...] = ()) -> Iterator[None]:
    """Inside the block, every handler of `roles` is wrapped, and so are the methods named in `more`."""
    replaced: list[tuple[type[Node], str, object]] = []
    originals = [(role, name, _method(role, name)) for role in roles for name in (*handlers(role), *more)]
    system.cache.clear()  # it holds the handlers as they were
    try:
        for role, name, handler in originals:
            replaced.append((role, name, vars(role).get(name)))
            setattr(role, name, wraps(handler)(wrap(handler, role, name)))
        yield
    finally:
        system.cache.clear()
        for role, name, before in reversed(replaced):
            if before is None:
                delattr(role, name)
            else:
                setattr(role, name, before)


def strictly(system: System, roles: Iterable[type[Node]], private: bool = True) -> AbstractContextManager[None]:
    """RuleBroken if a handler changes a field in place, or leaves a list or set in one. `private` includes fields that start with _."""
    known: dict[int, object] = {}

    def wrap(handler: Handler, role: type[Node], name: str) -> Handler:
        def parts_of(node: Node) -> list[tuple[str, object]]:
            found = [
                (field, part)
                for field, value in vars(node).items()
                if not isinstance(value, SCALARS) and (private or field[0] != "_")
                for part in _mutable_parts(value, known)
            ]
            for field, part in found:
                if not isinstance(part, (dict, Log)) and (private or not is_dataclass(part)):
                    message = f"{role.__name__}.{name} left a {type(part).__name__} in {field} of {node.id}, which can be changed in place"
                    raise RuleBroken("type", message, role, field, handler)
            return found

        def watched(node: Node, *arguments: object, **keywords: object) -> object:
            before = [(field, part, _content(part)) for field, part in parts_of(node)]
            result = handler(node, *arguments, **keywords)
            for field, part, content in before:
                if _content(part) != content:
                    raise RuleBroken("in place", f"{role.__name__}.{name} changed {field} of {node.id} in place", role, field, handler)
            parts_of(node)
            return result

        return watched

    return intercepted(system, roles, wrap)


def isolated(system: System, roles: Iterable[type[Node]], shared: SharedState, other_nodes: bool) -> AbstractContextManager[None]:
    """RuleBroken if a handler changes shared state, or, with `other_nodes`, a field of another node."""

    def wrap(handler: Handler, role: type[Node], name: str) -> Handler:
        def watched(node: Node, *arguments: object, **keywords: object) -> object:
            others = [(other, vars(other).copy()) for other in node.cluster.ordered if other is not node] if other_nodes else []
            result = handler(node, *arguments, **keywords)
            if changed := shared.changed():
                raise RuleBroken("shared", f"{changed} was changed, but all nodes and runs share it", role, changed, handler)
            for other, before in others:
                if vars(other) != before:
                    field = next(field for field in before | vars(other) if before.get(field, other) is not vars(other).get(field, other))
                    message = f"{role.__name__}.{name} on {node.id} changed the field {field} of {other.id}"
                    raise RuleBroken("other node", message, role, field, handler)
            return result

        return watched

    return intercepted(system, roles, wrap)


def _method(role: type[Node], name: str) -> Handler:
    """An engine method is looked up at each call, because the class gets the field checks as a base at its first run."""
    method: Handler = getattr(role, name)
    if not method.__module__.startswith("simulator.engine."):
        return method

    @wraps(method)
    def inherited(node: Node, *arguments: object, **keywords: object) -> object:
        return getattr(super(role, node), name)(*arguments, **keywords)

    return inherited


def _content(part: object) -> object:
    if is_dataclass(part):
        return [getattr(part, field.name, None) for field in fields(part)]
    return dict(part) if isinstance(part, dict) else part[:] if isinstance(part, Log) else None


def _mutable_parts(value: object, known: dict[int, object]) -> list[object]:
    """Everything in `value` that is not a scalar, a tuple or a frozenset.

    `known` has the tuples and frozensets without such a part, by id, so that each is searched once. It keeps them alive: ids are reused.
    """
    found: list[object] = [] if isinstance(value, (tuple, frozenset)) else [value]
    if not found and id(value) in known:
        return found
    items = value.values() if isinstance(value, dict) else _content(value) if is_dataclass(value) else value
    for inner in items if isinstance(items, Iterable) and (is_dataclass(value) or isinstance(value, (tuple, frozenset, dict, Log))) else ():
        if not isinstance(inner, SCALARS) and id(inner) not in known:
            found += _mutable_parts(inner, known)
    if not found:
        known[id(value)] = value
    return found
