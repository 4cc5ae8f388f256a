"""Finds reads that no working store returns, although weak isolation levels allow them."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import Verdict
from simulator.maelstrom.values import Json, excerpt
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import completed_at, counterexample, precedes, sentence
from simulator.maelstrom.workloads.transaction_explanation import steps_of, transaction_excerpt

MIN_MISSED = 10
"""Fewer reads that miss a write may be due to a restart or to replication lag."""
SENTENCES = {
    "own_write_missed": N_("{reader} on {node} wrote {value} to key {key} and then read {result}, which misses its own write."),
    "unwritten_value": N_("{reader} on {node} read {value} from key {key}, but no transaction had written that value."),
    "nothing_stored": N_(
        "No transaction ever read another's write. For example, {reader} on {node} read {result} from key {key} at {time}, but {source} "
        "had acknowledged {writer}'s {value} at {written}."
    ),
    "nothing_replicated": N_(
        "No transaction ever read a write from another node. For example, {reader} on {node} read {result} from key {key} at {time}, but "
        "{source} had acknowledged {writer}'s {value} at {written}."
    ),
}


class Read(NamedTuple):
    """A read of a successful transaction. elements: its result as a list. own: what the transaction had written to the key."""

    record: Record
    key: int
    result: Json
    elements: list[Json]
    own: tuple[Json, ...]


class Reads:
    """The reads of a history, matched to their writes. Written values are integers, unique for their key."""

    def __init__(self, history: Sequence[Record]) -> None:
        self._writers: dict[int, dict[int, Record]] = {}
        self._reads: list[Read] = []
        for record in history:
            own: dict[int, tuple[Json, ...]] = {}
            for step in steps_of(record):
                _f, key, value = step
                writers = self._writers.setdefault(key, {})
                if step[0] != "r":
                    writers[step[2]] = record
                    own[key] = (*own.get(key, ()), value)
                elif record.outcome == "ok":
                    elements: list[Json] = value if isinstance(value, list) else [] if value is None else [value]
                    self._reads.append(Read(record, key, value, elements, own.get(key, ())))

    def warnings(self) -> list[Verdict]:
        """One warning of each kind at most."""
        return [found for kind in (self._unwritten(), self._own_missed(), self._nothing_stored()) if (found := next(kind, None))]

    def unreplicated(self, lag_ns: int) -> list[Verdict]:
        """A warning if each node knows only its own writes, even after `lag_ns`."""
        if any(writer.node != read.record.node for read, writer in self._observed()):
            return []
        missed = [*self._missed(same_node=False)]
        late = (found for found in missed if (found[2].completed_ns or 0) + lag_ns < found[0].record.invoked_ns)
        example = next(late, None) if len(missed) >= MIN_MISSED and any(self._observed()) else None
        return [_warning("nothing_replicated", *example)] if example else []

    def _writer(self, read: Read, element: Json) -> Record | None:
        return self._writers[read.key].get(element) if type(element) is int else None

    def _unwritten(self) -> Iterator[Verdict]:
        for read in self._reads:
            for element in read.elements:
                writer = self._writer(read, element)
                if writer is None or precedes(read.record, writer) or (writer is read.record and element not in read.own):
                    yield _warning("unwritten_value", read, element, writer or read.record)

    def _own_missed(self) -> Iterator[Verdict]:
        for read in self._reads:
            required = read.own if isinstance(read.result, list) else read.own[-1:]
            for value in required:
                if value not in read.elements and not self._may_be_overwritten(read):
                    yield _warning("own_write_missed", read, value, read.record)

    def _may_be_overwritten(self, read: Read) -> bool:
        """Without isolation, a concurrent or replicated write to a register can come between a write and the next read."""
        writer, reader = self._writer(read, read.result), read.record
        return writer is not None and writer is not reader and not (writer.node == reader.node and precedes(writer, reader))

    def _nothing_stored(self) -> Iterator[Verdict]:
        if not any(self._observed()) and len(missed := [*self._missed(same_node=True)]) >= MIN_MISSED:
            yield _warning("nothing_stored", *missed[0])

    def _observed(self) -> Iterator[tuple[Read, Record]]:
        """The reads of other transactions' writes."""
        for read in self._reads:
            for element in read.elements:
                if (writer := self._writer(read, element)) and writer is not read.record:
                    yield read, writer

    def _missed(self, same_node: bool) -> Iterator[tuple[Read, int, Record]]:
        """The reads that found nothing, each with the first write that had been acknowledged."""
        for read in self._reads:
            for value, writer in () if read.elements else self._writers[read.key].items():
                if (writer.node == read.record.node) == same_node and precedes(writer, read.record):
                    yield read, value, writer
                    break


def _warning(model: str, read: Read, value: Json, writer: Record) -> Verdict:
    reader = read.record
    fact = sentence(
        SENTENCES[model],
        reader=f"T{reader.id}",
        node=reader.node,
        key=read.key,
        result=excerpt(read.result),
        time=completed_at(reader),
        writer=f"T{writer.id}",
        source=writer.node,
        value=excerpt(value),
        written=completed_at(writer),
    )
    excerpts = {record.id: transaction_excerpt(record, {str(read.key): [excerpt(value)]}) for record in (writer, reader)}
    return counterexample(model, fact, reader, [writer], excerpts)
