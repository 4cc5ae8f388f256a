"""A running architecture: implements engine.simulation.Simulation on top of the kernel."""

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from heapq import heappop, heappush
from itertools import count
from typing import SupportsInt, TypedDict

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS, NEVER, S
from simulator.engine.fault_search.guided_nemesis import nemesis_for
from simulator.engine.runtime.standstill import StandstillDetector
from simulator.engine.simulation import Plan
from simulator.engine.system import System
from simulator.engine.trace import Trace
from simulator.judges.objective import Objective
from simulator.parts.backends.definition import Backend
from simulator.parts.jit.tables import Ints
from simulator.parts.load import laws
from simulator.systems.architecture import invariants
from simulator.systems.architecture.actions import applies_to
from simulator.systems.architecture.bottlenecks.link_use import optional_components
from simulator.systems.architecture.bottlenecks.usage import billed, lifetime_ns
from simulator.systems.architecture.compiled_kernel import connect_kernel
from simulator.systems.architecture.component_targets import perform_on_target
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.control.health import track_health
from simulator.systems.architecture.control.replicas import ReplicaSet
from simulator.systems.architecture.kernel.enums import Command, Outcome, Status
from simulator.systems.architecture.kernel.records import Cells
from simulator.systems.architecture.results import span
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.results.evidence import SAMPLES_PER_OBSERVATION, Evidence
from simulator.systems.architecture.results.result_types import SpanSummary, Summary
from simulator.systems.architecture.results.summary import summary
from simulator.systems.architecture.results.timeline_probe import TimelineProbe
from simulator.systems.architecture.results.verdicts import take_account
from simulator.systems.architecture.tracing.segment_writer import SegmentWriter
from simulator.systems.architecture.tracing.skipping_writer import SkippingWriter
from simulator.systems.architecture.translation.growth import with_larger_heap, with_more_path_entries, with_more_tasks, with_more_timeouts
from simulator.systems.architecture.translation.program import Program
from simulator.systems.architecture.translation.recorded import recorded
from simulator.systems.architecture.translation.state import new_state, with_eligible
from simulator.systems.architecture.world import Instance, World


class Header(TypedDict, total=False):
    """The field of a trace's header that the simulation reads. The others only enter the digest."""

    warm_up_ns: SupportsInt


class Architecture:
    """One execution of a diagram. Without `keep`, no individual calls are traced: only violations and statistics are kept."""

    checks_stability = True

    def __init__(
        self, facts: System, config: Config, seed: int, cut: Plan, inputs: Mapping[str, object], header: Header, keep: bool = True
    ) -> None:
        self.facts, self.config = facts, config
        self.cut, self.keep = cut, keep
        self.trace = Trace(dict(header))
        self.warm_ns, self.now_ns = int(header.get("warm_up_ns", 0)), 0
        self.program = Program(config, seed)
        self.optional = optional_components(self.program)
        state = new_state(self.program, seed, self.warm_ns, keep, recorded(config, inputs))
        state.cells["collect_every"] = 0 if keep else cut.sample_ns  # without a trace, `advance` skips most samples
        expected_events = facts.admission.estimate(config, cut.duration_ns, inputs)
        self.backend, self.state, self._kernel = connect_kernel(state, self.program.strategies, expected_events)
        self._standstill = StandstillDetector(int(self.state.clients["closed_users"].sum()))
        self.interpreted = self.backend == Backend.PYTHON
        self.step_ns = cut.sample_ns if self.interpreted else cut.step_ns(expected_events)
        self.cluster: World = World(self)
        self._specs = {spec.kind: spec for spec in facts.actions}
        self.nemesis = nemesis_for(config.nemesis, seed, cut.duration_ns, list(self._specs))
        self.recording: SegmentWriter = SegmentWriter(self, cut)
        self.trace.settle = self.recording.drain
        self._callbacks: list[tuple[int, int, Callable[[], None]]] = []  # a heap of (time, order, callback)
        self._callback_order = count()
        self._cached_backlog: tuple[int, Backlog] | None = None  # with the number of events at which it was computed
        self.objective: Objective | None = None
        self.evidence = Evidence(self.state)
        self._has_verdicts = True
        self.command(Command.START, 0)
        services = [part for part in config.parts if part.kind == "service"]
        self.replica_sets = {
            part.name: ReplicaSet(self, part) for part in services if part.autoscaling or part.manual_scaling or part.rollout
        }
        self.health = track_health(self)
        if self.warm_ns:
            self.call_later(self.warm_ns - 1, self._end_warm_up)

    def _end_warm_up(self) -> None:
        self.evidence.billed_in_warm_up = billed(self.state)
        self.evidence.lifetime_in_warm_up = lifetime_ns(self.state)

    @property
    def cells(self) -> Cells:
        """The kernel's scalar variables."""
        return self.state.cells[0]

    @property
    def events(self) -> int:
        """The number of events processed so far."""
        return int(self.state.cells["events"][0])

    def advance(self, until_ns: int) -> None:
        """Process every event with time <= until_ns. At equal times the order is: kernel events, callbacks, the sample, the nemesis."""
        assert until_ns >= self.now_ns, "time runs forward"
        while True:
            stop = min(until_ns, self._callbacks[0][0] if self._callbacks else NEVER, self.recording.next_ns, self.nemesis.next_ns)
            self._run_kernel(stop)
            while self._callbacks and self._callbacks[0][0] == stop:
                _time, _order, callback = heappop(self._callbacks)
                callback()
            if self.recording.next_ns == stop:
                self.recording.sample(self._backlog)
                if self._has_verdicts and (stop % (SAMPLES_PER_OBSERVATION * self.cut.sample_ns) == 0 or stop == self.cut.duration_ns):
                    self.evidence.observe(stop, self.state, self._backlog())
                if self._has_verdicts and (stop % self.cut.window_ns == 0 or stop == self.cut.duration_ns):
                    take_account(self)
            while self.nemesis.next_ns == stop:
                self._inject_nemesis_fault()
            if stop == until_ns:
                return

    def _backlog(self) -> Backlog:
        """The backlog is cached: only an event or an action changes it, and many samples follow neither."""
        if self._cached_backlog is None or self._cached_backlog[0] != self.events:
            self._cached_backlog = self.events, current_backlog(self.state)
        return self._cached_backlog[1]

    def _run_kernel(self, until_ns: int, command: Command = Command.NONE, target: int = 0, factor: float = 1.0) -> None:
        """Run the kernel to until_ns, and empty its table of violations whenever it pauses."""
        self._run_with_room(until_ns, command, target, factor)
        while self.state.cells["violations"][0]:
            invariants.collect_violations(self)
            if self.state.cells["now"][0] < until_ns:
                self._run_with_room(until_ns, Command.NONE, target, factor)
        self.now_ns = until_ns

    def _run_with_room(self, until_ns: int, command: Command, target: int, factor: float) -> None:
        """Run the kernel, and make room whenever one of its arrays is full."""
        while (status := self._kernel(self.state, until_ns, command, target, factor)) != Status.FINISHED:
            command = Command.NONE
            if status == Status.TASKS_FULL:
                self.state = with_more_tasks(self.state)
            elif status == Status.HEAP_FULL:
                self.state = with_larger_heap(self.state)
            elif status == Status.TIMEOUTS_FULL:
                self.state = with_more_timeouts(self.state)
            elif status == Status.PATHS_FULL:
                self.state = with_more_path_entries(self.state)
            else:
                requests = self.state.clients["sent"][self.state.clients["closed_users"] > 0].sum()
                self._standstill.check(int(self.cells.now), int(requests), int(self.state.links["retries"].sum()))
                self.recording.drain()

    def command(self, command: Command, target: int, factor: float = 1.0) -> None:
        """Have the kernel execute a command now. It always has room for that: it only finishes with room for one more step."""
        self._cached_backlog = None
        self._run_kernel(self.now_ns, command, target, factor)

    def call_later(self, delay_ns: int, callback: Callable[[], None]) -> None:
        """Schedule a function. It runs after the kernel's events of the same time."""
        heappush(self._callbacks, (self.now_ns + delay_ns, next(self._callback_order), callback))

    # Actions and faults

    def apply(self, action: Action) -> None:
        """Perform an action at now_ns. Raises ActionRefused if its target or a parameter is invalid, or if it would change nothing."""
        assert action.at_ns == self.now_ns, "an Action happens now"
        self._perform(action)

    def _perform(self, action: Action, by: str = "") -> None:
        self._cached_backlog = None
        perform_on_target(self.cluster, self._specs[action.kind], action, by)
        self.cluster.update_degraded()

    def _inject_nemesis_fault(self) -> None:
        action = self.nemesis.strike(self.cluster)
        if action is None:
            return
        try:
            self._perform(action, "nemesis")
        except ActionRefused as refused:
            self.cluster.report_action(
                action.document() | {"refused": True, "said": str(refused), "values": refused.values, "by": "nemesis"}
            )

    def detect(self, node: Instance, up: bool) -> None:
        """Let callers detect a crash, a restart or a change of readiness after the detection time. A leaderless database elects one."""
        component_id, detection_ns = int(self.state.nodes["component"][node.index]), laws.whole(self.config.detection_ms * MS)
        self.call_later(detection_ns, partial(self._update_eligible, component_id))
        part = self.config.parts[component_id]
        if part.kind != "store":
            return
        database = self.state.components[component_id]
        if not up and database.leader == node.index:
            database.leader = -1
            self.call_later(laws.whole(part.failover_s * S), partial(self._elect_leader, component_id))
        elif up and database.leader < 0:
            self.call_later(detection_ns, partial(self._elect_leader, component_id))

    def _update_eligible(self, component_id: int) -> None:
        nodes = [node for node in self.cluster.instances(component_id) if node.is_registered and node.is_ready and node.state != "down"]
        self._set_eligible(component_id, {node.index for node in nodes})

    def _eligible(self, component_id: int) -> set[int]:
        component = self.state.components[component_id]
        return set((component.first_node + self.state.eligible[component_id, : component.eligible_count]).tolist())

    def _set_eligible(self, component_id: int, nodes: set[int]) -> None:
        self.state.nodes["joined_at"][sorted(nodes - self._eligible(component_id))] = self.now_ns
        self.state = with_eligible(self.state, self.program, component_id, sorted(nodes))

    def register(self, node: Instance, is_registered: bool) -> None:
        """Let callers learn that an instance has been added or is being removed. They learn nothing about crashes from this."""
        node.is_registered = is_registered
        component_id = int(self.state.nodes["component"][node.index])
        others = self._eligible(component_id) - {node.index}
        self._set_eligible(component_id, others | {node.index} if is_registered and node.is_ready else others)

    def _elect_leader(self, component_id: int) -> None:
        """The most up-to-date replica becomes the leader. Acknowledged writes that it lacks are lost."""
        database = self.state.components[component_id]
        if database.leader >= 0:
            return
        candidates = [node.index for node in self.cluster.instances(component_id) if node.state == "up"]
        if candidates:
            database.leader = max(candidates, key=lambda node: (int(self.state.versions[node].max()), -node))
            self._update_eligible(component_id)

    def drop_volatile_state(self, node: Instance, wiped: bool) -> None:
        """Discard the data that an instance loses in a restart: a cache's entries, and a database's if its disk is wiped."""
        cache_id = int(self.state.nodes["cache"][node.index])
        if cache_id >= 0:
            self.flush_cache(cache_id)
        if wiped and self.program.components[node.role].kind == "store":
            self.state.versions[node.index] = 0

    def flush_cache(self, cache_id: int) -> None:
        """Empty a cache instance. Fetches in progress continue."""
        self.state.cache_entries["expires"][cache_id] = -1
        cache = self.state.caches[cache_id]
        cache.newest = cache.oldest = -1
        cache.entry_count = 0

    def actions(self) -> list[tuple[str, str, str]]:
        """(kind, target, reason) of every action on an instance or on the whole system. The reason is empty if it would have an effect."""
        actions = []
        for spec in self.facts.actions:
            if spec.role == "":
                actions.append((spec.kind, "", ""))
            for node in self.cluster.ordered:
                if spec.suits(node.role) and applies_to(spec.kind, self.program.components[node.role]):
                    actions.append((spec.kind, node.id, spec.refused(node.id, node.state)))
        return actions

    # Output

    def keyframe(self) -> dict[str, object]:
        """The complete visible state, as JSON."""
        return self.recording.keyframe()

    def tables(self, wanted: bool = True) -> dict[str, object]:
        """The events since the last call, by table and column. "meta" says how many messages were kept."""
        if not self.keep:
            return {}
        return self.recording.tables(self.trace.take(), wanted)

    def batched_tables(self, may_hold: bool) -> Iterable[dict[str, object]]:
        """See engine.simulation.BatchedTables."""
        if not self.keep or self.interpreted:
            return [self.tables()]
        self.recording.end_window(self.trace.take(), wanted=True)
        return [] if may_hold and not self.recording.is_batch_full else self.recording.take_batch()

    def columns(self, table: str, rows: Ints) -> dict[str, list[int | str | None]]:
        """Convert rows of the call log, as the trace hashes them, to columns of JSON values."""
        assert table == "calls"
        return self.recording.columns(rows)

    def unfinished(self, table: str) -> Ints:
        """The unfinished calls, as rows of the call log."""
        assert table == "calls"
        return self.recording.open_calls()

    def check_only(self) -> None:
        """See Playing.check_only. The evidence for the verdicts costs more than the events."""
        self._has_verdicts = False

    def skip_to(self, from_ns: int) -> bool:
        """See Playing.segment. False while the kernel runs in plain Python, which is the slow part then."""
        self.check_only()
        self.recording = SkippingWriter(self, self.cut, from_ns)
        return not self.interpreted

    def checks(self) -> dict[str, object]:
        """See Playing.checks."""
        return {"events": self.events, "breaches": list(invariants.violations(self).values()), "reached": {}}

    def summary(self) -> Summary:
        """The results so far."""
        self.recording.drain()
        return summary(self)

    def probe(self) -> TimelineProbe | None:
        """A new probe for the run's timeline, unless samples are skipped."""
        return None if isinstance(self.recording, SkippingWriter) else TimelineProbe(self, self.cut)

    def open_and_failed(self) -> tuple[int, int]:
        """(requests that wait for a response, requests that have failed so far)."""
        return self.state.cells["in_system"].item(), sum(map(sum, self.state.outcomes[:, Outcome.OK + 1 :].tolist()))

    def mark(self) -> span.Mark:
        """A snapshot of the counters, for `since`."""
        return span.mark(self)

    def since(self, before: span.Mark) -> SpanSummary:
        """The results since a snapshot."""
        return span.since(self, before)
