"""Converts the clients' records for distviz's checkers, and adds the nodes and values to the checkers' sentences."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.consistency.history import History, Operation
from simulator.judges.consistency.verdict import NO, Verdict
from simulator.maelstrom.values import MAX_TEXT, excerpt, shortened
from simulator.maelstrom.workloads.base import Record

MAX_LISTED = 6
"""The number of operations that a sentence lists."""
NOUNS = dict.fromkeys(("key", "partition"), (N_("key {number}"), N_("Key {number}")))
"""By placeholder: within a sentence, and at its start. The kafka workload calls a log's partition a key."""


def history_of(records: Sequence[Record]) -> History:
    """The records as a History. Open operations are indeterminate.

    Within one instant, a completion is only known to precede the next invocation of its own client, and those after that.
    """
    moments: list[tuple[int, int, bool, int]] = []
    following: dict[str, Record] = {}
    for record in reversed(records):
        moments.append((record.invoked_ns, record.id, True, record.id))
        if record.outcome in ("ok", "fail") and record.completed_ns is not None:
            successor = following.get(record.client)
            before = successor.id if successor is not None and successor.invoked_ns == record.completed_ns else records[-1].id + 1
            moments.append((record.completed_ns, before, False, record.id))
        following[record.client] = record
    begins: dict[int, int] = {}
    ends: dict[int, int] = {}
    for place, (_at_ns, _before, is_invocation, number) in enumerate(sorted(moments)):
        (begins if is_invocation else ends)[number] = place
    return History(
        tuple(
            Operation(
                record.id,
                record.client,
                record.f,
                record.key,
                record.value,
                record.result,
                begins[record.id],
                ends.get(record.id),
                record.outcome or "info",
                record.invoked_ns,
                record.completed_ns,
            )
            for record in records
        )
    )


def extended(verdict: Verdict, template: str, **values: object) -> Verdict:
    """`verdict` with a longer sentence, in which {sentence} stands for the present one."""
    return replace(verdict, template=template, values={"sentence": {"template": verdict.template, "values": verdict.values}, **values})


def with_operations(verdict: Verdict, records: Sequence[Record], notation: Callable[[Record], str]) -> Verdict:
    """A violation with values of bounded size, followed by a list of its operations. Other verdicts are unchanged."""
    if verdict.verdict != NO:
        return verdict
    values = {name: value if isinstance(value, dict) else shortened(value) for name, value in verdict.values.items()}
    verdict = replace(verdict, values=_with_nouns(verdict.template, values), key=verdict.key and verdict.key[:MAX_TEXT])
    if not verdict.conflict:
        return verdict
    listed = [notation(records[number]) for number in sorted(verdict.conflict)[-MAX_LISTED:]]
    omitted = ["…"] if len(verdict.conflict) > MAX_LISTED else []
    return extended(verdict, N_("{sentence} Operations: {operations}."), operations="; ".join([*omitted, *listed]))


def call_notation(record: Record) -> str:
    """An operation in a form that needs no translation, such as `c1@n0 read → 3`."""
    value = record.detail if record.f == "poll" or record.value is None else excerpt(record.value, 40)
    argument = "".join(f" {part}" for part in (record.key if record.f == "send" else "", value) if part)
    if record.outcome != "ok":
        result = f" ({record.outcome or 'info'})"
    else:
        result = f" → {excerpt(record.result, 60)}" if record.result is not None or record.f == "read" else ""
    return f"{record.client}@{record.node} {record.f}{argument}{result}"


def _with_nouns(template: str, values: Mapping[str, object]) -> dict[str, object]:
    """The checkers' sentences expect keys with names, but here they are bare numbers."""

    def named(name: str, value: object) -> object:
        if isinstance(value, dict) and "template" in value:
            return value | {"values": _with_nouns(value["template"], value["values"])}
        if name in NOUNS and isinstance(value, str) and value.isdecimal() and f"{name} {{{name}}}" not in template.lower():
            return {"template": NOUNS[name][template.startswith(f"{{{name}}}")], "values": {"number": value}}
        return value

    return {name: named(name, value) for name, value in values.items()}
