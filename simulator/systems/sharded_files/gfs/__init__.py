"""GFS: S. Ghemawat, H. Gobioff, S.-T. Leung, The Google File System, SOSP 2003.

space: metadata and the log    leases: versions and primaries   upkeep: clones and garbage   master: all of it in one node
primary: the order of mutations   copies: clones   chunk_server: all of it   client   regions: table 1   properties, measures
"""

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.systems.sharded_files.designs import Design
from simulator.systems.sharded_files.gfs.chunk_server import ChunkServer
from simulator.systems.sharded_files.gfs.client import GfsClient
from simulator.systems.sharded_files.gfs.master import Master
from simulator.systems.sharded_files.gfs.measures import GAUGES, MEASURES, metrics
from simulator.systems.sharded_files.gfs.messages import MESSAGES
from simulator.systems.sharded_files.gfs.options import PAPER, TWINS, Gfs
from simulator.systems.sharded_files.gfs.properties import PROPERTIES


def cast(config) -> dict:
    """Clients, the master, chunkservers."""
    counts = ((GfsClient, config.clients), (Master, 1), (ChunkServer, config.racks * config.nodes_per_rack))
    return {f"{role.role}-{n}": role for role, count in counts for n in range(count)}


def estimate(config, duration_ns: int) -> float:
    """Heartbeats, and what clients ask for."""
    beats = config.racks * config.nodes_per_rack * 3 * duration_ns / (config.design.heartbeat_s * S)
    asked = config.clients * 60 * duration_ns / (config.think_ms * MS) if config.think_ms else 0.0
    return beats + asked


DESIGN = Design(
    order=30, options=Gfs, cast=cast, estimate=estimate, messages=MESSAGES,
    timers=("heartbeat", "upkeep", "lease", "version", "apply", "fetch", "copy", "through", "retry"),
    properties=PROPERTIES, twins=TWINS, gauges=GAUGES, metrics=metrics, measures=MEASURES,
    roles={"master": N_("Master"), "chunkserver": N_("Chunkserver")},
    renamed={"name_node": "master", "data_node": "chunkserver"},
    sources=(PAPER,),
    modelled=(
        N_("GFS: 64 MB chunks; a master with an operation log and checkpoints, which learns replica locations from heartbeats."),
        N_("GFS: 60 s leases that are extended by heartbeats, revoked or left to expire; the primary orders mutations, and data is "
           "pushed separately along a chain."),
        N_("GFS: at-least-once record append, with padding and duplicates; writes at an offset; defined, undefined and inconsistent "
           "file regions, as in table 1 of the GFS paper."),
        N_("GFS: chunk versions, incremented before each lease to detect stale replicas; lazy garbage collection of stale replicas and "
           "deleted files."),
        N_("GFS: prioritised, throttled cloning of under-replicated chunks. A chunk is cloned at a version for which no lease is granted."),
    ),
    left_out=(
        N_("GFS: snapshots, shadow masters, replication of the master's log, namespace locks, checksums and rebalancing."),
        N_("GFS: location caching for reads. Here clients cache only the location for appends and query the master for every read. A "
           "new file is written from offset 0 in whole chunks."),
        N_("GFS: network and disk contention between transfers; only clones are throttled."),
    ),
    cards={"master": ("liveness", "given", "clones")}, joins={"data_node": ChunkServer})
