"""States an anomaly as what its transactions read and missed, and quotes the micro-operations in question."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Literal, cast

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, Verdict
from simulator.judges.transactions.anomaly import PROCESS, RT, RW, WR, WW, Anomaly, Link
from simulator.maelstrom.values import Json, excerpt
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import (
    Sentence,
    abridged,
    counterexample,
    joined,
    last_completed,
    nested_sentence,
    restated,
    sentence,
    with_listing,
)
from simulator.maelstrom.workloads.histories import MAX_LISTED

Step = tuple[Literal["r"], int, Json] | tuple[Literal["w", "append"], int, int]
"""A micro-operation: its kind, key and value. Clients write only integers, but a read may return anything."""
Focus = Mapping[str, Sequence[str]]
"""The keys in question, each with its values in question as JSON."""

CLAUSES = {
    RW: N_("{one} read key {key} without {other}'s {value}"),
    WR: N_("{other} read {one}'s {value} from key {key}"),
    WW: N_("{other}'s {value} must follow {one}'s {old} in key {key}"),
    RT: N_("{one} completed before {other} began"),
}
SESSION_ORDER = N_("the same client ran {one} and then {other}")
INFERRED = N_("No read shows the order of these writes: it is inferred, possibly from transactions that are not listed.")
WRITE_CYCLE = N_("Dirty write (G0): the writes of {count} transactions form a cycle, so none of them wrote first.")


def explained(verdict: Verdict, anomalies: Sequence[Anomaly], history: Sequence[Record]) -> Verdict:
    """A violation from `with_operations`, with its decisive fact first. Other verdicts are unchanged."""
    if verdict.verdict != NO or not verdict.conflict:
        return verdict
    conflict, fact = [history[number] for number in verdict.conflict], nested_sentence(verdict.values)
    named = (anomaly for anomaly in anomalies if anomaly.name == verdict.more.get("anomaly"))
    found = next((anomaly for anomaly in named if frozenset(anomaly.concerned) == frozenset(verdict.conflict)), None)
    decisive, details = last_completed(conflict), [found.values] if found else []
    if found and len(found.links) > 1:
        # Under a model without atomicity, a cycle also passes from one micro-operation to the next.
        links = _from_decisive_read([link for link in found.links if link.kind != RT or link.source != link.target])
        decisive, details = history[_observer(links[0])], [link.values for link in links]
        clauses = CLAUSES | {RT: SESSION_ORDER} if found.name.endswith(PROCESS) else CLAUSES
        if any(link.inferred for link in links):
            fact = joined([sentence(INFERRED), fact])
        fact = _led_by([sentence(clauses[link.kind], **link.values) for link in links], fact)
    elif found:
        decisive = next((record for record in conflict if f"T{record.id}" == found.values.get("reader")), decisive)
    elif verdict.more.get("anomaly") == "G0":  # from dirty_writes.py
        overwrites = [nested_sentence(fact["values"], name) for name in ("first", "second")]
        fact, details = _led_by(overwrites, sentence(WRITE_CYCLE, count=len(conflict))), [clause["values"] for clause in overwrites]
    focus = _focus(details, conflict)
    excerpts = {record.id: transaction_excerpt(record, focus) for record in conflict if focus}
    return restated(verdict, with_listing(counterexample(verdict.model, fact, decisive, conflict, excerpts), history))


def steps_of(record: Record) -> list[Step]:
    """The micro-operations, with the results of reads if the transaction succeeded."""
    return cast(list[Step], record.result if record.outcome == "ok" else record.value)


def transaction_excerpt(record: Record, focus: Focus) -> str:
    """A transaction without the micro-operations and list elements that do not matter, if it is long."""

    def places(step: Step) -> list[int]:
        elements = step[2] if isinstance(step[2], list) else [step[2]]
        return [place for place, element in enumerate(elements) if excerpt(element) in focus.get(str(step[1]), ())]

    def show(step: Step) -> str:
        f, key, value = step
        return f'["{f}", {key}, {abridged(value, [*places(step), len(value) - 1], _short) if isinstance(value, list) else _short(value)}]'

    steps = steps_of(record)
    relevant = [place for place, step in enumerate(steps) if str(step[1]) in focus and (step[0] == "r" or places(step))]
    return abridged(steps, relevant, show, context=0, most=len(steps))


def _short(value: Json) -> str:
    return excerpt(value, 24)


def _observer(link: Link) -> int:
    return link.source if link.kind == RW else link.target


def _from_decisive_read(links: Sequence[Link]) -> list[Link]:
    """The cycle, starting at the last read that missed a write, or else at the last that saw one."""
    start = links.index(max(links, key=lambda link: (link.kind == RW, link.kind == WR, link.kind == WW, _observer(link))))
    return [*links[start:], *links[:start]]


def _led_by(clauses: Sequence[Sentence], meaning: Sentence) -> Sentence:
    *first, last = clauses[:MAX_LISTED]
    facts = sentence(N_("{first}, and {second}"), first=joined(first, N_("{first}, {second}")), second=last) if first else last
    return sentence(N_("{facts}. {sentence}"), facts=facts, sentence=meaning)


def _focus(details: Sequence[Mapping[str, object]], conflict: Sequence[Record]) -> Focus:
    """details: the values of the sentences that describe the anomaly."""
    focus: dict[str, list[str]] = {}
    for values in details:
        if "key" in values:
            key = str(values["key"])
            named = [str(values[name]) for name in ("value", "old", "new", "before", "last") if name in values]
            own = [str(value) for f, other, value in steps_of(conflict[0]) if "who" in values and f != "r" and str(other) == key]
            focus.setdefault(key, []).extend([*named, *own, *_first_difference(key, conflict)])
    return focus


def _first_difference(key: str, conflict: Sequence[Record]) -> Iterator[str]:
    """The elements at which the lists that were read from a key depart from the longest."""
    reads = [value for record in conflict for _f, other, value in steps_of(record) if str(other) == key and isinstance(value, list)]
    longest = max(reads, key=len, default=[])
    for read in reads:
        yield from next((map(excerpt, pair) for pair in zip(read, longest, strict=False) if pair[0] != pair[1]), ())
