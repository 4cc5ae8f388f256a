"""The summary of a run: latency by request type, critical path and utilisation by component, cost and other metrics."""

import numpy as np

from simulator.engine import ENGINE_VERSION
from simulator.engine.clock import MS, NEVER, S
from simulator.engine.metrics.percentiles import PERCENTILES
from simulator.engine.words import N_
from simulator.parts.jit.tables import Bools, Floats
from simulator.parts.load.histogram import Histogram
from simulator.parts.sums import plain_sum
from simulator.systems.architecture.bottlenecks.usage import (
    billed,
    busy_ns,
    function_shares,
    functions_ns,
    lifetime_ns,
    presence,
    unready_ns,
)
from simulator.systems.architecture.invariants import applicable_invariants, violations
from simulator.systems.architecture.kernel.enums import FAILURES, OUTCOME_NAMES, TIME_USES, Outcome, Phase, TimeUse
from simulator.systems.architecture.kernel.feature_records import Pool
from simulator.systems.architecture.kernel.layout import State, nodes_of
from simulator.systems.architecture.options.diagram import Drawn, FunctionPart, instance_count
from simulator.systems.architecture.results.connection_pools import pools_report
from simulator.systems.architecture.results.queues import queue_summaries
from simulator.systems.architecture.results.result_types import (
    ComponentSummary,
    Latency,
    Metric,
    Percentiles,
    QueueSummary,
    RequestSummary,
    Summary,
    UsersReport,
    metric,
)
from simulator.systems.architecture.results.verdicts import verdicts
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.segment_writer import message_totals
from simulator.systems.architecture.translation.attacks import threat_metrics
from simulator.systems.architecture.translation.breakers import breaker_metrics
from simulator.systems.architecture.translation.outbox import unmatched


def summary(run: Run) -> Summary:
    """The results so far. Latencies are those of successful requests that were sent after the warm-up."""
    state = run.state
    outcomes, span_s = state.outcomes.sum(axis=0), max(0, run.now_ns - run.warm_ns) / S
    ok, failed = int(outcomes[Outcome.OK]), int(outcomes[Outcome.OK + 1 :].sum())
    components, queues = _components(run, span_s), queue_summaries(run)
    slowest = max(components, key=lambda row: row["share"] or 0.0, default=None)
    busiest = max((row for row in components if row["kind"] != "clients"), key=lambda row: row["utilisation"], default=None)
    return {
        "events": run.events,
        "messages": message_totals(state),
        "operations": {"ok": ok, "fail": failed, "info": 0, "open": int(run.cells.in_system)},
        "latency_ms": _latency(state, slice(None)),
        "throughput_per_s": ok / span_s if span_s else 0.0,
        "requests": [_request_type(state, type_id, name) for type_id, name in enumerate(run.program.request_names)],
        "outcomes": {OUTCOME_NAMES[outcome]: int(outcomes[outcome]) for outcome in FAILURES if outcomes[outcome]},
        "parts": components,
        "slowest": slowest["name"] if slowest and slowest["share"] else None,
        "busiest": busiest["name"] if busiest and busiest["utilisation"] else None,
        "queues": queues,
        "breaches": list(violations(run).values()),
        "reached": {},
        "promises": applicable_invariants(run),
        "metrics": _metrics(run, components, queues, span_s),
        **verdicts(run),
        "span_s": span_s,
        "engine_version": ENGINE_VERSION,
        "digest": run.trace.digest() if run.keep else None,
        **_users(state),
        **pools_report(run),
    }


def percentiles_ms(histogram: Histogram) -> Percentiles:
    """The mean and the percentiles of a histogram of nanoseconds."""
    if not histogram.count:
        return dict.fromkeys(("mean", *PERCENTILES))
    return {"mean": histogram.mean / MS, **{name: histogram.quantile(share) / MS for name, share in PERCENTILES.items()}}


def call_metrics(state: State) -> list[Metric]:
    """The retries, and the hit rate if there has been a cache lookup."""
    hits, misses = int(state.caches["hits"].sum()), int(state.caches["misses"].sum())
    metrics = [metric("retries", N_("Retries"), int(state.links["retries"].sum()))]
    if hits + misses:
        metrics.append(metric("hits", N_("Cache hit rate"), hits / (hits + misses), "share"))
    return metrics


def _users(state: State) -> UsersReport:
    is_user = state.clients["hostile"][state.request_types["client"]] == 0
    if is_user.all():
        return {}
    outcomes = state.outcomes[is_user].sum(axis=0)
    failed = int(outcomes[Outcome.OK + 1 :].sum())
    return {"users": {"ok": int(outcomes[Outcome.OK]), "fail": failed, "p99": _latency(state, is_user)["p99"]}}


def _latency(state: State, type_ids: slice | Bools) -> Latency:
    types = state.request_types[type_ids]
    shortest, longest = int(types["latency_min"].min(initial=NEVER)), int(types["latency_max"].max(initial=0))
    histogram = Histogram(state.histogram[type_ids].sum(axis=0), shortest, longest)
    return {**percentiles_ms(histogram), "max": histogram.maximum / MS if histogram.count else None, "count": histogram.count}


def _request_type(state: State, type_id: int, name: str) -> RequestSummary:
    outcomes = state.outcomes[type_id]
    return RequestSummary(
        name=name,
        ok=int(outcomes[Outcome.OK]),
        failed=int(outcomes[Outcome.OK + 1 :].sum()),
        latency_ms=_latency(state, slice(type_id, type_id + 1)),
    )


def _components(run: Run, span_s: float) -> list[ComponentSummary]:
    state, rows = run.state, []
    paths = state.critical_path.reshape(len(state.components), TIME_USES)
    total, ok = float(paths.sum()), int(state.outcomes[:, Outcome.OK].sum())
    utilisations, longest = _utilisations(run), np.maximum(state.nodes["longest_queue"], run.evidence.longest_queue)
    weights = presence(utilisations, unready_ns(state) / max(1, run.now_ns))
    for number, part in enumerate(run.config.parts):
        instances = nodes_of(state, number)
        nodes, mean_ms = state.nodes[instances], [float(ns) / ok / MS if ok else None for ns in paths[number]]
        rows.append(
            ComponentSummary(
                name=part.name,
                kind=part.kind,
                instances=int((nodes["phase"] != Phase.OFF.value).sum()),
                utilisation=float(utilisations[instances].sum() / weights[instances].sum()),
                answered=int((nodes["responses"] - nodes["failed"]).sum()),
                failed=int(nodes["failed"].sum()),
                longest_queue=int(longest[instances].max()),
                share=float(paths[number].sum()) / total if total else None,
                waited_ms=mean_ms[TimeUse.WAITING],
                worked_ms=mean_ms[TimeUse.WORK],
                travelled_ms=mean_ms[TimeUse.NETWORK],
                in_vain_ms=mean_ms[TimeUse.WASTED],
                cost=cost_per_h(run, part) * span_s / 3600,
            )
        )
    return rows


def _utilisations(run: Run) -> Floats:
    """[node]: the utilisation of its cores, or of a function's concurrency limit."""
    state, now_ns = run.state, max(1, run.now_ns)
    utilisations: Floats = busy_ns(state) / state.nodes["cores"] / now_ns
    utilisations[state.nodes["pool"] >= 0] = function_shares(state, *functions_ns(state) / now_ns)
    return utilisations


def mean_instances(run: Run, part: Drawn) -> float:
    """The mean number of a component's instances after the warm-up, including those that were starting or draining."""
    if part.name not in run.replica_sets:
        return instance_count(part)
    if run.now_ns <= run.warm_ns:
        return run.replica_sets[part.name].desired
    lifetimes = (lifetime_ns(run.state) - run.evidence.lifetime_in_warm_up)[nodes_of(run.state, run.program.names.index(part.name))]
    return float(lifetimes.sum(dtype=float)) / (run.now_ns - run.warm_ns)


def cost_per_h(run: Run, part: Drawn) -> float:
    """The hourly cost of a component. Instances are billed by the hour, and functions by calls and GB-seconds after the warm-up."""
    if part.kind != "function":
        return 0.0 if part.kind == "clients" else float(part.price * mean_instances(run, part))
    hours = (run.now_ns - run.warm_ns) / S / 3600
    if hours <= 0:
        return 0.0
    pool_id = [function.name for function in run.config.functions].index(part.name)
    busy_s, provisioned_s, calls = (billed(run.state) - run.evidence.billed_in_warm_up)[:, pool_id].tolist()
    by_time = (busy_s - provisioned_s) * part.price_gb_s + provisioned_s * part.price_ready_busy_gb_s
    by_calls = calls * part.price_per_million / 1_000_000
    return float(part.memory_gb * (by_time / hours + part.provisioned * 3600 * part.price_ready_gb_s) + by_calls / hours)


def _function_metrics(pool: Pool, function: FunctionPart, now_ns: int) -> list[Metric]:
    """Cold starts, throttled calls, and the mean numbers of environments."""
    name, calls, span_ns = function.name, int(pool.cold + pool.waited + pool.warm), now_ns or 1
    busy_area, idle_area = float(pool.busy_area + pool.busy * now_ns), float(pool.idle_area + pool.idle * now_ns)
    metrics = [metric(f"{name}_cold", N_("Cold starts"), int(pool.cold) / calls if calls else None, "share")]
    if function.concurrency or function.wait_s:
        waited = int(pool.waited) / calls if calls else None
        metrics.append(metric(f"{name}_waited", N_("Queued invocations"), waited, "share"))
    metrics += [
        metric(f"{name}_busy", N_("Busy environments"), busy_area / span_ns),
        metric(f"{name}_idle", N_("Idle environments"), idle_area / span_ns),
        metric(f"{name}_refused", N_("Throttled invocations"), int(pool.refused)),
    ]
    if function.each_thing or function.learns:
        metrics.append(metric(f"{name}_idle_memory", N_("Cumulative idle memory"), function.memory_gb * idle_area / S, "GB s"))
    if function.timeout_s:
        metrics.append(metric(f"{name}_cut_off", N_("Function timeouts"), int(pool.timed_out)))
    return metrics


def _queue_metrics(queue: QueueSummary) -> list[Metric]:
    name = queue["name"]
    return [
        metric(f"{name}_processed", N_("Messages processed"), queue["processed"]),
        metric(f"{name}_dead", N_("Dead letters"), queue["dead_letters"]),
        *([metric(f"{name}_lost", N_("Messages lost"), queue["lost"])] if queue["lost"] else []),
        metric(f"{name}_pending", N_("Pending messages"), queue["pending"]),
    ]


def _metrics(run: Run, components: list[ComponentSummary], queues: list[QueueSummary], span_s: float) -> list[Metric]:
    state = run.state
    hits, metrics = int(state.caches["hits"].sum()), call_metrics(state)
    if hits and state.caches["stale"].any():
        metrics.append(metric("stale_hits", N_("Cache hits that were stale"), int(state.caches["stale_hits"].sum()) / hits, "share"))
    for pool, function in zip(state.pools, run.config.functions, strict=True):
        metrics += _function_metrics(pool, function, run.now_ns)
    for queue in queues:
        metrics += _queue_metrics(queue)
    if run.program.publications:
        unpublished, unwritten = unmatched(run.program, state)
        metrics.append(metric("unpublished", N_("Written, not published"), unpublished))
        metrics.append(metric("unwritten", N_("Published, not written"), unwritten))
    for replicas in run.replica_sets.values():
        metrics += replicas.metrics(mean_instances(run, replicas.service))
    metrics += breaker_metrics(state)
    metrics += threat_metrics(run.config, state, span_s)
    cost = plain_sum(component["cost"] for component in components)
    if cost:
        metrics.append(metric("cost_per_h", N_("Cost per hour"), cost / span_s * 3600 if span_s else 0.0))
    return metrics
