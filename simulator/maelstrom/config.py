"""The options of a Maelstrom test. None of them names a program."""

import re
from typing import Literal, get_args

from pydantic import Field, field_validator

from simulator.engine.clock import MS, S, ns_from_ms
from simulator.engine.network import NO_DELAY, Network, constant, shifted_exponential, uniform
from simulator.engine.setup import Setup
from simulator.engine.words import N_
from simulator.maelstrom.workloads.consistency_models import isolation_levels
from simulator.parts.options import Option, quantity

WorkloadName = Literal[
    "echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter", "lin-kv", "kafka", "txn-list-append", "txn-rw-register"
]
Topology = Literal["grid", "line", "total", "tree", "tree2", "tree3", "tree4"]
Distribution = Literal["constant", "uniform", "exponential"]
Fault = Literal["partition", "kill", "pause", "loss", "duplication", "delay"]

WORKLOADS: tuple[WorkloadName, ...] = get_args(WorkloadName)
FAULTS: tuple[Fault, ...] = get_args(Fault)
SERVICES = ("lin-kv", "seq-kv", "lww-kv", "lin-tso")
SERVER, CLIENT, SERVICE = "server", "client", "service"
HOST = "distviz"
"""The address of timers in the deterministic extension."""

MAX_NODES, MAX_CLIENTS, MAX_TIME_LIMIT_S = 100, 400, 3600
TIMEOUT_NS = 5 * S
NODE_NAME = re.compile(r"[abd-zA-Z0-9]\w{0,19}", re.ASCII)
MAELSTROM = "Maelstrom 0.2.4"


class MaelstromNetwork(Option, title=N_("Network")):
    """Latency applies between nodes and services. Clients have none."""

    latency_ms: float = quantity(0.0, N_("Mean latency"), "ms", ge=0, le=60_000, source=MAELSTROM)
    distribution: Distribution = quantity("constant", N_("Latency distribution"), source=MAELSTROM)
    jitter_ms: float = quantity(
        0.0,
        N_("Jitter"),
        "ms",
        ge=0,
        le=1000,
        about=N_("The maximum random delay of every message. In virtual time it stands for processing time, so that requests overlap."),
    )

    def law(self) -> Network:
        """The network as the engine takes it."""
        mean_ns, jitter_ns = ns_from_ms(self.latency_ms), ns_from_ms(self.jitter_ms)
        delay = {"constant": constant(mean_ns), "uniform": uniform(0, 2 * mean_ns), "exponential": shifted_exponential(0, mean_ns)}[
            self.distribution if mean_ns else "constant"
        ]
        if jitter_ns:
            jitter = uniform(jitter_ns // 20, jitter_ns)
            in_order = self.distribution == "constant" or not mean_ns
            near, far = Network(jitter, fifo=True), Network(lambda draw: delay(draw) + jitter(draw), fifo=in_order)
        else:
            near, far = Network(NO_DELAY), Network(delay)
        return Network(near.delay, fifo=near.fifo, between=dict.fromkeys([(SERVER, SERVER), (SERVER, SERVICE), (SERVICE, SERVER)], far))


class MaelstromNemesis(Option, title=N_("Nemesis")):
    """Each kind of fault starts and stops independently of the others."""

    faults: tuple[Fault, ...] = quantity((), N_("Faults"), max_length=len(FAULTS), source=MAELSTROM)
    rate_per_s: float = quantity(
        0.1,
        N_("Faults per second"),
        "1/s",
        ge=0,
        le=100,
        source=MAELSTROM,
        about=N_("How often each kind of fault starts or stops, on average."),
    )
    strategy: Literal["uniform"] = quantity("uniform", N_("Strategy"))


class Targets(Option, title=N_("Targets")):
    """Limits that a valid run must stay below."""

    msgs_per_op: float | None = quantity(None, N_("Messages per operation"), gt=0, le=1e9)
    median_latency_ms: float | None = quantity(None, N_("Median stable latency"), "ms", gt=0, le=1e9)
    max_latency_ms: float | None = quantity(None, N_("Maximum stable latency"), "ms", gt=0, le=1e9)


class Config(Option):
    """A test. With `recording`, it replays the output of the programs that ran it."""

    workload: WorkloadName = quantity("lin-kv", N_("Workload"), source=MAELSTROM)
    nodes: tuple[str, ...] = quantity(("n1", "n2", "n3", "n4", "n5"), N_("Nodes"), min_length=1, max_length=MAX_NODES, source=MAELSTROM)
    concurrency: int | None = quantity(None, N_("Clients"), ge=1, le=MAX_CLIENTS, source=MAELSTROM)
    rate_per_s: float = quantity(5.0, N_("Request rate"), "1/s", ge=0, le=100_000, source=MAELSTROM)
    time_limit_s: float = quantity(60.0, N_("Time limit"), "s", gt=0, le=MAX_TIME_LIMIT_S, source=MAELSTROM)
    recovery_s: float = quantity(10.0, N_("Recovery time"), "s", ge=0, le=600, source=MAELSTROM)
    init_timeout_s: float = quantity(10.0, N_("Timeout of init"), "s", gt=0, le=600, source=MAELSTROM)
    topology: Topology = quantity("grid", N_("Topology"), source=MAELSTROM)
    availability: float | None = quantity(None, N_("Required availability"), ge=0, le=1, source=MAELSTROM)
    consistency_models: tuple[str, ...] = quantity(
        ("strict-serializable",), N_("Consistency models"), min_length=1, max_length=20, source=MAELSTROM
    )
    key_count: int | None = quantity(None, N_("Keys in use"), ge=1, le=1000, source=MAELSTROM)
    max_txn_length: int = quantity(4, N_("Maximum transaction length"), ge=1, le=100, source=MAELSTROM)
    max_writes_per_key: int = quantity(16, N_("Maximum writes per key"), ge=1, le=1_000_000, source=MAELSTROM)
    network: MaelstromNetwork = Field(default=MaelstromNetwork(), title=N_("Network"))
    nemesis: MaelstromNemesis = Field(default=MaelstromNemesis(), title=N_("Nemesis"))
    targets: Targets = Field(default=Targets(), title=N_("Targets"))
    deterministic: bool = quantity(False, N_("Deterministic"), about=N_("The program takes its timers and randomness from the simulator."))
    client_timeout_s: float | None = quantity(None, N_("Client timeout"), "s", only_set=True, gt=0, le=600)
    warm_up_s: float = quantity(0.0, N_("Warm-up"), "s", only_set=True, ge=0, le=600)
    initial_keys: bool = quantity(
        False, N_("Initial keys"), only_set=True, about=N_("Each kafka client is assigned keys before its first poll.")
    )
    adaptive: bool = quantity(
        False,
        N_("Adaptive requests"),
        only_set=True,
        about=N_("In lin-kv, written values are unique and a cas expects a recent one. In kafka, consumers follow the keys being written."),
    )
    recording: str | None = quantity(None, N_("Recording"), only_set=True, pattern=r"^[0-9a-f]{16}$")

    @field_validator("nodes")
    @classmethod
    def _names_are_usable(cls, nodes: tuple[str, ...]) -> tuple[str, ...]:
        if len(set(nodes)) < len(nodes) or HOST in nodes or not all(map(NODE_NAME.fullmatch, nodes)):
            raise ValueError(N_("Node names must be distinct, have up to 20 letters or digits, and not begin with c, which marks clients."))
        return nodes

    @field_validator("consistency_models")
    @classmethod
    def _models_can_be_checked(cls, names: tuple[str, ...]) -> tuple[str, ...]:
        return isolation_levels(names)

    @property
    def clients(self) -> int:
        """The number of clients. By default each node has one, and two in lin-kv, where half of them only read."""
        return self.concurrency or len(self.nodes) * (2 if self.workload == "lin-kv" else 1)

    @property
    def timeout_ns(self) -> int:
        """How long a client waits for a reply."""
        if self.client_timeout_s:
            return round(self.client_timeout_s * S)
        return max(S, round(10 * self.network.latency_ms * MS)) if self.workload == "lin-kv" else TIMEOUT_NS

    def setup(self) -> Setup:
        """All nodes start at once, with exact clocks."""
        return Setup()
