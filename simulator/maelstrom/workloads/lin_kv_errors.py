"""Finds errors 20 and 22 that no linearization explains. Maelstrom takes them only to mean that the request had no effect."""

from collections.abc import Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.consistency import by_key
from simulator.judges.consistency.history import History, Operation
from simulator.judges.consistency.verdict import Verdict
from simulator.maelstrom.services import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import completed_at, counterexample, joined, last_completed, precedes, sentence
from simulator.maelstrom.workloads.lin_kv_explanation import UNEXPLAINED, evidence, value_after, value_before

STEPS, STEPS_PER_OPERATION = 2000, 10
"""A small search budget, because an undecided search only costs a warning."""
REPLIES = {
    KEY_DOES_NOT_EXIST: N_("{node} replied with error 20 (key does not exist) to a {f} of key {key} at {time}"),
    PRECONDITION_FAILED: N_("{node} replied with error 22 (precondition failed) to a cas of key {key} from {value} at {time}"),
}
CONTRADICTIONS = {
    KEY_DOES_NOT_EXIST: N_("{observation}, but the key existed: {evidence}."),
    PRECONDITION_FAILED: N_("{observation}, but the key held that value: {evidence}."),
}
ADVICE = N_("To reject a request for another reason, reply with error 11.")


def wrong_errors(converted: History, history: Sequence[Record]) -> list[Verdict]:
    """At most one, for a history that is linearizable without its failed operations.

    Error 22 is a kind of its own, because a node may pass it on when its own cas against a service fails: a spurious failure.
    """
    if denial := _first_false_denial(history):
        return [_counterexample("existing_key_denied", denial, [denial], history)]
    if not any(map(_is_observation, history)):
        return []
    strict = History(tuple(map(_as_observation, converted.operations, history)))
    conflict = [history[number] for number in by_key.judge(strict, STEPS + STEPS_PER_OPERATION * len(history)).conflict or ()]
    errors = [*filter(_is_observation, conflict)]
    return [_counterexample("wrong_error", last_completed(errors), conflict, history)] if errors else []


def _first_false_denial(history: Sequence[Record]) -> Record | None:
    """Keys are never deleted, so error 20 is wrong exactly if an earlier operation showed the key. That needs no search."""
    shown = [record for record in history if record.outcome == "ok" and value_after(record) is not None]
    earliest: dict[str | None, Record] = {}
    for record in sorted(shown, key=lambda record: (record.completed_ns, record.id)):
        earliest.setdefault(record.key, record)
    denials = (record for record in history if record.error == KEY_DOES_NOT_EXIST and _is_observation(record))
    return next((denial for denial in denials if denial.key in earliest and precedes(earliest[denial.key], denial)), None)


def _counterexample(kind: str, wrong: Record, conflict: list[Record], history: Sequence[Record]) -> Verdict:
    excerpts = {record.id: f"error {record.error}" for record in filter(_is_observation, conflict)}
    assert wrong.error is not None
    observation = sentence(
        REPLIES[wrong.error], node=wrong.node, f=wrong.f, key=wrong.key, value=value_before(wrong), time=completed_at(wrong)
    )
    if witness := _witness(wrong, history):
        fact, conflict = sentence(CONTRADICTIONS[wrong.error], observation=observation, evidence=evidence(witness)), [witness]
    else:
        fact = sentence(UNEXPLAINED, observation=observation)
    advice = [sentence(ADVICE)] if wrong.error == PRECONDITION_FAILED else []  # a missing key is more often lost data
    return counterexample(kind, joined([fact, *advice]), wrong, conflict, excerpts)


def _is_observation(record: Record) -> bool:
    return (record.error == KEY_DOES_NOT_EXIST and record.f != "write") or (record.error == PRECONDITION_FAILED and record.f == "cas")


def _as_observation(operation: Operation, record: Record) -> Operation:
    """Error 20 is a read of the initial state. Error 22 is also accepted for a missing key."""
    if not _is_observation(record):
        return operation
    return replace(operation, f="read" if record.error == KEY_DOES_NOT_EXIST else "casfail", outcome="ok")


def _witness(wrong: Record, history: Sequence[Record]) -> Record | None:
    """An earlier operation that contradicts the error in every order."""
    of_key = [record for record in history if record.key == wrong.key and record.invoked_ns <= (wrong.completed_ns or 0)]
    earlier = [record for record in of_key if precedes(record, wrong) and value_after(record) is not None]
    if wrong.error == KEY_DOES_NOT_EXIST:
        return max(earlier, key=lambda record: (record.f != "read", record.id), default=None)
    expected = value_before(wrong)
    changes = [record for record in reversed(of_key) if record.f != "read" and record.outcome != "fail" and value_after(record) != expected]
    holding = (record for record in earlier if value_after(record) == expected)
    return next((record for record in holding if all(precedes(change, record) for change in changes)), None)
