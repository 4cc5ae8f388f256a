"""HDFS: a NameNode maps files to blocks, and clients write them through pipelines of DataNodes.

K. Shvachko, H. Kuang, S. Radia, R. Chansler, The Hadoop Distributed File System, IEEE MSST 2010; and its documentation.

client.py requests a block from the NameNode (serving.py), which places its replicas (policy.py). writing.py sends packets down the
pipeline, where storing.py stores and acknowledges them. data_node.py reports replicas to name_node.py, which tracks them in block_map.py.
repairing.py and balancing.py schedule re-replication and moves, which DataNodes receive in heartbeat responses. quiet.py elides idle
heartbeats. history.py records acknowledged data for properties.py and measures.py.

Data never passes through the NameNode. A change to namespace.py is durable in edit_log.py before the client gets its response: on disk or,
with a standby (standby.py), on a majority of JournalNodes (journal_node.py). Replica locations are not logged, but rebuilt from reports.
"""

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.systems.sharded_files.designs import Design
from simulator.systems.sharded_files.hdfs.actions import ACTIONS, PERFORMS
from simulator.systems.sharded_files.hdfs.client import HdfsClient
from simulator.systems.sharded_files.hdfs.data_node import DataNode
from simulator.systems.sharded_files.hdfs.journal_node import JournalNode
from simulator.systems.sharded_files.hdfs.measures import GAUGES, MEASURES, metrics
from simulator.systems.sharded_files.hdfs.messages import MESSAGES
from simulator.systems.sharded_files.hdfs.name_node import NameNode
from simulator.systems.sharded_files.hdfs.options import TWINS, Hdfs
from simulator.systems.sharded_files.hdfs.properties import PROPERTIES
from simulator.systems.sharded_files.hdfs.quiet import wake_all

JOURNALS = 3
"""Journal nodes, of which one may fail."""
EVENTS = 40
"""Of an operation, roughly: a block of three replicas takes some twenty."""


def cast(config) -> dict:
    """Clients, name nodes, journal nodes where there is a standby, data nodes."""
    standby = config.design.standby
    counts = ((HdfsClient, config.clients), (NameNode, 1 + standby), (JournalNode, JOURNALS * standby), (DataNode, config.racks * config.nodes_per_rack))
    return {f"{role.role}-{n}": role for role, count in counts for n in range(count)}


def estimate(config, duration_ns: int) -> float:
    """Heartbeats that are sent, and what clients do while nothing fails."""
    nodes, design, span_s = config.racks * config.nodes_per_rack, config.design, duration_ns / S
    beats = nodes if design.heartbeats == "aggregated" else nodes * span_s / design.heartbeat_s
    operations = 0.0 if config.think_ms is None else config.clients * span_s * 1000 / (config.think_ms + 1000)
    return 2 * beats * (1 + design.standby) + operations * EVENTS


def check(config) -> None:
    """Heartbeats can be reckoned only where it is certain when they would arrive."""
    delay = config.network.delay
    if config.design.heartbeats == "aggregated" and (delay.law != "constant" or delay.delay_ms >= config.design.heartbeat_s * 1000):
        raise ValueError(N_("Computed heartbeats require a constant network delay shorter than the heartbeat interval."))


DESIGN = Design(
    order=10, options=Hdfs, cast=cast, estimate=estimate, messages=MESSAGES,
    timers=("heartbeat", "report", "watch", "monitor", "safe", "downstream", "stored", "sent", "copied", "patience", "again", "data", "seek", "ack",
            "leaving", "balance", "ship", "ping", "tail", "failover"),
    properties=PROPERTIES, twins=TWINS, gauges=GAUGES, metrics=metrics, measures=MEASURES, actions=ACTIONS, performs=PERFORMS,
    roles={"name_node": N_("NameNode"), "journal_node": N_("JournalNode"), "data_node": N_("DataNode")},
    sources=(
        "K. Shvachko, H. Kuang, S. Radia, R. Chansler, The Hadoop Distributed File System, IEEE MSST 2010",
        "Apache Hadoop, HDFS Architecture; hdfs-default.xml; HDFS High Availability Using the Quorum Journal Manager",
        "T. Lipcon, Quorum-based protocol for reading and writing edit logs, HDFS-3077, 2012",
    ),
    modelled=(
        N_("HDFS: blocks, rack-aware placement, pipelined writes with acknowledgements, pipeline recovery with new generation stamps."),
        N_("HDFS: reads from the nearest replica, with failover to the next; checksum errors are reported and repaired."),
        N_("HDFS: heartbeats, stale and dead nodes, full and incremental block reports, commands in heartbeat responses."),
        N_("HDFS: prioritised, throttled re-replication, rack-aware removal of excess replicas, decommissioning, the balancer."),
        N_("HDFS: an edit log synced before acknowledgement and replayed after a crash, safe mode, writer leases."),
        N_("HDFS: a standby NameNode, JournalNodes with epochs, fencing, DataNodes that obey only the latest epoch."),
        N_("Transfer time: every node has one disk and one network interface, and each handles one transfer at a time."),
    ),
    left_out=(
        N_("HDFS: a block is sent in a few packets rather than thousands of 64 kB packets."),
        N_("HDFS: hflush, truncate and replacement of a failed pipeline node; an append always starts a new block."),
        N_("HDFS: the fsimage. Here the whole edit log is replayed instantly."),
        N_("HDFS: ZooKeeper. Here the JournalNodes report whether the active NameNode is reachable."),
        N_("HDFS: fencing by powering off the old NameNode (STONITH). Here a deposed NameNode may serve reads until it learns of the "
           "failover."),
        N_("HDFS: block placement that considers node load, storage types and maintenance states; erasure coding; federation; snapshots."),
        N_("HDFS: here the balancer is part of the NameNode, not a separate program, and its bandwidth has no separate limit."),
        N_("HDFS: block recovery after a writer fails. Here the unfinished block is dropped when the lease expires."),
        N_("HDFS: missed heartbeats are detected as soon as the timeout expires, not by a periodic check."),
        N_("Rack distance determines which replica is read, but network delay is the same everywhere."),
    ),
    joins={"data_node": DataNode}, hue=("epoch",),
    cards={"name_node": ("active", "epoch", "liveness"), "journal_node": ("promised", "txid", "safe")}, disturbed=wake_all, check=check)
