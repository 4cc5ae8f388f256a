"""Builds violations and warnings that state their decisive fact first.

In a verdict's `more`, "decisive" is the ID of the operation whose result is wrong. "excerpts" has, by ID, the part of a long result that
matters, which every view shows in place of that result.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from typing import TypedDict, TypeVar, cast

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, Verdict
from simulator.maelstrom.values import excerpt
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.histories import MAX_LISTED, call_notation, extended

Item = TypeVar("Item")

MAX_UNABRIDGED = 4
MAX_PLACES = 4


class Sentence(TypedDict):
    """A template, marked with N_, and its values, which may be sentences themselves."""

    template: str
    values: dict[str, object]


@dataclass(frozen=True)
class Restated(Verdict):
    """A violation with a more specific sentence. The run's digest is computed over `original`, so it does not depend on that sentence."""

    original: Verdict | None = None


def sentence(template: str, **values: object) -> Sentence:
    """See Sentence."""
    return {"template": template, "values": values}


def nested_sentence(values: Mapping[str, object], name: str = "sentence") -> Sentence:
    """The sentence that fills the placeholder `name` of another."""
    return cast(Sentence, values[name])


def joined(parts: Iterable[Sentence], template: str = N_("{first} {second}")) -> Sentence:
    """One or more sentences in a row."""
    return reduce(lambda first, second: sentence(template, first=first, second=second), parts)


def completed_at(record: Record) -> str:
    """The time of an operation's reply."""
    return f"{(record.completed_ns or record.invoked_ns) / S:.3f} s"


def last_completed(records: Iterable[Record]) -> Record:
    """Successful operations are preferred, because a timeout ends late and shows nothing."""
    return max(records, key=lambda record: (record.outcome == "ok", record.completed_ns or 0, record.id))


def precedes(first: Record, second: Record) -> bool:
    """Whether `first` had succeeded when `second` was invoked."""
    return first.outcome == "ok" and first.completed_ns is not None and first.completed_ns < second.invoked_ns


def counterexample(
    model: str, fact: Sentence, decisive: Record, others: Iterable[Record] = (), excerpts: Mapping[int, str] | None = None
) -> Verdict:
    """A violation, or one of `Checked.warnings`."""
    conflict = tuple(sorted({decisive.id, *(record.id for record in others)}))
    shown = {"excerpts": {str(number): text for number, text in excerpts.items()}} if excerpts else {}
    return Verdict(model, NO, fact["template"], fact["values"], conflict=conflict, more={"decisive": decisive.id, **shown})


def restated(original: Verdict, found: Verdict) -> Restated:
    """`original` with the sentence and the operations of `found`."""
    is_same = sorted(original.conflict or ()) == sorted(found.conflict or ())  # a cycle keeps its order
    conflict = original.conflict if is_same else found.conflict
    changed = {"template": found.template, "values": found.values, "conflict": conflict, "more": original.more | found.more}
    return Restated(**vars(original) | changed, original=original)


def with_note(verdict: Verdict, template: str) -> Verdict:
    """Like `extended`, and also for the original of a restated violation."""
    if isinstance(verdict, Restated) and verdict.original:
        verdict = replace(verdict, original=extended(verdict.original, template))
    return extended(verdict, template)


def with_listing(found: Verdict, history: Sequence[Record]) -> Verdict:
    """A counterexample whose sentence is followed by its operations."""
    conflict, excerpts = found.conflict or (), found.more.get("excerpts", {})
    numbers = including(conflict, found.more["decisive"], MAX_LISTED)
    listed = [notation(history[number], excerpts.get(str(number))) for number in numbers]
    return extended(found, N_("{sentence} Operations: {operations}."), operations="; ".join(listed + ["…"] * (len(conflict) > MAX_LISTED)))


def including(conflict: Iterable[int], decisive: int | None, most: int) -> list[int]:
    """The first `most` operations of a counterexample, of which one is always the decisive one."""
    return sorted(sorted(conflict, key=lambda number: (number != decisive, number))[:most])


def abridged(items: Sequence[Item], places: Iterable[int], show: Callable[[Item], str], context: int = 1, most: int = MAX_PLACES) -> str:
    """A list with the items at the first `most` of `places` and `context` neighbours on each side, and "…" for the others."""
    wanted = [*dict.fromkeys(places)][:most]
    near = sorted({index for place in wanted for index in range(place - context, place + context + 1) if 0 <= index < len(items)})
    parts, following = [], 0
    for index in near if len(items) > MAX_UNABRIDGED else range(len(items)):
        parts += ["…"] * (index > following) + [show(items[index])]
        following = index + 1
    return f"[{', '.join(parts + ['…'] * (following < len(items)))}]"


def notation(record: Record, result: str | None = None) -> str:
    """An operation of any workload as a sentence lists it. result: an excerpt to show in place of the whole."""
    if record.f == "txn":
        outcome = "" if record.outcome == "ok" else f" ({record.outcome or 'info'})"
        return f"T{record.id}@{record.node} {result or excerpt(record.result or record.value)}{outcome}"
    return call_notation(record) if result is None else f"{record.client}@{record.node} {record.f} → {result}"
