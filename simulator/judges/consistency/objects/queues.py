"""Linearizability of a queue in which each element is enqueued once.

FIFO queues follow Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013, section 4. The only violations
are: an element is dequeued that was never enqueued (VFresh) or is dequeued twice (VRepet); an earlier element is dequeued after a later
one, or never although the later one was (VOrd); the queue is observed empty although it never was (VWit). An indeterminate dequeue may
have removed a missing element.

Unordered queues allow VOrd. Unless the queue is observed empty, their elements may repeat, and each may be dequeued as often as it was
enqueued.
"""

from collections.abc import Sequence
from heapq import heapify, heappop
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation, named
from simulator.judges.consistency.objects.result import Order, Result

NEVER_ENQUEUED = N_("{value} was dequeued but never enqueued.")
TWICE = N_("{value} was dequeued more often than it was enqueued.")
OVERTAKEN = N_("{value} was enqueued first, but {other} was dequeued before it.")
NEVER = N_("{value} was enqueued before {other}, but only {other} was dequeued.")
NOT_EMPTY = N_("The queue was observed empty, although it must have contained {value} or another element throughout that operation.")
NEVER_ENDS = float("inf")
NULL = "null"


class Dequeued(NamedTuple):
    """A dequeued element and the operation that dequeued it."""

    name: str
    by: Operation


def taken(operations: Sequence[Operation]) -> list[Dequeued]:
    """All dequeued elements, with drains expanded."""
    return [
        Dequeued(named(value), operation)
        for operation in operations
        if operation.outcome == "ok" and operation.f != "enqueue"
        for value in ((operation.result or ()) if operation.f == "drain" else (operation.result,))
    ]


def distinct(operations: Sequence[Operation]) -> bool:
    """Whether each element is enqueued once and, if the queue was observed empty, no dequeue is indeterminate."""
    names = [named(operation.value) for operation in operations if operation.f == "enqueue" and operation.outcome != "fail"]
    unanswered = any(operation.f != "enqueue" and operation.outcome == "info" for operation in operations)
    return len(set(names)) == len(names) and not (unanswered and seen_empty(operations))


def seen_empty(operations: Sequence[Operation]) -> bool:
    """Whether a dequeue returned null although null was never enqueued."""
    return any(operation.f == "dequeue" and operation.outcome == "ok" and operation.result is None for operation in operations) and not any(
        operation.f == "enqueue" and operation.value is None for operation in operations
    )


def unordered(operations: Sequence[Operation]) -> Result:
    """Check that no element is dequeued more often than it had been enqueued by then."""
    puts: dict[str, list[Operation]] = {}
    takes: dict[str, list[Operation]] = {}
    for operation in operations:
        if operation.f == "enqueue" and operation.outcome != "fail":
            puts.setdefault(named(operation.value), []).append(operation)
    for name, by in taken(operations):
        takes.setdefault(name, []).append(by)
    order: Order = []
    for name, several in takes.items():
        several.sort(key=_end)
        before = sorted(puts.get(name, ()), key=lambda put: put.begins)
        for index, take in enumerate(several):
            if index >= len(before) or before[index].begins > _end(take):
                return Result(
                    conflict=tuple(dequeue.id for dequeue in several[: index + 1]),
                    sources=tuple(put.id for put in before[: index + 1]),
                    template=TWICE if index else NEVER_ENQUEUED,
                    values={"value": name},
                )
            order.append((max(take.begins, before[index].begins), take.id))
        order += [(put.begins, put.id) for put in before[: len(several)]]
    for name, several in puts.items():
        stayed = sorted(several, key=lambda put: put.begins)[len(takes.get(name, ())) :]
        order += [(put.begins, put.id) for put in stayed if put.outcome == "ok"]
    takes_last = {operation.id: operation.f != "enqueue" for operation in operations}
    return Result(order=sorted(order, key=lambda placed: (placed[0], takes_last[placed[1]])))


class Element(NamedTuple):
    """An element with its enqueue, its dequeue (None if it stayed) and the bounds on their linearization points.

    The bounds are tightened so that the enqueue precedes the dequeue. An observation of the empty queue is modelled as an element that
    enters and leaves at one instant.
    """

    name: str
    put: Operation
    out: Operation | None
    put_begins: float
    put_ends: float
    out_begins: float
    out_ends: float


def _element_of(name: str, put: Operation, out: Operation | None) -> Element:
    if out is None:
        return Element(name, put, None, put.begins, _end(put), NEVER_ENDS, NEVER_ENDS)
    return Element(name, put, out, put.begins, min(_end(put), _end(out)), max(put.begins, out.begins), _end(out))


def ordered(operations: Sequence[Operation]) -> Result:
    """Check a FIFO queue with `distinct` elements."""
    found = _elements(operations)
    return found if isinstance(found, Result) else _in_order(*found)


def unordered_with_empty(operations: Sequence[Operation]) -> Result:
    """Check an unordered queue with `distinct` elements that was observed empty."""
    found = _elements(operations)
    if isinstance(found, Result):
        return found
    order: Order = []
    for element in found[0]:  # enqueue as late and dequeue as early as possible; adjacent if at the same point
        order.append((int(min(element.put_ends, element.out_begins)), element.put.id))
        if element.out is not None and element.out is not element.put:
            order.append((int(element.out_begins), element.out.id))
    return Result(order=sorted(order, key=lambda placed: placed[0]))


def _elements(operations: Sequence[Operation]) -> tuple[list[Element], list[Operation]] | Result:
    """The elements and the indeterminate dequeues, or a violation that does not depend on order."""
    puts = {named(operation.value): operation for operation in operations if operation.f == "enqueue" and operation.outcome != "fail"}
    empty = [
        operation
        for operation in operations
        if operation.f == "dequeue" and operation.outcome == "ok" and operation.result is None and NULL not in puts
    ]
    out: dict[str, Operation] = {}
    for name, by in taken(operations):
        if by.f == "dequeue" and name == NULL and NULL not in puts:
            continue
        if name in out:
            return Result(conflict=(out[name].id, by.id), sources=(puts[name].id,), template=TWICE, values={"value": name})
        if name not in puts or puts[name].begins > _end(by):
            sources = (puts[name].id,) if name in puts else ()
            return Result(conflict=(by.id,), sources=sources, template=NEVER_ENQUEUED, values={"value": name})
        out[name] = by
    elements = [_element_of(name, put, out.get(name)) for name, put in puts.items() if name in out or put.outcome == "ok"]
    unknown = sorted(
        (
            operation
            for operation in operations
            if operation.f != "enqueue" and operation.outcome == "info"
            for _element in (elements if operation.f == "drain" else (None,))
        ),
        key=lambda dequeue: dequeue.begins,
    )
    moments = _empty_moments(empty, elements)
    return moments if isinstance(moments, Result) else (elements + moments, unknown)


def _empty_moments(empty: list[Operation], elements: list[Element]) -> list[Element] | Result:
    """For each observation of the empty queue, find an instant at which no element had to be present (VWit)."""
    inside = sorted((element.put_ends, element.out_begins, element) for element in elements if element.put_ends < element.out_begins)
    found = []
    at = 0
    until = -1.0
    since = 0
    for dequeue in sorted(empty, key=lambda candidate: candidate.begins):
        moment = float(dequeue.begins)
        while at < len(inside) and inside[at][0] < max(moment, until):
            if inside[at][0] > until:
                since = at
            until, at = max(until, inside[at][1]), at + 1
        moment = max(moment, until)
        if moment > _end(dequeue):
            return _never_empty(dequeue, [element for _in, _out, element in inside[since:at]])
        found.append(Element("", dequeue, dequeue, moment, moment, moment, moment))
    return found


def _never_empty(operation: Operation, inside: list[Element]) -> Result:
    """The fewest elements that together kept the queue non-empty throughout `operation`."""
    shown, moment = [], float(operation.begins)
    while moment < _end(operation):
        longest = max((other for other in inside if other.put_ends < moment), key=lambda other: other.out_begins)
        shown.append(longest)
        moment = longest.out_begins
    return Result(
        conflict=(*(other.put.id for other in shown), operation.id),
        sources=tuple(other.out.id for other in shown if other.out),
        template=NOT_EMPTY,
        values={"value": shown[0].name},
    )


def _in_order(elements: list[Element], unknown: list[Operation]) -> Result:
    """Linearize the elements one by one, each time choosing one that no remaining element must precede."""
    by_put = [(candidate.put_ends, index) for index, candidate in enumerate(elements)]
    by_out = [(candidate.out_ends, index) for index, candidate in enumerate(elements)]
    heapify(by_put)
    heapify(by_out)
    done: dict[int, bool] = {}
    order: Order = []
    helped: list[int] = []
    """Operations which prove that indeterminate dequeues removed other elements."""
    moment_in = moment_out = -1.0
    while len(done) < len(elements):
        index, soonest = _top(by_put, done), _top(by_out, done)
        element, other = elements[index], elements[soonest]
        if other.out is not None and other.out_ends < element.out_begins:  # `other` must come first
            if element.put_ends >= other.put_begins:
                index, element = soonest, other
            elif element.out is None and unknown and unknown[0].begins < other.out_ends:
                helped += (element.put.id, other.out.id)
                element = _element_of(element.name, element.put, unknown.pop(0))
            else:
                sources = (other.put.id, *([element.out.id] if element.out else []))
                # Rule out that an indeterminate dequeue removed the element.
                evidence = helped if element.out is None else [element.out.id] if helped or unknown else []
                return Result(
                    conflict=tuple(dict.fromkeys((*evidence, element.put.id, other.out.id))),
                    sources=sources,
                    template=OVERTAKEN if element.out else NEVER,
                    values={"value": element.name, "other": other.name},
                    smallest=not helped,
                )
        done[index] = True
        if element.out is element.put:
            moment_in = moment_out = max(moment_in, moment_out, element.put_begins)
            order.append((int(moment_in), element.put.id))
            continue
        moment_in = max(moment_in, element.put_begins)
        order.append((int(moment_in), element.put.id))
        if element.out is not None:
            moment_out = max(moment_out, moment_in, element.out_begins)
            order.append((int(moment_out), element.out.id))
    return Result(order=order)


def _top(heap: list[tuple[float, int]], done: dict[int, bool]) -> int:
    while heap[0][1] in done:
        heappop(heap)
    return heap[0][1]


def _end(operation: Operation) -> float:
    return NEVER_ENDS if operation.ends is None else operation.ends
