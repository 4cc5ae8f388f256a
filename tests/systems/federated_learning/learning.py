"""Helpers that run a federated learning scenario document and return its summary, as `manage.py simulate` does."""

from hashlib import sha256

from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare, simulate

S = 10**9
SMALL = {"clients": 5, "algorithm": "fedsgd", "training": {"learning_rate": 1.0}, "deadline_s": 1.0, "rounds": 6}
"""Rounds of 0.9 s that are cheap to simulate."""
NEEDS = {
    "stale_answers_count": {"deadline_s": 0.7},
    "budget_is_not_stored": {"privacy": {"protection": "noise"}},
    "masks_of_dropouts_stay": {"secure": {"enabled": True}},
}
"""The options needed to trigger each planted bug."""


def document(config: dict, duration_s: float = 100, actions: tuple = (), seed: int = 1):
    """A Scenario. actions: (at_s, kind, target, params)."""
    told = [
        {"at_ns": round(at_s * S), "kind": kind, "target": target, "params": params[0] if params else {}}
        for at_s, kind, target, *params in actions
    ]
    return parse(
        {
            "format": "distviz-scenario/1",
            "system": "federated_learning",
            "duration_s": duration_s,
            "seed": seed,
            "config": config,
            "actions": told,
        }
    )


def numbers(asked) -> dict:
    """The summary of a Scenario, with the system-specific metrics by key."""
    found = simulate(asked)
    return found | {metric["key"]: metric["value"] for metric in found["metrics"]}


def summary(config: dict, duration_s: float = 100, actions: tuple = (), seed: int = 1) -> dict:
    return numbers(document(config, duration_s, actions, seed))


def ended(asked):
    """Runs a Scenario, asserts that no invariant is violated, and returns the final cluster."""
    playing = prepare(asked, keep=False)
    playing.rush()
    assert not playing.breaches
    return playing._simulation.cluster


def played(config: dict, duration_s: float = 100, actions: tuple = (), seed: int = 1):
    return ended(document(config, duration_s, actions, seed))


def server(config: dict, duration_s: float = 100, actions: tuple = (), seed: int = 1):
    return played(config, duration_s, actions, seed).nodes["server-0"]


def rough(twin: str = "none") -> dict:
    """Config for a small 6 s training run with a nemesis."""
    nemesis = {"rate_per_s": 2, "mean_duration_ms": 300, "faults": ["crash", "pause", "cut"], "spare": "nobody"}
    return SMALL | NEEDS.get(twin, {}) | {"nemesis": nemesis, "faulty": twin}


def fingerprints() -> list[str]:
    """Hashes of the exact weights and all other reported server state, for short runs that cover all the arithmetic."""
    short = {"clients": 7, "rounds": 2, "training": {"epochs": 1, "mu": 0.5}, "deadline_s": 5}
    lying = {"attack": {"attackers": 1, "how": "noise"}, "data": {"split": "dirichlet"}}
    configs = [
        lying | {"algorithm": "scaffold", "aggregator": "krum"},
        lying | {"algorithm": "fedprox", "aggregator": "trimmed_mean"},
        {"fraction": 0.5, "privacy": {"protection": "noise"}},
        {"secure": {"enabled": True}, "data": {"split": "shards"}},
    ]
    servers = [server(short | config) for config in configs]
    return [sha256(repr((node.weights, node.curve, node.directions, node.model)).encode()).hexdigest() for node in servers]
