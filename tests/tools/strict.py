"""Watches the nodes of a run of actors while they handle: nothing that a field holds may be changed in place."""

from contextlib import contextmanager
from functools import wraps

from simulator.engine.actor import Node
from simulator.engine.log import Log

SCALARS = (str, int, float, bool, type(None))


def handlers(role: type[Node]) -> list[str]:
    """The names of a role's handlers, inherited ones included."""
    return [name for name in dir(role) if name == "begin" or name.startswith(("on_", "do_"))]


@contextmanager
def strictly(facts, roles):
    """Within it every handler of `roles` is checked; AssertionError names the field that is not as it should be."""
    replaced, known = [], {}
    originals = [(role, name, getattr(role, name)) for role in roles for name in handlers(role)]
    facts.cache.clear()  # it holds the handlers as they were
    try:
        for role, name, handler in originals:
            replaced.append((role, name, role.__dict__.get(name)))
            setattr(role, name, _watched(handler, f"{role.__name__}.{name}", known))
        yield
    finally:
        facts.cache.clear()
        for role, name, before in reversed(replaced):
            if before is None:
                delattr(role, name)
            else:
                setattr(role, name, before)


def _watched(handler, called: str, known: dict):
    def mutable_parts(node) -> list[tuple[str, dict | Log]]:
        return [(name, part) for name, value in node.__dict__.items() if not isinstance(value, SCALARS)
                for part in _mutable_parts(value, f"{called}: {node.id}.{name}", known)]

    @wraps(handler)
    def watched(node, *arguments, **more):
        before = [(name, part, _content(part)) for name, part in mutable_parts(node)]
        result = handler(node, *arguments, **more)
        for name, part, content in before:
            assert _content(part) == content, f"{called} changed {name} of {node.id} in place"
        mutable_parts(node)  # checks the types of the new values
        return result
    return watched


def _content(part: dict | Log):
    return dict(part) if isinstance(part, dict) else part[:]


def _mutable_parts(value, where: str, known: dict) -> list[dict | Log]:
    """Every dict and Log in `value`: nothing else that a field may hold can change in place.

    `known` has the tuples and frozensets without such a part, by id, so that each is searched once. It keeps them alive: ids are reused.
    """
    assert isinstance(value, (tuple, frozenset, dict, Log)), f"{where} holds a {type(value).__name__}, which can be changed in place"
    found = [value] if isinstance(value, (dict, Log)) else []
    if not found and id(value) in known:
        return found
    for inner in value.values() if isinstance(value, dict) else value:
        if not isinstance(inner, SCALARS) and id(inner) not in known:
            found += _mutable_parts(inner, where, known)
    if not found:
        known[id(value)] = value
    return found
