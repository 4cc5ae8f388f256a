"""Linearizability of a queue of which each element is put in once.

First in, first out: Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013, section 4. Such a
queue is broken only if something comes out that was not put in (VFresh), or twice (VRepet), or if what went in first comes
out later or never, while the other one came out (VOrd), or if it is seen empty while there was always something in it (VWit).
A dequeue whose answer nobody knows may have taken what is missing. Not ordered, VOrd is allowed, and unless the queue is
seen empty elements may repeat: as many come out as had been put in.
"""

from collections.abc import Sequence
from heapq import heapify, heappop
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation, named
from simulator.judges.consistency.objects.answer import Answer, Order

NOWHERE = N_("{value} was dequeued but never enqueued.")
TWICE = N_("{value} was dequeued more often than it was enqueued.")
OVERTAKEN = N_("{value} was enqueued first, but {other} was dequeued before it.")
NEVER = N_("{value} was enqueued first and never dequeued, but {other} was.")
NOT_EMPTY = N_("The queue was observed empty, but it always contained {value} or another element.")
NEVER_ENDS = float("inf")
NULL = "null"


class Taken(NamedTuple):
    """An element that came out: by which operation."""

    name: str
    by: Operation


def taken(operations: Sequence[Operation]) -> list[Taken]:
    """What came out, a drain's elements one by one."""
    return [Taken(named(value), one) for one in operations if one.outcome == "ok" and one.f != "enqueue"
            for value in ((one.result or ()) if one.f == "drain" else (one.result,))]


def different(operations: Sequence[Operation]) -> bool:
    """Whether each element is put in once, and it is known what was taken from a queue that was seen empty."""
    names = [named(one.value) for one in operations if one.f == "enqueue" and one.outcome != "fail"]
    unanswered = any(one.f != "enqueue" and one.outcome == "info" for one in operations)
    return len(set(names)) == len(names) and not (unanswered and seen_empty(operations))


def seen_empty(operations: Sequence[Operation]) -> bool:
    """Whether somebody got null from a queue into which nobody had put it."""
    return any(one.f == "dequeue" and one.outcome == "ok" and one.result is None for one in operations) and not any(
        one.f == "enqueue" and one.value is None for one in operations)


def unordered(operations: Sequence[Operation]) -> Answer:
    """Whether as many of each element came out as had been put in by then."""
    puts: dict[str, list[Operation]] = {}
    takes: dict[str, list[Operation]] = {}
    for one in operations:
        if one.f == "enqueue" and one.outcome != "fail":
            puts.setdefault(named(one.value), []).append(one)
    for name, by in taken(operations):
        takes.setdefault(name, []).append(by)
    order: Order = []
    for name, several in takes.items():
        several.sort(key=_end)
        before = sorted(puts.get(name, ()), key=lambda one: one.begins)
        for place, take in enumerate(several):
            if place >= len(before) or before[place].begins > _end(take):
                return Answer(conflict=tuple(one.id for one in several[:place + 1]), sources=tuple(one.id for one in before[:place + 1]),
                              template=TWICE if place else NOWHERE, values={"value": name})
            order.append((max(take.begins, before[place].begins), take.id))
        order += [(one.begins, one.id) for one in before[:len(several)]]
    for name, several in puts.items():
        stayed = sorted(several, key=lambda one: one.begins)[len(takes.get(name, ())):]
        order += [(one.begins, one.id) for one in stayed if one.outcome == "ok"]
    takes_last = {one.id: one.f != "enqueue" for one in operations}
    return Answer(order=sorted(order, key=lambda placed: (placed[0], takes_last[placed[1]])))


class Passage(NamedTuple):
    """An element and its way: what put it in, and what took it out, None where it stayed; and from when and by when each took place.

    Whatever is out was in by then, and whatever was not yet in is not out. Who saw the queue empty is an element that came
    and went at one moment.
    """

    name: str
    put: Operation
    out: Operation | None
    put_begins: float
    put_ends: float
    out_begins: float
    out_ends: float


def _passage(name: str, put: Operation, out: Operation | None) -> Passage:
    if out is None:
        return Passage(name, put, None, put.begins, _end(put), NEVER_ENDS, NEVER_ENDS)
    return Passage(name, put, out, put.begins, min(_end(put), _end(out)), max(put.begins, out.begins), _end(out))


def ordered(operations: Sequence[Operation]) -> Answer:
    """First in, first out, for elements that are all `different`."""
    found = _passages(operations)
    return found if isinstance(found, Answer) else _in_order(*found)


def unordered_with_empty(operations: Sequence[Operation]) -> Answer:
    """Not ordered, for elements that are all `different` and a queue that was seen empty."""
    found = _passages(operations)
    if isinstance(found, Answer):
        return found
    order: Order = []
    for one in found[0]:  # in as late and out as early as can be, next to each other where that is one moment
        order.append((int(min(one.put_ends, one.out_begins)), one.put.id))
        if one.out is not None and one.out is not one.put:
            order.append((int(one.out_begins), one.out.id))
    return Answer(order=sorted(order, key=lambda placed: placed[0]))


def _passages(operations: Sequence[Operation]) -> tuple[list[Passage], list[Operation]] | Answer:
    """(what passed, the dequeues that may have taken anything), or what is wrong in whatever order."""
    puts = {named(one.value): one for one in operations if one.f == "enqueue" and one.outcome != "fail"}
    empty = [one for one in operations if one.f == "dequeue" and one.outcome == "ok" and one.result is None and NULL not in puts]
    out: dict[str, Operation] = {}
    for name, by in taken(operations):
        if by.f == "dequeue" and name == NULL and NULL not in puts:
            continue
        if name in out:
            return Answer(conflict=(out[name].id, by.id), sources=(puts[name].id,), template=TWICE, values={"value": name})
        if name not in puts or puts[name].begins > _end(by):
            sources = (puts[name].id,) if name in puts else ()
            return Answer(conflict=(by.id,), sources=sources, template=NOWHERE, values={"value": name})
        out[name] = by
    passages = [_passage(name, put, out.get(name)) for name, put in puts.items() if name in out or put.outcome == "ok"]
    unknown = sorted((one for one in operations if one.f != "enqueue" and one.outcome == "info"
                      for _element in (passages if one.f == "drain" else (None,))), key=lambda one: one.begins)
    moments = _empty_moments(empty, passages)
    return moments if isinstance(moments, Answer) else (passages + moments, unknown)


def _empty_moments(empty: list[Operation], passages: list[Passage]) -> list[Passage] | Answer:
    """Of each who saw the queue empty, a moment at which no element had to be in it (VWit)."""
    inside = sorted((one.put_ends, one.out_begins, one) for one in passages if one.put_ends < one.out_begins)
    found, at, until, since = [], 0, -1.0, 0
    for one in sorted(empty, key=lambda one: one.begins):
        moment = float(one.begins)
        while at < len(inside) and inside[at][0] < max(moment, until):
            if inside[at][0] > until:
                since = at
            until, at = max(until, inside[at][1]), at + 1
        moment = max(moment, until)
        if moment > _end(one):
            return _never_empty(one, [passage for _in, _out, passage in inside[since:at]])
        found.append(Passage("", one, one, moment, moment, moment, moment))
    return found


def _never_empty(one: Operation, inside: list[Passage]) -> Answer:
    """The fewest elements of which one was always there while `one` saw none."""
    shown, moment = [], float(one.begins)
    while moment < _end(one):
        longest = max((other for other in inside if other.put_ends < moment), key=lambda other: other.out_begins)
        shown.append(longest)
        moment = longest.out_begins
    return Answer(conflict=(*(other.put.id for other in shown), one.id), sources=tuple(other.out.id for other in shown if other.out),
                  template=NOT_EMPTY, values={"value": shown[0].name})


def _in_order(passages: list[Passage], unknown: list[Operation]) -> Answer:
    """Lets one element pass after the other, each such that no other had to be before it."""
    by_put = [(one.put_ends, place) for place, one in enumerate(passages)]
    by_out = [(one.out_ends, place) for place, one in enumerate(passages)]
    heapify(by_put)
    heapify(by_out)
    done: dict[int, bool] = {}
    order: Order = []
    helped: list[int] = []
    """What shows that dequeues without an answer took other elements."""
    moment_in = moment_out = -1.0
    while len(done) < len(passages):
        place, soonest = _top(by_put, done), _top(by_out, done)
        one, other = passages[place], passages[soonest]
        if other.out is not None and other.out_ends < one.out_begins:  # so that one must be before this one
            if one.put_ends >= other.put_begins:
                place, one = soonest, other
            elif one.out is None and unknown and unknown[0].begins < other.out_ends:
                helped += (one.put.id, other.out.id)
                one = _passage(one.name, one.put, unknown.pop(0))
            else:
                sources = (other.put.id, *([one.out.id] if one.out else []))
                surely = helped if one.out is None else [one.out.id] if helped or unknown else []  # else one of these might have taken it
                return Answer(conflict=tuple(dict.fromkeys((*surely, one.put.id, other.out.id))), sources=sources,
                              template=OVERTAKEN if one.out else NEVER, values={"value": one.name, "other": other.name},
                              smallest=not helped)
        done[place] = True
        if one.out is one.put:
            moment_in = moment_out = max(moment_in, moment_out, one.put_begins)
            order.append((int(moment_in), one.put.id))
            continue
        moment_in = max(moment_in, one.put_begins)
        order.append((int(moment_in), one.put.id))
        if one.out is not None:
            moment_out = max(moment_out, moment_in, one.out_begins)
            order.append((int(moment_out), one.out.id))
    return Answer(order=order)


def _top(heap: list[tuple[float, int]], done: dict[int, bool]) -> int:
    while heap[0][1] in done:
        heappop(heap)
    return heap[0][1]


def _end(one: Operation) -> float:
    return NEVER_ENDS if one.ends is None else one.ends
