"""A run for a stress test: its totals, and samples that show where requests went and where they were held up."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.replication import Order
from simulator.parts.balancing.outcomes import list_failures
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.kernel.workspace import release
from simulator.systems.load_balancer.layout import COUNTED, IN_SYSTEM, NOWHERE, OK
from simulator.systems.load_balancer.offered import mean_work_ns
from simulator.systems.load_balancer.recorder import sent
from simulator.systems.load_balancer.simulation import LoadBalancer
from simulator.systems.load_balancer.summary import present_ns, utilisation
from simulator.systems.load_balancer.totals import ScriptedRun, Totals

SERIES = ("attempts", "watched", "failed", "late", "queued")
"""The columns of the samples. Since the last one: attempts, those of them that went to the watched servers, failures, and requests that
have become late and are still open. Now: queued requests."""


@dataclass(frozen=True, slots=True)
class Observation:
    """load: the offered work as a share of the capacity. attempts: by server. has_skipped: an action was refused.

    late_total: the late requests that the samples found; late_by_server: by the server of their first attempt; late_in_service: those
    that had been in service for longer than the limit.
    """

    totals: Totals
    failures: dict[str, int]
    load: float
    samples: NDArray[np.int64]
    attempts: NDArray[np.int64]
    late_total: int
    late_by_server: NDArray[np.int64]
    late_in_service: int
    has_skipped: bool


class _Sampler:
    """A sample must cost little more than the requests between two of them, so it looks at single requests only if some are late."""

    def __init__(self, run: LoadBalancer, watched: Sequence[int]) -> None:
        self._run, self._watched = run, list(watched)
        self._sampled_ns = 0
        self.rows: list[tuple[int, int, int, int]] = []
        self.late_servers: list[NDArray[np.int64]] = [np.zeros(0, np.int64)]
        self.late_in_service = 0

    def take(self) -> None:
        state = self._run.state
        attempts, failed = state.nodes["sent"].tolist(), sum(state.outcomes[COUNTED].tolist()[OK + 1 :])
        self.rows.append((sum(attempts), sum(attempts[server] for server in self._watched), failed, self._count_late()))

    def collect(self) -> NDArray[np.int64]:
        samples = np.array(self.rows, np.int64)
        samples[:, :3] = np.diff(samples[:, :3], axis=0, prepend=0)
        queued = self._run.recorder.waiting(0, len(self._run.state.nodes)).sum(axis=1)
        return np.column_stack([samples, queued[: len(samples)]])

    def _count_late(self) -> int:
        run, state, pool = self._run, self._run.state, self._run.state.pool
        since_ns, self._sampled_ns = self._sampled_ns, run.now_ns
        late_ns = state.kinds["late"][pool["kind"]] if len(state.kinds) else state.cells["late"][0]
        due_ns = pool["sent"] + late_ns
        (rows,) = ((due_ns < run.now_ns) & (due_ns >= since_ns)).nonzero()
        if not len(rows):
            return 0
        rows = rows[pool["sent"][rows] >= run.warm_ns]
        rows = rows[(pool["outcome"][rows] == IN_SYSTEM) & (pool["stage"][rows] != NOWHERE) & (pool["attempt"][rows] == 0)]
        if len(rows):
            starts_ns, limits_ns = pool["start"][rows], due_ns[rows] - pool["sent"][rows]
            self.late_servers.append(pool["server"][rows])
            self.late_in_service += int(np.count_nonzero((starts_ns >= 0) & (starts_ns + limits_ns < run.now_ns)))
        return len(rows)


def observe(config: Config, seed: int, order: Order, watched: Sequence[int]) -> Observation:
    """Run `order`, which needs `late_ns`. watched: indices of servers."""
    assert order.late_ns is not None
    script = ScriptedRun(config, seed, order)
    run, sampler = script.run, _Sampler(script.run, watched)
    for index in range(1, order.samples + 1):
        script.advance(min(index * script.sample_ns, order.duration_ns))
        sampler.take()
    run.recorder.touch(run.state, run.now_ns)
    load = _measure_load(run)  # before the graceful stop
    totals, late = script.finish(), np.concatenate(sampler.late_servers)
    observation = Observation(
        totals=totals,
        failures=list_failures(run.state.outcomes[COUNTED].tolist()),
        load=load,
        samples=sampler.collect(),
        attempts=run.state.nodes["sent"].copy(),
        late_by_server=np.bincount(late[late >= 0], minlength=len(run.state.nodes)),
        late_in_service=sampler.late_in_service,
        late_total=len(late),
        has_skipped=script.has_skipped,
    )
    release(run.state)
    return observation


def _measure_load(run: LoadBalancer) -> float:
    """The utilisation cannot show an overload. The offered work can, but it knows nothing of cache hits and misses.

    The capacity is that of the servers at the start, whatever an autoscaler adds.
    """
    config = run.config
    busy: float = utilisation(run, present_ns(run))
    if config.balancers.cache.on or config.server_cache.on:
        return busy
    capacity = sum(group.count * group.speed * group.slots for group in config.servers if not (group.backup or group.disabled))
    requests = sent(run.state) - run.recorder.sent_before
    return float(requests * mean_work_ns(run) / (run.now_ns - run.warm_ns) / capacity) if capacity else busy
