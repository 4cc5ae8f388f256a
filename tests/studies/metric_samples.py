"""Inputs for the tests of metric experiments."""

from simulator.scenarios.document import parse
from simulator.studies.experiment import metric_replication

JOB = {"format": "distviz-scenario/1", "system": "map_reduce", "title": "A job", "duration_s": 60}
LUCK = [0.0, 30.0, -20.0, 10.0]
"""The noise that each seed adds to every cell, much larger than the differences between cells."""


def cell(*values, better=-1, unit="s", broken=()) -> dict:
    """A cell whose seeds have these values; broken: {seed: time of the invariant violation}."""
    records = [
        {
            "seed": seed,
            "events": 1,
            "breaches": ["once"] if seed in broken else [],
            "worst_ns": dict(broken).get(seed),
            "metrics": [{"key": "job_s", "title": "Time", "unit": unit, "better": better, "value": value}],
        }
        for seed, value in enumerate(values, 1)
    ]
    return {"records": records, "facts": metric_replication.facts(parse(JOB), records)}


def around(mean: float, jitter: float = 0.0, **more) -> dict:
    """A cell with the shared LUCK noise plus its own jitter."""
    return cell(*(mean + luck + jitter * (-1) ** seed for seed, luck in enumerate(LUCK)), **more)
