"""Helpers that run edge scenarios (devices, sites, region and cloud) and return the same summary as `manage.py simulate`."""

from random import Random

from simulator.engine.clock import S
from simulator.engine.nemesis import PALETTE
from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare, simulate

AT_ONCE = {"stagger_ms": 0, "reconnect": {"first_within_s": 0, "pause_s": 0}}
"""All nodes start together and connect without delay."""
ONE = {"devices": {"count": 1}, "sites": {"count": 1}}


def laid(*configs: dict) -> dict:
    """Deep-merge configs; later ones take precedence."""
    found = {}
    for name, value in (pair for config in configs for pair in config.items()):
        found[name] = laid(found.get(name, {}), value) if isinstance(value, dict) else value
    return found


def document(config: dict, duration_s: float, actions=(), seed: int = 1):
    """A Scenario. actions: (at_s, kind, target, params)."""
    told = [{"at_ns": round(at_s * S), "kind": kind, "target": target, "params": dict(*params)} for at_s, kind, target, *params in actions]
    return parse(
        {"format": "distviz-scenario/1", "system": "edge", "duration_s": duration_s, "seed": seed, "config": config, "actions": told}
    )


def numbers(found: dict) -> dict:
    """A summary, plus the system's metrics by key and the times in seconds at which coverage checks were reached."""
    reached = {key: None if at_ns is None else at_ns / S for key, at_ns in found["reached"].items()}
    return found | {metric["key"]: metric["value"] for metric in found["metrics"]} | reached


def summary(config: dict, duration_s: float, actions=(), seed: int = 1) -> dict:
    """The `numbers` of a run, which must violate no invariant."""
    found = simulate(document(config, duration_s, actions, seed))
    assert not found["breaches"]
    return numbers(found)


def played(config: dict, duration_s: float, actions=(), seed: int = 1) -> dict:
    """The nodes at the end of such a run, by id."""
    playing = prepare(document(config, duration_s, actions, seed), keep=False)
    playing.rush()
    assert not playing.breaches and not playing.refused
    return playing._simulation.cluster.nodes


def packets(config: dict, duration_s: float, actions=(), seed: int = 1) -> list[dict]:
    """Every message of a run in send order: its kind, src, dst, fate, send time at_s, and fields."""
    asked = document(config, duration_s, actions, seed)
    fields = {kind.__name__: kind._fields for kind in asked.facts.actors.messages}
    rows = [dict(zip(columns, row, strict=True)) for columns in prepare(asked).messages() for row in zip(*columns.values(), strict=True)]
    return [
        row | {"at_s": row["sent_ns"] / S} | dict(zip(fields[row["kind"]], row["values"], strict=True))
        for row in sorted(rows, key=lambda row: row["id"])
    ]


def outage(from_s: float, until_s: float, site: str = "site-0") -> list[tuple]:
    """The actions for a temporary uplink outage."""
    return [(from_s, "cut_uplink", site), (until_s, "mend_uplink", site)]


BUSY = {
    "devices": {"count": 4, "queue": 3, "move_every_s": 30},
    "readings": {"every_s": 1, "qos": 2, "alarm_share": 0.2},
    "sites": {"count": 2, "spool": {"size_bytes": 2000}},
    "cloud": {"readings": True},
    "mqtt": {"keep_alive_s": 1, "queue": 5},
    "reconnect": {"first_within_s": 0.2, "give_up_s": 0.5, "pause_s": 0.2, "longest_pause_s": 0.5},
    "value": {"winner": "version_vector", "change_every_s": 3},
    "tasks": {"every_s": 4, "place": "measured", "give_up_s": 1},
    "updates": {"first_share": 0.25, "growth": 2, "install_s": 0.5, "watch_s": 1.5},
    "network": {"local": {"delay_ms": 30}, "uplink": {"delay_ms": 50}},
}
"""Exercises every feature of the system within a few seconds."""
UPDATE = [(3, "roll_out", "cloud-0")]


def rough(faults=("crash", "pause", "cut", "isolate", "lose")) -> dict:
    """BUSY with a nemesis in the first half of the run."""
    return laid(
        BUSY, {"nemesis": {"rate_per_s": 2, "mean_duration_ms": 1500, "faults": list(faults), "spare": "nobody", "until_share": 0.5}}
    )


def drawn(seed: int) -> dict:
    """A config with every fault type, and options randomized by seed."""
    pick = Random(seed).choice
    version = pick(
        [{"version": "v3_1_1", "resend_s": pick([None, 0.3])}, {"will_delay_s": pick([0, 1]), "session_expiry_s": pick([1, 100])}]
    )
    return laid(
        rough(PALETTE),
        {
            "devices": {"count": 6, "nodes": pick([2, 6]), "on_disk": pick([False, True]), "says_goodbye": pick([False, True])},
            "readings": {"qos": pick([0, 1, 2, 2]), "at_most": 8},
            "cloud": {"qos": pick([1, 2])},
            "mqtt": {
                **version,
                "kept_sessions": pick([True, True, False]),
                "persistence": pick([False, True]),
                "in_flight": pick([1, 20]),
                "connects_per_s": pick([None, 50]),
                "queue": 20,
            },
            "sites": {
                "summary_s": pick([None, None, 2]),
                "spool": {
                    "drop": pick(["oldest", "newest", "lowest_priority"]),
                    "newest_first": pick([False, True]),
                    "on_disk": pick([False, True]),
                },
            },
            "value": {"winner": pick(["later_time", "version_vector", "cloud"])},
            "network": {"duplicate": pick([0, 0.05])},
        },
    )
