"""The state of a transaction coordinator."""

from dataclasses import dataclass, field
from typing import NamedTuple

EMPTY = "Empty"
ONGOING = "Ongoing"
PREPARE_COMMIT = "PrepareCommit"
PREPARE_ABORT = "PrepareAbort"
COMPLETE = {PREPARE_COMMIT: "CompleteCommit", PREPARE_ABORT: "CompleteAbort"}


class Transaction(NamedTuple):
    """The transaction log's record for one transactional ID. numbers: the committed record count per partition."""

    id: str
    producer: int
    epoch: int
    state: str = EMPTY
    partitions: tuple[str, ...] = ()
    since_ns: int = 0
    numbers: tuple[tuple[str, int], ...] = ()


@dataclass(slots=True)
class Coordinator:
    """The state of one partition of the transaction log. All keys are transactional IDs.

    writing: IDs with a write in progress. pending_markers: the partitions that have not acknowledged their marker.
    """

    partition: str
    transactions: dict[str, Transaction] = field(default_factory=dict)
    writing: dict[str, None] = field(default_factory=dict)
    pending_markers: dict[str, dict[str, None]] = field(default_factory=dict)
