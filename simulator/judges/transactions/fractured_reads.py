"""Finds transactions that saw only a part of another's writes, in a history that is read committed."""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.judges.transactions.anomaly import Anomaly
from simulator.judges.transactions.models import FRACTURED_READ, VANISHED
from simulator.judges.transactions.observed import INITIAL, Observed
from simulator.judges.transactions.transaction import READ, named

SENTENCE = N_("{reader} saw the write of {writer} to key {seen}, but read a version of key {missed} from before that transaction.")
TITLES = {FRACTURED_READ: N_("Fractured read"), VANISHED: N_("Observed transaction vanishes")}


def fractured_reads(observed: Observed, name: str) -> Iterator[Anomaly]:
    """The anomalies of one of TITLES. VANISHED requires that the older version was read after the write had been seen."""
    ranks = {
        key: dict.fromkeys(versions.unordered, len(versions.chain))
        | {writer: rank for rank, writer in enumerate([INITIAL, *versions.chain], -1)}
        for key, versions in observed.versions.items()
    }
    reads = [[*_external_reads(observed, index)] for index in range(len(observed.transactions))]
    for reader, own in enumerate(reads):
        for position, (seen, writer) in enumerate(own):
            for missed, source in own[position if name == VANISHED else 0 :]:
                rank = ranks[missed]
                if writer in (INITIAL, source) or writer not in rank or source not in rank:
                    continue
                if rank[source] < rank[writer] or any(source == other for _key, other in reads[writer]):
                    values = {"reader": observed.name_of(reader), "writer": observed.name_of(writer), "seen": seen, "missed": missed}
                    yield Anomaly(name, SENTENCE, {**values}, (writer, reader), title=TITLES[name])


def _external_reads(observed: Observed, index: int) -> Iterator[tuple[str, int]]:
    """The key and the writer of each version that a transaction read before it wrote that key."""
    written: set[str] = set()
    for f, key, value in observed.transactions[index].steps:
        if f != READ:
            written.add(key)
        elif key not in written:
            last = value[-1] if isinstance(value, list) and value else value
            writer = INITIAL if last in (None, []) else observed.versions[key].writers.get(named(last), index)
            if writer != index:
                yield key, writer
