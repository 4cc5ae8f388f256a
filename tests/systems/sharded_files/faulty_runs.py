"""Small clusters of each design, with short timeouts, under a nemesis that stops in time for them to recover."""

from simulator.scenarios.document import parse
from tests.systems.sharded_files.short_runs import EVERYTHING

S = 10**9
HDFS = {
    "name": "hdfs",
    "block_mb": 8,
    "heartbeat_s": 0.5,
    "recheck_s": 0,
    "stale_s": 2,
    "monitor_s": 0.5,
    "pending_s": 3,
    "safe_extension_s": 1,
    "lease_s": 3,
    "failover_s": 2,
    "tail_s": 2,
    "retry_ms": 100,
}
DESIGNS = {
    "hdfs": HDFS,
    "hdfs with a standby": HDFS | {"standby": True},
    "gfs": {
        "name": "gfs",
        "chunk_mb": 8,
        "lease_s": 2,
        "heartbeat_s": 0.5,
        "dead_after_s": 3,
        "upkeep_s": 0.5,
        "clone_mb_s": 100,
        "apply_ms": 300,
        "retry_ms": 200,
    },
    "hashed": {"name": "hashed", "shards": 12, "dead_after_s": 3, "repeat_ms": 200, "alive_ms": 500},
}
NEMESIS = {"rate_per_s": 1, "mean_duration_ms": 3000, "spare": "nobody", "faults": EVERYTHING, "until_share": 0.5}
READS_ONLY = {"create": 0, "write": 0, "append": 0, "read": 1, "delete": 0}


def document(design: dict, duration_s: float = 40, actions: tuple = (), **config):
    """actions: (at_s, kind, target), with optional params."""
    config = {
        "design": design,
        "racks": 3,
        "nodes_per_rack": 2,
        "files": 6,
        "size": {"law": "constant", "mb": 10},
        "append_mb": 1,
        "clients": 2,
        "think_ms": 700,
        "client_timeout_ms": 1000,
        **config,
    }
    rows = [
        {"at_ns": round(at_s * S), "kind": kind, "target": target, "params": params[0] if params else {}}
        for at_s, kind, target, *params in actions
    ]
    return parse(
        {"format": "distviz-scenario/1", "system": "sharded_files", "duration_s": duration_s, "seed": 1, "config": config, "actions": rows}
    )
