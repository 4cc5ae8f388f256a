"""States the decisive fact of a log's violation, and quotes polls around the offsets in question."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import cast

from simulator.engine.words import N_
from simulator.judges.consistency.history import named
from simulator.judges.consistency.verdict import NO, Verdict
from simulator.maelstrom.values import Json, excerpt, shortened, shortened_text
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import (
    abridged,
    counterexample,
    joined,
    last_completed,
    nested_sentence,
    restated,
    sentence,
    with_listing,
)
from simulator.maelstrom.workloads.histories import call_notation, with_operations

OFFSET_FIELDS, RECORD_FIELDS = ("offset", "between", "first", "second", "last"), ("record", "one", "other")
"""Placeholders in the sentences of judges/delivery."""
PHANTOM = N_("Record {record}, which no client sent to key {key}, was returned at offset {offset} by a poll on {node}.")
UNSENT = N_("No client sent record {record} to this key.")
SKIPPED = N_("A poll on {node} skipped offset {between} of key {key}: {client} read offset {first} and then {second}.")
WENT_BACK = N_("A poll on {node} went back to offset {second} of key {key}: {client} read offset {first} and then {second}.")


def explained(verdict: Verdict, history: Sequence[Record]) -> Verdict:
    """A violation with its decisive fact and its operations. Other verdicts are unchanged."""
    if verdict.verdict != NO:
        return verdict
    original = with_operations(verdict, history, call_notation)
    sent = frozenset((record.key, named(record.value)) for record in history if record.f == "send")
    if verdict.model == "one_log" and (phantom := _phantom(history, sent)):
        return replace(restated(original, with_listing(phantom, history)), key=phantom.key)
    key, values = cast(str, verdict.key), verdict.values
    conflict = [history[number] for number in verdict.conflict or ()]
    polls = [record for record in conflict if record.f == "poll"]
    fact, decisive = nested_sentence(original.values), last_completed(polls or conflict)
    if template := {"poll-skip": SKIPPED, "nonmonotonic-poll": WENT_BACK}.get(verdict.more["anomaly"]):
        decisive = _moved(polls, key, values["client"], values["first"], values["second"])
        bounded = {name: shortened(value) for name, value in values.items() if name != "partition"}
        fact = sentence(template, node=decisive.node, key=original.key, **bounded)
    unsent = [values[name] for name in RECORD_FIELDS if name in values and (key, values[name]) not in sent]
    fact = joined([fact, *(sentence(UNSENT, record=shortened(record)) for record in unsent[:1])])
    offsets = [*(values.get(name) for name in OFFSET_FIELDS), *(record.result for record in conflict)]
    excerpts = {poll.id: poll_excerpt(poll, key, [offset for offset in offsets if type(offset) is int]) for poll in polls}
    return restated(original, with_listing(counterexample(verdict.model, fact, decisive, conflict, excerpts), history))


def polled(record: Record) -> dict[str, list[tuple[int, Json]]]:
    """By key, the pairs of offset and record that an operation returned."""
    if record.f != "poll" or record.outcome != "ok":
        return {}
    return cast("list[list[dict[str, list[tuple[int, Json]]]]]", record.result)[0][1]


def poll_excerpt(poll: Record, key: str, offsets: Sequence[int]) -> str:
    """The poll's records of `key` at `offsets`, or nearest to those that it lacks."""
    pairs = polled(poll).get(key, [])
    nearest = [min((abs(pair[0] - offset), place) for place, pair in enumerate(pairs))[1] for offset in offsets if pairs]
    repeated = [place for place, pair in enumerate(pairs) if pair[0] in offsets]
    text = abridged(pairs, [*nearest, *repeated], lambda pair: f"[{excerpt(pair[0], 24)}, {excerpt(pair[1], 24)}]")
    return f"{{{excerpt(key, 40)}: {text}{', …' if len(polled(poll)) > bool(pairs) else ''}}}"


def _phantom(history: Sequence[Record], sent: frozenset[tuple[str | None, str]]) -> Verdict | None:
    """The first polled record that nobody sent. The checker may report only its consequence, two records at one offset."""
    for poll in history:
        for key, pairs in polled(poll).items():
            for offset, record in pairs:
                if (key, named(record)) not in sent:
                    name = shortened_text(key)
                    fact = sentence(PHANTOM, record=excerpt(record), key=name, offset=excerpt(offset), node=poll.node)
                    return replace(counterexample("one_log", fact, poll, (), {poll.id: poll_excerpt(poll, key, [offset])}), key=name)
    return None


def _moved(polls: Sequence[Record], key: str, client: str, first: int, second: int) -> Record:
    """The poll in which a client read offset `second` right after `first`."""
    reads = [(offset, poll) for poll in polls if poll.client == client for offset, _record in polled(poll).get(key, ())]
    return next(poll for (before, _poll), (after, poll) in pairwise(reads) if (before, after) == (first, second))
