"""The options of the `transactions` design, and the store's options as its nodes see them."""

from typing import Literal, Protocol

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity
from simulator.systems.replicated_store.transactions.workloads import WORKLOADS, KeyOptions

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


class Options(KeyOptions, Protocol):
    """The fields of the store's Config that transactions use, with `replication` narrowed to this design."""

    replication: Transactional
    write_until_s: float | None
