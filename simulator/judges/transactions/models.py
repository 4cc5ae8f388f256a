"""Elle's consistency models beyond the six isolation levels, each with what is checked of it."""

from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.transactions.anomaly import PROCESS, READ_COMMITTED, READ_UNCOMMITTED, RT, SERIALIZABLE, SNAPSHOT_ISOLATION

INTERNAL, LOST_UPDATE, READ_SKEW, THIN_AIR = "internal", "lost-update", "G-single-item", "thin-air-read"
FRACTURED_READ, VANISHED, CAUSALITY, UPDATE_CYCLE = "fractured-read", "observed-transaction-vanishes", "causality-violation", "G-update"
READ_YOUR_WRITES, MONOTONIC_READS = "read-your-writes", "monotonic-reads"
MONOTONIC_WRITES, WRITES_FOLLOW_READS = "monotonic-writes", "writes-follow-reads"


class Model(NamedTuple):
    """A model with an `order` is decided exactly. Of the others, only `level` and `forbids` are checked.

    level: an isolation level that the model implies.
    order: RT or PROCESS, the edges that are added to the level's dependency graph.
    is_transactional: otherwise each micro-operation counts as an operation of its own.
    """

    title: str
    level: str | None
    order: str | None = None
    forbids: tuple[str, ...] = ()
    is_transactional: bool = True


def _partial(title: str, *forbids: str) -> Model:
    return Model(title, READ_COMMITTED, forbids=forbids)


def _session(title: str, *guarantees: str) -> Model:
    return Model(title, None, forbids=(THIN_AIR, *guarantees), is_transactional=False)


FURTHER_MODELS = {
    "strong-session-serializable": Model(N_("Strong session serializable"), SERIALIZABLE, PROCESS),
    "strong-snapshot-isolation": Model(N_("Strong snapshot isolation"), SNAPSHOT_ISOLATION, RT),
    "strong-session-snapshot-isolation": Model(N_("Strong session snapshot isolation"), SNAPSHOT_ISOLATION, PROCESS),
    "strong-read-committed": Model(N_("Strong read committed"), READ_COMMITTED, RT),
    "strong-session-read-committed": Model(N_("Strong session read committed"), READ_COMMITTED, PROCESS),
    "strong-read-uncommitted": Model(N_("Strong read uncommitted"), READ_UNCOMMITTED, RT),
    "strong-session-read-uncommitted": Model(N_("Strong session read uncommitted"), READ_UNCOMMITTED, PROCESS),
    "update-serializable": _partial(N_("Update serializable (checked in part)"), LOST_UPDATE, READ_SKEW, UPDATE_CYCLE),
    "forward-consistent-view": _partial(N_("Forward consistent view (checked in part)"), LOST_UPDATE, READ_SKEW),
    "consistent-view": _partial(N_("Consistent view (checked in part)"), LOST_UPDATE, READ_SKEW),
    "parallel-snapshot-isolation": _partial(N_("Parallel snapshot isolation (checked in part)"), INTERNAL, LOST_UPDATE, READ_SKEW),
    "prefix": _partial(N_("Prefix consistency (checked in part)"), INTERNAL, FRACTURED_READ, CAUSALITY),
    "causal-cerone": _partial(N_("Transactional causal consistency (checked in part)"), INTERNAL, FRACTURED_READ, CAUSALITY),
    "update-atomic": _partial(N_("Update atomic (checked in part)"), INTERNAL, FRACTURED_READ, LOST_UPDATE),
    "read-atomic": _partial(N_("Read atomic (checked in part)"), INTERNAL, FRACTURED_READ),
    "monotonic-atomic-view": _partial(N_("Monotonic atomic view (checked in part)"), VANISHED),
    "monotonic-snapshot-read": _partial(N_("Monotonic snapshot read (checked in part)"), VANISHED),
    "monotonic-view": _partial(N_("Monotonic view (checked in part)"), VANISHED),
    "cursor-stability": _partial(N_("Cursor stability (checked in part)"), LOST_UPDATE),
    "linearizable": Model(N_("Linearizable"), SERIALIZABLE, RT, is_transactional=False),
    "sequential": Model(N_("Sequential consistency"), SERIALIZABLE, PROCESS, is_transactional=False),
    "causal": _session(
        N_("Causal consistency (checked in part)"), READ_YOUR_WRITES, MONOTONIC_READS, MONOTONIC_WRITES, WRITES_FOLLOW_READS
    ),
    "pram": _session(N_("PRAM consistency (checked in part)"), READ_YOUR_WRITES, MONOTONIC_READS, MONOTONIC_WRITES),
    READ_YOUR_WRITES: _session(N_("Read your writes (checked in part)"), READ_YOUR_WRITES),
    MONOTONIC_READS: _session(N_("Monotonic reads (checked in part)"), MONOTONIC_READS),
    MONOTONIC_WRITES: _session(N_("Monotonic writes (checked in part)"), MONOTONIC_WRITES),
    WRITES_FOLLOW_READS: _session(N_("Writes follow reads (checked in part)"), WRITES_FOLLOW_READS),
}
