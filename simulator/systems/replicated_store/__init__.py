"""A replicated store: the same keys on several replicas, by one of seven designs from strong to eventual, or transactions over shards.

Modelled: ABD quorums, a consensus log, local reads in order (sequential), vector clocks (causal), Dynamo (eventual), primary and
backups (asynchronous, semi-synchronous, synchronous), chain replication, transactions over shards; each under the same faults.
Left out: shards that are replicated, changes of who takes part but for failures and their mending.

designs/    one file a design: its options, replicas, clients, promises
client      the workload and sessions          replica, member, master, log   what several designs share
versions    conflicts and their merges         merkle                         hash trees
transactions/  locks, snapshots and two-phase commit, for the design of that name
history     what properties and measures know  properties, measures           promises and numbers
"""

from simulator.engine.action import ActionSpec, Param
from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts import costs
from simulator.systems.replicated_store.config import TWINS, Config
from simulator.systems.replicated_store.designs import design_of
from simulator.systems.replicated_store.legs import quorums
from simulator.systems.replicated_store.measures import GAUGES, MEASURES, metrics
from simulator.systems.replicated_store.messages import MESSAGES
from simulator.systems.replicated_store.properties import PROPERTIES
from simulator.systems.replicated_store.story import STORY
from simulator.systems.replicated_store.transactions.messages import TRANSACTIONAL

_UP = ("up",)
_NOT_UP = N_("{target} is {state}: it can do nothing.")
_KEY = Param("key", N_("Key"), "x", pattern="[a-z][a-z0-9]{0,9}")

ACTIONS = (
    ActionSpec("write", N_("Write"), "client", _UP, _NOT_UP, (_KEY, Param("value", N_("Value"), "1", pattern=r"[\w.-]{1,20}")), "v",
               N_("{target} writes {key} = {value}")),
    ActionSpec("read", N_("Read"), "client", _UP, _NOT_UP, (_KEY,), "g", N_("{target} reads {key}")),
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
    summary=N_("Replicas keep the same keys, by a design that you choose. See what it promises, what it costs, and what it does when the "
               "network is cut."),
    config=Config,
    estimate=estimate,
    parse_estimate=costs.unknown,
    actions=ACTIONS,
    roles={"replica": N_("Replica"), "client": N_("Client"), "master": N_("Master"), "oracle": N_("Timestamps")},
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
        N_("ABD: two phases at a majority, tags of counter and client, reads that store what they return; no leader."),
        N_("The consensus log: terms, votes on the disk, the commit rule, repair, compaction; reads have their place in the log."),
        N_("Sequential: the same log, reads from the nearest copy, sessions that never go back in time, whichever replica they ask."),
        N_("Causal: vector clocks, writes that wait for what they depend on; the later Lamport clock wins."),
        N_("Dynamo: N, R, W, clients that coordinate themselves, sloppy quorums, hints, read repair, Merkle trees; last write wins, siblings or a counter."),
        N_("Primary and backups, chains: views from a master, epochs, leases, updates in order, recruits that are brought up to date."),
        N_("Transactions over shards: two-phase commit, with strict two-phase locking, snapshot isolation or read committed."),
        N_("Sessions that stay with one replica, turn to the next one after a failure, or ask a different one each time."),
    ),
    left_out=(
        N_("The master is one node with a disk: while it is down, no replica is replaced."),
        N_("Leases rely on clocks that do not jump and that run at nearly the same speed."),
        N_("\"Last write wins\" relies on the clients' clocks: where they are skewed, an earlier write can win."),
        N_("Deletes, and with them tombstones."),
        N_("Clients never repeat a write through a replica: the outcome of what was not answered in time stays unknown."),
        N_("Replicas that lose their disk: only a chain or a primary copies the keys back to them."),
        N_("Joint changes of the configuration; in the log, hints where logs differ."),
        N_("Copies of shards, and of the node that gives transactions their times: while one is down, its keys wait, or everybody does."),
        N_("Virtual nodes and the movement of keys: every key has its own order of all replicas."),
    ),
    messages=(*MESSAGES, *TRANSACTIONAL),
    points={"fails": N_("fails by itself"), "all_voted_yes": N_("transactions: all have voted yes, the decision is not logged"),
            "decision_logged": N_("transactions: the decision is logged, nobody is told")},
    timers=("fail", "think", "give_up", "resend", "patience", "handoff", "anti_entropy", "gossip", "election", "heartbeat", "beat", "look", "retry", "idle",
            "vote", "doubt"),
    story=STORY,
    properties=PROPERTIES,
    twins=TWINS,
    hue=("epoch",),
    status=("phase",),
    committed=("commit",),
    cards={"replica": ("store", "locks", "prepared", "vector", "pending", "epoch", "commit", "safe", "log"), "client": ("current", "home")},
    gauges=GAUGES,
    metrics=metrics,
    error_metrics=("stale", "missed", "lost", "lost_updates", "write_skews"),
    measures=MEASURES,
    quorums=quorums,
    refuses={"restart_wiped": N_("Replicas rely on their disks: one without its disk would have forgotten what it acknowledged.")},
    check_nodes=False,
)
def cast(config) -> dict[str, type[Node]]:
    """The replicas, the clients, and whoever else the design needs."""
    design = design_of(config)
    nodes = {f"replica-{number}": design.replica for number in range(config.replicas)}
    nodes |= {f"client-{number}": design.client for number in range(config.clients)}
    return nodes | dict(design.others)
