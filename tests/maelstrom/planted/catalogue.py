"""Planted bugs for measuring fault injection, written without knowledge of how faults are chosen.

The correct versions tolerate partitions, loss, delay, reordering and pauses on 3 or 5 nodes. They assume no crashes, no duplication,
no clock jumps, services that lose no messages, and 10 s without faults before the final reads.
"""

import sys
from pathlib import Path
from typing import NamedTuple

from simulator.maelstrom.config import Config, WorkloadName
from simulator.programs.command import Command, find_command

FOLDER = Path(__file__).resolve().parent
ADAPTER_FOLDER = FOLDER.parents[2] / "simulator/scenarios/exercises/kit/python"
"""The programs need this on PYTHONPATH."""


class PlantedBug(NamedTuple):
    """`python FILE NAME` runs the planted bug, and `python FILE` its correct version."""

    name: str
    file: str
    workload: WorkloadName
    node_count: int
    description: str
    consistency_models: tuple[str, ...] = ()

    @property
    def flags(self) -> tuple[str, ...]:
        """The flags that belong to the task, besides the workload and the node count."""
        return ("--consistency-models", ",".join(self.consistency_models)) if self.consistency_models else ()

    def command(self, correct: bool = False) -> Command:
        """The command that starts a node."""
        return find_command(sys.executable, ["-S", str(FOLDER / self.file), *([] if correct else [self.name])], copies_files=False)

    def config(self, **options: object) -> Config:
        """A deterministic test of the task, on the nodes n0, n1 and so on."""
        nodes = tuple(f"n{number}" for number in range(self.node_count))
        task = {"workload": self.workload, "nodes": nodes, "deterministic": True, "network": {"jitter_ms": 1}}
        models = {"consistency_models": self.consistency_models} if self.consistency_models else {}
        return Config.model_validate(task | models | options)


BUGS = (
    PlantedBug("figure-8", "raft.py", "lin-kv", 3, "The leader commits an entry of an earlier term by counting its replicas."),
    PlantedBug(
        "stale-append-truncates",
        "raft.py",
        "lin-kv",
        3,
        "A follower truncates its log without a conflict, so a late append removes acknowledged entries.",
    ),
    PlantedBug(
        "unconfirmed-leader-read",
        "raft.py",
        "lin-kv",
        5,
        "A leader with no uncommitted entries serves reads without confirming that it still leads.",
    ),
    PlantedBug(
        "read-without-write-back", "caspaxos.py", "lin-kv", 5, "A read returns the newest value in its quorum without writing it back."
    ),
    PlantedBug(
        "accept-keeps-old-ballot",
        "caspaxos.py",
        "lin-kv",
        3,
        "An accept does not raise the acceptor's ballot, so a lower ballot can overwrite its value.",
    ),
    PlantedBug(
        "lease-counted-from-reply", "lease.py", "lin-kv", 3, "The holder counts its lease from the renewal's reply instead of its request."
    ),
    PlantedBug(
        "retry-grows-batch",
        "tree_broadcast.py",
        "broadcast",
        5,
        "A retry adds new messages to a batch whose number the receiver has already seen.",
    ),
    PlantedBug("retries-run-out", "tree_broadcast.py", "broadcast", 5, "A batch is dropped after ten failed attempts."),
    PlantedBug("cursor-jumps-gap", "delta_set.py", "g-set", 5, "A delta moves the cursor past an earlier delta that never arrived."),
    PlantedBug("size-as-digest", "digest_set.py", "g-set", 3, "Anti-entropy takes sets of equal size to be equal."),
    PlantedBug(
        "retry-counts-twice",
        "operation_counter.py",
        "g-counter",
        3,
        "Increments are deduplicated by msg_id, which changes with every retry.",
    ),
    PlantedBug(
        "overlapping-flushes",
        "buffered_counter.py",
        "g-counter",
        3,
        "A periodic read-modify-write can start before the previous one has finished.",
    ),
    PlantedBug("stale-subtotal-wins", "subtotal_counter.py", "pn-counter", 5, "A late or retried subtotal overwrites a newer one."),
    PlantedBug(
        "poll-skips-unwritten-offset", "service_log.py", "kafka", 3, "A poll skips an offset that is allocated but not yet written."
    ),
    PlantedBug(
        "fetch-appended-twice",
        "follower_log.py",
        "kafka",
        3,
        "A follower appends the replies of overlapping fetches without checking their offsets.",
    ),
    PlantedBug(
        "commit-without-fencing",
        "locking_txn.py",
        "txn-list-append",
        5,
        "A commit is applied after its expired lock has gone to another transaction.",
    ),
    PlantedBug(
        "commit-timeout-as-abort", "locking_txn.py", "txn-list-append", 3, "A commit that times out is reported as a definite abort."
    ),
    PlantedBug(
        "intermediate-write-replicated",
        "available_txn.py",
        "txn-rw-register",
        3,
        "A write is replicated although its own transaction overwrote it.",
        ("read-committed",),
    ),
    PlantedBug(
        "read-back-claims-id",
        "sequence_ids.py",
        "unique-ids",
        5,
        "After a compare-and-set times out, an advanced sequence is taken as proof that it succeeded.",
    ),
    PlantedBug(
        "block-overrun", "block_ids.py", "unique-ids", 3, "A node counts past the end of its block while the next block has not arrived."
    ),
)
