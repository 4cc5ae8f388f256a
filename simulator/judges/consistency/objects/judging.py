"""Checks the history of a non-register object for linearizability, key by key."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.consistency.by_key import first_refused, keyed, relaxed, until
from simulator.judges.consistency.history import History, Operation, named
from simulator.judges.consistency.linearizable import search
from simulator.judges.consistency.objects import bounds, locks, queues, sets
from simulator.judges.consistency.objects import kind as kinds
from simulator.judges.consistency.objects.result import NO_ORDER, Result
from simulator.judges.consistency.objects.specification import Counter, Lock, ObjectModel, Queue, Text, steps
from simulator.judges.consistency.smallest import smallest
from simulator.judges.consistency.specification import READ, Step
from simulator.judges.consistency.verdict import NO, UNDECIDED, UNKNOWN, YES, Budget, Verdict
from simulator.judges.delivery.micro_ops import is_integer

MODEL = "linearizable"
MODELS = (
    dict.fromkeys((kinds.LOCK, kinds.QUEUE, kinds.UNORDERED_QUEUE), (MODEL,))
    | dict.fromkeys((kinds.SET, kinds.COUNTER, kinds.TEXT), (MODEL, "convergence"))
    | {kinds.LOG: (MODEL,)}
)
"""The models that each object type can be checked against. judges/delivery has further ones for a log."""
SEARCHING_STEPS = 200_000
"""The number of configurations that the search may visit before the verdict is "unknown": a few seconds."""
SHRINKING_STEPS = 15_000
"""The budget for minimising a conflict, in search steps and prepared operations."""
FEW = 50
"""A bounds violation with more operations than this is not minimised."""
EXPLAINED = N_(
    "A single order explains every result and respects real time: each operation comes before all those invoked after it completed."
)
WITH_KEY = N_("{key}: {sentence}")
UNANSWERED = N_(
    "Undecided: the queue was observed empty, but one dequeue got no response, so it is unknown which element that dequeue removed."
)
UNEXPLAINED = N_("No sequence of the other operations explains the result of this operation.")


def unsupported(history: History, kind: str) -> list[str]:
    """The names of operations that this object type does not support or whose values are invalid for it, in order of appearance."""
    relevant = [operation for operation in history.operations if operation.outcome != "fail" and operation.f != "nop"]
    found = dict.fromkeys(operation.f for operation in relevant if operation.f not in kinds.OPERATIONS[kind])
    validators: dict[str, Callable[[object], bool]] = {kinds.COUNTER: is_integer, kinds.TEXT: lambda value: isinstance(value, str)}
    if kind in validators:
        values = [
            (operation.f, operation.result if operation.f == "read" else operation.value)
            for operation in relevant
            if operation.f not in found and (operation.f != "read" or operation.result is not None)
        ]
        found |= dict.fromkeys(f"{f} {named(value)[:60]}" for f, value in values if not validators[kind](value))
    return list(found)


def comparable(history: History, kind: str) -> History:
    """Normalise reads for comparison: sort the elements of a set, and drop null reads of a counter."""
    if kind == kinds.COUNTER:
        return replace(
            history,
            operations=tuple(operation for operation in history.operations if operation.f != "read" or operation.result is not None),
            by_id={},
        )
    if kind != kinds.SET:
        return history
    quiet = max((operation.ends for operation in history.operations if operation.f == "add" and operation.ends is not None), default=-1)
    operations = tuple(
        replace(operation, result=sorted(operation.result, key=named))
        if operation.begins > quiet and isinstance(operation.result, list)
        else operation
        for operation in history.operations
    )
    return replace(history, operations=operations, by_id={})


def for_anomaly_counts(history: History) -> History:
    """Adapt a history for anomaly counting: a set becomes a list, and other non-register objects become empty."""
    kind = history.kind or kinds.recognised(history.operations)
    if kind == kinds.REGISTER:
        return history
    operations = history.operations if kind == kinds.SET else ()
    return replace(
        history,
        operations=tuple(replace(operation, f="append") if operation.f == "add" else operation for operation in operations),
        by_id={},
    )


def judge(history: History, kind: str, max_steps: int) -> Verdict:
    """Check that every key is linearizable, and report the first that is not."""
    budget = Budget(min(max_steps, SEARCHING_STEPS))
    orders: list[tuple[int, int, int, int]] = []
    undecided = None
    for number, (key, operations) in enumerate(keyed(history.operations).items()):
        relevant = [operation for operation in operations if operation.outcome != "fail" and operation.f != "nop"]
        result = _checked(kind, relevant, history.initial, budget)
        if result.order is not None:
            orders += [(moment, number, index, id_) for index, (moment, id_) in enumerate(result.order)]
        elif result.known:
            return _violation(key, result, budget, history)
        elif undecided is None:
            undecided = key, result
    if undecided is not None:
        key, result = undecided
        return Verdict(MODEL, UNKNOWN, result.template, {"steps": budget.taken}, key=key, steps=budget.taken)
    witness = tuple(dict.fromkeys(id_ for _moment, _number, _index, id_ in sorted(orders)))
    return Verdict(MODEL, YES, EXPLAINED, witness=witness, steps=budget.taken)


def _violation(key: str | None, result: Result, budget: Budget, history: History) -> Verdict:
    conflict = sorted({*result.conflict, *result.sources}, key=lambda id_: history.by_id[id_].begins)
    template, values = result.template, {"count": len(conflict), **result.values}
    if key is not None:
        template, values = WITH_KEY, {"key": key, "sentence": {"template": template, "values": values}}
    last = max(result.conflict, key=lambda id_: history.by_id[id_].ends or 0)
    return Verdict(
        MODEL,
        NO,
        template,
        values,
        key=key,
        conflict=tuple(conflict),
        steps=budget.taken,
        smallest=result.smallest,
        more={"stuck": last, "sources": sorted(set(result.sources) - set(result.conflict))},
    )


def _checked(kind: str, operations: Sequence[Operation], initial: object, budget: Budget) -> Result:
    """Run the checker of this object type on one key."""
    if kind == kinds.SET:
        return sets.judge(operations, initial)
    if kind == kinds.LOCK:
        return _searched(Lock(initial), operations, budget)
    if kind == kinds.TEXT:
        return _searched(Text(initial, operations), operations, budget)
    if kind == kinds.COUNTER:
        operations = [operation for operation in operations if operation.f != "read" or operation.result is not None]
        counter = Counter(initial)
        outside = bounds.outside(operations, initial if isinstance(initial, int) else 0)
        return _smaller(counter, operations, outside) if outside else _searched(counter, operations, budget)
    if not initial and kind == kinds.UNORDERED_QUEUE and not queues.seen_empty(operations):
        return queues.unordered(operations)
    if not initial and queues.distinct(operations):
        return queues.ordered(operations) if kind == kinds.QUEUE else queues.unordered_with_empty(operations)
    if kind == kinds.UNORDERED_QUEUE and any(operation.outcome == "info" and operation.f != "enqueue" for operation in operations):
        return Result(known=False, template=UNANSWERED)
    return _searched(Queue(initial, operations, kind == kinds.QUEUE), operations, budget)


def _searched(model: ObjectModel, operations: Sequence[Operation], budget: Budget) -> Result:
    """Check with the same linearizability search as for registers."""
    compiled_steps, owners = steps(model, operations)
    found = search(model, compiled_steps, budget)
    ends = sorted(step.ends for step in compiled_steps if step.ends is not None)
    if found.order is not None:
        return Result(order=[(ends[turn], owners[number]) for turn, number in found.order])
    if not found.known:
        return Result(known=False, template=UNDECIDED)
    end = ends[found.stuck if found.exact else first_refused(model, compiled_steps, budget)]
    concerned = until(compiled_steps, end)
    part = [step for step in concerned if step.needed]
    if isinstance(model, Lock):
        last = max(part, key=lambda step: step.ends or 0)
        part = locks.unbalanced(concerned, last)
        if len(part) > locks.FEW and (both := locks.held_by_two(operations, owners[last.id])):
            return both
    part, minimal = _smallest(model, concerned, part)
    conflict = tuple(dict.fromkeys(owners[step.id] for step in part))
    return Result(conflict=conflict, template=UNEXPLAINED if len(part) == 1 else NO_ORDER, smallest=minimal)


def _smaller(model: ObjectModel, operations: Sequence[Operation], result: Result) -> Result:
    """Minimise the conflict of `result`."""
    if len(result.conflict) > FEW:
        return result._replace(smallest=False)
    compiled_steps, owners = steps(model, operations)
    end = max(step.ends or 0 for step in compiled_steps if owners[step.id] in result.conflict)
    concerned = until(compiled_steps, end)
    part, minimal = _smallest(model, concerned, [step for step in concerned if owners[step.id] in result.conflict])
    return result._replace(conflict=tuple(owners[step.id] for step in part), smallest=minimal)


def _smallest(model: ObjectModel, concerned: list[Step], part: list[Step]) -> tuple[list[Step], bool]:
    """Shrink `part` to a minimal set that cannot be linearized, whatever the other operations did within their intervals."""
    budget = Budget(SHRINKING_STEPS)

    def conflicts(part: list[Step]) -> bool | None:
        if budget.left <= 0:
            return None
        around, starts = _around(model, part, concerned)
        result = search(model, around, budget, starts) if budget.take(len(around)) else None
        return None if result is None or not result.known else result.order is None

    return smallest(part, conflicts)


def _around(model: ObjectModel, part: list[Step], steps: list[Step]) -> tuple[list[Step], tuple[int, ...]]:
    """Like `relaxed`. For an object with few states, operations that completed earlier are replaced by an arbitrary start state.

    If `part` has only one kind of operation, others of that kind are dropped: they need the same missing operation.
    """
    if not model.all_states or not part:
        inside = {step.id: True for step in part}
        concerned = [step for step in steps if step.id in inside or (step.kind != READ and model.matters(step.kind, step.a))]
        return relaxed(model, part, concerned)
    first, last = min(step.begins for step in part), max(step.ends or 0 for step in part)
    inside = {step.id: True for step in part}
    only_kind = part[0].kind if len({step.kind for step in part}) == 1 else READ
    others = [step for step in steps if step.id not in inside and step.kind != only_kind and step.begins < last]
    around = [step._replace(needed=False) for step in others if step.ends is None or step.ends > first]
    return [*part, *around], model.all_states if len(around) < len(others) else ()
