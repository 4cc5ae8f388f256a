"""Names the operation that makes a register's history non-linearizable, and the write that it contradicts."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, Verdict
from simulator.maelstrom.values import Json, excerpt, identity
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import (
    Sentence,
    completed_at,
    counterexample,
    joined,
    last_completed,
    precedes,
    restated,
    sentence,
    with_listing,
)

RETURNED = N_("{node} returned {value} for key {key} at {time}")
ACCEPTED = N_("{node} accepted a cas of key {key} from {value} at {time}")
STALE = N_("Stale read: {observation}, but that value had been replaced: {evidence}.")
IGNORED = N_("Lost or ignored write: {observation}, but that value had been replaced: {evidence}.")
MAYBE_LOST = N_("That write may be lost: {node} itself returned the old value, and no node returned the new one before the next write.")
UNWRITTEN = N_("{observation}, but no client had written that value.")
REJECTED = N_("{observation}, but every attempt to write that value was reported as failed.")
CONTRADICTED = N_("{observation}, although {evidence}. No order of the concurrent or indeterminate operations explains that.")
UNEXPLAINED = N_("{observation}, which no linearization of these operations explains.")


def explained(verdict: Verdict, history: Sequence[Record]) -> Verdict:
    """A violation with its decisive fact. Other verdicts are unchanged."""
    if verdict.verdict != NO:
        return verdict
    conflict = [history[number] for number in verdict.conflict or ()]
    observers = [record for record in conflict if record.f != "write"]
    decisive = last_completed([record for record in observers if record.id not in verdict.more["sources"]] or observers)
    fact, others = _fact(decisive, conflict, [record for record in history if record.key == decisive.key])
    return restated(verdict, with_listing(counterexample(verdict.model, fact, decisive, others), history))


def value_before(record: Record) -> Json:
    """The value that a read returned or a cas expected."""
    match record.f, record.value:
        case "cas", [expected, _new]:
            return expected
    return record.result


def value_after(record: Record) -> Json:
    """The value that the key holds after an operation has taken effect."""
    match record.f, record.value:
        case ("cas", [_, written]) | ("write", written):
            return written
    return record.result


def evidence(record: Record) -> Sentence:
    """A clause on the value that a successful operation left."""
    template = {
        "read": N_("{node} had returned {value} at {time}"),
        "write": N_("{node} had acknowledged a write of {value} at {time}"),
        "cas": N_("{node} had acknowledged a cas to {value} at {time}"),
    }[record.f]
    return sentence(template, node=record.node, value=excerpt(value_after(record), 40), time=completed_at(record))


def _fact(decisive: Record, conflict: list[Record], of_key: list[Record]) -> tuple[Sentence, list[Record]]:
    """Values repeat, so one counts as replaced only after every operation that may have written it."""
    seen, is_read = value_before(decisive), decisive.f == "read"
    observation = sentence(
        RETURNED if is_read else ACCEPTED, node=decisive.node, value=excerpt(seen, 40), key=decisive.key, time=completed_at(decisive)
    )
    earlier = [record for record in of_key if record is not decisive and not precedes(decisive, record)]
    attempts = [record for record in earlier if record.f != "read" and _leaves(record, seen)]
    sources = [record for record in attempts if record.outcome != "fail"]
    if not sources and seen is not None:
        return sentence(REJECTED if attempts else UNWRITTEN, observation=observation), attempts[-1:]
    differing = [record for record in earlier if precedes(record, decisive) and not _leaves(record, seen)]
    if newer := [record for record in differing if all(precedes(source, record) for source in reversed(sources))]:
        first = min(newer, key=lambda record: (record.f == "read", record.completed_ns, record.id))
        fact = sentence(STALE if is_read else IGNORED, observation=observation, evidence=evidence(first))
        if is_read and _may_be_lost(first, seen, of_key):
            fact = joined([fact, sentence(MAYBE_LOST, node=first.node)])
        return fact, [*sources[-1:], first]
    observed = [value_before(record) for record in conflict if record.f != "write" and record.outcome == "ok"]
    pending = [record for record in earlier if record.f != "read" and record.outcome == "info" and value_after(record) in observed]
    conflict = [*conflict, *pending]  # the checker lists one possible source of a value, which need not be the likely one
    if contradicting := [record for record in conflict if record in differing]:
        return sentence(CONTRADICTED, observation=observation, evidence=evidence(last_completed(contradicting))), conflict
    return sentence(UNEXPLAINED, observation=observation), conflict


def _leaves(record: Record, value: Json) -> bool:
    return identity(value_after(record)) == identity(value)


def _may_be_lost(write: Record, old: Json, of_key: list[Record]) -> bool:
    """Whether, up to the next write, its own node still returned the old value and no node returned the new one."""
    observers = _observers_until_next_write(write, of_key)
    new = value_after(write)
    if any(value_before(record) == new for record in observers):
        return False
    # Another node may merely lag behind, but the node that acknowledged the write should know it.
    later_on_own_node = [record for record in observers if record.node == write.node and precedes(write, record)]
    return any(value_before(record) == old for record in later_on_own_node)


def _observers_until_next_write(write: Record, of_key: list[Record]) -> list[Record]:
    """The successful reads and cas operations that could have seen `write`: it had begun, and was not known to be overwritten."""
    succeeded = [record for record in of_key if record.outcome == "ok"]
    observers = [record for record in succeeded if record.f != "write" and not precedes(record, write)]
    next_write = next((record for record in succeeded if record.f == "write" and precedes(write, record)), None)
    if next_write is None:
        return observers
    return [record for record in observers if not precedes(next_write, record)]
