"""The numbers of a part of a run of actors: what has happened since a Mark."""

from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.engine.measure import OF_SYSTEM
from simulator.engine.totals import latency_ms


@dataclass(frozen=True, slots=True)
class Mark:
    """How things stood at a time. metrics: what the system itself tells, by key."""

    at_ns: int
    answered: int
    outcomes: dict[str, int]
    sent: int
    breaches: frozenset[str]
    metrics: dict[str, Any]


def mark(cluster: Cluster) -> Mark:
    """How things stand now."""
    cluster.settle()
    telling = cluster.telling
    return Mark(cluster.now_ns, len(telling.latencies_ns), dict(telling.outcomes), cluster.sent, frozenset(telling.breaches),
                {key: value for key, (_title, value, _unit) in _metrics(cluster).items()})


def since(cluster: Cluster, before: Mark) -> dict[str, Any]:
    """What the summary would say of the time since then; of the system's own numbers those that its measures name."""
    cluster.settle()
    telling, metrics = cluster.telling, _metrics(cluster)
    named = [(one, one.at.removeprefix(OF_SYSTEM)) for one in cluster.facts.measures if one.at.startswith(OF_SYSTEM)]
    return {
        "breaches": [row for key, row in telling.breaches.items() if key not in before.breaches],
        "latency_ms": latency_ms(telling.latencies_ns[before.answered:]),
        "operations": {name: count - before.outcomes[name] for name, count in telling.outcomes.items()} | {"open": len(telling.open)},
        "messages": {"sent": cluster.sent - before.sent}, "silence_s": _silence_s(cluster, before.at_ns),
        "metrics": [{"key": key, "title": metrics[key][0], "unit": metrics[key][2],
                     "value": _increase(before.metrics.get(key), metrics[key][1]) if one.grows else metrics[key][1]}
                    for one, key in named if key in metrics],
    }


def _metrics(cluster: Cluster) -> dict[str, tuple[str, Any, str]]:
    found = cluster.facts.metrics(cluster) if cluster.facts.metrics else ()
    return {key: (title, value, unit) for key, title, value, unit in found}


def _increase(before: Any, now: Any) -> Any:
    return None if now is None else now - (before or 0)


def _silence_s(cluster: Cluster, from_ns: int) -> float | None:
    """The longest time in which no client was answered, though some had asked; None where none ever did."""
    operations = cluster.operations
    if not operations:
        return None
    ends = (end_ns for operation in operations if operation.outcome == "ok" and (end_ns := operation.completed_ns or 0) > from_ns)
    return max(after - before for before, after in pairwise([from_ns, *sorted(ends), cluster.now_ns])) / S
