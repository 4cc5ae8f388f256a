"""Whether the parts of a drawing fit together: names, calls that lead somewhere, and no endless circle."""

from collections.abc import Iterable, Iterator
from graphlib import CycleError, TopologicalSorter
from typing import Any

from simulator.engine.words import N_
from simulator.systems.architecture.outbox import publications
from simulator.systems.architecture.steps import Call, Part

BEFORE = ("balancer", "gateway", "cache")
"""Parts that offer what the part offers that they stand before."""


def offered(part: Any, parts: dict[str, Any]) -> tuple[str, ...]:
    """The names of the endpoints of a part. What stands before another part offers what that does."""
    while part.kind in BEFORE:  # `_follow` has ruled out a circle
        part = parts[part.target]
    if part.kind == "service":
        return tuple([one.name for one in part.endpoints])
    if part.kind == "store":
        return ("read", "write")
    if part.kind == "queue":
        return ("put",)
    if part.kind == "function":
        return ("call",)
    return ()


def endpoint(part: Any, name: str, parts: dict[str, Any]) -> str:
    """The endpoint that a call names; "" stands for the first one."""
    return name or offered(part, parts)[0]


def calls(steps: Iterable[Any]) -> Iterator[Any]:
    """All calls among steps, also those of branches and sagas."""
    for step in steps:
        if step.do == "call":
            yield step
        elif step.do == "together":
            for branch in step.branches:
                yield from calls(branch)
        elif step.do == "saga":
            yield from step.steps
        elif step.do == "publish":
            yield from (Call(part=step.part, endpoint="write"), Call(part=step.queue, endpoint="put"))


def check_names(parts: list[Any]) -> None:
    """ValueError where two parts or endpoints have the same name, or nobody can be asked."""
    names = [part.name for part in parts]
    if len(set(names)) < len(names):
        raise ValueError(N_("Two components have the same name."))
    for part in parts:
        if part.kind == "service" and len({one.name for one in part.endpoints}) < len(part.endpoints):
            raise ValueError(N_("Two endpoints of a service have the same name."))
    if all(part.kind == "clients" for part in parts):
        raise ValueError(N_("The diagram has only clients. Add a service or a database."))


def check_calls(parts: list[Any]) -> None:
    """ValueError where a call leads nowhere, or back to where it came from."""
    named = {part.name: part for part in parts}
    for part in parts:
        if hasattr(part, "target"):
            _follow(part, named, ())
    for part in parts:  # what a part offers can be told once all that stand before others do stand there
        for target, wanted in dict.fromkeys(_asked(part)):
            _lead(named, target, wanted)
    if any((named[one.step.part].kind, named[one.step.queue].kind) != ("store", "queue") for one in publications(parts)):
        raise ValueError(N_("A write-and-publish step must target a database and a queue directly, with no component in front of them."))
    _no_circle(parts)


def _follow(part: Any, named: dict[str, Any], seen: tuple[str, ...]) -> None:
    target = named.get(part.target)
    if target is None or target.kind == "clients":
        raise ValueError(N_("The target of a load balancer, cache or queue does not exist."))
    if part.name in seen:
        raise ValueError(N_("Components forward to each other in a loop."))
    if target.kind in BEFORE:
        _follow(target, named, (*seen, part.name))


def _asked(part: Any) -> Iterator[tuple[str, str]]:
    """(part, endpoint) of all that a part asks for by name."""
    if part.kind == "clients":
        yield from ((one.part, one.endpoint) for one in part.asks)
    elif part.kind == "service":
        for one in part.endpoints:
            for call in calls(one.steps):
                yield call.part, call.endpoint
                if isinstance(call, Part) and call.undo:
                    yield call.part, call.undo
    elif part.kind == "function":
        for call in calls(part.steps):
            yield call.part, call.endpoint
    elif part.kind == "queue":
        yield part.target, part.endpoint


def _lead(named: dict[str, Any], target: str, wanted: str) -> None:
    if target not in named or named[target].kind == "clients":
        raise ValueError(N_("A call targets a component that does not exist."))
    if wanted and wanted not in offered(named[target], named):
        raise ValueError(N_("A call targets an endpoint that the component does not have."))


def _no_circle(parts: list[Any]) -> None:
    """Whoever waits for an answer must not be asked for it. A queue answers at once, so it breaks a circle."""
    waits: dict[str, list[str]] = {part.name: [] for part in parts}
    for part in parts:
        if part.kind not in ("queue", "store", "clients"):
            waits[part.name] = [part.target] if hasattr(part, "target") else [target for target, _wanted in _asked(part)]
    try:
        TopologicalSorter(waits).prepare()
    except CycleError:
        raise ValueError(N_("Circular dependency: components call each other and would wait forever.")) from None
