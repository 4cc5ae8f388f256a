"""Metrics of an interval of a run: the difference between now and an earlier Mark."""

from dataclasses import dataclass
from itertools import pairwise

from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.engine.measure import OF_SYSTEM
from simulator.engine.totals import latency_ms


@dataclass(frozen=True, slots=True)
class Mark:
    """The counters of a run at one time. `metrics` are the system's own, by key."""

    at_ns: int
    succeeded: int
    outcomes: dict[str, int]
    sent: int
    breaches: frozenset[str]
    metrics: dict[str, float | None]


def mark(cluster: Cluster) -> Mark:
    """Take a Mark now."""
    cluster.settle()
    telling = cluster.telling
    return Mark(
        cluster.now_ns,
        len(telling.latencies_ns),
        dict(telling.outcomes),
        cluster.sent,
        frozenset(telling.breaches),
        {key: value for key, (_title, value, _unit) in _metrics(cluster).items()},
    )


def since(cluster: Cluster, before: Mark) -> dict[str, object]:
    """A summary of the time since `before`. Of the system's own metrics it has those that its measures name."""
    cluster.settle()
    telling, metrics, measures = cluster.telling, _metrics(cluster), cluster.facts.reporting.measures
    named = [(measure, measure.at.removeprefix(OF_SYSTEM)) for measure in measures if measure.at.startswith(OF_SYSTEM)]
    return {
        "breaches": [row for key, row in telling.breaches.items() if key not in before.breaches],
        "latency_ms": latency_ms(telling.latencies_ns[before.succeeded :]),
        "operations": {name: count - before.outcomes[name] for name, count in telling.outcomes.items()} | {"open": len(telling.open)},
        "messages": {"sent": cluster.sent - before.sent},
        "silence_s": _silence_s(cluster, before.at_ns),
        "metrics": [
            {
                "key": key,
                "title": metrics[key][0],
                "unit": metrics[key][2],
                "value": _increase(before.metrics.get(key), metrics[key][1]) if measure.grows else metrics[key][1],
            }
            for measure, key in named
            if key in metrics
        ],
    }


def _metrics(cluster: Cluster) -> dict[str, tuple[str, float | None, str]]:
    found = cluster.facts.reporting.metrics(cluster) if cluster.facts.reporting.metrics else ()
    return {key: (title, value, unit) for key, title, value, unit in found}


def _increase(before: float | None, now: float | None) -> float | None:
    return None if now is None else now - (before or 0)


def _silence_s(cluster: Cluster, from_ns: int) -> float | None:
    """The longest time without a successful operation; None if the run has no operations."""
    operations = cluster.operations
    if not operations:
        return None
    ends = (end_ns for operation in operations if operation.outcome == "ok" and (end_ns := operation.completed_ns or 0) > from_ns)
    return max(after - before for before, after in pairwise([from_ns, *sorted(ends), cluster.now_ns])) / S
