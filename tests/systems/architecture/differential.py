"""Runs a diagram in the product and in the SimPy model, and lists the figures on which they disagree."""

import json
from math import isclose, sqrt
from statistics import fmean, variance

from simulator.systems.architecture.config import Config
from tests.systems.architecture.diagrams import built, go
from tests.systems.architecture.simpy_model import Model

RUNS, SECONDS = 16, 5
STANDARD_ERRORS = 6  # Student's t with 30 degrees of freedom exceeds this once in 700,000 comparisons


def figures(config, seed, seconds):
    """The product's summary as a flat dictionary."""
    summary = go(built(config, seed, seconds, keep=False), seconds).summary()
    metrics = {row["key"]: row["value"] for row in summary["metrics"]}
    found = {
        "ok": summary["operations"]["ok"],
        "failed": summary["operations"]["fail"] + summary["operations"]["info"],
        "retries": metrics.get("retries", 0),
        "hit_share": metrics.get("hits"),
    }
    if found["ok"]:
        found |= {f"{name}_ms": summary["latency_ms"][name] for name in ("mean", "p50", "p90", "p99", "max")}
    for part in summary["parts"]:
        if part["kind"] != "clients":
            found |= {f"{part['name']}.{name}": part[name] for name in ("utilisation", "answered", "failed")}
    for queue in summary.get("queues", []):
        found |= {f"{queue['name']}.{name}": queue[name] for name in ("accepted", "processed", "dead_letters")}
    return {name: value for name, value in found.items() if value is not None}


def modelled(config, seed, seconds, model=Model):
    """The same figures from the model."""
    return model(Config.model_validate_json(json.dumps(config)), seed).figures(seconds)


def exact_differences(config, seconds=2, model=Model):
    """{figure: (product, model)} of a diagram without randomness. Percentiles are left out: their interpolation is a convention."""
    product, reference = figures(config, 1, seconds), modelled(config, 1, seconds, model)
    pairs = {name: (product.get(name), reference.get(name)) for name in product | reference if name not in ("p50_ms", "p90_ms", "p99_ms")}
    return {name: pair for name, pair in pairs.items() if None in pair or not isclose(*pair, rel_tol=1e-5, abs_tol=1e-8)}


def distance(ours, theirs):
    """The difference of two means in standard errors. A count varies by at least one from run to run."""
    floor = 1 if isinstance(ours[0], int) else (1e-5 * fmean(ours)) ** 2 + 1e-18
    return (fmean(ours) - fmean(theirs)) / sqrt(sum(max(variance(sample), floor) / len(sample) for sample in (ours, theirs)))


def statistical_differences(config, model=Model, runs=RUNS, seconds=SECONDS):
    """{figure: (product, model)}, as means over independent runs.

    Both start empty and run equally long, so their figures have the same distribution, whether or not the diagram has a steady state.
    """
    both = [figures(config, seed, seconds) for seed in range(runs)], [modelled(config, seed, seconds, model) for seed in range(runs)]
    found = {}
    for name in sorted({name for side in both for run in side for name in run}):
        ours, theirs = ([run[name] for run in side if name in run] for side in both)
        if min(len(ours), len(theirs)) >= runs / 2 and abs(distance(ours, theirs)) > STANDARD_ERRORS:
            found[name] = fmean(ours), fmean(theirs)
    return found
