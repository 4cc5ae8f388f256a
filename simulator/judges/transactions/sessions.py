"""Client sessions: their order as dependencies, and violations of the session guarantees (Terry et al., 1994) within one key."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import pairwise

from simulator.engine.words import N_
from simulator.judges.transactions.anomaly import PROCESS, Anomaly
from simulator.judges.transactions.dependencies import Edge
from simulator.judges.transactions.models import MONOTONIC_READS, MONOTONIC_WRITES, READ_YOUR_WRITES, WRITES_FOLLOW_READS
from simulator.judges.transactions.observed import Observed
from simulator.judges.transactions.transaction import APPEND, READ, Name, Step, named

SENTENCES = {
    READ_YOUR_WRITES: N_("{reader} read {key} without {value}, which the same client had written in {earlier}."),
    MONOTONIC_READS: N_("{reader} read {key} without {value}, which the same client had read in {earlier}."),
    MONOTONIC_WRITES: N_("{reader} read {later} from {key} without {value} before it, which its writer had appended in {earlier}."),
    WRITES_FOLLOW_READS: N_("{reader} read {later} from {key} without {value} before it, which its writer had read in {earlier}."),
}
Known = dict[Name, int]
"""Values of a key, each with the transaction in which a session read or wrote it."""


def session_order(observed: Observed) -> list[Edge]:
    """An edge from each committed transaction to the next of its session."""
    return [Edge(earlier, later, PROCESS, None) for session in _sessions(observed) for earlier, later in pairwise(session)]


def session_violations(observed: Observed, guarantee: str) -> Iterator[Anomaly]:
    """Reads that violate one of SENTENCES. A register shows that a value is missing only when it is null."""
    steps = _with_known(observed, of_reads=guarantee in (MONOTONIC_READS, WRITES_FOLLOW_READS))

    def violation(reader: int, key: str, value: Name, earlier: int, **more: str) -> Anomaly:
        names = {"reader": observed.name_of(reader), "earlier": observed.name_of(earlier), "key": key, "value": str(value)}
        return Anomaly(guarantee, SENTENCES[guarantee], {**names, **more}, (earlier, reader), title=N_("Session order violation"))

    if guarantee in (READ_YOUR_WRITES, MONOTONIC_READS):
        for index, step, known in steps:
            if step.f == READ and (step.value is None or isinstance(step.value, list)):
                present = _positions(step)
                yield from (violation(index, step.key, value, earlier) for value, earlier in known.items() if value not in present)
        return
    # Only the latest value is required, which keeps the check linear in the size of the reads.
    required = {(step.key, named(step.value)): next(reversed(known.items())) for _, step, known in steps if step.f == APPEND and known}
    for index, transaction in enumerate(observed.transactions):
        for step in transaction.steps:
            present = _positions(step) if step.f == READ else {}
            for later, position in present.items():
                before = required.get((step.key, later))
                if before and present.get(before[0], position + 1) > position:
                    yield violation(index, step.key, *before, later=str(later))


def _sessions(observed: Observed) -> Iterator[list[int]]:
    """As in Jepsen, an indeterminate transaction ends its session, because it may take effect at any later time."""
    by_client: dict[str, list[int]] = defaultdict(list)
    for index, transaction in enumerate(observed.transactions):
        if observed.committed[index]:
            by_client[transaction.client].append(index)
        if transaction.outcome == "info":
            yield by_client.pop(transaction.client, [])
    yield from by_client.values()


def _with_known(observed: Observed, of_reads: bool) -> Iterator[tuple[int, Step, Known]]:
    """Each step, with what its session had read or else written of the key before."""
    for session in _sessions(observed):
        known: dict[str, Known] = defaultdict(dict)
        for index in session:
            for step in observed.transactions[index].steps:
                yield index, step, known[step.key]
                if (step.f == READ) == of_reads:
                    known[step.key] |= dict.fromkeys(_positions(step), index)


def _positions(step: Step) -> dict[Name, int]:
    positions: dict[Name, int] = {}
    for position, value in enumerate(step.value if isinstance(step.value, list) else () if step.value is None else [step.value]):
        positions.setdefault(named(value), position)
    return positions
