"""Untraced runs for questions about a diagram: one that is measured as a whole, and one that its caller watches step by step."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

import numpy as np

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.engine.simulation import Plan
from simulator.systems.architecture.bottlenecks.bottleneck import Diagnosis
from simulator.systems.architecture.bottlenecks.diagnosis import describe, diagnose
from simulator.systems.architecture.bottlenecks.pool_usage import PoolUsage, pool_usage
from simulator.systems.architecture.bottlenecks.usage import Snapshot, Usage, snapshot
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.facts import ARCHITECTURE
from simulator.systems.architecture.kernel.layout import nodes_of
from simulator.systems.architecture.results.backlog import current_backlog
from simulator.systems.architecture.results.summary import cost_per_h
from simulator.systems.architecture.results.verdicts import Requests, verdicts
from simulator.systems.architecture.simulation import Architecture


@dataclass(frozen=True, slots=True)
class Limiter:
    """The resource that is saturated, or would saturate first. `template` and `values` make the sentence that names it."""

    component: str
    resource: str
    utilisation: float
    saturated: bool
    template: str
    values: dict[str, str]
    target: str | None = None  # of the link, if the resource is a connection pool; `component` is then the caller


@dataclass(frozen=True, slots=True)
class Measurement:
    """A run after its warm-up. `meets_slo` includes that the load is sustained.

    errors: the share of requests that failed or hang. Those in a queue that keeps growing do not count: that depends on the duration.
    """

    stable: bool
    meets_slo: bool
    p99_ms: float | None
    errors: float
    cost_per_h: float
    requests_per_s: float
    span_s: float
    usage: dict[str, Usage]
    cold_share: dict[str, float]  # of each function's invocations, including the warm-up
    unprocessed: int  # messages that are dead letters, lost or pending
    limiter: Limiter | None
    pools: dict[tuple[str, str], PoolUsage] = field(default_factory=dict)  # by the ends of each pooled link
    longest_ms: tuple[float, ...] = ()  # the highest latency of each request type
    critical: dict[str, str] = field(default_factory=dict)  # see `Probe.find_critical_instances`


class Sample(NamedTuple):
    """The queued calls and messages at a moment, and totals up to it. Hostile clients count only in `queued` and `calls`."""

    at_s: float
    queued: int
    sent: int
    ok: int
    failed: int  # requests, and dead letters
    retries: int
    calls: tuple[int, ...]  # attempts, by component
    dead_letters: int = 0


class Probe:
    """A run that performs the actions of its order as it advances."""

    def __init__(self, config: Config, seed: int, order: Order) -> None:
        cut = Plan(order.duration_ns, order.duration_ns, order.duration_ns)
        self._run = Architecture(ARCHITECTURE, config, seed, cut, order.inputs, {"warm_up_ns": order.warm_ns}, keep=False)
        self._run.objective = order.objective
        self._order, self._actions = order, deque(order.actions)

    @property
    def events(self) -> int:
        """The number of events so far."""
        return self._run.events

    @property
    def requests(self) -> int:
        """The number of requests so far, including hostile ones."""
        return int(self._run.state.clients["sent"].sum())

    def _advance(self, until_ns: int, perform: Callable[[Action], object]) -> None:
        while self._actions and self._actions[0].at_ns < until_ns:
            action = self._actions.popleft()
            self._run.advance(action.at_ns)
            perform(action)
        self._run.advance(until_ns)
        self._order.beat()

    def accepts(self, action: Action) -> bool:
        """Perform an action now, unless it would change nothing."""
        try:
            self._run.apply(action)
        except ActionRefused:
            return False
        return True

    def sample(self, at_s: float) -> Sample:
        """Advance to a time and read the counters. Actions that do not apply are skipped. The order must have no warm-up."""
        self._advance(min(round(at_s * S), self._order.duration_ns), self.accepts)
        state, requests = self._run.state, Requests(self._run)
        attempts = np.bincount(state.links["target"], state.links["attempts"], len(state.components))
        return Sample(
            at_s,
            int(current_backlog(state).length.sum()),
            int(state.clients["sent"][state.clients["hostile"] == 0].sum()),
            requests.ok,
            requests.failed + int(state.nodes["dead_letters"].sum()),
            int(state.links["retries"].sum()),
            tuple(map(int, attempts)),
            int(state.nodes["dead_letters"].sum()),
        )

    def measure(self) -> Measurement:
        """Run to the end."""
        run, order = self._run, self._order
        step = max(1, order.duration_ns // order.samples)
        before = snapshot(run.state)
        for stop in sorted({*range(step, order.duration_ns, step), order.warm_ns, order.duration_ns} - {0}):
            self._advance(stop, run.apply)
            run.evidence.observe(stop, run.state)
            if stop == order.warm_ns:
                before = snapshot(run.state)
        return self._measurement(before, snapshot(run.state))

    def find_critical_instances(self) -> dict[str, str]:
        """By component, the instance whose loss hurts most: the primary of a database, or else the one that has responded most often."""
        state, found = self._run.state, {}
        for number, part in enumerate(self._run.config.parts):
            nodes = nodes_of(state, number)
            initial = state.nodes["responses"][nodes][: getattr(part, "instances", 1)]
            index = int(state.components[number].leader) - nodes.start if part.kind == "store" else int(initial.argmax())
            found[part.name] = f"{part.name}-{index}"
        return found

    def _name_limiter(self, diagnosis: Diagnosis) -> Limiter | None:
        found, names = diagnosis.bottleneck(), self._run.program.names
        if found is None:
            return None
        target = names[found.target] if found.target >= 0 else None
        return Limiter(names[found.component], found.resource, found.utilisation, found.saturated, *describe(self._run, found), target)

    def _measurement(self, before: Snapshot, now: Snapshot) -> Measurement:
        run, nodes = self._run, self._run.state.nodes
        usage, diagnosis = diagnose(run, before, now)
        result, requests, span_s = verdicts(run), Requests(run), (run.now_ns - run.warm_ns) / S
        ended, latencies, names = requests.ok + requests.failed, requests.latencies(), [part.name for part in run.config.parts]
        missed = requests.failed + (result["overdue"] if result["stable"] or not requests.ok else 0)
        p99_ns = latencies.quantile(0.99) if latencies.count and result["stable"] else None
        return Measurement(
            stable=result["stable"],
            meets_slo=result["served"] and (result["objective"] is None or bool(result["objective"]["met"])),
            p99_ms=None if p99_ns is None else p99_ns / MS,
            errors=missed / max(1, requests.ok + missed),
            cost_per_h=sum(cost_per_h(run, part) for part in run.config.parts),
            requests_per_s=(ended + result["overdue"]) / span_s,
            span_s=span_s,
            usage=dict(zip(names, usage, strict=True)),
            cold_share={
                function.name: int(pool.cold) / max(1, int(pool.cold + pool.waited + pool.warm))
                for function, pool in zip(run.config.functions, run.state.pools, strict=False)
            },
            unprocessed=int((nodes["accepted"] - nodes["processed"]).sum()),
            limiter=self._name_limiter(diagnosis),
            pools={(names[pool.source], names[pool.target]): pool for pool in pool_usage(run.state, before, now)},
            longest_ms=tuple((run.state.request_types["latency_max"] / MS).tolist()),
            critical=self.find_critical_instances(),
        )
