"""The numbers of a run of actors."""

from simulator.engine import ENGINE_VERSION
from simulator.engine.clock import MS, S
from simulator.engine.measure import Measure
from simulator.engine.metrics.percentiles import PERCENTILES
from simulator.engine.words import N_

MEASURES = (
    Measure("breaches", N_("Invariants violated"), "", -1),
    Measure("latency_ms.p99", N_("p99"), "ms", -1),
    Measure("latency_ms.mean", N_("Mean latency"), "ms", -1),
    Measure("operations.ok", N_("Succeeded"), "", 1),
    Measure("operations.fail", N_("Failed"), "", -1),
    Measure("operations.info", N_("Outcome unknown"), "", -1),
    Measure("operations.open", N_("Still pending"), "", -1),
    Measure("silence_s", N_("Longest time without a success (including idle time)"), "s", -1),
    Measure("messages.sent", N_("Messages sent")),
)
"""What tells two runs of actors apart, whatever the system; its metrics come on top."""


def totals(cluster) -> dict:
    """What became of the messages so far."""
    counts = cluster.counts
    return {"sent": cluster.sent, "delivered": counts.delivered, "lost": counts.lost, "cut": counts.cut, "down": counts.down,
            "dropped": counts.dropped}


def summary(run) -> dict:
    """The summary of a Protocol as it stands, as JSON. Latencies are of operations that ended ok, from their invocation."""
    cluster, telling = run.cluster, run.cluster.telling
    metrics = run.facts.reporting.metrics(cluster) if run.facts.reporting.metrics else []
    span_s = run.now_ns / S
    ok = telling.outcomes["ok"]
    return {
        "events": run.events, "messages": totals(cluster), "operations": {**telling.outcomes, "open": len(telling.open)},
        "latency_ms": latency_ms(telling.latencies_ns), "throughput_per_s": ok / span_s if span_s else 0.0,
        "writes": {"forced": cluster.counts.forced, "lazy": cluster.counts.lazy},
        "breaches": list(telling.breaches.values()),
        "reached": {one.key: telling.reached.get(one.key) for one in telling.properties if not one.always},
        "metrics": [{"key": key, "title": title, "value": value, "unit": unit} for key, title, value, unit in metrics],
        "span_s": span_s, "engine_version": ENGINE_VERSION, "digest": run.trace.digest() if run.keep else None,
        **({"output": run.facts.reporting.output(cluster)} if run.facts.reporting.output else {}),
    }


def percentile_ms(ordered_ns, q: float) -> float:
    """The quantile `q` of sorted latencies, by nearest rank. The rank is computed in integers, so that it is exact."""
    return ordered_ns[-(-len(ordered_ns) * round(q * 10**6) // 10**6) - 1] / MS


def latency_ms(latencies_ns) -> dict:
    """Mean and percentiles of latencies in ms; None where there is none."""
    ordered = sorted(latencies_ns)
    count = len(ordered)
    ranked = {name: percentile_ms(ordered, q) if count else None for name, q in PERCENTILES.items()}
    return {"mean": sum(ordered) / count / MS if count else None, **ranked, "max": ordered[-1] / MS if count else None, "count": count}
