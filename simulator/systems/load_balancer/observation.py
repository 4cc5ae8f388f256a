"""A run for a stress test: its totals, and samples that show where requests went and where they were held up."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.replication import Order
from simulator.parts.balancing.outcomes import list_failures
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.kernel.workspace import release
from simulator.systems.load_balancer.layout import COUNTED
from simulator.systems.load_balancer.offered import mean_work_ns
from simulator.systems.load_balancer.recorder import sent
from simulator.systems.load_balancer.sample_rows import ATTEMPTS, BACKLOG, FAILED_AFTER_WARM_UP, LATE, LATE_BY_SERVER, LATE_IN_SERVICE
from simulator.systems.load_balancer.simulation import LoadBalancer
from simulator.systems.load_balancer.summary import utilisation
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


def observe(config: Config, seed: int, order: Order, watched: Sequence[int]) -> Observation:
    """Run `order`, which needs `late_ns`. watched: indices of servers."""
    script = ScriptedRun(config, seed, order, is_observed=True)
    run = script.run
    script.advance_to_end()
    load = _measure_load(run)  # before the graceful stop
    totals, rows = script.finish(), run.recorder.rows(len(run.state.nodes))
    sums = rows.sum(axis=0)
    observation = Observation(
        totals=totals,
        failures=list_failures(run.state.outcomes[COUNTED].tolist()),
        load=load,
        samples=_collect_series(rows, watched),
        attempts=run.state.nodes["sent"].copy(),
        late_by_server=sums[LATE_BY_SERVER],
        late_in_service=int(sums[LATE_IN_SERVICE]),
        late_total=int(sums[LATE]),
        has_skipped=script.has_skipped,
    )
    release(run.state)
    return observation


def _collect_series(rows: NDArray[np.int64], watched: Sequence[int]) -> NDArray[np.int64]:
    """The columns of SERIES, from the kernel's samples."""
    attempts = rows[:, ATTEMPTS]
    so_far = attempts.sum(axis=1), attempts[:, list(watched)].sum(axis=1), rows[:, FAILED_AFTER_WARM_UP]
    series = np.array([*so_far, rows[:, LATE], rows[:, BACKLOG].sum(axis=1)]).T
    series[1:, : len(so_far)] -= series[:-1, : len(so_far)]
    return series


def _measure_load(run: LoadBalancer) -> float:
    """The utilisation cannot show an overload. The offered work can, but it knows nothing of cache hits and misses.

    The capacity is that of the servers at the start, whatever an autoscaler adds.
    """
    config = run.config
    capacity = sum(group.count * group.speed * group.slots for group in config.servers if not (group.backup or group.disabled))
    if config.balancers.cache.on or config.server_cache.on or not capacity:
        run.recorder.touch(run.state, run.now_ns)
        return float(utilisation(run))
    requests = sent(run.state) - run.recorder.sent_before
    return float(requests * mean_work_ns(run) / (run.now_ns - run.warm_ns) / capacity)
