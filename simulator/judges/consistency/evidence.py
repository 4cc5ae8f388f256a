"""No evidence, no verdict: a model that holds only because the operations that it is about never succeeded is undecided."""

from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple, Self

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.verdict import UNKNOWN, YES, Verdict

ONLY_READ = ("r", "read", "casfail", "poll")
ONLY_WRITE = ("w", "write", "append", "add", "enqueue", "send")
NEITHER = ("nop", "seek", "assign", "subscribe")
"""Names of operations and micro-operations. Any other, such as cas or acquire, both reads and writes."""
SESSION_GUARANTEES = ("read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads")
NEED_A_WRITE = ("read_your_writes", "monotonic_writes", "writes_follow_reads", "exactly_once", "at_least_once")


class Evidence(NamedTuple):
    """The number of operations that succeeded, and of those among them that read and that wrote."""

    succeeded: int
    reads: int
    writes: int

    @classmethod
    def of(cls, operations: Iterable[Operation]) -> Self:
        """Count `operations`."""
        succeeded = reads = writes = 0
        for operation in operations:
            has_read = has_written = False
            for name in _names(operation) if operation.outcome == "ok" else ():
                if name not in NEITHER:
                    has_read |= name not in ONLY_WRITE
                    has_written |= name not in ONLY_READ
            succeeded += has_read or has_written
            reads += has_read
            writes += has_written
        return cls(succeeded, reads, writes)

    def applied(self, verdict: Verdict) -> Verdict:
        """`verdict`, unless it is a pass that rests on nothing."""
        if not self.succeeded:
            reason = N_("Undecided: no operation that could be checked succeeded.")
        elif not self.reads and verdict.model in SESSION_GUARANTEES:
            reason = N_("Undecided: no read succeeded.")
        elif not self.writes and verdict.model in NEED_A_WRITE:
            reason = N_("Undecided: no write succeeded.")
        else:
            return verdict
        more = {name: value for name, value in verdict.more.items() if name != "variants"}
        return replace(verdict, verdict=UNKNOWN, template=reason, values={}, witness=None, more=more) if verdict.verdict == YES else verdict


def _names(operation: Operation) -> list[object]:
    """A transaction's reads count only if its completion has their results."""
    if operation.f != "txn":
        return [operation.f]
    is_known = isinstance(operation.result, list)
    steps = operation.result if is_known else operation.value if isinstance(operation.value, list) else ()
    return [step[0] for step in steps if isinstance(step, list) and step and (is_known or step[0] in ONLY_WRITE)]
