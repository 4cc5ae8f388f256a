"""A replication of the load balancer: the kernel and the judge of every Run, few samples, nothing kept of single requests."""

from bisect import bisect_right
from collections import deque
from functools import lru_cache

import numpy as np

from simulator.engine.replication import Order, Replication
from simulator.engine.simulation import Plan
from simulator.judges.tail import NOTHING
from simulator.systems.load_balancer import graceful_stop, series
from simulator.systems.load_balancer.config.workload import only_told_apart
from simulator.systems.load_balancer.judgement import account, overdue, tail, unanswered, verdict
from simulator.systems.load_balancer.kernel.workspace import release
from simulator.systems.load_balancer.layout import COUNTED, OK
from simulator.systems.load_balancer.replication_result import EXTRAS, Measured, replication
from simulator.systems.load_balancer.recorder import sent
from simulator.systems.load_balancer.simulation import LoadBalancer
from simulator.systems.load_balancer.summary import present_ns, utilisation


def replicate(config, seed: int, order: Order) -> Replication:
    """One replication. ActionRefused where the system refuses an Action of the Order."""
    config = _uncounted(config)
    known = series.restart_series(config, seed, order)
    if known:
        return series.run_replication(known, order)
    step = max(1, order.duration_ns // order.samples)
    run = LoadBalancer(config, seed, Plan(order.duration_ns, order.duration_ns, step), order.inputs, {"warm_up_ns": order.warm_ns},
                       keep=False)
    run.objective = order.objective
    stops = _stops(order.duration_ns, order.warm_ns, step)
    grace_ns, run.grace_ns = run.grace_ns, 0  # _measured() does the graceful stop
    if run.undisturbed and not order.actions and not run.interpreted and not grace_ns:
        return series.run_replication(series.new_series(run, stops, order), order)
    levels, before = _disturbed(run, stops, order)
    if order.levels_only:
        found = Replication({}, {}, {}, True, "", {}, NOTHING, 0, 0, stops, levels)
    else:
        found = _measured(run, stops, levels, before, grace_ns, order)
    release(run.state)
    return found


@lru_cache(maxsize=8)
def _stops(duration_ns: int, warm_ns: int, step: int) -> np.ndarray:
    """When to look: at even times, at the end, and when the statistics begin."""
    times = np.unique([*range(step, duration_ns, step), warm_ns or duration_ns, duration_ns])
    times.flags.writeable = False
    return times


def _disturbed(run: LoadBalancer, stops: np.ndarray, order: Order) -> tuple[np.ndarray, np.ndarray]:
    """(requests in the system at each of `stops`, what was _counted when the statistics began), with Actions, an autoscaler or detections in between."""
    times, levels, before, waiting = stops.tolist(), [], _nothing(), deque(order.actions)
    while len(levels) < len(times):
        while waiting and waiting[0].at_ns < times[len(levels)]:
            action = waiting.popleft()
            run.advance(action.at_ns)
            run.apply(action)
        limit = order.warm_ns if run.now_ns < order.warm_ns else order.duration_ns
        limit = min(limit, waiting[0].at_ns) if waiting else limit
        levels += run.advance_each(times[len(levels):bisect_right(times, limit)], order.beat)
        if times[len(levels) - 1] == order.warm_ns:
            before = _counted(run)
    return np.array(levels), before


def _nothing() -> np.ndarray:
    """What is _counted at the very beginning."""
    return np.zeros(1 + len(EXTRAS), np.int64)


_latest: list = []
"""The latest Config with recorded arrivals, and what `_uncounted` made of it: the same one each time, so that its arrays are used again."""


def _uncounted(config):
    """`config` without classes that are only told apart: nobody asks here how each of them fared, and the kernel is quicker."""
    if config.arrivals.law != "recorded" or not only_told_apart(config):
        return config
    if not _latest or _latest[0] is not config:
        _latest[:] = config, config.model_copy(update={"classes": []})
    return _latest[1]


def _counted(run: LoadBalancer) -> np.ndarray:
    """What servers have finished, and EXTRAS, from the beginning until now."""
    cells = run.cells
    return np.array([run.state.nodes["left"].sum(), *(cells[name] for name in EXTRAS)])


def _measured(run: LoadBalancer, times: np.ndarray, levels: np.ndarray, before: np.ndarray, grace_ns: int, order: Order) -> Replication:
    run.recorder.touch(run.state, run.now_ns)
    # The beginning counts here: a queue that grows has grown from the first request on, and the longer the look, the surer.
    stability = verdict(run, 0)
    finished, answered, present = int((_counted(run) - before)[0]), int(run.state.outcomes[COUNTED, OK]), present_ns(run)
    busy = utilisation(run, present)
    if grace_ns:
        graceful_stop.finish_requests(run, grace_ns, order.beat)
    missed, several = unanswered(run), (_counted(run) - before)[1:].tolist()
    found = Measured(
        run.now_ns - run.warm_ns, run.events, sent(run.state) - run.recorder.sent_before, run.state.outcomes[COUNTED].tolist(), finished,
        several if run.state.rules["several"][0] else None, busy, float(present.sum()), missed, tail(run.state),
        account(run, run.objective, missed) if run.objective else None, int(run.state.outcomes[COUNTED, OK]) - answered,
        overdue(run, order.late_ns))
    return replication(found, stability, times, levels, int(times.searchsorted(run.warm_ns)))
