"""Finds the CPU time of a service at which traces begin.

No client span surrounds its server spans. They leave out the wait for a worker, and the time that the worker spends accepting the
request, sending the response and exporting spans. Its CPU time is therefore a guess, whose range the overlap of requests narrows.
"""

from collections.abc import Sequence
from math import inf
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.queueing import bounds
from simulator.importers.traces.queueing.ceilings import hard_ceiling
from simulator.importers.traces.queueing.follow_ups import FollowUps, find_follow_ups
from simulator.importers.traces.queueing.holds import Axis, Hold, Holds, kinds
from simulator.importers.traces.queueing.instances import Grouping, Groupings
from simulator.importers.traces.queueing.limits import Limit, Limits, SpeedRange
from simulator.importers.traces.queueing.overlap import Overlap
from simulator.importers.traces.queueing.slowdowns import Durations, fifo_waits, sharing_waits
from simulator.importers.traces.queueing.throughput import FIFO_SHARE, UNKNOWN, CpuTime, fit_cpu_time, keeps_up, marginal_time_ns
from simulator.importers.traces.retiming import Retiming

MAX_ERROR = 2.0
"""Without evidence, the CPU time is between half and twice the self time."""
MIN_ERROR, MIN_SPEED_UP = 1.2, 1.4
"""However well it was measured, CPU time varies from minute to minute. And it falls near saturation, through batching and warm caches."""
_MAX_UTILISATION, _MIN_CPU_SHARE = 0.9, 0.05


class Cores(NamedTuple):
    """each: the cores that the requests to one instance of `grouping` share."""

    each: int
    grouping: Grouping

    @property
    def total(self) -> int:
        """Those of all instances."""
        return self.each * self.grouping.running


class EntryService:
    """is_complete: the traces have all of its requests. per_traced_ns: the real rate of one traced request."""

    def __init__(self, name: str, holds: Holds, groupings: Groupings, is_complete: bool, per_traced_ns: float):
        self._name, self._holds, self._groupings = name, holds, groupings
        self._is_complete, self._per_traced_ns = is_complete, per_traced_ns
        self._requests = [hold for hold in holds.threads(name) if hold.visit.is_root]
        self.follow_ups = find_follow_ups(self._requests, holds.strays(name), groupings.process) if is_complete else FollowUps()
        self.is_single_core = all(origin.is_single_core for origin in groupings.process.of)
        self._is_event_loop = is_complete and self._has_serial_work()

    def _has_serial_work(self) -> bool:
        """Whether a process has several requests in progress, but never works on two at once."""
        processes = self._groupings.process
        work = Axis(self._holds.bursts(self._name), processes).overlap
        return hard_ceiling(work) == 1 and hard_ceiling(self._overlap(processes)) != 1

    def runs_to_completion(self, cores: Cores) -> bool:
        """Whether each core belongs to one event loop. A request then waits for all work before it, which gives a longer tail."""
        return self._is_event_loop and cores.each == 1 and cores.total == self._groupings.process.running

    def divide(self, total: int, instances: Grouping) -> Cores:
        """How the requests share so many cores."""
        if total >= self._groupings.process.running and self.is_single_core:
            return Cores(1, self._groupings.process)
        if total < instances.running:
            return Cores(total, self._groupings.whole)
        return Cores(total // instances.running, instances)

    def fits(self, cores: Cores) -> bool:
        """Whether most of its self time can be CPU time on these cores."""
        bursts = self._holds.bursts(self._name) if self._is_complete else []
        if not bursts or bounds.fewest_cores(bursts, cores.grouping) > cores.each:
            return False
        if self.runs_to_completion(cores):
            return True
        spans = Axis(bursts, cores.grouping).overlap
        return keeps_up(spans.starts, spans.ends, cores.each, 0.5) is not False or fifo_waits(spans, cores.each) is not None

    def find_fewer_cores(self, cores: Cores) -> int | None:
        """The cores that its requests demonstrably share, if they are fewer than these. Users often give those of the machine."""
        bursts, host = self._holds.bursts(self._name), self._groupings.host
        fewest = Cores(bounds.fewest_cores(bursts, host), host)
        if fewest.total >= cores.total:
            return None
        return fewest.total if self._fit(fewest).least >= self._unshared_ns(bursts, fewest) / MIN_ERROR else None

    def _unshared_ns(self, bursts: Sequence[Hold], cores: Cores) -> float:
        """The self time of a request, less what it would lose to others on these cores."""
        spans = Axis(bursts, cores.grouping).overlap
        return float((spans.ends - spans.starts - sharing_waits(spans, cores.each)).sum()) / len(self._requests)

    def remove_sharing(self, cores: Cores, retiming: Retiming) -> None:
        """Take the time that requests lose to each other out of their self time."""
        bursts = self._holds.bursts(self._name)
        waits = sharing_waits(Axis(bursts, cores.grouping).overlap, cores.each).tolist()
        for burst, wait_ns in zip(bursts, waits, strict=True):
            retiming.cut(burst.inside, wait_ns)

    def remove_resuming(self, cores: Cores, retiming: Retiming) -> None:
        """Take the wait for a core out of its calls to components without spans. A client span ends only once its thread runs again."""
        bursts, calls = self._holds.bursts(self._name), self._holds.untraced_calls(self._name)
        if not (calls and bursts):
            return
        axis = Axis([*self._requests, *bursts, *calls], cores.grouping)
        requests, work, waiting = (Overlap(axis.times(some, 0), axis.times(some, 1)) for some in (self._requests, bursts, calls))
        is_crowded = requests.level_at(waiting.starts) > cores.each
        excess_ns = Durations(waiting, kinds(calls)).excess_ns(is_crowded)
        blocked_ns = work.time_above(cores.each, waiting.ends) - work.time_above(cores.each, waiting.starts)
        share = min(1.0, excess_ns / max(1.0, float(blocked_ns.sum())))
        for call, time_ns in zip(calls, blocked_ns.tolist(), strict=True):
            retiming.cut(call.inside, share * time_ns)

    def shows_waiting(self, cores: Cores, limits: Limits) -> bool:
        """Whether its requests finish too fast for all of their self time to be CPU time on these cores."""
        return self._fit(cores).most < self._self_time_ns(limits)

    def set_cpu_time(self, limits: Limits, limit: Limit, has_other_queue: bool) -> None:
        """For a service with a known `limit` of cores. has_other_queue: a queue elsewhere slows its requests down too."""
        name, cores = self._name, self.divide(limit.total, limit.grouping or limits.instances[self._name])
        self_ns = self._self_time_ns(limits)
        own_ns = self_ns + limits.outside_ns.get(name, 0.0)
        fitted = UNKNOWN if has_other_queue else self._fit(cores)
        if fitted.most < self_ns:
            found = self._with_waiting(self_ns, fitted, cores)
            limits.outside_ns.pop(name, None)
            limits.cpu_shares |= {key: limits.cpu_shares.get(key, 1.0) * found.likely / self_ns for key in self._holds.keys(name)}
        else:
            is_slower = fitted.least > own_ns
            found = CpuTime(
                min(self_ns, max(fitted.least, self_ns / MAX_ERROR)) if self._may_compete(cores, limits) else self_ns,
                min(fitted.likely, MAX_ERROR * own_ns) if is_slower else own_ns,
                self._most_ns(own_ns, fitted, cores, limits, may_share=is_slower or not limit.is_given),
            )
            limits.outside_ns[name] = found.likely - self_ns
        slowest = min(1 / MIN_ERROR, found.likely / found.most) * limits.fewer_cores.get(name, cores.total) / cores.total
        limits.speeds[name] = SpeedRange(slowest, max(MIN_SPEED_UP, found.likely / found.least))

    def _with_waiting(self, self_ns: float, fitted: CpuTime, cores: Cores) -> CpuTime:
        """The CPU time if a part of the self time seems to need no core, unless the order of service explains that."""
        likely_ns, overlap = max(fitted.likely, _MIN_CPU_SHARE * self_ns), self._overlap(cores.grouping)
        if likely_ns >= FIFO_SHARE * self_ns:
            surely_ns = marginal_time_ns(overlap.starts, overlap.ends) if cores.each == 1 else inf
            likely_ns = min(self_ns, max(likely_ns, surely_ns))
        most_ns = min(self_ns, MAX_ERROR * fitted.most, self._saturating_ns(cores))
        return CpuTime(max(fitted.least, fitted.likely / MAX_ERROR, _MIN_CPU_SHARE * self_ns), likely_ns, max(most_ns, likely_ns))

    def bound_cpu_time(self, limits: Limits, given_cores: int | None) -> None:
        """For a service whose self time still includes any wait for a core. Its lowest speed applies with the fewest cores."""
        name, instances, bursts = self._name, limits.instances[self._name], self._holds.bursts(self._name)
        drawn_ns = self._self_time_ns(limits) + limits.outside_ns.get(name, 0.0)
        drawn_cores = given_cores or limits.min_total_cores.get(name) or limits.min_cores[name] * instances.running
        cores, own_ns = self.divide(drawn_cores, instances), drawn_ns
        if self._is_complete and not given_cores:
            host = self._groupings.host
            cores = Cores(bounds.fewest_cores(bursts, host), host)
            own_ns = self._unshared_ns(bursts, cores) + limits.outside_ns.get(name, 0.0)
        most_ns = self._most_ns(own_ns, self._fit(cores), cores, limits, may_share=not given_cores)
        slowest = drawn_ns / drawn_cores / (max(most_ns, MIN_ERROR * own_ns) / cores.total)
        limits.speeds[name] = SpeedRange(min(1 / MIN_ERROR, slowest), MIN_SPEED_UP)

    def _overlap(self, grouping: Grouping) -> Overlap:
        return Axis(self._requests, grouping).overlap

    def _fit(self, cores: Cores) -> CpuTime:
        """The fit assumes that requests share the cores. It would take the work of an event loop for waiting."""
        if not self._is_complete or self.runs_to_completion(cores):
            return UNKNOWN
        overlap = self._overlap(cores.grouping)
        return fit_cpu_time(overlap.starts, overlap.ends, cores.each)

    def _self_time_ns(self, limits: Limits) -> float:
        """The CPU time in the spans of a request."""
        work = self._holds.work(self._name)
        keys = {visit: key for key, visit in self._holds.visits[self._name]}
        total_ns = sum((piece.end_ns - piece.start_ns) * limits.cpu_shares.get(keys[piece.visit], 1.0) for piece in work)
        return total_ns / len(self._requests)

    def _may_compete(self, cores: Cores, limits: Limits) -> bool:
        """Whether more requests can be in progress than there are cores. Otherwise it does not matter which of their time needs one."""
        threads = limits.threads.get(self._name)
        return threads is None or threads.total > cores.total

    def _most_ns(self, own_ns: float, fitted: CpuTime, cores: Cores, limits: Limits, may_share: bool) -> float:
        """may_share: its databases and caches may run on its cores."""
        possible_ns = own_ns + min((MAX_ERROR - 1) * own_ns, self._most_outside_ns(limits))
        if may_share and self._may_compete(cores, limits):
            possible_ns += self._holds.time_in_datastores_ns(self._name) / len(self._requests)
        return max(own_ns, min(min(possible_ns, fitted.most) + self.follow_ups.unexplained_ns, self._saturating_ns(cores)))

    def _saturating_ns(self, cores: Cores) -> float:
        """With more CPU time, the cores would not have coped with the traced load."""
        return _MAX_UTILISATION * cores.total / (len(self._requests) * self._per_traced_ns)

    def _most_outside_ns(self, limits: Limits) -> float:
        """A worker that serves one request at a time is done with the last one when it starts the next. Short gaps show how soon."""
        overlap = self._overlap(self._groupings.process)
        if overlap.peak > 1 or len(self._requests) < 2 or not self._is_complete:
            return inf
        gaps = np.sort(overlap.starts)[1:] - np.sort(overlap.ends)[:-1]
        return max(0.0, MAX_ERROR * float(np.quantile(gaps, 0.01)) - limits.outside_ns.get(self._name, 0.0))
