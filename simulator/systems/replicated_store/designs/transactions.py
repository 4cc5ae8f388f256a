"""Multi-key transactions: keys are sharded across the replicas, and two-phase commit makes their writes atomic.

Reads, locks, snapshots and the commit protocol are in the package `transactions`.
"""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity
from simulator.systems.replicated_store.designs import design
from simulator.systems.replicated_store.transactions.oracle import Oracle
from simulator.systems.replicated_store.transactions.shard import Shard
from simulator.systems.replicated_store.transactions.transactor import Transactor, owner
from simulator.systems.replicated_store.transactions.workloads import WORKLOADS

SPANNER = "J. Corbett et al., Spanner: Google's Globally-Distributed Database, OSDI 2012, 4.2.1"


class Transactional(Option, title=N_("Transactions")):
    __doc__ = N_("Keys are sharded across the replicas. A transaction reads and writes several keys atomically.")

    name: Literal["transactions"] = "transactions"
    isolation: Literal["serializable", "snapshot", "read_committed"] = quantity(
        "serializable",
        N_("Isolation level"),
        labels={
            "serializable": N_("serializable: two-phase locking"),
            "snapshot": N_("snapshot isolation: first committer wins"),
            "read_committed": N_("read committed"),
        },
        source="H. Berenson et al., A Critique of ANSI SQL Isolation Levels, SIGMOD 1995",
        about=N_(
            "How well concurrent transactions are isolated from each other's changes. Weaker levels cause less blocking and fewer "
            "aborts, but allow more anomalies."
        ),
    )
    workload: Literal["registers", "lists", "transfers", "on_call"] = quantity(
        "registers", N_("Workload"), labels={key: workload.title for key, workload in WORKLOADS.items()}
    )
    retries: int = quantity(10, N_("Retries"), ge=0, le=1000, about=N_("How many times a client retries an aborted transaction."))
    retry_ms: float = quantity(10.0, N_("Mean retry delay"), "ms", ge=0.01, le=3_600_000)
    idle_ms: float = quantity(
        500.0,
        N_("Idle lock timeout"),
        "ms",
        ge=1,
        le=3_600_000,
        source=SPANNER,
        about=N_("If a client sends no message for this long, its locks are released and its transaction can no longer commit."),
    )
    vote_timeout_ms: float = quantity(
        300.0,
        N_("Vote timeout"),
        "ms",
        ge=1,
        le=3_600_000,
        about=N_("If votes are still missing after this time, the transaction is aborted."),
    )
    doubt_ms: float = quantity(
        200.0,
        N_("Decision resend interval"),
        "ms",
        ge=1,
        le=3_600_000,
        about=N_(
            "How often the coordinator resends its decision. A replica that voted yes and is still in doubt requests the decision at the "
            "same interval."
        ),
    )


@design(
    order=80,
    config=Transactional,
    client=Transactor,
    owners=lambda _options, key, replicas: (owner(key, replicas),),
    others={"oracle-0": Oracle},
    twins={
        "lets_go_before_the_decision": N_("Transactions, serializable: a replica releases its locks when it votes, before the decision."),
        "reads_the_latest": N_(
            "Transactions, snapshot isolation: reads return the latest version instead of the version in the transaction's snapshot."
        ),
        "commits_without_checking": N_("Transactions, snapshot isolation: commits skip the check for write-write conflicts."),
        "reads_before_the_decision": N_("Transactions, read committed: reads return writes that are prepared but may still be aborted."),
    },
)
class TransactionalReplica(Shard):
    """A shard. Its keys are not replicated."""
