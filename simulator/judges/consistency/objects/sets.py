"""Linearizability of a grow-only set that is read in full.

The order of an add and a read is forced: a read that contains the element follows the add, and any other precedes it. Reads must therefore
be nested, and operations form layers: the adds before the first read, the reads of exactly those elements, the next adds, and so on. An
operation that completed before one in an earlier layer was invoked is a violation. Jepsen's `set` and `set-full` checkers likewise look
for lost and unexpected elements.
"""

from collections.abc import Iterable, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation, named
from simulator.judges.consistency.objects.result import Order, Result

TWICE = N_("{value} appeared twice in one read.")
NEVER_ADDED = N_("{value} was read but never added.")
NOT_NESTED = N_("Two reads are incompatible: {value} appears only in one, and {other} only in the other.")
LOST = N_("{value} was added but is missing from a later read.")
SHRUNK = N_("{value} was read earlier but is missing from a later read.")


class Read(NamedTuple):
    """A read with the canonical names of its elements."""

    operation: Operation
    elements: frozenset[str]


class Layer(NamedTuple):
    """Reads, or the earliest adds of some elements. `loose` holds later adds of those elements, which fit anywhere from this layer on."""

    operations: list[Operation]
    loose: list[Operation]


def judge(operations: Sequence[Operation], initial: object) -> Result:
    """Check the operations on one set for linearizability."""
    adds: dict[str, list[Operation]] = {}
    for operation in operations:
        if operation.f == "add" and operation.outcome != "fail":
            adds.setdefault(_name(operation.value), []).append(operation)
    reads, present = [], _names(initial)
    for operation in operations:
        if operation.f == "read" and operation.outcome == "ok":
            names = _names(operation.result)
            reads.append(Read(operation, frozenset(names)))
            if len(reads[-1].elements) < len(names):
                return Result(
                    conflict=(operation.id,), template=TWICE, values={"value": next(name for name in names if names.count(name) > 1)}
                )
    reads.sort(key=lambda read: len(read.elements))
    return _impossible(reads, adds, present) or _placed(_layers(reads, adds, frozenset(present)), reads)


def _name(value: object) -> str:
    """Like `named`, with a fast path for integers."""
    return str(value) if type(value) is int else named(value)


def _names(value: object) -> list[str]:
    return [_name(element) for element in value] if isinstance(value, list | tuple) else []


def _impossible(reads: list[Read], adds: dict[str, list[Operation]], present: Iterable[str]) -> Result | None:
    """Find a violation that does not depend on timing."""
    if not reads:
        return None
    if missing := set(present) - reads[0].elements:
        return Result(conflict=(reads[0].operation.id,), template=LOST, values={"value": min(missing)})
    for less, more in pairwise(reads):
        if not less.elements <= more.elements:
            value, other = min(less.elements - more.elements), min(more.elements - less.elements, default="")
            sources = tuple(adds[name][0].id for name in (value, other) if name in adds)
            return Result(
                conflict=(less.operation.id, more.operation.id),
                sources=sources,
                template=NOT_NESTED,
                values={"value": value, "other": other},
            )
    if unexpected := reads[-1].elements - adds.keys() - set(present):
        name = min(unexpected)
        return Result(
            conflict=(next(read.operation.id for read in reads if name in read.elements),), template=NEVER_ADDED, values={"value": name}
        )
    return None


def _layers(reads: list[Read], adds: dict[str, list[Operation]], present: frozenset[str]) -> Iterable[Layer]:
    """The layers in order. Elements that are added but never read come last."""
    free = [add for name in sorted(present) for add in adds.get(name, ())]
    yield Layer([], [add for add in free if add.outcome == "ok"])
    for _size, same_size in groupby(reads, key=lambda read: len(read.elements)):
        group = list(same_size)
        fresh = sorted(group[0].elements - present)
        first = {name: min(adds[name], key=lambda add: add.begins) for name in fresh}
        loose = [add for name in fresh for add in adds[name] if add is not first[name] and add.outcome == "ok"]
        present = group[0].elements
        yield Layer(list(first.values()), loose)
        yield Layer([read.operation for read in group], [])
    yield Layer([add for name, several in adds.items() if name not in present for add in several if add.outcome == "ok"], [])


def _placed(layers: Iterable[Layer], reads: list[Read]) -> Result:
    """Give each operation the earliest possible linearization point, or report one that had completed by then."""
    order: Order = []
    latest: Operation | None = None
    for layer in layers:
        moment = latest.begins if latest else -1
        for operation in (*layer.operations, *layer.loose):
            if latest and operation.ends is not None and operation.ends < moment:
                return _late(operation, latest, reads)
            order.append((max(moment, operation.begins), operation.id))
        latest = max((*layer.operations, *([latest] if latest else [])), key=lambda candidate: candidate.begins, default=None)
    return Result(order=order)


def _late(operation: Operation, later: Operation, reads: list[Read]) -> Result:
    """Explain why `operation`, which completed before `later` was invoked, must come after it."""
    elements = {read.operation.id: read.elements for read in reads}
    if operation.f == "read" and later.f == "read":
        return Result(
            conflict=(operation.id, later.id), template=SHRUNK, values={"value": min(elements[operation.id] - elements[later.id])}
        )
    if operation.f == "read":
        return Result(conflict=(operation.id,), sources=(later.id,), template=NEVER_ADDED, values={"value": _name(later.value)})
    name = _name(operation.value)
    if later.f == "read":
        return Result(conflict=(operation.id, later.id), template=LOST, values={"value": name})
    between = next(read.operation for read in reads if _name(later.value) in read.elements and name not in read.elements)
    return Result(conflict=(operation.id, between.id), sources=(later.id,), template=LOST, values={"value": name})
