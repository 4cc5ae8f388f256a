"""The numbers of a part of a run: what has happened since a Mark, to each kind of request, also to those that had been sent before."""

from dataclasses import dataclass
from typing import Any

from simulator.engine.clock import MS
from simulator.parts.load.histogram import Histogram
from simulator.systems.architecture.judgement import verdict
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.summary import PERCENTILES, summary


@dataclass(frozen=True, slots=True)
class Mark:
    """How things stood at a time: how requests of each kind had ended, and their latencies so far."""

    at_ns: int
    outcomes: Array
    latencies: Array
    sent: int
    retries: int
    hits: int
    looked: int
    breaches: frozenset[str]


def mark(run: Run) -> Mark:
    """How things stand now."""
    state, shelves = run.state, run.state.shelves
    hits = int(shelves["hits"].sum())
    return Mark(run.now_ns, state.outcomes.copy(), state.histogram.copy(), int(run.cells["sent"]), int(state.links["retries"].sum()),
                hits, hits + int(shelves["misses"].sum()), frozenset(run.cluster.telling.breaches))


def since(run: Run, before: Mark) -> dict[str, Any]:
    """What the summary would say of the time since then. The run must have no warm-up: what is sent in one is in no histogram."""
    assert run.warm_ns == 0, "every request counts"
    now, whole = mark(run), summary(run)
    outcomes, latencies = now.outcomes - before.outcomes, now.latencies - before.latencies
    looked, longest = now.looked - before.looked, int(run.state.asks["latency_max"].max())
    own = {"retries": now.retries - before.retries, "hits": (now.hits - before.hits) / looked if looked else None}
    return {
        "breaches": [row for key, row in run.cluster.telling.breaches.items() if key not in before.breaches],
        "stable": verdict(run, before.at_ns).stable,
        "latency_ms": _latency(latencies.sum(axis=0), longest), "messages": {"sent": now.sent - before.sent},
        "operations": _ended(outcomes.sum(axis=0)) | {"open": int(run.cells["in_system"])},
        "metrics": [row | {"value": own[row["key"]]} for row in whole["metrics"] if row["key"] in own],
        "requests": [{"name": name, **_ended(outcomes[ask]), "latency_ms": _latency(latencies[ask], longest)}
                     for ask, name in enumerate(run.program.asked)],
    }


def _ended(outcomes: Array) -> dict[str, int]:
    return {"ok": int(outcomes[at.OK]), "fail": int(outcomes[at.OK + 1:].sum())}


def _latency(cells: Array, longest: int) -> dict[str, float | None]:
    """In ms; None where nothing was answered."""
    histogram = Histogram(cells, 0, longest)
    found = {"mean": histogram.mean, **{name: histogram.quantile(q) for name, q in PERCENTILES.items()}}
    return {name: ns / MS if histogram.count else None for name, ns in found.items()}
