"""A replication of an architecture: the kernel and the judges of every run, few samples, nothing kept of single calls."""

from collections import deque
from dataclasses import dataclass
from typing import Any

import numpy as np

from simulator.engine import compiled
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order, Replication
from simulator.engine.simulation import Plan
from simulator.engine.system import System
from simulator.judges.tail import NOTHING
from simulator.systems.architecture.judgement import account, assess, ended, hanging_users, honest, kinds, messages, tail, unanswered
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array
from simulator.systems.architecture.simulation import Architecture
from simulator.systems.architecture.summary import cost_per_h
from simulator.systems.architecture.usage import busy_ns, function_shares, functions_ns

HOUR_NS = 3600 * S


@dataclass(frozen=True, slots=True)
class Counts:
    """From the very beginning until some time. sent: requests that count; busy_ns: of each instance's cores; looked, hits: in caches;
    functions_ns: of each function's environments, and of its calls."""

    sent: int
    busy_ns: Array
    retries: int
    looked: int
    hits: int
    functions_ns: Array


def replicate(facts: System, config: Any, seed: int, order: Order) -> Replication:
    """One replication. ActionRefused where the system refuses an Action of the Order."""
    step = max(1, order.duration_ns // order.samples)
    stops = sorted({*range(step, order.duration_ns, step), order.warm_ns or order.duration_ns, order.duration_ns})
    cut = Plan(order.duration_ns, order.duration_ns, order.duration_ns)
    run = Architecture(facts, config, seed, cut, order.inputs, {"warm_up_ns": order.warm_ns}, keep=False)
    if run.interpreted and compiled.POSSIBLE:
        raise compiled.NotCompiled  # thousands follow
    run.objective = order.objective
    levels, before, waiting = [], _counts(run), deque(order.actions)
    for stop in stops:
        while waiting and waiting[0].at_ns < stop:
            action = waiting.popleft()
            run.advance(action.at_ns)
            run.apply(action)
        if stop == order.warm_ns:
            run.advance(stop - 1)  # what is sent at this very time counts
            before = _counts(run)
        run.advance(stop)
        run.evidence.look(stop, run.state)
        levels.append(int(run.cells["in_system"]))
        order.beat()
    times, known = np.array(stops), np.array(levels)
    if order.levels_only:
        return Replication({}, {}, {}, True, "", {}, NOTHING, 0, 0, times, known)
    return _measured(run, order, times, known, before)


def _counts(run: Architecture) -> Counts:
    state = run.state
    counting = [not part.hostile for part in run.config.parts if part.kind == "clients"]
    hits = int(state.shelves["hits"].sum())
    return Counts(int(state.clients["sent"][counting].sum()), busy_ns(state).astype(float),
                  int(state.links["retries"].sum()), hits + int(state.shelves["misses"].sum()), hits, functions_ns(state))


def _measured(run: Architecture, order: Order, times: Array, levels: Array, before: Counts) -> Replication:
    # The beginning counts here: a queue that grows has grown from the first request on, and the longer the look, the surer.
    checked, over, now = assess(run, 0), ended(run), _counts(run)
    stability = checked.stability
    span_ns, ok, sent = run.now_ns - run.warm_ns, int(over[at.OK]), now.sent - before.sent
    busy = _busy(run, (now.busy_ns - before.busy_ns) / span_ns, (now.functions_ns - before.functions_ns) / span_ns)
    missed, latencies = unanswered(run, checked.unfinished), tail(run)
    warm = int(times.searchsorted(order.warm_ns))
    worst = warm + int(levels[warm:].argmax())
    scalars: dict[str, object] = {
        "sent": sent, "ok": ok, "failed": int(over.sum()) - ok, "events": run.events, "span_s": span_ns / S,
        "offered_per_s": sent / span_ns * S, "goodput_per_s": ok / span_ns * S, "throughput_per_s": ok / span_ns * S,
        "utilisation": max(busy.values(), default=0.0), "server_hours": _instances(run) * span_ns / HOUR_NS,
        "worst_ns": int(times[worst]), "worst_in_system": int(levels[worst]), "unanswered": missed}
    if queued := messages(run, checked):
        scalars["messages"] = queued
    if (users := hanging_users(run, checked.unfinished)).users:
        scalars["users"] = list(users)
    if order.objective is not None:
        found = account(run, order.objective, missed, latencies)
        scalars |= {"asked": found.asked, "timely": found.timely}
    return Replication(scalars, {name: int(count) for name, count in zip(at.OUTCOMES[2:], over[2:], strict=False)},
                       _extras(run, now, before, busy), stability.stable, stability.template, stability.params,
                       latencies.rows, latencies.shortest, latencies.longest, times, levels)


def _busy(run: Architecture, cores: Array, functions: Array) -> dict[str, float]:
    """The share of its cores that each part was using, or a function of its concurrency limit; cores, functions: averages of `Counts`."""
    names = [part.name for part in run.config.parts if part.kind == "function"]
    found: dict[str, float] = dict(zip(names, function_shares(run.state, functions[0], functions[1]).tolist(), strict=True))
    for part, drawn in zip(run.state.parts, run.config.parts, strict=True):
        if drawn.kind not in ("clients", "function"):
            mine = slice(int(part["first"]), int(part["first"] + part["count"]))
            found[drawn.name] = float(cores[mine].sum() / run.state.nodes["cores"][mine].sum())
    return found


def _instances(run: Architecture) -> float:
    """How many instances there are, and of functions how many environments there were on average."""
    drawn = sum(getattr(part, "instances", 1) for part in run.config.parts if part.kind not in ("clients", "function"))
    pools = run.state.pools
    areas = pools["busy_area"] + pools["rested_area"] + (pools["busy"] + pools["resting"]) * float(run.now_ns)
    return float(drawn + areas.sum() / run.now_ns)


def _extras(run: Architecture, now: Counts, before: Counts, busy: dict[str, float]) -> dict[str, float]:
    """What it costs, how busy each part was, and how each kind of request fared."""
    found = {f"{name}_utilisation": share for name, share in busy.items()}
    cost = sum(cost_per_h(run, part, getattr(part, "instances", 1)) for part in run.config.parts)
    if cost:
        found["cost_per_h"] = cost
    if now.sent > before.sent:
        found["retries_per_request"] = (now.retries - before.retries) / (now.sent - before.sent)
    if now.looked > before.looked:
        found["cache_hits"] = (now.hits - before.hits) / (now.looked - before.looked)
    for kind in kinds(run) if int(honest(run).sum()) > 1 else ():
        if kind.latencies.count:
            found[f"{kind.name}_p99_ms"] = (kind.latencies.quantile(0.99) or 0.0) / MS
        if kind.ok + kind.failed:
            found[f"{kind.name}_failed"] = kind.failed / (kind.ok + kind.failed)
    return found
