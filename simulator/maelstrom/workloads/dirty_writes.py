"""Finds write cycles (G0) among transactions on registers, from the reads between their writes.

A register shows only its last write, so the final values never reveal a write cycle. But a transaction that reads another's value and then
writes the key overwrote that value, and one that reads its own value and then another's was overwritten. Elle uses only a transaction's
first read and last write of each key, and so accepts interleaved writes as read uncommitted.
"""

from collections.abc import Iterator, Sequence

from simulator.engine.words import N_
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO, Budget, Verdict
from simulator.judges.transactions.anomaly import READ_UNCOMMITTED, WW
from simulator.judges.transactions.cycles import DIRTY, Graph
from simulator.judges.transactions.dependencies import Edge
from simulator.judges.transactions.explanation import CYCLE_STEPS
from simulator.judges.transactions.transaction import READ, Transaction, transactions

Overwrite = tuple[Edge, int, int]
"""A write-write dependency, with the earlier and the later value."""


def write_cycle(history: History) -> Verdict | None:
    """The violation of read uncommitted with the shortest cycle, if there is one. Written values are integers, unique for their key."""
    listed, _unsupported = transactions(history)
    writers = {
        (step.key, step.value): index
        for index, transaction in enumerate(listed)
        if transaction.outcome != "fail"
        for step in transaction.steps
        if step.f != READ
    }
    values: dict[Edge, tuple[int, int]] = {}
    for index in range(len(listed)):
        for edge, earlier, later in _overwrites(listed, index, writers):
            values.setdefault(edge, (earlier, later))
    cycle = Graph(values, len(listed), listed).smallest(DIRTY[0], Budget(CYCLE_STEPS))
    if cycle is None:
        return None
    links = [
        {
            "writer": f"T{listed[edge.target].id}",
            "other": f"T{listed[edge.source].id}",
            "key": edge.key,
            "old": values[edge][0],
            "new": values[edge][1],
        }
        for edge in cycle.edges[:2]
    ]
    first, second = ({"template": N_("{writer} overwrote {other}'s value {old} of key {key} with {new}"), "values": link} for link in links)
    template = N_(
        "Dirty write (G0): the writes of {count} transactions form a cycle, so none of them wrote first. Their reads show that "
        "{first}, and that {second}."
    )
    return Verdict(
        READ_UNCOMMITTED,
        NO,
        template,
        {"count": len(cycle.edges), "first": first, "second": second},
        conflict=tuple(listed[edge.source].id for edge in cycle.edges),
        smallest=cycle.smallest,
        more={"anomaly": "G0"},
    )


def _overwrites(listed: Sequence[Transaction], index: int, writers: dict[tuple[str, object], int]) -> Iterator[Overwrite]:
    """The dependencies that the reads of one transaction prove."""
    foreign: dict[str, list[int]] = {}  # by key, the values of others that it has read since its last write
    written: dict[str, int] = {}
    confirmed: dict[str, int] = {}  # by key, a write of its own that it has read back
    earlier_reads: dict[tuple[str, int], bool] = {}
    for f, key, value in listed[index].steps:
        if type(value) is not int:
            continue
        if f != READ:
            written[key] = value
            yield from ((Edge(writers[key, old], index, WW, key), old, value) for old in foreign.pop(key, ()))
        elif value == written.get(key):
            confirmed[key] = value
        elif writers.get((key, value), index) != index:
            foreign.setdefault(key, []).append(value)
            if key in confirmed and (key, value) not in earlier_reads:
                yield Edge(index, writers[key, value], WW, key), confirmed[key], value
            earlier_reads[key, value] = True
