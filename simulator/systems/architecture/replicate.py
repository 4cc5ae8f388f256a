"""One replication of an experiment: the same kernel and verdicts as any run, with few samples and no trace."""

from collections import deque
from contextlib import nullcontext, suppress
from dataclasses import dataclass
from typing import cast

import numpy as np

from simulator.engine.action import Action, ActionRefused
from simulator.engine.client_measure import UNPROCESSED_MESSAGES
from simulator.engine.clock import MS, S
from simulator.engine.measure import OF_SYSTEM
from simulator.engine.replication import Order, Replication
from simulator.engine.simulation import Plan
from simulator.engine.system import System
from simulator.judges.load import account
from simulator.judges.messages import Messages, Queues
from simulator.judges.tail import NOTHING, counted
from simulator.parts.jit.tables import Floats, Ints
from simulator.systems.architecture.actions import applies_to
from simulator.systems.architecture.bottlenecks.usage import busy_ns, function_shares, functions_ns, presence, unready_ns
from simulator.systems.architecture.comparison import CLIENT_MEASURES
from simulator.systems.architecture.component_targets import ONCE_FOR_A_COMPONENT
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.invariants import violations
from simulator.systems.architecture.kernel.enums import FAILURES, OUTCOME_NAMES, Outcome
from simulator.systems.architecture.kernel.layout import State, nodes_of
from simulator.systems.architecture.results.summary import cost_per_h, mean_instances
from simulator.systems.architecture.results.verdicts import Requests, assess, hanging_users, message_results, unanswered
from simulator.systems.architecture.simulation import Architecture
from simulator.systems.architecture.translation.attacks import threat_metrics

HOUR_NS = 3600 * S


@dataclass(frozen=True, slots=True)
class Counts:
    """Totals from time 0 to some moment."""

    sent: int  # requests of non-hostile clients
    busy_ns: Floats  # of each instance's cores
    retries: int
    cache_lookups: int
    cache_hits: int
    functions_ns: Floats  # usage.functions_ns
    unready_ns: Ints  # usage.unready_ns


def replicate(facts: System, config: Config, seed: int, order: Order) -> Replication:
    """Run one replication. Raises ActionRefused if the system refuses one of the order's actions.

    Which instances of a scaled, deployed or probed service run depends on the seed, so a fault that does not apply to one is skipped.
    """
    step = max(1, order.duration_ns // order.samples)
    stops = sorted({*range(step, order.duration_ns, step), order.warm_ns or order.duration_ns, order.duration_ns})
    cut = Plan(order.duration_ns, order.duration_ns, order.duration_ns)
    run = Architecture(facts, config, seed, cut, order.inputs, {"warm_up_ns": order.warm_ns}, keep=False)
    run.objective = order.objective
    in_system, before, actions = [], _counts(run.state), deque(order.actions)
    for stop in stops:
        while actions and actions[0].at_ns < stop:
            action = actions.popleft()
            run.advance(action.at_ns)
            with suppress(ActionRefused) if _depends_on_seed(run, action) else nullcontext():
                run.apply(action)
        if stop == order.warm_ns:
            run.advance(stop - 1)  # requests sent exactly at the end of the warm-up are measured
            before = _counts(run.state)
        run.advance(stop)
        run.evidence.observe(stop, run.state)
        in_system.append(int(run.state.cells["in_system"][0]))
        order.beat()
    times, levels = np.array(stops), np.array(in_system)
    if order.levels_only:
        return Replication({}, {}, {}, True, "", {}, NOTHING, 0, 0, times, levels)
    return _measure(run, order, times, levels, before)


def _depends_on_seed(run: Architecture, action: Action) -> bool:
    """Whether scaling, a deploy or a liveness probe decides if an action applies."""
    target = run.cluster.nodes.get(action.target)
    part = run.program.components.get(target.role if target else action.target)
    if part is None or part.kind != "service" or not applies_to(action.kind, part):
        return False
    return bool(part.autoscaling if action.kind in ONCE_FOR_A_COMPONENT else part.name in run.replica_sets or part.liveness_probe)


def _counts(state: State) -> Counts:
    hits = int(state.caches["hits"].sum())
    return Counts(
        int(state.clients["sent"][state.clients["hostile"] == 0].sum()),
        busy_ns(state).astype(float),
        int(state.links["retries"].sum()),
        hits + int(state.caches["misses"].sum()),
        hits,
        functions_ns(state),
        unready_ns(state),
    )


def _measure(run: Architecture, order: Order, times: Ints, levels: Ints, before: Counts) -> Replication:
    # Stability is assessed with the warm-up: a growing queue grows from the first request on, and a longer series is more reliable.
    assessment, now = assess(run, 0), _counts(run.state)
    stability, requests = assessment.stability, Requests(run, assessment.unfinished.open)
    span_ns, sent = run.now_ns - run.warm_ns, now.sent - before.sent
    utilisations = _utilisations(
        run,
        (now.busy_ns - before.busy_ns) / span_ns,
        (now.functions_ns - before.functions_ns) / span_ns,
        (now.unready_ns - before.unready_ns) / span_ns,
    )
    missed, latencies = unanswered(run, requests, assessment.unfinished), requests.latencies()
    first = int(times.searchsorted(order.warm_ns))
    worst = first + int(levels[first:].argmax())
    scalars: dict[str, object] = {
        "sent": sent,
        "ok": requests.ok,
        "failed": requests.failed,
        "events": run.events,
        "span_s": span_ns / S,
        "offered_per_s": sent / span_ns * S,
        "goodput_per_s": requests.ok / span_ns * S,
        "throughput_per_s": requests.ok / span_ns * S,
        "utilisation": max(utilisations.values(), default=0.0),
        "server_hours": _mean_instances(run) * span_ns / HOUR_NS,
        "worst_ns": int(times[worst]),
        "worst_in_system": int(levels[worst]),
        "unanswered": missed,
    }
    if order.late_ns is not None:
        scalars["overdue"] = requests.open_longer_than(order.late_ns)
    if violated := violations(run):
        scalars["breaches"] = sorted(violated)
    if messages := message_results(run, assessment):
        scalars["messages"] = messages
    if (users := hanging_users(run, assessment.unfinished)).users:
        scalars["users"] = list(users)
    if order.objective is not None:
        slo = account(requests, order.objective, missed, latencies)
        scalars |= {"asked": slo.total, "timely": slo.timely}
    failures = {
        OUTCOME_NAMES[outcome]: int(requests.outcomes[outcome])
        for outcome in FAILURES
        if (outcome != Outcome.CIRCUIT_OPEN or len(run.state.breakers))
        and (outcome != Outcome.POOL_TIMEOUT or len(run.state.connection_pools))
    }
    return Replication(
        scalars,
        failures,
        _extras(run, requests, now, before, utilisations) | _count_harm(run, messages),
        stability.stable,
        stability.template,
        stability.params,
        latencies.rows,
        latencies.shortest,
        latencies.longest,
        times,
        levels,
    )


def _count_harm(run: Architecture, queues: Queues) -> dict[str, float]:
    """The client measures that requests do not show: successful attacks, and messages that were not processed."""
    defects = {measure.at for measure in CLIENT_MEASURES if measure.noise == "defect"}
    attacks = threat_metrics(run.config, run.state, run.now_ns / S)
    counts = {row["key"]: cast(float, row["value"]) for row in attacks if OF_SYSTEM + row["key"] in defects}
    if queues:
        messages = [Messages(*row) for row in queues.values()]
        counts[UNPROCESSED_MESSAGES.at] = sum(queue.failed + (queue.pending if queue.growing else queue.overdue) for queue in messages)
    return counts


def _utilisations(run: Architecture, cores: Floats, functions: Floats, unready: Floats) -> dict[str, float]:
    """The utilisation of each component's cores, or of a function's concurrency limit. The arrays are time averages of Counts."""
    capacity = run.state.nodes["cores"] * presence(cores / run.state.nodes["cores"], unready)
    names = [function.name for function in run.config.functions]
    utilisations: dict[str, float] = dict(zip(names, function_shares(run.state, functions[0], functions[1]).tolist(), strict=True))
    for number, part in enumerate(run.config.parts):
        if part.kind not in ("clients", "function"):
            nodes = nodes_of(run.state, number)
            utilisations[part.name] = float(cores[nodes].sum() / capacity[nodes].sum())
    return utilisations


def _mean_instances(run: Architecture) -> float:
    """The number of instances, plus the mean number of function environments."""
    instances = sum(mean_instances(run, part) for part in run.config.parts if part.kind not in ("clients", "function"))
    pools = run.state.pools
    areas = pools["busy_area"] + pools["idle_area"] + (pools["busy"] + pools["idle"]) * float(run.now_ns)
    return float(instances + areas.sum() / run.now_ns)


def _extras(run: Architecture, requests: Requests, now: Counts, before: Counts, utilisations: dict[str, float]) -> dict[str, float]:
    """The utilisation of each component, the cost, retries, cache hits, and the results of each request type."""
    extras = {f"{name}_utilisation": share for name, share in utilisations.items()}
    cost = sum(cost_per_h(run, part) for part in run.config.parts)
    if cost:
        extras["cost_per_h"] = cost
    if now.sent > before.sent:
        extras["retries_per_request"] = (now.retries - before.retries) / (now.sent - before.sent)
    if now.cache_lookups > before.cache_lookups:
        extras["cache_hits"] = (now.cache_hits - before.cache_hits) / (now.cache_lookups - before.cache_lookups)
    return extras | _describe_request_types(run, requests) if int(requests.is_measured.sum()) > 1 else extras


def _describe_request_types(run: Architecture, requests: Requests) -> dict[str, float]:
    """The p99 and the share of failures of each measured type. Two clients that call the same endpoint have separate types."""
    extras, names = {}, run.program.request_names
    for type_id in np.flatnonzero(requests.is_measured).tolist():
        outcomes, record = run.state.outcomes[type_id], run.state.request_types[type_id]
        ok, finished = int(outcomes[Outcome.OK]), int(outcomes.sum())
        if ok:
            latencies = counted(run.state.histogram[type_id], int(record.latency_min), int(record.latency_max))
            extras[f"{names[type_id]}_p99_ms"] = (latencies.quantile(0.99) or 0.0) / MS
        if finished:
            extras[f"{names[type_id]}_failed"] = (finished - ok) / finished
    return extras
