"""The probe of an architecture: the requests of its legitimate clients, and its queues and bottleneck at every sample."""

from bisect import bisect_left

import numpy as np
from numpy.typing import NDArray

from simulator.engine.metrics.actor_probe import outages
from simulator.engine.metrics.timeline import START, Backlog, Counts, IdleMembers, Queue, Timeline, from_counts
from simulator.engine.simulation import Plan
from simulator.judges.backlog import LONG_AT_COMPONENT, LONG_PER_CORE, backlogs
from simulator.judges.idle_members import find_idle_members
from simulator.judges.lateness import count_late
from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.bottlenecks.bottleneck import Bottleneck
from simulator.systems.architecture.kernel.enums import NodeState, Outcome, Phase
from simulator.systems.architecture.kernel.layout import nodes_of
from simulator.systems.architecture.results.backlog import open_requests
from simulator.systems.architecture.results.effects import EffectProbe
from simulator.systems.architecture.results.verdicts import Requests
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.state_copies import StateCopies
from simulator.systems.architecture.world import ABSENT

MAX_COMPONENTS = 4
MAX_COPIES = 200
_FAILURES = slice(Outcome.OK + 1, None)


class TimelineProbe:
    """A timeline.Probe. Failures of requests that were sent during the warm-up do not count."""

    def __init__(self, run: Run, cut: Plan) -> None:
        self._run, self._cut, self.step_ns = run, cut, cut.sample_ns
        self._times: list[int] = []
        self._copies = StateCopies(run.state, ("cells", "clients", "outcomes"))
        self._counts, self._effects = [START], EffectProbe(run)
        self._lengths: list[Ints] = []
        self._windows: list[tuple[int, Ints, NDArray[np.bool_]]] = []  # (end, calls that each instance has ended, whether it is in service)

    def read(self) -> None:
        """Copy the counters, and keep what the sample has just found."""
        state, recent = self._run.state, self._run.recording.recent
        self._times.append(self._run.now_ns)
        self._copies.add(state)
        self._lengths.append(recent.backlog.length)
        if self._run.now_ns % self._cut.window_ns == 0 or self._run.now_ns == self._cut.duration_ns:
            nodes = state.nodes
            in_service = (nodes["state"] == NodeState.UP.value) & (nodes["phase"] == Phase.READY.value)
            self._windows.append((self._run.now_ns, nodes["responses"] + nodes["refusals"], in_service))
            self._effects.read()
        if len(self._times) == MAX_COPIES:
            self._count_requests()

    def timeline(self) -> Timeline:
        """The timeline so far, with the components whose queues were longest."""
        self._count_requests()
        timeline = from_counts(self._counts, self._cut.window_ns)
        timeline["outages"] = outages(self._run.trace.health())
        bottlenecks = [finding.bottleneck for finding in self._run.recording.recent.findings(len(self._lengths))]
        saturated = timeline["saturated"] = {}
        for counts, bottleneck in zip(self._counts[1:], bottlenecks, strict=True):
            if bottleneck.saturated:
                saturated.setdefault(self._run.program.names[bottleneck.component], [counts.at_ns, 0])[1] = counts.at_ns
        rows = open_requests(self._run.state)
        timeline["late"] = count_late(Requests(self._run, rows), self._run.objective)
        if len(rows):
            timeline["oldest_pending_ns"] = int(self._run.state.tasks["sent"][rows].min())
        if steps := [step for replicas in self._run.replica_sets.values() for step in replicas.scale_downs]:
            timeline["scale_downs"] = steps
        self._effects.add_to(timeline)
        if self._lengths:
            lengths = np.array(self._lengths)
            components = [number for number, part in enumerate(self._run.config.parts) if part.kind != "clients"]
            queues = [self._queue(number, lengths, bottlenecks, timeline["t_ns"]) for number in components]
            queues.sort(key=lambda queue: -(max(queue["lengths"]) + queue["lengths"][-1]) / queue["long"] - len(queue["backlogs"]))
            timeline["queues"] = queues[:MAX_COMPONENTS]
        return timeline

    def _count_requests(self) -> None:
        """Evaluate the copies so far."""
        if not self._times:
            return
        state = self._run.state
        stacked, is_user = self._copies.take(state), state.clients["hostile"] == 0
        ok, pending = (stacked.clients[name][:, is_user].sum(axis=1).tolist() for name in ("succeeded", "outstanding"))
        failed = stacked.outcomes[:, is_user[state.request_types["client"]], _FAILURES].sum(axis=(1, 2)).tolist()
        self._counts += map(Counts, self._times, [self._counts[-1].at_ns, *self._times], ok, failed, pending)
        self._times = []

    def _queue(self, number: int, by_instance: Ints, bottlenecks: list[Bottleneck], windows_ns: list[int]) -> Queue:
        run, part, times = self._run, self._run.config.parts[number], [counts.at_ns for counts in self._counts[1:]]
        lengths = by_instance[:, nodes_of(run.state, number)].sum(axis=1).tolist()
        present = [node.index for node in run.cluster.instances(number) if node.state not in ABSENT]
        cores = 0 if part.kind in ("function", "queue") else int(run.state.nodes["cores"][present].sum())
        long = max(LONG_AT_COMPONENT, LONG_PER_CORE * cores)
        found = backlogs(times, lengths, long)
        for backlog in found:
            bottleneck = bottlenecks[bisect_left(times, backlog["peak_ns"])]
            if bottleneck.saturated and number in (bottleneck.component, bottleneck.queued_at):
                backlog["cause"] = [run.program.names[bottleneck.component], bottleneck.resource]
        at_windows = [lengths[bisect_left(times, at_ns)] for at_ns in windows_ns]
        queue = Queue(name=part.name, long=long, lengths=at_windows, backlogs=found, holds_messages=part.kind == "queue")
        if found and part.kind == "service" and (idle := self._find_idle(number, by_instance, times, found)):
            queue["idle"] = idle
        return queue

    def _find_idle(self, number: int, by_instance: Ints, samples_ns: list[int], found: list[Backlog]) -> IdleMembers | None:
        """An instance at which calls are stuck ends none, but is not idle."""
        if not self._windows:
            return None
        instances, (times, ended, in_service) = nodes_of(self._run.state, number), zip(*self._windows, strict=True)
        has_queued = by_instance[:, instances].astype(bool).cumsum(axis=0)[[bisect_left(samples_ns, at_ns) for at_ns in times]]
        return find_idle_members(times, np.array(ended)[:, instances] + has_queued, np.array(in_service)[:, instances], found)
