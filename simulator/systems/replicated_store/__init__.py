"""A replicated store: the same keys on several replicas, by one of seven designs from strong to eventual, or transactions over shards.

Modelled: ABD quorums, a consensus log, local reads in order (sequential), vector clocks (causal), Dynamo (eventual), primary and
backups (asynchronous, semi-synchronous, synchronous), chain replication, transactions over shards; each under the same faults.
Left out: replicated shards, and membership changes other than failure and recovery.

config.py selects a file in designs/, which supplies options, replicas, clients and invariants. client.py issues one operation at a time,
and the design carries it out. Replicas extend replica.py: through log.py with an elected leader, or member.py with views from master.py.
versions.py merges conflicts, merkle.py finds differing keys, and transactions/ has locks, snapshots and two-phase commit.

history.py records operations for properties.py and measures.py. Written values are unique, so a read identifies its write.
"""

from simulator.engine.action import Param, node_action
from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts import costs
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.replicated_store.comparison import CLIENT_MEASURES
from simulator.systems.replicated_store.config import TWINS, Config
from simulator.systems.replicated_store.designs import design_of
from simulator.systems.replicated_store.findings import FINDINGS
from simulator.systems.replicated_store.legs import quorums
from simulator.systems.replicated_store.measures import GAUGES, MEASURES, metrics
from simulator.systems.replicated_store.messages import MESSAGES
from simulator.systems.replicated_store.properties import PROPERTIES
from simulator.systems.replicated_store.story import STORY
from simulator.systems.replicated_store.transactions.messages import TRANSACTIONAL

_KEY = Param("key", N_("Key"), "x", pattern="[a-z][a-z0-9]{0,9}")

ACTIONS = (
    node_action("write", N_("Write"), "client", N_("{target} writes {key} = {value}"),
                _KEY, Param("value", N_("Value"), "1", pattern=r"[\w.-]{1,20}"), shortcut="v"),
    node_action("read", N_("Read"), "client", N_("{target} reads {key}"), _KEY, shortcut="g"),
)


def estimate(config: Config, duration_ns: int, _inputs: dict) -> float:
    """Events of the clients' operations, and of heartbeats where the design has any, at least."""
    design = dict(config.replication)
    events = costs.client_events(config, duration_ns, config.clients, config.think_ms, config.client_timeout_ms)
    if "heartbeat_ms" in design:
        election_ms = design.get("election_timeout_max_ms", design["heartbeat_ms"])
        events += costs.heartbeat_events(config, duration_ns, config.replicas, design["heartbeat_ms"], election_ms)
    return events


@actors(
    title=N_("Replicated store"),
    summary=N_("A key-value store with a choice of replication designs, from linearizable to eventually consistent. See what each "
               "guarantees, what it costs, and how it handles a network partition."),
    config=Config,
    estimate=estimate,
    parse_estimate=costs.unknown,
    actions=ACTIONS,
    roles={"replica": N_("Replica"), "client": N_("Client"), "master": N_("Master"), "oracle": N_("Timestamp oracle")},
    sources=(
        "H. Attiya, A. Bar-Noy, D. Dolev, Sharing Memory Robustly in Message-Passing Systems, J. ACM 42(1), 1995",
        "N. Lynch, A. Shvartsman, Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts, FTCS 1997",
        "D. Ongaro, J. Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014",
        "M. Ahamad et al., Causal Memory: Definitions, Implementation and Programming, Distributed Computing 9(1), 1995",
        "G. DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007",
        "P. Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB 2012",
        "R. van Renesse, F. Schneider, Chain Replication for Supporting High Throughput and Availability, OSDI 2004",
        "D. Rosenkrantz, R. Stearns, P. Lewis, System Level Concurrency Control for Distributed Database Systems, ACM TODS 3(2), 1978",
        "H. Berenson et al., A Critique of ANSI SQL Isolation Levels, SIGMOD 1995",
        "D. Peng, F. Dabek, Large-scale Incremental Processing Using Distributed Transactions and Notifications, OSDI 2010",
    ),
    modelled=(
        N_("ABD: leaderless replication. Each operation has two phases that each need a majority; versions are tagged (counter, "
           "client), and a read writes back the value it returns."),
        N_("Consensus log: terms, persisted votes, the commit rule, log repair and compaction; reads go through the log."),
        N_("Sequential consistency: writes go through the consensus log and reads are served by the nearest replica. A client's reads "
           "stay monotonic even if it switches replicas."),
        N_("Causal consistency: replicas use vector clocks to hold back a write until its dependencies arrive. In a conflict, the write "
           "with the higher Lamport timestamp wins."),
        N_("Dynamo: N, R and W, client-side coordination, sloppy quorums, hinted handoff, read repair and Merkle trees. Conflicts are "
           "handled by last write wins, siblings or a CRDT counter."),
        N_("Primary-backup and chain replication: a master decides the membership (view) for each epoch. Includes leases, ordered "
           "updates and catch-up for joining replicas."),
        N_("Cross-shard transactions: two-phase commit, with strict two-phase locking, snapshot isolation or read committed."),
        N_("Client sessions that stick to one replica, fail over to the next, or use a different replica for each request."),
    ),
    left_out=(
        N_("The master is a single node and is not replicated: while it is down, failed replicas cannot be replaced."),
        N_("Leases rely on clocks that do not jump and that run at nearly the same speed."),
        N_("Last write wins relies on the clients' clocks: with clock skew, an earlier write can win."),
        N_("Deletes and tombstones."),
        N_("Clients never retry a write that they sent to a replica: if the write times out, its outcome stays unknown."),
        N_("Recovery from disk loss: only chain and primary-backup replication restore a replica's keys."),
        N_("Membership changes by joint consensus, and conflict hints for faster log repair."),
        N_("Replication of shards and of the timestamp oracle: if a shard crashes, its keys are unavailable, and if the oracle crashes, "
           "all clients are blocked."),
        N_("Virtual nodes and key migration: here each key has its own preference list that covers all replicas."),
    ),
    messages=(*MESSAGES, *TRANSACTIONAL),
    points={"fails": N_("fails at random"), "all_voted_yes": N_("transactions: all participants voted yes, decision not yet logged"),
            "decision_logged": N_("transactions: decision logged, not yet sent")},
    timers=("fail", "think", "give_up", "resend", "patience", "handoff", "anti_entropy", "gossip", "election", "heartbeat", "beat", "look", "retry", "idle",
            "vote", "doubt"),
    story=STORY,
    properties=PROPERTIES,
    twins=TWINS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(unless=lambda config: config.replication.name == "transactions" or config.faulty != "none"),
    hue=("epoch",),
    status=("phase",),
    committed=("commit",),
    cards={"replica": ("store", "locks", "prepared", "vector", "pending", "epoch", "commit", "safe", "log"), "client": ("current", "home")},
    gauges=GAUGES,
    metrics=metrics,
    error_metrics=("stale", "missed", "lost", "lost_updates", "write_skews"),
    client_measures=CLIENT_MEASURES,
    measures=MEASURES,
    quorums=quorums,
    refuses={"restart_wiped": N_("Replicas rely on their disks: wiping one would lose writes that it has acknowledged.")},
    check_nodes=False, plain_values=True,
)
def cast(config) -> dict[str, type[Node]]:
    """The replicas, the clients, and whoever else the design needs."""
    design = design_of(config)
    nodes = {f"replica-{number}": design.replica for number in range(config.replicas)}
    nodes |= {f"client-{number}": design.client for number in range(config.clients)}
    return nodes | dict(design.others)
