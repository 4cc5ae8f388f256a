"""A run for a stress test: its totals, and samples that show where requests went and where they were held up."""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.action import Action, ActionRefused
from simulator.engine.replication import Order
from simulator.engine.simulation import Plan
from simulator.judges.tail import Tail
from simulator.parts.balancing.outcomes import list_failures
from simulator.systems.load_balancer import graceful_stop, queues
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.judgement import Requests, unanswered, verdict
from simulator.systems.load_balancer.kernel.workspace import release
from simulator.systems.load_balancer.layout import COUNTED, IN_SYSTEM, NOWHERE, OK
from simulator.systems.load_balancer.offered import mean_work_ns
from simulator.systems.load_balancer.recorder import sent
from simulator.systems.load_balancer.simulation import LoadBalancer
from simulator.systems.load_balancer.standby import is_active
from simulator.systems.load_balancer.summary import present_ns, utilisation

SERIES = ("attempts", "watched", "failed", "queued", "overdue")
"""The columns of the samples. Attempts, those of them that went to the watched servers, and failures count since the last sample."""
STABILITY_SAMPLES = 2
"""The stability check needs twice as many samples as a chart."""


@dataclass(frozen=True, slots=True)
class Observation:
    """All counts are of the requests sent after the warm-up.

    overdue: open at the end, and already late. unanswered: failed or hanging. load: the offered work as a share of the capacity.
    attempts: by server. held: how often a sample found an overdue request that was first sent to each server. held_in_service: how
    often one had been in service for longer than the limit. held_total: how often it found any. has_skipped: an action was refused.
    """

    sent: int
    failed: int
    overdue: int
    unanswered: int
    failures: dict[str, int]
    latencies: Tail
    is_stable: bool
    load: float
    events: int
    samples: NDArray[np.int64]
    attempts: NDArray[np.int64]
    held: NDArray[np.int64]
    held_in_service: int
    held_total: int
    has_skipped: bool


class _Sampler:
    def __init__(self, run: LoadBalancer, watched: Sequence[int], late_ns: int) -> None:
        self._run, self._watched, self._late_ns = run, list(watched), late_ns
        self.rows: list[tuple[int, ...]] = []
        self.held: list[NDArray[np.int64]] = [np.zeros(0, np.int64)]
        self.held_in_service = 0

    def take(self) -> None:
        state, due_ns = self._run.state, self._run.now_ns - self._late_ns
        pool, attempts = state.pool, state.nodes["sent"].tolist()
        old = np.flatnonzero((pool["sent"] < due_ns) & (pool["stage"] != NOWHERE))
        if len(old):
            old = old[(pool["attempt"][old] == 0) & (pool["outcome"][old] == IN_SYSTEM) & (pool["sent"][old] >= self._run.warm_ns)]
            starts = pool["start"][old]
            self.held.append(pool["server"][old])
            self.held_in_service += int(((starts >= 0) & (starts < due_ns)).sum())
        failed = sum(state.outcomes[COUNTED].tolist()[OK + 1 :])
        watched = sum(attempts[server] for server in self._watched)
        self.rows.append((sum(attempts), watched, failed, sum(queues.at_servers(state).tolist()), len(old)))

    def collect(self) -> NDArray[np.int64]:
        samples = np.array(self.rows, np.int64)
        samples[:, :3] = np.diff(samples[:, :3], axis=0, prepend=0)
        return samples


def observe(config: Config, seed: int, order: Order, watched: Sequence[int]) -> Observation:
    """Run `order`, which needs `late_ns`. Its requests are exactly those of an ordinary run. watched: indices of servers."""
    assert order.late_ns is not None
    sample_ns = max(1, order.duration_ns // (STABILITY_SAMPLES * order.samples))
    run = LoadBalancer(
        config, seed, Plan(order.duration_ns, order.duration_ns, sample_ns), order.inputs, {"warm_up_ns": order.warm_ns}, False
    )
    grace_ns, run.grace_ns = run.grace_ns, 0  # the stability and the load are read before the graceful stop
    sampler, waiting, has_skipped = _Sampler(run, watched, order.late_ns), deque(order.actions), False
    for index in range(1, order.samples + 1):
        until_ns = order.duration_ns * index // order.samples
        while waiting and waiting[0].at_ns < until_ns:
            has_skipped |= not _try_action(run, waiting.popleft())
        run.advance(until_ns)
        sampler.take()
        order.beat()
    run.recorder.touch(run.state, run.now_ns)
    is_stable, load = verdict(run, 0).stable, _measure_load(run)
    if grace_ns:
        graceful_stop.finish_requests(run, grace_ns, order.beat)
    requests, held = Requests(run), np.concatenate(sampler.held)
    observation = Observation(
        sent=sent(run.state) - run.recorder.sent_before,
        failed=requests.failed,
        overdue=requests.open_longer_than(order.late_ns),
        unanswered=unanswered(run),
        failures=list_failures(run.state.outcomes[COUNTED].tolist()),
        latencies=requests.latencies(),
        is_stable=is_stable,
        load=load,
        events=run.events,
        samples=sampler.collect(),
        attempts=run.state.nodes["sent"].copy(),
        held=np.bincount(held[held >= 0], minlength=len(run.state.nodes)),
        held_in_service=sampler.held_in_service,
        held_total=len(held),
        has_skipped=has_skipped,
    )
    release(run.state)
    return observation


def _try_action(run: LoadBalancer, action: Action) -> bool:
    """An autoscaler may have removed its server."""
    run.advance(action.at_ns)
    try:
        run.apply(action)
    except ActionRefused:
        return False
    return True


def _measure_load(run: LoadBalancer) -> float:
    """The utilisation cannot show an overload. The offered work can, but it knows nothing of cache hits and misses."""
    config, nodes = run.config, run.state.nodes
    busy: float = utilisation(run, present_ns(run))
    if config.balancers.cache.on or config.server_cache.on:
        return busy
    active = nodes[is_active(nodes)]
    capacity = float((active["speed"] * active["slots"]).sum())
    requests = sent(run.state) - run.recorder.sent_before
    return float(requests * mean_work_ns(run) / (run.now_ns - run.warm_ns) / capacity) if capacity else busy
