"""Shared helpers for the replicated log tests: a cluster under frequent faults, planted bug configs, and runs with a few Actions."""

from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare

SAFE = {"replication_factor": 3, "min_insync_replicas": 2}
RESTLESS = {
    "topics": {**SAFE, "partitions": 2},
    "brokers": {"lag_time_max_s": 1, "session_s": 0.9, "heartbeat_s": 0.2, "fetch_wait_ms": 100, "balance_s": 1},
    "controllers": {"fetch_timeout_s": 0.4, "election_timeout_s": 0.2},
    "producers": {
        "count": 2,
        "between": {"law": "exponential", "minimum_ms": 0, "mean_ms": 15},
        "request_timeout_s": 0.5,
        "delivery_timeout_s": 4,
        "linger_ms": 2,
    },
    "consumers": {"count": 2, "work": {"law": "constant", "delay_ms": 3}, "commit_s": 0.2, "fetch_wait_ms": 100},
    "nemesis": {"rate_per_s": 3, "mean_duration_ms": 600},
}
"""Timeouts that are seconds long in Kafka are a fraction of a second here, so that a short run covers many events."""
TRANSACTIONS = {
    "producers": {"transaction_ms": 100, "transaction_timeout_s": 0.5, "transaction_scan_s": 0.2, "aborts": 0.1},
    "consumers": {"isolation": "read_committed"},
}
TWINS = {
    "acknowledges_before_the_isr": {
        "topics": {**SAFE, "partitions": 6},
        "nemesis": {"rate_per_s": 5, "mean_duration_ms": 500, "faults": ["crash", "cut"]},
    },
    "isr_used_before_it_is_stored": {},
    "sequences_forgotten": {},
    "cuts_to_its_high_watermark": {},
    "hands_partitions_over_early": {"consumers": {"protocol": "consumer"}},
    "late_writes_taken": {
        **TRANSACTIONS,
        "nemesis": {"rate_per_s": 4, "mean_duration_ms": 1500, "faults": ["pause", "delay_link", "partition"]},
    },
    "commits_before_the_work": {
        "consumers": {"work": {"law": "constant", "delay_ms": 12}},
        "nemesis": {"rate_per_s": 4, "faults": ["crash"]},
    },
}
"""For each planted bug, the options that expose it quickly."""


def changed(config: dict, more: dict) -> dict:
    """`config` overridden by `more`, merged per option group."""
    return {
        name: {**config.get(name, {}), **more[name]} if isinstance(more.get(name), dict) else more.get(name, config.get(name))
        for name in {**config, **more}
    }


def scenario(config: dict, duration_s: float, actions=(), seed: int = 1):
    """actions: (at_s, kind, target, params)."""
    return parse(
        {
            "format": "distviz-scenario/1",
            "system": "replicated_log",
            "seed": seed,
            "duration_s": duration_s,
            "config": config,
            "actions": [
                {"at_ns": round(at_s * 1e9), "kind": kind, "target": target, "params": dict(*params)}
                for at_s, kind, target, *params in actions
            ],
        }
    )


def played(config: dict, duration_s: float, actions=(), seed: int = 1):
    """Runs a scenario to completion."""
    playing = prepare(scenario(config, duration_s, actions, seed), keep=False)
    playing.rush()
    assert not playing.refused, playing.refused
    return playing


def world(playing):
    """The cluster at the end of the run."""
    return playing._simulation.cluster


def metrics(playing) -> dict:
    """The system-specific metrics, by key."""
    return {metric["key"]: metric["value"] for metric in playing._simulation.summary()["metrics"]}


def partition(playing, name: str = "t0-0"):
    """A partition's state at the active controller."""
    controllers = [node for node in world(playing).of("controller") if node.partitions]
    return max(controllers, key=lambda node: (node.standing == "leader", node.epoch)).partitions[name]
