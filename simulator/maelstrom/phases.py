"""The course of a test: setup, load with faults, recovery, final reads."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from simulator.engine.action import Action, ActionRefused
from simulator.engine.chance import Stream
from simulator.engine.clock import MS, S, ns_from_ms, ns_from_s, text_s
from simulator.engine.faults import perform
from simulator.engine.words import N_
from simulator.maelstrom import nemesis
from simulator.maelstrom.client import Client, ClientLog
from simulator.maelstrom.config import Config
from simulator.maelstrom.endpoints import ClientNode, ServerNode, ServiceNode
from simulator.maelstrom.faults import ACTIONS, CLOCK_FAULTS, repairs
from simulator.maelstrom.outputs import Problem, Programs
from simulator.maelstrom.post import Post
from simulator.maelstrom.server import Server
from simulator.maelstrom.service_node import ServiceBehaviour
from simulator.maelstrom.setup_client import SetupClient
from simulator.maelstrom.workloads import workload_class

STEP_NS = 100 * MS
"""The load starts, and the run ends, at a multiple of this."""
MAX_REQUESTS_PER_OPERATION = 2
FINAL_READ_NS = 10 * S
"""A final read may make many requests, and stays open if it has not ended by then."""
_SPECS = {spec.kind: spec for spec in ACTIONS}


def longest_ns(config: Config, start_ns: int | None = None) -> int:
    """When a test ends at the latest if its load starts at `start_ns`; by default, if the setup takes as long as it may."""
    if start_ns is None:
        start_ns = 2 * (ns_from_s(config.init_timeout_s) + 2 * ns_from_ms(config.network.jitter_ms)) + ns_from_s(config.warm_up_s) + STEP_NS
    waits_ns = MAX_REQUESTS_PER_OPERATION * config.timeout_ns
    if workload_class(config.workload).final_reads:
        waits_ns = max(waits_ns, ns_from_s(config.recovery_s)) + FINAL_READ_NS
    return next_step_ns(start_ns + ns_from_s(config.time_limit_s) + waits_ns)


def next_step_ns(at_ns: int) -> int:
    """The first multiple of STEP_NS after `at_ns`."""
    return (at_ns // STEP_NS + 1) * STEP_NS


class Phases:
    """Gives the nodes their behaviour and leads them through the test. `finished` is called once, at its end.

    start_ns, end_ns: of the load and of the whole test, once known. problem: what ended the test early.
    """

    def __init__(self, post: Post, programs: Programs, finished: Callable[[], None]) -> None:
        cluster = self._cluster = post.cluster
        self._post, self._programs, self._finished, self._config = post, programs, finished, cluster.options
        self.workload = workload_class(self._config.workload)(self._config, Stream(cluster.seed, "workload"))
        self.log = ClientLog()
        self.workload.faults = self.log.faults
        self.start_ns: int | None = None
        self.end_ns: int | None = None
        self.problem: Problem | None = None
        self.phase = "setup"
        self._random = Stream(cluster.seed, "arrivals")
        self._overdue = False
        self._faults: list[Action] = []
        first, *clients = nodes = self._cluster.of(ClientNode)
        setup = SetupClient(first, post, self.workload.setup_request(), self.fail, self._node_ready)
        self.servers = [Server(node, post, programs, self.fail, setup.initialise) for node in self._cluster.of(ServerNode)]
        self._clients = [Client(node, number, post, self.workload, self.log, self._client_idle) for number, node in enumerate(clients)]
        self._idle = [*self._clients]
        behaviours = [setup, *self._clients]
        for node, behaviour in zip([*self._cluster.of(ServerNode), *nodes], [*self.servers, *behaviours], strict=True):
            node.behaviour = behaviour
        for node in self._cluster.of(ServiceNode):
            node.behaviour = ServiceBehaviour(node, post)

    def apply(self, action: Action) -> None:
        """Inject a fault. It is refused outside the load, because the checkers assume a healthy cluster afterwards."""
        if self.phase != "load":
            if self.start_ns is None:
                raise ActionRefused("at_ns", N_("Faults can be injected once all nodes have answered init."))
            sentence = N_("Faults can be injected only while the clients send requests, from {start} to {end}.")
            raise ActionRefused("at_ns", sentence, start=text_s(self.start_ns), end=text_s(self._limit_ns()))
        if action.kind in CLOCK_FAULTS and not self._config.deterministic:
            raise ActionRefused("kind", N_("Only a deterministic program takes its clock from the simulator."))
        self._perform(action, "")

    def fail(self, problem: Problem) -> None:
        """End the test because of `problem`."""
        if self.end_ns is None:
            self.problem = problem
            self._finish()

    def _limit_ns(self) -> int:
        return (self.start_ns or 0) + ns_from_s(self._config.time_limit_s)

    def _perform(self, action: Action, by: str) -> None:
        perform(self._cluster, _SPECS[action.kind], action, by)
        self.log.faults.append(action)
        if any(repairs(self._cluster)) != len(self.log.periods) % 2:
            self.log.periods.append(self._cluster.now_ns)
        self.log.last_fault_ns = self._cluster.now_ns
        for server in self.servers:
            server.follow_engine()

    def _node_ready(self) -> None:
        if self.start_ns is None and all(server.is_ready for server in self.servers):
            self.start_ns = self.log.start_ns = next_step_ns(self._cluster.now_ns + ns_from_s(self._config.warm_up_s))
            self._post.at(self.start_ns, partial(self._during, "setup", self._begin_load))

    def _during(self, phase: str, run: Callable[[], None]) -> None:
        if self.phase == phase:
            run()

    def _begin_load(self) -> None:
        self.phase = "load"
        self._faults = nemesis.schedule(self._config, self._cluster.seed, self._cluster.now_ns)[::-1]
        self._plan_fault()
        self._post.at(self._limit_ns(), partial(self._during, "load", self._end_load))
        if self._config.rate_per_s:
            self._arrival()

    def _plan_fault(self) -> None:
        if self._faults:
            self._post.at(self._faults[-1].at_ns, partial(self._during, "load", self._strike))

    def _strike(self) -> None:
        with suppress(ActionRefused):  # another fault, or the user, was first
            self._perform(self._faults.pop(), "nemesis")
        self._plan_fault()

    def _arrival(self) -> None:
        """Invoke an operation. As in Jepsen, the gaps are uniformly distributed, and an operation waits for an idle client."""
        self._overdue = not self._idle
        if self._overdue:
            return
        next_ns = self._cluster.now_ns + 1 + int(self._random.uniform() * min(2 * S / self._config.rate_per_s, 1e18))
        self._post.at(next_ns, partial(self._during, "load", self._arrival))
        client = self._idle.pop(self._random.below(len(self._idle)))
        client.invoke(self.workload.call(client.number))

    def _client_idle(self, client: Client) -> None:
        self._idle.append(client)
        if self.phase != "load":
            self._after_operations()
        elif self._overdue:
            self._arrival()

    def _end_load(self) -> None:
        for action in repairs(self._cluster):
            self._perform(action, "nemesis")
        self.phase = "draining"
        self._after_operations()

    def _after_operations(self) -> None:
        if len(self._idle) < len(self._clients):
            return
        if self.phase == "draining" and self.workload.final_reads:
            self.phase = "recovery"
            at_ns = max(self._cluster.now_ns, self._limit_ns() + ns_from_s(self._config.recovery_s))
            self._post.at(at_ns, partial(self._during, "recovery", self._read_finally))
        elif self.phase in ("draining", "final reads"):
            self._finish()

    def _read_finally(self) -> None:
        self.phase, self._idle = "final reads", []
        self._post.at(self._cluster.now_ns + FINAL_READ_NS, partial(self._during, "final reads", self._finish))
        for client in self._clients:
            client.invoke(self.workload.final_call(client.number), final=True)

    def _finish(self) -> None:
        self.phase, self.end_ns = "finished", self._cluster.now_ns
        for server in self.servers:
            server.stopped = True
        for client in self._clients:
            client.abandon()
        self._programs.stop()
        self._finished()
