"""Short runs of the consensus, commit and store systems under every kind of fault, read back from the rows of their traces."""

from collections import defaultdict
from functools import cache
from itertools import groupby

import pytest

from simulator.engine.rows import FATES
from simulator.engine.tracing.field_diff import whole_changes
from simulator.scenarios import play
from simulator.scenarios.document import parse
from tests.proof import fixed_soak_seeds

FAULTS = ["crash", "pause", "partition", "cut", "delay_link", "lose", "duplicate_link", "skew", "slow_disk"]
NEMESIS = {"rate_per_s": 6, "mean_duration_ms": 300, "until_share": 0.9713, "spare": "nobody", "faults": FAULTS}
"""The nemesis's last repairs fall between two samples, because at equal times a sample precedes the nemesis."""
NETWORK = {"delay": {"law": "exponential", "minimum_ms": 1, "mean_ms": 10}}
COMMIT = {
    "keys": 3,
    "no_share": 0.05,
    "read_share": 0.2,
    "clients": {"law": "closed", "clients": 3, "think_ms": 50},
    "crashes": {"all_voted_yes": 0.05, "decision_logged": 0.1, "some_told": 0.05, "restart_after_ms": 300},
    "network": NETWORK | {"duplicate": 0.05},
    "client_timeout_ms": 600,
    **dict.fromkeys(("vote_timeout_ms", "doubt_timeout_ms", "idle_timeout_ms", "resend_ms"), 150),
}
STORE = {"replicas": 4, "keys": 2, "think_ms": 40, "client_timeout_ms": 300, "sessions": "roaming"}
DYNAMO = {"name": "dynamo", "r": 1, "w": 1, "handoff_ms": 100, "anti_entropy_s": 0.3}
FAILOVER = {"name": "primary_backup", "acknowledge": "async", "heartbeat_ms": 40, "failure_timeout_ms": 250, "lease_ms": 200}

SETUPS = {
    "raft": ("raft", {"give_up_ms": 500, "snapshot_after": 10}),
    "paxos": (
        "paxos",
        {"proposers": 3, "clients": 3, "retry_ms": 30, "backoff_ms": 5, "client_gap_ms": 300, "nemesis": NEMESIS | {"rate_per_s": 20}},
    ),
    "multi_paxos": ("multi_paxos", {"think_ms": 40, "client_timeout_ms": 200}),
    "presumed-abort": ("two_phase_commit", COMMIT),
    "presumed-commit": (
        "two_phase_commit",
        COMMIT | {"protocol": {"name": "two_phase", "presume": "commit"}, "locking": "timeout", "lock_timeout_ms": 100},
    ),
    "paxos-commit": ("two_phase_commit", COMMIT | {"protocol": {"name": "paxos_commit"}}),
    "three-phase": ("two_phase_commit", COMMIT | {"protocol": {"name": "three_phase"}, "nemesis": NEMESIS | {"faults": ["crash"]}}),
    "dynamo": ("replicated_store", STORE | {"replication": DYNAMO}),
    "siblings": ("replicated_store", STORE | {"replication": DYNAMO | {"conflicts": "siblings"}}),
    "counter": ("replicated_store", STORE | {"replication": DYNAMO | {"conflicts": "counter"}}),
    "failover": ("replicated_store", STORE | {"replication": FAILOVER}),
    **{
        name: ("replicated_store", STORE | {"replication": {"name": name}})
        for name in ("abd", "consensus_log", "sequential", "causal", "chain", "transactions")
    },
}
SEEDS = [pytest.param(range(1, 2), id="1 seed"), *fixed_soak_seeds(5, first=2)]


def setups(system: str = "") -> list[str]:
    """The setup names of one system, or of all."""
    return [name for name, (key, _config) in SETUPS.items() if system in ("", key)]


def scenario(system: str, duration_s: float, actions=(), **config):
    """actions: (seconds, kind, target) or (seconds, kind, target, params)."""
    rows = [
        {"at_ns": round(at_s * 1e9), "kind": kind, "target": target, "params": params[0] if params else {}}
        for at_s, kind, target, *params in actions
    ]
    return parse({"format": "distviz-scenario/1", "system": system, "duration_s": duration_s, "config": config, "actions": rows})


@cache
def traced(name: str, seed: int) -> "Rows":
    system, config = SETUPS[name]
    return Rows(scenario(system, 3, **{"network": NETWORK, "nemesis": NEMESIS} | config), seed)


class Rows:
    """The tables of a whole run, its summary, and that summary's metrics by key."""

    def __init__(self, document, seed: int):
        playing = play.prepare(document, seed)
        playing._simulation.recording.at_most = None
        segments = list(playing.segments())
        self.config, self.end_ns, self.summary = document.config, document.duration_ns, playing.summary()
        self.metrics = {row["key"]: row["value"] for row in self.summary["metrics"]}
        self.first = segments[0].keyframe["nodes"]
        self.changes = [row for part in segments for row in whole_changes(part.keyframe["nodes"], part.tables["changes"])]
        self.health, self.operation_rows, self.writes = (
            [row for part in segments for row in part.tables[name]] for name in ("health", "operations", "writes")
        )
        self.operations = sorted({row["id"]: row for row in self.operation_rows}.values(), key=lambda row: row["id"])
        self.samples = [
            dict(zip(part.tables["samples"], row, strict=True))
            for part in segments
            for row in zip(*part.tables["samples"].values(), strict=True)
        ]
        self.fates = {
            number: FATES[fate]
            for part in segments
            for number, fate in zip(part.tables["messages"]["id"], part.tables["messages"]["fate"], strict=True)
        }

    def changed(self, field: str) -> list[dict]:
        return [row for row in self.changes if row["field"] == field]

    def increases(self, field: str) -> int:
        """The total increase of a counter over all nodes; a restart resets it to 0."""
        last, total = defaultdict(int), 0
        for row in self.changed(field):
            total, last[row["node"]] = total + max(0, row["value"] - last[row["node"]]), row["value"]
        return total

    def states(self, times=None):
        """(time, nodes) at these times, or after each event that changed a node. A node is its fields, and `is`, `id`, `role`."""
        nodes = {node["id"]: node["fields"] | {"is": node["state"], "id": node["id"], "role": node["role"]} for node in self.first}
        rows = sorted([*self.changes, *(row | {"field": "is", "value": row["state"]} for row in self.health)], key=lambda row: row["at_ns"])
        waiting = list(reversed(times or []))
        for (at_ns, _event), group in groupby(rows, key=lambda row: (row["at_ns"], row["event"])):
            while waiting and waiting[-1] < at_ns:
                yield waiting.pop(), list(nodes.values())
            for row in group:
                nodes[row["node"]][row["field"]] = row["value"]
            if times is None:
                yield at_ns, list(nodes.values())
        yield from ((at_ns, list(nodes.values())) for at_ns in reversed(waiting))

    def sampled(self):
        """(sample, nodes at its time)."""
        states = self.states([sample["t_ns"] for sample in self.samples])
        yield from ((sample, nodes) for sample, (_at_ns, nodes) in zip(self.samples, states, strict=True))


def having(nodes, role: str, *states: str) -> list[dict]:
    return [node for node in nodes if node["role"] == role and (not states or node["is"] in states)]
