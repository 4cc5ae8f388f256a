"""The decisions of the Kubernetes Horizontal Pod Autoscaler for a CPU utilisation target, with the documented default behaviour."""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from functools import partial
from math import ceil
from typing import TYPE_CHECKING

from simulator.engine.clock import S
from simulator.systems.architecture.bottlenecks.usage import busy_ns
from simulator.systems.architecture.options.policies import Autoscaling

if TYPE_CHECKING:
    from simulator.systems.architecture.control.replicas import ReplicaSet


def recommendation(options: Autoscaling, current: int, usage: Sequence[float], unready: int = 0, missing: int = 0) -> int:
    """The number of instances that would bring utilisation to the target.

    usage: of each measured instance, as a fraction of its request. unready: instances that have not been ready for a whole window.
    missing: instances that report nothing. Both kinds damp a change: they are assumed to be idle in a scale-up, and missing ones to be
    fully used in a scale-down.
    """
    if not usage:
        return current
    measured = _ratio(options, usage)
    assumed = [0.0] * (unready + missing) if measured > 1 else [max(1.0, options.target_utilisation)] * missing
    ratio = _ratio(options, [*usage, *assumed])
    if measured == 1 or 1 - options.tolerance <= ratio <= 1 + options.tolerance or (ratio > 1) != (measured > 1):
        return current
    wanted = ceil(ratio * (len(usage) + len(assumed)))
    return current if assumed and (wanted > current) != (ratio > 1) else wanted


def _ratio(options: Autoscaling, usage: Sequence[float]) -> float:
    """Utilisation over its target. Kubernetes truncates utilisation to a whole percentage."""
    return int(round(100 * sum(usage) / len(usage), 9)) / round(100 * options.target_utilisation, 9)


class ScalingLimits:
    """Turns recommendations into decisions: the stabilisation window, the scale-up policies, the minimum and the maximum."""

    def __init__(self, options: Autoscaling, initial: int) -> None:
        self._options = options
        self._recommendations = deque([(0, initial)])  # (time, instances); the initial number counts as one
        self._changes = deque[tuple[int, int]]()  # (time, instances added or, if negative, removed)

    def decide(self, now_ns: int, current: int, recommended: int) -> int:
        """The number of instances from now on."""
        options = self._options
        _expire(self._recommendations, now_ns - round(options.stabilisation_s * S))
        _expire(self._changes, now_ns - round(options.scale_up_period_s * S))
        self._recommendations.append((now_ns, recommended))
        if not options.min_instances <= current <= options.max_instances:
            wanted = current
        elif recommended > current:
            before = current - sum(change for _time, change in self._changes)
            limit = max(before + options.scale_up_instances, ceil(before * (1 + options.scale_up_share)))
            wanted = min(recommended, max(current, limit))
        else:
            wanted = min(current, max(count for _time, count in self._recommendations))
        wanted = min(max(wanted, options.min_instances), options.max_instances)
        self._changes.append((now_ns, wanted - current))
        return wanted


def _expire(history: deque[tuple[int, int]], cutoff_ns: int) -> None:
    while history and history[0][0] <= cutoff_ns:
        history.popleft()


class Autoscaler:
    """Measures a service's CPU usage in every sync period, and sets its desired number of instances."""

    def __init__(self, replicas: ReplicaSet, options: Autoscaling) -> None:
        self._replicas, self._run, self._options = replicas, replicas.run, options
        self._limits = ScalingLimits(options, replicas.desired)
        self._sync_ns, self._window_ns = round(options.sync_s * S), round(options.metric_window_s * S)
        self._open_window(self._sync_ns)

    def _open_window(self, sync_at_ns: int) -> None:
        """Measure from now until a sync. Windows may overlap, and the first ones may be cut short by the start of the run."""
        run = self._run
        if sync_at_ns - self._window_ns > run.now_ns:
            run.call_later(sync_at_ns - self._window_ns - run.now_ns, partial(self._open_window, sync_at_ns))
            return
        run.call_later(sync_at_ns - run.now_ns, partial(self._sync, run.now_ns, self._busy_ns()))
        run.call_later(0, partial(self._open_window, sync_at_ns + self._sync_ns))

    def _busy_ns(self) -> dict[int, int]:
        busy = busy_ns(self._run.state)
        return {node.index: int(busy[node.index]) for node in self._replicas.nodes}

    def _sync(self, start_ns: int, before: dict[int, int]) -> None:
        replicas, now_ns, busy = self._replicas, self._run.now_ns, self._busy_ns()
        request_ns = (self._options.cpu_request or replicas.service.cores) * (now_ns - start_ns)
        pods = replicas.active()
        missing = sum(pod.node.state == "down" for pod in pods)
        usage = [
            (busy[pod.node.index] - before[pod.node.index]) / request_ns
            for pod in pods
            if pod.ready_ns <= start_ns and pod.node.state != "down"
        ]
        recommended = recommendation(self._options, replicas.desired, usage, len(pods) - len(usage) - missing, missing)
        replicas.scale(self._limits.decide(now_ns, replicas.desired, recommended))
