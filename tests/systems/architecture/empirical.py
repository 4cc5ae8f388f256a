"""Builds and runs diagrams with empirical service times."""

from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.play import prepare


def times(*samples, mean_ms=None):
    return {"law": "empirical", "mean_ms": mean_ms or sum(samples) / len(samples), "samples": " ".join(map(str, samples))}


def service(name, *steps, **more):
    return {"kind": "service", "name": name, "cores": 50, "endpoints": [{"name": "get", "steps": list(steps)}], **more}


def document(*parts, ask=None, **more):
    """100 evenly spaced requests to the first component."""
    clients = {
        "kind": "clients",
        "name": "users",
        "arrivals": {"law": "deterministic", "rate_per_s": 1},
        "asks": [{"part": parts[0]["name"], **(ask or {})}],
    }
    return {"format": FORMAT, "system": "architecture", "duration_s": 100.9, "config": {"parts": [clients, *parts]}, **more}


def summary(*parts, **more):
    simulation = prepare(parse(document(*parts, **more)), keep=False)
    simulation.rush()
    return simulation.summary()
