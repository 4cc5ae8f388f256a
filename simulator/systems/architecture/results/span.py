"""The results of a part of a run: the requests that finished after a Mark, including those that were sent before it."""

from dataclasses import dataclass

from simulator.parts.jit.tables import Ints
from simulator.parts.load.histogram import Histogram, bucket_of
from simulator.systems.architecture.invariants import violations
from simulator.systems.architecture.kernel.enums import Outcome
from simulator.systems.architecture.results.result_types import Percentiles, SpanRequests, SpanSummary, metric
from simulator.systems.architecture.results.summary import call_metrics, percentiles_ms
from simulator.systems.architecture.results.verdicts import assess
from simulator.systems.architecture.run import Run


@dataclass(frozen=True, slots=True)
class Mark:
    """A snapshot of the cumulative counters."""

    at_ns: int
    outcomes: Ints  # State.outcomes
    latencies: Ints  # State.histogram, up to the bucket of the longest latency
    messages: int
    retries: int
    cache_hits: int
    cache_lookups: int
    violated: frozenset[str]  # keys of invariants


def mark(run: Run) -> Mark:
    """A snapshot of the counters now."""
    state, hits = run.state, int(run.state.caches["hits"].sum())
    return Mark(
        run.now_ns,
        state.outcomes.copy(),
        state.histogram[:, : bucket_of(_longest_ns(run)) + 1].copy(),
        int(run.cells.sent),
        int(state.links["retries"].sum()),
        hits,
        hits + int(state.caches["misses"].sum()),
        frozenset(violations(run)),
    )


def since(run: Run, before: Mark) -> SpanSummary:
    """The results since a snapshot. The run must have no warm-up, because requests sent in one are in no histogram."""
    assert run.warm_ns == 0, "every request counts"
    now = mark(run)
    outcomes, latencies = now.outcomes - before.outcomes, now.latencies
    latencies[:, : before.latencies.shape[1]] -= before.latencies
    ok, failed = outcomes[:, Outcome.OK], outcomes[:, Outcome.OK + 1 :].sum(axis=1)
    lookups, longest = now.cache_lookups - before.cache_lookups, _longest_ns(run)
    values = {"retries": now.retries - before.retries, "hits": (now.cache_hits - before.cache_hits) / lookups if lookups else None}
    return {
        "breaches": [violation for key, violation in violations(run).items() if key not in before.violated],
        "stable": assess(run, before.at_ns).stability.stable,
        "latency_ms": _percentiles(latencies.sum(axis=0), longest),
        "messages": {"sent": now.messages - before.messages},
        "operations": {"ok": int(ok.sum()), "fail": int(failed.sum()), "open": int(run.cells.in_system)},
        "metrics": [metric(row["key"], row["title"], values[row["key"]], row["unit"]) for row in call_metrics(run.state)],
        "requests": [
            SpanRequests(name=name, ok=int(ok[type_id]), fail=int(failed[type_id]), latency_ms=_percentiles(latencies[type_id], longest))
            for type_id, name in enumerate(run.program.request_names)
        ],
    }


def _longest_ns(run: Run) -> int:
    return int(run.state.request_types["latency_max"].max(initial=0))


def _percentiles(buckets: Ints, longest: int) -> Percentiles:
    return percentiles_ms(Histogram(buckets, 0, longest))
