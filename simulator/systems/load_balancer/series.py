"""The fast path for replications of one config without actions. They differ only in their seeds, so the setup is done once.

Apart from its requests, such a replication costs two calls of the kernel and two of `measure`.
"""

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.replication import Order, Replication
from simulator.judges import service, stability
from simulator.judges.stability import Stability
from simulator.judges.tail import NOTHING, Tail
from simulator.parts.load.histogram import BUCKETS
from simulator.systems.load_balancer import measurement as index
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.judgement import account, departure_ns, overdue, verdict
from simulator.systems.load_balancer.kernel.workspace import release
from simulator.systems.load_balancer.layout import OK, State
from simulator.systems.load_balancer.offered import impossible
from simulator.systems.load_balancer.replication_result import Measured, replication
from simulator.systems.load_balancer.simulation import LoadBalancer
from simulator.systems.load_balancer.standby import is_active


@dataclass(frozen=True, slots=True)
class Series:
    """The setup that the replications share.

    stops: the times at which queues are sampled; statistics start at stops[warm]. before: the stops up to 1 ns before that, because
    requests sent at exactly that time count. thresholds: the final queue lengths above which the stability check is needed.
    """

    config: Config
    timing: tuple[int, ...]
    run: LoadBalancer
    stops: NDArray[np.int64]
    warm: int
    before: NDArray[np.int64]
    measure: Callable[[int | State, int, int, NDArray[np.float64], NDArray[np.int64], NDArray[np.int64]], object]
    thresholds: NDArray[np.float64]


_latest: list[Series] = []
"""The latest Series, unless its last replication failed."""

_buckets = np.zeros((3, BUCKETS), np.int64)
"""The output buffer for the latencies from `measure`."""


def new_series(run: LoadBalancer, stops: NDArray[np.int64], order: Order) -> Series:
    """Start a Series with `run`, which must be `undisturbed`."""
    warm, sampled = int(stops.searchsorted(order.warm_ns)), stops[run.sampled(stops)]
    return Series(
        run.config,
        _timing(order),
        run,
        stops,
        warm,
        np.append(stops[:warm], order.warm_ns - 1),
        run.measure,
        stability.harmless(sampled, departure_ns(run), len(run.state.nodes)),
    )


def restart_series(config: Config, seed: int, order: Order) -> Series | None:
    """The latest Series with its run reset to a new seed, or None if it has a different config or order."""
    series = _latest.pop() if _latest else None
    if series is None or order.actions or series.config is not config or series.timing != _timing(order):
        return None
    series.run.begin_again(seed)
    return series


def _timing(order: Order) -> tuple[int, ...]:
    return order.duration_ns, order.warm_ns, order.samples


def run_replication(series: Series, order: Order) -> Replication:
    """Run the replication that `series.run` has been set up for."""
    run, stops, warm = series.run, series.stops, series.warm
    run.objective = order.objective
    levels = np.empty((len(stops), 1 + len(run.state.nodes)), np.int64)
    before, after = np.zeros((2, index.COUNTERS), np.int64)
    if order.warm_ns:
        run.advance_through(series.before, levels[: warm + 1])
        series.measure(run.address, order.warm_ns, service.HANG_FACTOR, series.thresholds, index.NO_BUCKETS, before)
        order.beat()
    run.advance_through(stops[warm:], levels[warm:])
    if order.levels_only:
        result = Replication({}, {}, {}, True, "", {}, NOTHING, 0, 0, stops, levels[:, 0])
    else:
        series.measure(run.address, run.now_ns, service.HANG_FACTOR, series.thresholds, _buckets, after)
        counts = after.tolist()
        stable = _verdict(series, levels, counts)
        result = replication(_measured(run, counts, (after - before).tolist(), order.late_ns), stable, stops, levels[:, 0], warm)
    release(run.state)
    if run.untouched and not run.state.recorded.size:
        _latest[:] = [series]
    return result


def _verdict(series: Series, levels: NDArray[np.int64], counts: list[int]) -> Stability:
    """Equivalent to judgement.verdict(run, 0). The warm-up is included: a growing queue has grown since the first request."""
    if not counts[index.MAY_GROW]:
        return impossible(series.run) or stability.served()
    series.run.note(series.stops, levels)
    return verdict(series.run, 0)


def _measured(run: LoadBalancer, counts: list[int], since: list[int], late_ns: int | None) -> Measured:
    """counts: the result of `measure` at the end. since: the same minus its result at the end of the warm-up."""
    outcomes, nodes, span_ns = counts[index.BY_OUTCOME :], run.state.nodes, run.now_ns - run.warm_ns
    latencies = (
        Tail(_buckets[:, : counts[index.USED]].copy().T, counts[index.SHORTEST], counts[index.LONGEST]) if outcomes[OK] else Tail(NOTHING)
    )
    unsuccessful = service.unanswered(outcomes[OK], sum(outcomes) - outcomes[OK], counts[index.STUCK])
    extra_attempts = since[index.ATTEMPTS : index.HEDGES + 1] if run.state.rules["several"][0] else None
    slots = int(nodes["slots"].sum(where=is_active(nodes)) if run.state.rules["selects"][0] else nodes["slots"].sum())
    return Measured(
        span_ns,
        counts[index.EVENTS],
        since[index.SENT],
        outcomes,
        since[index.LEFT],
        extra_attempts,
        since[index.BUSY] / (span_ns * slots),
        float(span_ns * len(nodes)),
        unsuccessful,
        latencies,
        account(run, run.objective, unsuccessful, latencies) if run.objective else None,
        overdue=overdue(run, late_ns),
    )
