"""The memory and CPU time that the nodes and the initial files need."""

from collections.abc import Iterator

from simulator.engine.cost import Cost
from simulator.engine.words import N_
from simulator.systems.sharded_files.config import Config
from simulator.systems.sharded_files.files import drawn_mb

NODE_BYTES, FILE_BYTES, FILE_S = 8_000, 150, 5e-6
HDFS_BLOCK_BYTES, HDFS_BLOCK_S = 250, 1e-5
GFS_REPLICA_BYTES, GFS_REPLICA_S, GFS_CANDIDATE_S = 500, 7e-5, 1.5e-6
"""GFS looks at every node for each replica that it places."""
HASHED_PAIR_BYTES = 25
"""Without a master, every node has a table of all others."""
QUANTILES = 50

FEWER_NODES = N_("lower {field} or config.nodes_per_rack")
FEWER_BLOCKS = N_("lower {field} or config.size, or use larger blocks")


def node_count(config: Config) -> int:
    """Storage nodes and clients; a design adds a few."""
    return int(config.racks * config.nodes_per_rack + config.clients)


def costs(config: Config, _duration_ns: int, _inputs: object) -> Iterator[Cost]:
    """Nodes, files, and the blocks or chunks that are placed before the run begins."""
    nodes, design = config.racks * config.nodes_per_rack, config.model_dump(include={"design"})["design"]
    yield Cost("racks", nodes * NODE_BYTES + (design["name"] == "hashed") * nodes**2 * HASHED_PAIR_BYTES, advice=FEWER_NODES)
    yield Cost("files", config.files * FILE_BYTES, config.files * FILE_S)
    if design["name"] == "hdfs":
        blocks = _pieces(config, design["block_mb"])
        yield Cost("files", blocks * HDFS_BLOCK_BYTES, blocks * HDFS_BLOCK_S, FEWER_BLOCKS)
    elif design["name"] == "gfs":
        replicas = _pieces(config, design["chunk_mb"]) * min(nodes, design["replication"])
        yield Cost("files", replicas * GFS_REPLICA_BYTES, replicas * (GFS_REPLICA_S + nodes * GFS_CANDIDATE_S), FEWER_BLOCKS)


def _pieces(config: Config, piece_mb: float) -> float:
    """The number of blocks or chunks in the initial files."""
    sizes = (drawn_mb(config.size, (place + 0.5) / QUANTILES) for place in range(QUANTILES))
    return float(config.files * sum(-(-mb // piece_mb) for mb in sizes) / QUANTILES)
