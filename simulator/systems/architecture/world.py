"""Presents the instances and links of a run as the cluster that engine.faults and engine.nemesis expect, and forwards faults to the kernel.

Most public names here, such as `judge` and `action_row`, are given by those modules.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, fields
from types import SimpleNamespace
from typing import TYPE_CHECKING, NamedTuple, cast

from simulator.engine.telling import Operation, Telling, wiring
from simulator.systems.architecture.kernel.enums import Command, Phase
from simulator.systems.architecture.kernel.layout import nodes_of
from simulator.systems.architecture.run import Run

if TYPE_CHECKING:
    from simulator.engine.actor import Node
    from simulator.engine.cluster import Cluster

ABSENT = ("starting", "off")
"""The states of an instance that autoscaling or a deploy has yet to bring up, or has removed. They are not faults."""


@dataclass(slots=True)
class Disk:
    """A placeholder: architectures have no disk faults."""

    fsync_ns: int = 0


@dataclass(slots=True, eq=False)
class Instance:
    """An instance of a component. index: its row of the kernel's nodes. role: the component's name.

    state: "up", "paused" or "down", or one of ABSENT. is_registered: callers regard it as an instance of its component.
    slow_factor: of the action `slower`. It stays when the instance is replaced, like a slow machine. version_factor: of its deploy.
    cold_factor: of its warm-up. is_ready: it has no readiness probe, or passes it.
    error_share: of the action `errors`, which also stays.
    """

    index: int
    id: str
    role: str
    state: str
    is_registered: bool
    is_ready: bool = True
    slow_factor: float = 1.0
    version_factor: float = 1.0
    cold_factor: float = 1.0
    error_share: float = 0.0
    # The engine reads these, and no fault of an architecture changes them.
    handling_ns: int = 0
    skew_ns: int = 0
    drift_ppm: float = 0.0
    disk: Disk = field(default_factory=Disk)
    links: dict[str, "Wire"] = field(default_factory=dict)

    @property
    def is_running(self) -> bool:
        """Whether its process exists."""
        return self.state in ("up", "paused")

    @property
    def has_fault(self) -> bool:
        """Whether it is down, paused, out of rotation, or returns injected errors."""
        return self.state in ("down", "paused") or (self.state == "up" and (self.error_share > 0 or not self.is_ready))

    @property
    def engine_state(self) -> str:
        """`state`, under the name that the engine's faults use. They and the nemesis ignore an instance that is "removed"."""
        return "removed" if self.state in ABSENT else self.state

    @engine_state.setter
    def engine_state(self, state: str) -> None:
        self.state = state


class Network(NamedTuple):
    """The message loss and duplication that `mend` and `heal` restore."""

    loss: float
    duplicate: float


LOSSLESS = Network(0.0, 0.0)


class Wire:
    """One direction of the network between two instances. Changes take effect when `judge` is called."""

    __slots__ = ("_base_delay_ns", "_ends", "cut", "duplicate", "extra_ns", "loss", "network", "run")

    def __init__(self, run: Run, source: int, target: int) -> None:
        self.run = run
        self.network = LOSSLESS
        self._ends, self._base_delay_ns = (source, target), int(run.state.extra_delay[source, target])
        self.cut, self.extra_ns = False, 0
        self.loss = self.duplicate = 0.0

    @property
    def altered(self) -> bool:
        """Whether a fault delays or drops its messages, apart from a link failure."""
        return bool(self.extra_ns or self.loss)

    def judge(self) -> None:
        """Write its state to the kernel."""
        state = self.run.state
        state.cut[self._ends] = self.cut
        state.loss[self._ends] = self.loss
        state.extra_delay[self._ends] = self._base_delay_ns + self.extra_ns
        state.cells["network_altered"] = True


class World:
    """The part of engine.Cluster's interface that faults and the nemesis use, backed by the kernel."""

    unborn = 0

    def __init__(self, run: Run) -> None:
        self.run, self.facts, self.options = run, run.facts, run.config
        self.telling = Telling(run.trace if run.keep else None, (), {})
        exists = (run.state.nodes["phase"] != Phase.OFF.value).tolist()
        roles = enumerate(run.config.instance_roles.items())
        self.ordered = [Instance(index, id, role, "up" if exists[index] else "off", exists[index]) for index, (id, role) in roles]
        self.nodes = {node.id: node for node in self.ordered}
        self.cut: set[tuple[str, str]] = set()
        self.altered: dict[tuple[str, str], Wire] = {}
        self._wires: dict[tuple[str, str], Wire] = {}
        self.armed: dict[str, str] = {}  # always empty: architectures have no crash points
        self.came = None
        self.failed_zones: set[int] = set()  # no new instance starts in these

    @property
    def now_ns(self) -> int:
        """The simulation time."""
        return self.run.now_ns

    @property
    def event(self) -> int:
        """The sequence number of the current event."""
        return int(self.run.state.cells["event"][0])

    @property
    def next_event(self) -> int:
        """The next sequence number."""
        return int(self.run.state.cells["sequence"][0]) + 1

    @property
    def operations(self) -> list[Operation]:
        """Empty: there is no history that a consistency checker could use."""
        return []

    def of(self, role: str) -> list[Instance]:
        """The instances of the component with this name."""
        return [node for node in self.ordered if node.role == role]

    def instances(self, component_id: int) -> Iterator[Instance]:
        """The instances of the component with this index."""
        return iter(self.ordered[nodes_of(self.run.state, component_id)])

    def action_row(self) -> int:
        """Give the current action a sequence number, which makes it the cause of what follows."""
        cells = self.run.state.cells
        cells["event"] = cells["sequence"] = self.next_event
        return self.event

    def link(self, node: Instance, dst: str) -> Wire:
        """The wire from an instance to the one with id `dst`."""
        ends = (node.id, dst)
        if ends not in self._wires:
            self._wires[ends] = Wire(self.run, node.index, self.nodes[dst].index)
        return self._wires[ends]

    def crash(self, node: Instance) -> None:
        """Crash an instance, unless it is down."""
        if node.state != "down":
            node.state = "down"
            self.run.command(Command.CRASH, node.index)
            self.run.detect(node, False)
            if health := self.run.health.get(node.id):
                health.stop()

    def restart(self, node: Instance, wiped: bool = False) -> None:
        """Restart an instance. It keeps its durable data unless its disk is wiped."""
        node.state = "up"
        self.run.drop_volatile_state(node, wiped)
        self.run.command(Command.RECOVER, node.index)
        self.started(node)
        self.run.detect(node, True)
        self.report_health(node)
        if node.role in self.run.replica_sets:  # a deploy may have been waiting for it
            self.run.call_later(0, self.run.replica_sets[node.role].reconcile)

    def started(self, node: Instance) -> None:
        """Begin the slow start, the warm-up and the probes of an instance that has just been created or restarted."""
        self.run.state.nodes["joined_at"][node.index] = self.now_ns
        if health := self.run.health.get(node.id):
            health.start()
        if node.has_fault:
            self.update_degraded()

    def apply_slowdown(self, node: Instance) -> None:
        """Write an instance's speed to the kernel."""
        part = self.run.program.components[node.role]
        factor = node.slow_factor * node.version_factor * node.cold_factor
        self.run.command(Command.SLOW, node.index, factor / (part.speed if part.kind == "service" else 1.0))

    def resume(self, node: Instance) -> None:
        """Resume a paused instance."""
        node.state = "up"
        self.run.command(Command.RECOVER, node.index)

    def judge(self, node: Instance) -> None:
        """Apply a change that a fault has made to `node.state`."""
        if node.state == "paused":
            self.run.command(Command.PAUSE, node.index)

    @property
    def _as_cluster(self) -> "Cluster[object]":
        """The engine's trace writer is declared for clusters of actors, but reads only attributes that this class and Instance have."""
        return cast("Cluster[object]", self)

    def report_health(self, node: Instance) -> None:
        """Write an instance's state to the trace."""
        shown = SimpleNamespace(engine_state=node.state, **{own.name: getattr(node, own.name) for own in fields(node)})
        self.telling.health(self._as_cluster, cast("Node[object]", shown))

    def report_note(self, node: Instance, template: str, **values: float) -> None:
        """Write a sentence about an instance to the trace. {node} stands for its id."""
        self.telling.note(self._as_cluster, cast("Node[object]", node), template, {"node": node.id, **values})

    def report_network(self) -> None:
        """Write the failed and the altered links to the trace."""
        self.telling.network(self._as_cluster)

    def report_action(self, row: dict[str, object]) -> None:
        """Write an action to the trace."""
        self.telling.action(self._as_cluster, row)

    def network_faults(self) -> Mapping[str, object]:
        """The failed and the altered links, as JSON."""
        return wiring(self._as_cluster)

    def is_degraded(self) -> bool:
        """Whether any instance or link has a fault."""
        has_faulty_link = bool(self.cut) or any(wire.altered for wire in self.altered.values())
        return has_faulty_link or any(node.has_fault for node in self.ordered)

    def update_degraded(self) -> None:
        """Tell the kernel that a fault has just begun or ended."""
        self.run.cells.degraded, self.run.cells.last_action = self.is_degraded(), self.now_ns
