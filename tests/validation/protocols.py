"""Sets the simulated Raft failover against etcd's, and the simulated MQTT broker's queue against Mosquitto's."""

from collections.abc import Sequence
from statistics import fmean, median

from simulator.scenarios import play
from simulator.scenarios.document import FORMAT, parse
from tests.validation.compare import Figure
from tests.validation.rig.proxy import percentile

FAILOVER_SEEDS = 300
CRASH_NS = 3_050_000_000
ELECTED = ("becomes leader", "is the leader")
"""The note of a new leader, as it is shown and as traces record it."""
RAFT = {
    "format": FORMAT,
    "system": "raft",
    "duration_s": 12,
    "config": {
        "servers": 3,
        "clients": 0,
        "election_timeout_min_ms": 1000,
        "election_timeout_max_ms": 2000,
        "heartbeat_ms": 100,
        "pre_vote": False,
        "check_quorum": True,
    },
    "actions": [{"at_ns": 100_000_000, "kind": "stand", "target": "server-0"}, {"at_ns": CRASH_NS, "kind": "crash", "target": "server-0"}],
}
CLOUD_AWAY = [
    {"at_ns": 5_000_000_000, "kind": "crash", "target": "cloud-0"},
    {"at_ns": 50_000_000_000, "kind": "restart", "target": "cloud-0"},
]


def failover(real_ms: Sequence[float], seeds: int = FAILOVER_SEEDS) -> dict[str, Figure]:
    """The time from the leader's crash until another server leads: p50, mean and p90."""
    document, simulated_ms = parse(RAFT), []
    for seed in range(1, seeds + 1):
        notes = (note for segment in play.prepare(document, seed).segments() for note in segment.tables["notes"])
        elected_ns = next(note["at_ns"] for note in notes if note["at_ns"] > CRASH_NS and note["template"].startswith(ELECTED))
        simulated_ms.append((elected_ns - CRASH_NS) / 1e6)
    statistics = {"p50": median, "mean": fmean, "p90": lambda values: percentile(list(values), 0.9)}
    return {name: Figure((statistic(real_ms),), statistic(simulated_ms)) for name, statistic in statistics.items()}


def backlog(delivered: dict[str, int]) -> dict[str, Figure]:
    """How many of the 1,500 readings that were published during its outage reach the cloud. A simulated crash is always silent."""
    queued = {qos: _at_cloud(qos, CLOUD_AWAY) - _at_cloud(qos, CLOUD_AWAY[:1]) for qos in (0, 1)}
    return {name: Figure((count,), queued[int(name[-1])]) for name, count in delivered.items()}


def _at_cloud(qos: int, actions: list[dict[str, object]]) -> int:
    config = {
        "devices": {"count": 1},
        "sites": {"count": 1},
        "readings": {"every_s": 0.02, "at_most": 1750, "qos": 1},
        "mqtt": {"version": "v3_1_1"},
        "cloud": {"readings": True, "qos": qos},
    }
    summary = play.simulate(parse({"format": FORMAT, "system": "edge", "duration_s": 100, "config": config, "actions": actions}))
    return next(metric["value"] for metric in summary["metrics"] if metric["key"] == "at_cloud")
