"""Holds the operations of a diagram while they are emitted, and appends single ones. It knows no kind of step or component."""

from collections.abc import Callable, Iterable, Sequence

from simulator.engine.chance import key
from simulator.engine.clock import MS
from simulator.parts.load import laws
from simulator.parts.sums import plain_sum
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.enums import Opcode
from simulator.systems.architecture.kernel.records import Endpoint, Op
from simulator.systems.architecture.options.empirical import Empirical, Time, numbers
from simulator.systems.architecture.options.wiring import Wiring
from simulator.systems.architecture.translation.publications import publications


class Assembler:
    """The tables that become the kernel's program. The `emit` methods append to the current endpoint, and return the operation's pc."""

    def __init__(self, config: Config, seed: int) -> None:
        self.config, self.seed, self.threats = config, seed, config.threats
        self.wiring = Wiring(config.parts)
        self.components = self.wiring.components
        self.names = list(self.components)
        self.publications = publications(config.parts)
        self.ops: list[Op] = []
        self.demands: list[list[float]] = []  # the parameters of each operation's distribution
        self.samples: list[float] = []
        self.branches: list[int] = []
        self.links: dict[tuple[str, str], int] = {}  # by (source, target)
        self.effects: dict[str, int] = {}  # side effects by name
        self.endpoints: dict[tuple[str, str], Endpoint] = {}  # by (component, name), in the order of their indices
        self.current = "", ""  # (component, endpoint) that is being emitted
        self._endpoint_ids: dict[tuple[str, str], int] = {}
        self._stream = 0  # numbers the random streams of operations
        self._position = 0  # calls and forks of the current endpoint so far
        self._has_service_work = False

    @property
    def endpoint(self) -> Endpoint:
        """The record of the endpoint that is being emitted."""
        return self.endpoints[self.current]

    @property
    def next_pc(self) -> int:
        """The pc that the next operation will get."""
        return len(self.ops)

    def endpoint_id(self, component: str, name: str) -> int:
        """The index of an endpoint."""
        return self._endpoint_ids[component, name]

    def effect_id(self, name: str) -> int:
        """The index of a side effect, which is assigned on first use."""
        return self.effects.setdefault(name, len(self.effects))

    def declare_endpoint(self, component: str, name: str) -> None:
        """Give an endpoint the next index. All are declared before any is emitted, because a call holds the index of its callee."""
        self._endpoint_ids.setdefault((component, name), len(self._endpoint_ids))
        self.endpoints[component, name] = Endpoint(component=self.names.index(component))

    def begin_endpoint(self, component: str, name: str) -> None:
        """Let the following operations be those of this endpoint."""
        self.current, self._position = (component, name), 0
        self.endpoint.first_op = self.next_pc

    def resolve_endpoint(self, target: str, endpoint: str) -> str:
        """The endpoint that serves a call, which may name an internal one."""
        return endpoint if (target, endpoint) in self.endpoints else self.wiring.resolve(target, endpoint)

    def emit(self, op: Op) -> int:
        """Append an operation, and give it its random streams."""
        where = "/".join(self.current)
        op.key = op.key or key(self.seed, f"{where}/{self._stream}")
        op.salt = key(self.seed, f"draw/{where}/{op.code.value}/{self._position}")
        self._stream += 1
        self.ops.append(op)
        self.demands.append([0.0] * 4)
        return len(self.ops) - 1

    def emit_timed(self, op: Op, time: Time) -> int:
        """Append an operation whose duration is drawn from a distribution."""
        if time.law == "empirical":
            add_times(self, op, time)
            return self.emit(op)
        op.distribution, parameters = laws.service_law(time)
        pc = self.emit(op)
        self.demands[pc][: len(parameters)] = parameters
        return pc

    def emit_work(self, time: Time) -> int:
        """Append work on a core."""
        op = Op(code=Opcode.WORK)
        if self.components[self.current[0]].kind == "service" and not self._has_service_work:
            op.key, self._has_service_work = key(self.seed, "service"), True  # the same draws as in the load balancer system
        return self.emit_timed(op, time)

    def emit_direct_call(self, target: str, endpoint: str, op: Op) -> int:
        """Append `op` as a CALL of this endpoint, without attacks."""
        op.code, op.position = Opcode.CALL, self._position
        op.link = self.links.setdefault((self.current[0], target), len(self.links))
        op.endpoint = self.endpoint_id(target, self.resolve_endpoint(target, endpoint))
        pc = self.emit(op)
        self._position += 1
        return pc

    def emit_branches(self, emitters: Sequence[Callable[[], None]]) -> None:
        """Append a FORK, a JUMP over the branches, at which the task continues after they have joined, and then the branches."""
        if not emitters:
            return
        first = len(self.branches)
        self.emit(Op(code=Opcode.FORK, operand=first, count=len(emitters), position=self._position))
        self._position += 1
        self.branches += [0] * len(emitters)
        jump = self.emit(Op(code=Opcode.JUMP))
        for number, emit_branch in enumerate(emitters):
            self.branches[first + number] = self.next_pc
            emit_branch()
            self.emit(Op(code=Opcode.JOIN))
        self.ops[jump].target = self.next_pc


def add_times(program: Assembler, op: Op, time: Empirical) -> None:
    """Give a WORK or SLEEP its duration in ns for each sample."""
    times = numbers(time.samples)
    scale = time.mean_ms * MS * len(times) / plain_sum(times)
    add_samples(program, op, [sample * scale for sample in times], len(times))


def add_samples(program: Assembler, op: Op, values: Iterable[float], count: int) -> None:
    """Give an operation its table of values, and let its endpoint have at least `count` samples."""
    op.samples, op.sample_count = len(program.samples), count
    program.samples += values
    program.endpoint.sample_count = max(program.endpoint.sample_count, count)
