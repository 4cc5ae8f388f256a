"""Multi-key transactions: keys are sharded across the replicas, and two-phase commit makes their writes atomic.

Reads, locks, snapshots and the commit protocol are in the package `transactions`.
"""

from simulator.engine.words import N_
from simulator.systems.replicated_store.designs import design
from simulator.systems.replicated_store.transactions.options import Transactional
from simulator.systems.replicated_store.transactions.oracle import Oracle
from simulator.systems.replicated_store.transactions.shard import Shard
from simulator.systems.replicated_store.transactions.transactor import Transactor, owner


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
