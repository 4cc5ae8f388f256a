"""Linearizability of a set to which elements are added, and which is read whole.

Between an add and a read there is no choice: who has the element comes after the add, who lacks it before. So reads must be
nested, and all operations stand in layers: what was added before the first read, those who read just that, what was added
next. An operation that had ended before one of an earlier layer began has no place. Jepsen's checkers `set` and `set-full`
look for the same: what was added is not lost, and nothing is there that nobody added.
"""

from collections.abc import Iterable, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation, named
from simulator.judges.consistency.objects.answer import Answer, Order

TWICE = N_("{value} appeared twice in one read.")
NOWHERE = N_("{value} was read but never added.")
NOT_NESTED = N_("Two reads are incompatible: {value} appears only in one, and {other} only in the other.")
LOST = N_("{value} was added but is missing from a later read.")
SHRUNK = N_("{value} was read earlier but is missing from a later read.")


class Read(NamedTuple):
    """A read with the names of its elements."""

    one: Operation
    elements: frozenset[str]


class Layer(NamedTuple):
    """reads, or the earliest adds of some elements; loose: later adds of the same, which may take their place at any time from here on."""

    operations: list[Operation]
    loose: list[Operation]


def judge(operations: Sequence[Operation], initial: object) -> Answer:
    """Whether the operations of one set have an order."""
    adds: dict[str, list[Operation]] = {}
    for one in operations:
        if one.f == "add" and one.outcome != "fail":
            adds.setdefault(_name(one.value), []).append(one)
    reads, there = [], _names(initial)
    for one in operations:
        if one.f == "read" and one.outcome == "ok":
            names = _names(one.result)
            reads.append(Read(one, frozenset(names)))
            if len(reads[-1].elements) < len(names):
                return Answer(conflict=(one.id,), template=TWICE, values={"value": next(name for name in names if names.count(name) > 1)})
    reads.sort(key=lambda read: len(read.elements))
    return _impossible(reads, adds, there) or _placed(_layers(reads, adds, frozenset(there)), reads)


def _name(value: object) -> str:
    """As `named`; most elements are whole numbers, and there are many."""
    return str(value) if type(value) is int else named(value)


def _names(value: object) -> list[str]:
    return [_name(one) for one in value] if isinstance(value, list | tuple) else []


def _impossible(reads: list[Read], adds: dict[str, list[Operation]], there: Iterable[str]) -> Answer | None:
    """What is wrong whenever the operations happened."""
    if not reads:
        return None
    if missing := set(there) - reads[0].elements:
        return Answer(conflict=(reads[0].one.id,), template=LOST, values={"value": min(missing)})
    for less, more in pairwise(reads):
        if not less.elements <= more.elements:
            one, other = min(less.elements - more.elements), min(more.elements - less.elements, default="")
            sources = tuple(adds[name][0].id for name in (one, other) if name in adds)
            return Answer(conflict=(less.one.id, more.one.id), sources=sources, template=NOT_NESTED, values={"value": one, "other": other})
    if strange := reads[-1].elements - adds.keys() - set(there):
        name = min(strange)
        return Answer(conflict=(next(read.one.id for read in reads if name in read.elements),), template=NOWHERE, values={"value": name})
    return None


def _layers(reads: list[Read], adds: dict[str, list[Operation]], there: frozenset[str]) -> Iterable[Layer]:
    """See above; what is added and never read comes last."""
    free = [one for name in sorted(there) for one in adds.get(name, ())]
    yield Layer([], [one for one in free if one.outcome == "ok"])
    for _size, alike in groupby(reads, key=lambda read: len(read.elements)):
        group = list(alike)
        fresh = sorted(group[0].elements - there)
        first = {name: min(adds[name], key=lambda one: one.begins) for name in fresh}
        loose = [one for name in fresh for one in adds[name] if one is not first[name] and one.outcome == "ok"]
        there = group[0].elements
        yield Layer(list(first.values()), loose)
        yield Layer([read.one for read in group], [])
    yield Layer([one for name, several in adds.items() if name not in there for one in several if one.outcome == "ok"], [])


def _placed(layers: Iterable[Layer], reads: list[Read]) -> Answer:
    """An order in which each operation takes the earliest moment that is left; or one that had ended by then."""
    order: Order = []
    latest: Operation | None = None
    for layer in layers:
        moment = latest.begins if latest else -1
        for one in (*layer.operations, *layer.loose):
            if latest and one.ends is not None and one.ends < moment:
                return _late(one, latest, reads)
            order.append((max(moment, one.begins), one.id))
        latest = max((*layer.operations, *([latest] if latest else [])), key=lambda one: one.begins, default=None)
    return Answer(order=order)


def _late(one: Operation, later: Operation, reads: list[Read]) -> Answer:
    """`one` had ended before `later` began, but must come after it."""
    elements = {read.one.id: read.elements for read in reads}
    if one.f == "read" and later.f == "read":
        return Answer(conflict=(one.id, later.id), template=SHRUNK, values={"value": min(elements[one.id] - elements[later.id])})
    if one.f == "read":
        return Answer(conflict=(one.id,), sources=(later.id,), template=NOWHERE, values={"value": _name(later.value)})
    name = _name(one.value)
    if later.f == "read":
        return Answer(conflict=(one.id, later.id), template=LOST, values={"value": name})
    between = next(read.one for read in reads if _name(later.value) in read.elements and name not in read.elements)
    return Answer(conflict=(one.id, between.id), sources=(later.id,), template=LOST, values={"value": name})
