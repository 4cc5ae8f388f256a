"""An architecture that runs: the Simulation contract over its kernel."""

from collections.abc import Callable, Mapping
from heapq import heappop, heappush
from typing import Any

from simulator.engine import compiled
from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS, NEVER, S
from simulator.engine.faults import perform
from simulator.engine.nemesis import Nemesis
from simulator.engine.standstill import StandstillDetector
from simulator.engine.system import System
from simulator.engine.trace import Trace
from simulator.judges.objective import Objective
from simulator.parts.load import laws
from simulator.systems.architecture import promises, span
from simulator.systems.architecture.evidence import Evidence
from simulator.systems.architecture.judgement import take_account
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.interpretation import interpreted
from simulator.systems.architecture.kernel.layout import BEGIN, NOTHING
from simulator.systems.architecture.link_use import optional_components
from simulator.systems.architecture.program import Program
from simulator.systems.architecture.recorded import recorded
from simulator.systems.architecture.recording import Recording
from simulator.systems.architecture.state import choosing_among, new_state, with_more_events, with_more_tasks
from simulator.systems.architecture.summary import summary
from simulator.systems.architecture.usage import billed
from simulator.systems.architecture.waiting import Waiting, waiting
from simulator.systems.architecture.world import Instance, World

if compiled.POSSIBLE:
    from simulator.systems.architecture.kernel.compilation import compiled_run

INTERPRETED_AT_MOST = 1_000_000
"""Events that plain Python has done before the machine code for them is there, about: who asks for more is told to wait."""
SAMPLES_A_LOOK = 4
"""The verdicts need far fewer samples than a viewer, and in a hunt, which has none, finding who waits is most of the work."""


class Architecture:
    """One execution. `keep` False: no single call is kept, only promises and numbers are."""

    def __init__(self, facts: System, config: Any, seed: int, cut: Any, inputs: Mapping[str, Any], header: dict[str, Any],
                 keep: bool = True) -> None:
        self.facts, self.config, self.cut, self.keep = facts, config, cut, keep
        self.trace, self.warm_ns, self.now_ns = Trace(header), int(header.get("warm_up_ns", 0)), 0
        self.program = Program(config, seed)
        self.optional = optional_components(self.program)
        self.state = new_state(self.program, seed, self.warm_ns, keep, recorded(config, inputs))
        self._standstill = StandstillDetector(int(self.state.clients["closed"].sum()))
        self.interpreted = True
        self._look_for_machine_code()
        if self.interpreted:
            if compiled.POSSIBLE and facts.estimate(config, cut.duration_ns, inputs) > INTERPRETED_AT_MOST:
                raise compiled.NotCompiled
            self.state, self._run = interpreted(self.state, self.program.strategies)
        self.cluster = World(self)
        self._specs = {spec.kind: spec for spec in facts.actions}
        self.nemesis = Nemesis(config.nemesis, seed, cut.duration_ns, [kind for kind in self._specs if kind not in facts.refuses])
        self.recording = Recording(self, cut)
        self._agenda: list[tuple[int, int, Callable[..., None], tuple[Any, ...]]] = []
        self._expected = 0
        self._waiting: tuple[int, Waiting] | None = None
        self.objective: Objective | None = None
        self.evidence = Evidence(self.state)
        self.deed(BEGIN, 0)
        if self.warm_ns:
            self.expect(self.warm_ns - 1, self._end_warm_up)

    def _end_warm_up(self) -> None:
        self.evidence.billed_in_warm_up = billed(self.state)

    def _look_for_machine_code(self) -> None:
        """Change over from plain Python as soon as the kernel is compiled."""
        if self.interpreted and compiled.POSSIBLE:
            state = at.State(*self.state)
            if run := compiled_run(state, self.program.strategies):
                self.state, self._run, self.interpreted = state, run, False

    @property
    def cells(self) -> Any:
        """The kernel's single numbers."""
        return self.state.cells[0]

    @property
    def events(self) -> int:
        """Events run so far."""
        return int(self.cells["events"])

    def advance(self, until_ns: int) -> None:
        """Run every event with time <= until_ns. At equal times: events, what was expected, the sample, the nemesis."""
        assert until_ns >= self.now_ns, "time runs forward"
        while True:
            stop = min(until_ns, self._agenda[0][0] if self._agenda else NEVER, self.recording.next_ns, self.nemesis.next_ns)
            self._to(stop)
            while self._agenda and self._agenda[0][0] == stop:
                _at, _order, effect, values = heappop(self._agenda)
                effect(*values)
            if self.recording.next_ns == stop:
                self.recording.sample(self._who_waits)
                if stop % (SAMPLES_A_LOOK * self.cut.sample_ns) == 0 or stop == self.cut.duration_ns:
                    self.evidence.look(stop, self.state, self._who_waits())
                if stop % self.cut.window_ns == 0 or stop == self.cut.duration_ns:
                    take_account(self)
            while self.nemesis.next_ns == stop:
                self._strike()
            if stop == until_ns:
                return

    def _who_waits(self) -> Waiting:
        """Only an event or an action changes it, and many samples follow neither."""
        if self._waiting is None or self._waiting[0] != self.events:
            self._waiting = self.events, waiting(self.state)
        return self._waiting[1]

    def _to(self, until_ns: int, deed: int = NOTHING, of: int = 0, factor: float = 1.0) -> None:
        """Let the kernel run, with more room whenever it asks for it."""
        while True:
            said = self._run(self.state, until_ns, deed, of, factor)
            deed = NOTHING
            if said == at.NO_TASKS:
                self.state = with_more_tasks(self.state)
            elif said == at.NO_EVENTS:
                self.state = with_more_events(self.state)
            elif said == at.NO_ROWS:
                requests = self.state.clients["sent"][self.state.clients["closed"] > 0].sum()
                self._standstill.check(int(self.cells["now"]), int(requests), int(self.state.links["retries"].sum()))
                self.recording.drain()
            else:
                break
        self.now_ns = until_ns
        if self.cells["troubles"]:
            promises.tell(self)

    def deed(self, deed: int, of: int, factor: float = 1.0) -> None:
        """Have the kernel do something, now. It has not stopped without room for one more step."""
        self._waiting = None
        self._to(self.now_ns, deed, of, factor)

    def expect(self, after_ns: int, effect: Callable[..., None], *values: Any) -> None:
        """`effect(*values)` will happen after so long."""
        self._expected += 1
        heappush(self._agenda, (self.now_ns + after_ns, self._expected, effect, values))

    # What is done to it

    def apply(self, action: Action) -> None:
        """Do `action` at now_ns. ActionRefused where its target or a param is wrong or it would change nothing."""
        assert action.at_ns == self.now_ns, "an Action happens now"
        self._do(action)

    def _do(self, action: Action, by: str = "") -> None:
        self._waiting = None
        perform(self.cluster, self._specs[action.kind], action, by=by)
        self.cells["ailing"], self.cells["healthy"] = self.cluster.ailing(), self.now_ns

    def _strike(self) -> None:
        action = self.nemesis.strike(self.cluster)
        if action is None:
            return
        try:
            self._do(action, "nemesis")
        except ActionRefused as refused:
            self.cluster.telling.action(self.cluster, action.document() | {
                "refused": True, "said": str(refused), "values": refused.values, "by": "nemesis"})

    def notice(self, node: Instance, up: bool) -> None:
        """After the detection time the others know that an instance is gone, or back; a store that has lost its leader finds another
        one."""
        self.expect(laws.whole(self.config.detection_ms * MS), self._know, int(self.state.nodes["part"][node.index]))
        part = int(self.state.nodes["part"][node.index])
        if self.config.parts[part].kind == "store" and not up and self.state.parts["leader"][part] == node.index:
            self.state.parts["leader"][part] = -1
            self.expect(laws.whole(self.config.parts[part].failover_s * S), self._elect, part)
        elif up and self.state.parts["leader"][part] < 0 and self.config.parts[part].kind == "store":
            self.expect(laws.whole(self.config.detection_ms * MS), self._elect, part)

    def _know(self, part: int) -> None:
        there = [node.index for node in self.cluster.instances(part) if node.state not in ("down", "removed")]
        self.state = choosing_among(self.state, self.program, part, there)

    def _elect(self, part: int) -> None:
        """Another instance leads: the one that has most; what it lacks of what was acknowledged is lost."""
        if self.state.parts["leader"][part] >= 0:
            return
        there = [node.index for node in self.cluster.instances(part) if node.state == "up"]
        if there:
            self.state.parts["leader"][part] = max(there, key=lambda node: (int(self.state.versions[node].max()), -node))
            self._know(part)

    def forget(self, node: Instance, wiped: bool) -> None:
        """What an instance has no longer after a restart: a cache is empty, a store without its disk as well."""
        shelf = int(self.state.nodes["shelf"][node.index])
        if shelf >= 0:
            self.flush(shelf)
        if wiped and self.config.parts[int(self.state.nodes["part"][node.index])].kind == "store":
            self.state.versions[node.index] = 0

    def flush(self, shelf: int) -> None:
        """A cache is empty; who fetches goes on."""
        self.state.entries["expires"][shelf] = -1
        row = self.state.shelves[shelf]
        row["newest"], row["oldest"], row["held"] = -1, -1, 0

    def actions(self) -> list[tuple[str, str, str]]:
        """(kind, target, reason) of all that can be asked of instances and of the whole system now; reason "" where it would do
        something."""
        found = []
        for spec in self.facts.actions:
            reason = self.facts.refuses.get(spec.kind, "")
            if spec.role == "":
                found.append((spec.kind, "", reason))
            for node in self.cluster.ordered:
                if spec.suits(node.role):
                    found.append((spec.kind, node.id, reason or spec.refused(node.id, node.state)))
        return found

    # What it tells

    def keyframe(self) -> dict[str, Any]:
        """The visible state, complete, as JSON."""
        return self.recording.keyframe()

    def tables(self, wanted: bool = True) -> dict[str, Any]:
        """What happened since the last call, by table and column; "meta" says how many messages were kept."""
        self._look_for_machine_code()
        if not self.keep:
            return {}
        return self.recording.tables(self.trace.take(), wanted)

    def columns(self, table: str, rows: Any) -> dict[str, list[Any]]:
        """Rows of `calls`, as the Trace hashes them, as columns of JSON values."""
        assert table == "calls"
        return self.recording.columns(rows)

    def unfinished(self, table: str) -> Any:
        """The calls that are not over."""
        assert table == "calls"
        return self.recording.live()

    def summary(self) -> dict[str, Any]:
        """The run's numbers so far, as JSON."""
        self.recording.drain()
        return summary(self)

    def standing(self) -> tuple[int, int]:
        """(requests that wait for their answer, requests that have failed so far)."""
        return int(self.cells["in_system"]), int(self.state.outcomes[:, at.OK + 1:].sum())

    def mark(self) -> span.Mark:
        """How things stand, for `since`."""
        return span.mark(self)

    def since(self, before: span.Mark) -> dict[str, Any]:
        """The numbers of what has happened since then, named as in the summary."""
        return span.since(self, before)
