"""Decides which limits explain the waiting in traces, and takes that waiting out.

Several limits can leave the same marks: a pool in the only caller looks like the threads of its callee. So each candidate is tested, the
one that explains most waiting is accepted, and the others are tested again on what is left. Queues in front of spans come first, because
their waiting would otherwise look like a slowdown of the span that contains it.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Iterator, Sequence
from functools import partial
from typing import Literal, NamedTuple

import numpy as np

from simulator.engine.clock import S
from simulator.importers.traces.arrays import Times
from simulator.importers.traces.components import is_service
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.queueing import bounds, ceilings, slowdowns, transactions
from simulator.importers.traces.queueing.holds import MIN_HOLDS, Axis, Hold, Holds, Link, kinds
from simulator.importers.traces.queueing.instances import Grouping
from simulator.importers.traces.queueing.limits import Given, Limit, Limits
from simulator.importers.traces.queueing.machines import LATE_SPANS, Machines, group_processes
from simulator.importers.traces.queueing.transactions import Extent
from simulator.importers.traces.queueing.work import idle_kinds, serial_work
from simulator.importers.traces.retiming import Retiming
from simulator.importers.traces.sizing import queue_length
from simulator.importers.traces.traffic import Traffic

_MIN_BUSY_UNTRACED = 0.4
"""A client span also grows when its caller is busy. So shared cores of a component without spans count only at this utilisation."""
_SIMPLER = 1.2
"""The factor by which a candidate must explain more waiting than an earlier one to be preferred."""


class Candidate(NamedTuple):
    """A resource that may have a limit.

    subject: its service or link. waiters: the holds in whose gaps requests wait, if not its own.
    idle: the kinds of work that do not use it. via: a pool is seen in client spans, in runs of them, or in server spans.
    extent: of transactions that are more than a run of queries.
    """

    option: Literal["threads", "cores", "pools"]
    subject: str | Link
    holds: Sequence[Hold]
    grouping: Grouping | None
    waiters: Sequence[Hold] = ()
    idle: frozenset[Hashable] = frozenset()
    via: Literal["", "calls", "transactions", "callee"] = ""
    extent: Extent | None = None


class Finding(NamedTuple):
    """The limit of a candidate, the waiting for it in each of its waiters, and the time that a handover takes."""

    limit: Limit
    waits: Times
    is_inside: bool = False
    handover_ns: float = 0.0


def _is_worth_testing(candidate: Candidate) -> bool:
    """A link has many extents of transactions, and a ceiling is the cheapest part of the evidence."""
    if len(candidate.holds) < MIN_HOLDS:
        return False
    return not candidate.extent or bool(ceilings.hard_ceiling(Axis(candidate.holds, candidate.grouping).overlap))


class Inference:
    """The `limits` of a call graph, and the `retiming` that removes the waiting for them. Without `by_slowdown`, only ceilings count."""

    def __init__(self, graph: CallGraph, traffic: Traffic, given: Given, by_slowdown: bool = True):
        self._graph, self._given = graph, given
        self.limits, self.retiming = Limits(), Retiming(graph.visits)
        self._holds = Holds(graph, self.retiming)
        self._per_traced_ns = traffic.per_traced_request(graph) / S
        self._services = [name for name in self._holds.visits if name not in graph.uninstrumented]
        self._groupings = {name: group_processes(self._holds, name, given) for name in self._services}
        self._entry_services = {name for name in self._services if self._holds.is_entry(name)}
        self._accepted: dict[tuple[str, str | Link], Limit] = {}
        self._handovers: list[tuple[Candidate, Finding]] = []
        self._transactions: list[tuple[Link, float, Extent]] = []  # the arguments of hold_work
        self._queued_pools: set[Link] = set()  # those whose use the queueing shows
        self._queued: set[str | Link] = set()  # the subjects for which requests waited
        self._slowed: set[str] = set()  # the components inside whose spans a queue was found
        self._resumed: set[str | Link] = set()  # the services whose client spans were found to end with a wait for the core
        self._evidence: dict[int, tuple[Candidate, ceilings.Overlap, ceilings.Gaps]] = {}  # until the next change of times
        resources = list(self._pools_and_threads())
        self._runs = {found.subject: found for found in resources if self._may_be_kept(found)}
        candidates = [candidate for candidate in resources if _is_worth_testing(candidate)]
        queues = self._queues(candidates) if traffic.is_complete else []
        self.limits.traced_share = ceilings.traced_share([found for _candidate, found in queues])
        is_complete = traffic.is_complete and self.limits.traced_share == 1
        self.limits.proves_complete = is_complete and ceilings.proves_complete([found for _candidate, found in queues])
        pools = [candidate for candidate, _found in queues if candidate.via == "calls" or candidate.extent]
        machines = Machines(self._holds, self._groupings, given, is_complete, self._per_traced_ns)
        self._settled, self.limits.async_workers = machines.with_given_cores, machines.find_async_workers()
        self._given = given._replace(
            threads={name: count for name, count in given.threads.items() if name not in self.limits.async_workers}
        )
        self._take_given(candidates, is_complete)
        if is_complete:
            self._time_given_workers(candidates)
            self._accept_best([*candidates, *self._event_loops(pools)], self._ceiling)
        if is_complete and by_slowdown:
            waiting = {pool.subject[0] for pool in pools if pool[:2] not in self._accepted}
            inner = [candidate for candidate in self._inner_queues() if len(candidate.holds) >= MIN_HOLDS]
            self._accept_best([found for found in inner if found.subject not in waiting], self._slowdown)  # their self time has that wait
        machines.choose_instances(self.limits)
        machines.share_cores(self.limits, self.retiming, self._slowed, self._resumed, self._queued)
        bounds.bound_limits(self.limits, graph, self._holds, self._groupings, self._per_traced_ns)
        for candidate, finding in self._handovers:
            self._add_handover(candidate, finding)
        machines.estimate_cpu_times(self.limits, self._queued)
        for transaction in self._transactions:
            transactions.hold_work(self._holds, self.retiming, *transaction)
        self.limits.possible_transactions = [link for link in self._holds.calls if link in self._runs and link in self.limits.min_pools]
        spanning = {found.subject for found in resources if found.extent == Extent(across_calls=True)}
        self.limits.possibly_across_calls = [link for link in self._holds.calls if link in spanning - self._queued_pools]

    # Candidates

    def _distinct(self, service: str, *names: str) -> list[Grouping]:
        found: list[Grouping] = [getattr(self._groupings[service], name) for name in names]
        return [grouping for number, grouping in enumerate(found) if grouping.of not in [other.of for other in found[:number]]]

    def _pools_and_threads(self) -> Iterator[Candidate]:
        holds = self._holds
        for service in self._services:
            visits = holds.threads(service)
            yield from (Candidate("threads", service, visits, grouping) for grouping in self._distinct(service, "socket", "process"))
        for link in holds.calls:
            process, connections = self._groupings[link[0]].process, holds.connections(link)
            held = holds.held_connections(link) if self._graph.kinds[link[1]] == "store" else []
            if held and len(held) < 0.8 * len(connections):
                yield Candidate("pools", link, held, process, via="transactions")
            yield Candidate("pools", link, connections, process, via="calls")
            for extent, longer in transactions.extents(holds, link, held) if held else ():
                yield Candidate("pools", link, longer, process, via="transactions", extent=extent)
            if link[1] not in self._graph.uninstrumented:
                yield Candidate("pools", link, holds.served_connections(link), process, via="callee")

    def _event_loops(self, pools: Sequence[Candidate]) -> Iterator[Candidate]:
        """Work that ends with the wait for one of `pools` is left out: it ends when another call does, as it would on an event loop."""
        limited = [pool for pool in pools if pool.subject in self._given.pools or self._ceiling(pool)]
        waits = {hold.gap[0] for pool in limited for hold in pool.holds if hold.gap}
        for service in self._services:
            process = self._groupings[service].process
            serial, idle = serial_work([piece for piece in self._holds.work(service) if piece.inside[0] not in waits], process)
            if len(serial) >= MIN_HOLDS:
                if waiters := self._holds.resumptions(service):
                    yield Candidate("cores", service, serial, process, waiters, frozenset(idle))
                if service in self._entry_services:
                    yield Candidate("cores", service, serial, process, (), frozenset(idle))

    def _inner_queues(self) -> Iterator[Candidate]:
        holds = self._holds
        for name in holds.visits:
            work = holds.work(name)
            if name in self._services:
                for grouping in self._distinct(name, "process", "host") if name not in self._settled else ():
                    if name in self._entry_services:
                        yield Candidate("cores", name, holds.bursts(name), grouping)
                    idle = idle_kinds(work, grouping)
                    yield Candidate("cores", name, [piece for piece in work if piece.kind not in idle], grouping, (), frozenset(idle))
                yield Candidate("threads", name, holds.threads(name), self._groupings[name].process)
            elif self._graph.kinds[name] != "queue":
                yield Candidate("threads" if is_service(self._graph, name) else "cores", name, work, None)
        for link in holds.calls:
            if link[1] in self._graph.uninstrumented:
                yield Candidate("pools", link, holds.connections(link), self._groupings[link[0]].process, via="calls")

    # Evidence

    def _arrays(self, candidate: Candidate) -> tuple[ceilings.Overlap, ceilings.Gaps]:
        if id(candidate) not in self._evidence:
            axis = Axis(candidate.holds, candidate.grouping)
            self._evidence[id(candidate)] = candidate, axis.overlap, self._holds.gaps(candidate.waiters or candidate.holds, axis)
        return self._evidence[id(candidate)][1:]

    def _queues(self, candidates: Sequence[Candidate]) -> list[tuple[Candidate, ceilings.Handovers]]:
        """Where requests wait. A wrong view of a pool hides their predecessors, which must not look like sampling if another fits."""
        found = [(candidate, queue) for candidate in candidates if (queue := ceilings.waiting(*self._arrays(candidate)))]
        best = {candidate.subject: (candidate, queue) for candidate, queue in found if candidate.extent and queue.is_paired}
        calls = [(candidate, queue) for candidate, queue in found if candidate.via == "calls" and queue.is_clean]
        best |= {candidate.subject: (candidate, queue) for candidate, queue in calls if queue.grows(queue.at_top)}
        others = [pair for pair in found if not pair[0].extent and (pair[0].subject not in best or pair[0].via == "callee")]
        return [*best.values(), *others]

    def _ceiling(self, candidate: Candidate) -> Finding | None:
        found = ceilings.ceiling(*self._arrays(candidate))
        if not found or not (found.is_clean or self._is_finest(candidate)):
            return None
        if candidate.option == "cores" and (found.limit > 1 or self._has_one_thread(candidate)):
            return None
        limit = Limit(found.limit, candidate.grouping, is_outside=candidate.subject in self._entry_services)
        return Finding(limit, found.waits, False, found.handover_ns) if self._agrees_with_user(candidate, limit) else None

    def _is_finest(self, candidate: Candidate) -> bool:
        service = candidate.subject if isinstance(candidate.subject, str) else candidate.subject[0]
        return bool(candidate.grouping and candidate.grouping.of == self._groupings[service].process.of)

    def _has_one_thread(self, candidate: Candidate) -> bool:
        """Whether a process serves one request at a time anyway. Its work then never overlaps, whether or not it needs a core."""
        assert isinstance(candidate.subject, str)
        overlap = Axis(self._holds.threads(candidate.subject), candidate.grouping).overlap
        return bool(overlap.observed_above()[1] <= 0.15 * overlap.expected_above()[1])

    def _slowdown(self, candidate: Candidate) -> Finding | None:
        durations = slowdowns.Durations(Axis(candidate.holds, candidate.grouping).overlap, kinds(candidate.holds))
        tried = durations.limits()
        found = slowdowns.fifo(durations, tried)
        if not found and candidate.option == "cores" and self._graph.kinds[str(candidate.subject)] != "cache":
            busy = durations.spans.rate * durations.spans.mean_ns
            found = slowdowns.sharing(durations, [cores for cores in tried if candidate.grouping or busy >= _MIN_BUSY_UNTRACED * cores])
        if not found or not self._has_room(candidate, found.waits):
            return None
        callers = [self._groupings[link[0]].process.running for link in self._holds.calls if link[1] == candidate.subject]
        is_ambiguous = candidate.grouping is None and not found.is_shared and sum(callers) == 1
        limit = Limit(found.limit, candidate.grouping, is_shared=found.is_shared, is_ambiguous=is_ambiguous)
        return Finding(limit, found.waits, True) if self._agrees_with_user(candidate, limit) else None

    def _has_room(self, candidate: Candidate, waits: Times) -> bool:
        """Whether the waits fit in the start of their spans. Otherwise the queue is further on, and only makes these spans look limited."""
        room = np.array([sum(map(self.retiming.length, hold.inside)) for hold in candidate.holds], float)
        return bool(np.minimum(room, waits).sum() >= 0.8 * waits.sum())

    def _agrees_with_user(self, candidate: Candidate, limit: Limit) -> bool:
        return candidate.option != "cores" or self._given.cores.get(str(candidate.subject), limit.total) == limit.total

    # Decisions

    def _accept_best(self, candidates: Sequence[Candidate], test: Callable[[Candidate], Finding | None]) -> None:
        """Earlier candidates are the simpler explanations. Processor sharing comes last: no order of spans can refute it."""
        found = [(candidate, test(candidate)) for candidate in candidates if candidate[:2] not in self._accepted]
        for is_shared in (False, True):
            fitting = [(candidate, finding) for candidate, finding in found if finding and finding.limit.is_shared == is_shared]
            self._accept_in_order([(candidate, float(finding.waits.sum())) for candidate, finding in fitting], test)

    def _accept_in_order(self, pending: list[tuple[Candidate, float]], test: Callable[[Candidate], Finding | None]) -> None:
        """`pending` has the waiting that each candidate explains on its own."""
        while pending:
            most = max(waited for _candidate, waited in pending)
            candidate, waited = pending.pop(next(number for number, pair in enumerate(pending) if _SIMPLER * pair[1] >= most))
            finding = None if candidate[:2] in self._accepted else test(candidate)
            if finding and finding.waits.sum() >= waited / 3 and not (finding.is_inside and self._is_explained(candidate)):
                self._accept(candidate, finding)

    def _is_explained(self, candidate: Candidate) -> bool:
        """Whether a queue inside the same spans has been accepted."""
        return (candidate.subject if isinstance(candidate.subject, str) else candidate.subject[1]) in self._slowed

    def _accept(self, candidate: Candidate, finding: Finding) -> None:
        limits, retiming, subject = self.limits, self.retiming, candidate.subject
        self._accepted[candidate.option, subject] = finding.limit
        self._evidence.clear()
        self._queued |= {subject} if finding.waits.any() else set()
        self._resumed |= {subject} if candidate.waiters else set()
        for hold, wait_ns in zip(candidate.waiters or candidate.holds, finding.waits.tolist(), strict=True):
            if wait_ns >= 1:
                retiming.cut(hold.inside if finding.is_inside else hold.gap or (), wait_ns)
        self._handovers += [(candidate, finding)] * bool(finding.handover_ns and candidate.via not in ("callee", "transactions"))
        if finding.is_inside and not finding.limit.is_given:
            limits.has_slowdowns = True
            self._slowed.add(subject if isinstance(subject, str) else subject[1])
        if isinstance(subject, str):
            (limits.cores if candidate.option == "cores" else limits.threads)[subject] = finding.limit
            limits.cpu_shares |= self._cpu_shares(subject, candidate.idle) if candidate.idle else {}
            return
        limits.pools[subject] = finding.limit
        if not finding.limit.is_given or finding.handover_ns or finding.is_inside:
            self._queued_pools.add(subject)
        networks = [retiming.length(slot) for _key, slot in self._holds.calls[subject]] if candidate.via != "callee" else [0]
        limits.held_ns[subject] = finding.handover_ns * (candidate.via != "transactions") + float(np.median(networks))
        limits.held_across_calls += [subject] * bool(candidate.extent and candidate.extent.across_calls)
        self._transactions += [(subject, finding.handover_ns, candidate.extent or Extent())] * (candidate.via == "transactions")

    def _add_handover(self, candidate: Candidate, finding: Finding) -> None:
        """Move the time of a handover from the gap to the hold.

        Where threads share cores, it was measured with all of them at work. And whenever the cores were busy, it has slowed down other
        spans, which therefore include it already.
        """
        time_ns, cores = finding.handover_ns, self.limits.cores.get(str(candidate.subject))
        if candidate.option == "threads" and cores and cores.is_shared:
            had_a_core = Axis(self._holds.work(str(candidate.subject)), cores.grouping).overlap.others < cores.value
            time_ns *= min(1.0, cores.total / finding.limit.total) * float(had_a_core.mean())
        if finding.limit.is_outside:
            service, outside_ns = str(candidate.subject), self.limits.outside_ns
            outside_ns[service] = max(outside_ns.get(service, 0.0), time_ns)
            return
        for hold in candidate.holds:
            self.retiming.cut(hold.gap or (), time_ns)
            if candidate.option == "threads":
                self.retiming.extend(hold.visit, time_ns)
            elif candidate.option == "cores":
                self.retiming.cuts[hold.inside[0]] -= round(time_ns)

    def _cpu_shares(self, service: str, idle: frozenset[Hashable]) -> dict[EndpointKey, float]:
        keys = {visit: key for key, visit in self._holds.visits[service]}
        total, busy = Counter[EndpointKey](), Counter[EndpointKey]()
        for piece in self._holds.work(service):
            total[keys[piece.visit]] += piece.end_ns - piece.start_ns
            busy[keys[piece.visit]] += (piece.end_ns - piece.start_ns) * (piece.kind not in idle)
        return {key: busy[key] / time_ns for key, time_ns in total.items()}

    def _take_given(self, candidates: Sequence[Candidate], is_complete: bool) -> None:
        """Accept the user's threads and pools, and remove the waiting for them as far as the traces allow."""
        for option, counts in (("threads", self._given.threads), ("pools", self._given.pools)):
            for subject, count in counts.items():
                own = [candidate for candidate in candidates if candidate[:2] == (option, subject)] or [self._plain(subject)]
                if isinstance(subject, tuple) and self._guesses_transactions(subject, own if is_complete else [], count):
                    self.limits.guessed_transactions.append(subject)
                    own = [self._runs[subject]]
                else:
                    own = [found for found in own if self._is_usual(found) or (is_complete and self._shows(found, count))]
                findings = list(map(partial(self._with_limit, count, is_complete), own))
                fitting = [(candidate, finding) for candidate, finding in zip(own, findings, strict=True) if finding]
                if fitting:
                    most = max(finding.waits.sum() for _candidate, finding in fitting)
                    self._accept(*next(pair for pair in fitting if _SIMPLER * pair[1].waits.sum() >= most))
                else:
                    self.limits.contradicted[subject] = min(Axis(found.holds, found.grouping).overlap.peak for found in own)
                    self._accept(own[0], Finding(Limit(count, own[0].grouping, is_given=True), np.zeros(len(own[0].holds))))

    def _time_given_workers(self, candidates: Sequence[Candidate]) -> None:
        """The handovers of each worker process may show where those of all workers together do not."""
        for candidate in candidates:
            is_given = candidate.option == "threads" and candidate.subject in self._given.threads
            is_timed = any(other[:2] == candidate[:2] for other, _finding in self._handovers)
            if is_given and not is_timed and candidate.subject in self._entry_services and (finding := self._ceiling(candidate)):
                self._handovers.append((candidate, finding))

    def _is_usual(self, candidate: Candidate) -> bool:
        """Whether a given limit may be taken to mean this, even if no request queues for it."""
        if isinstance(candidate.subject, str):
            usual = self._usual(candidate.subject)
            return not (usual and candidate.grouping) or usual.of == candidate.grouping.of
        return candidate.via != "transactions"

    def _may_be_kept(self, candidate: Candidate) -> bool:
        """Whether it matters if these runs of queries are transactions. Without queueing, traces do not show that."""
        subject = candidate.subject
        if candidate.via != "transactions" or candidate.extent or isinstance(subject, str):
            return False
        return transactions.are_longer(candidate.holds, self._holds.connections(subject))

    def _guesses_transactions(self, link: Link, candidates: Sequence[Candidate], count: int) -> bool:
        """The worse case holds unless queueing shows how the pool is used, or the pool would have been too small."""
        runs = self._runs.get(link)
        if not runs or any(len(found.holds) >= MIN_HOLDS and self._shows(found, count) for found in candidates):
            return False
        return bounds.highest_overlap(runs.holds, runs.grouping, self._per_traced_ns) <= count

    def _shows(self, candidate: Candidate, count: int) -> bool:
        return bool((found := self._ceiling(candidate)) and found.limit.value == count)

    def _plain(self, subject: str | Link) -> Candidate:
        if isinstance(subject, str):
            return Candidate("threads", subject, self._holds.threads(subject), self._usual(subject))
        return Candidate("pools", subject, self._holds.connections(subject), self._groupings[subject[0]].process, via="calls")

    def _usual(self, service: str) -> Grouping | None:
        return self._groupings[service].usual if service in self._groupings else None

    def _with_limit(self, count: int, is_complete: bool, candidate: Candidate) -> Finding | None:
        """None if more than `count` are in progress, and not because they queue inside their spans."""
        overlap, gaps = self._arrays(candidate)
        is_entry = candidate.subject in self._entry_services
        limit = Limit(count, candidate.grouping, is_given=True)
        if (overlap.others >= count).mean() > LATE_SPANS:
            inner = slowdowns.fifo(slowdowns.Durations(overlap, kinds(candidate.holds)), [count]) if candidate.holds[0].inside else None
            return Finding(limit, inner.waits, True) if inner else None
        if not is_complete:
            return Finding(limit._replace(is_outside=is_entry), self._expected_waits(candidate, count, gaps))
        handovers = ceilings.handovers(overlap, gaps, count)
        found = (is_entry and handovers.without_callers(is_given=True)) or handovers.ceiling()
        return Finding(limit._replace(is_outside=is_entry), found.waits, False, found.handover_ns)

    def _expected_waits(self, candidate: Candidate, count: int, gaps: ceilings.Gaps) -> Times:
        """Sampled traces do not show who waited. The mean wait of an M/G/c queue is taken from the gaps that exceed the median."""
        times = np.array([hold.end_ns - hold.start_ns for hold in candidate.holds], float)
        busy = times.sum() * self._per_traced_ns / (candidate.grouping.running if candidate.grouping else 1)
        lengths = np.nan_to_num(gaps.lengths)
        excess = np.maximum(0.0, lengths - np.median(lengths))
        if not 0 < busy < count or not excess.any():
            return np.zeros(len(times))
        wanted = queue_length(count, busy, float(times.var() / times.mean() ** 2)) / busy * times.sum()
        waits: Times = excess * min(1.0, wanted / excess.sum())
        return waits
