"""Translates a diagram for the kernel: each endpoint becomes a short program, and each pair of components with a call a link."""

from collections import Counter
from functools import cached_property

from simulator.engine.clock import MS, S
from simulator.parts.balancing.choice import Balancing
from simulator.parts.balancing.strategies import Strategy, named
from simulator.parts.load import laws
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.enums import Opcode, Recovery, RetryMode, Routing, ThreadUse
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import Clients, Drawn, QueuePart, ServicePart, StorePart
from simulator.systems.architecture.options.wiring import first_server
from simulator.systems.architecture.translation import attacks, caching, gateways, outbox, probes, sample_tables
from simulator.systems.architecture.translation.forwarding import emit_forward
from simulator.systems.architecture.translation.steps import StepAssembler

# The names of internal endpoints appear in traces and are part of the random seeds.
DELIVER = "(hands on)"
"""The endpoint with which a queue delivers a message that it has accepted."""
AUDIT = "(looks after)"
"""The endpoint with which a client checks the atomicity of a request's side effects."""
READ = "read"


class Program(StepAssembler):
    """The operations of all endpoints of a diagram."""

    def __init__(self, config: Config, seed: int) -> None:
        super().__init__(config, seed)
        for component in config.parts:
            for name in self._endpoints_of(component):
                self.declare_endpoint(component.name, name)
        for agreement in config.agreements:  # an AUDIT needs the side effects of a group to be adjacent
            for name in agreement.deeds:
                self.effect_id(name)
        for publication in self.publications:
            for role in (outbox.ROW, outbox.MESSAGE):
                self.effects[publication.endpoint(role)] = len(self.effects)
        for component in config.parts:
            for name in self._endpoints_of(component):
                self._emit_endpoint(component, name)
        probes.emit_endpoints(self)

    @property
    def is_audited(self) -> bool:
        """Whether the side effects of each request are checked for atomicity."""
        return bool(self.config.agreements or self.publications)

    @cached_property
    def strategy_options(self) -> list[Balancing]:
        """The options of each link's strategy: a balancer's own, otherwise round robin."""
        sources, default = [self.components[source] for source, _target in self.links], named("round_robin").config()
        return [source.strategy if source.kind == "balancer" else default for source in sources]

    @cached_property
    def strategies(self) -> list[Strategy]:
        """The strategy of each link."""
        return [named(options.name) for options in self.strategy_options]

    @property
    def request_names(self) -> list[str]:
        """The name of each request type, prefixed with its client's if several clients send it."""
        requests: list[tuple[str, str]] = []
        for client in self.config.clients:
            names = [f"{ask.part}.{ask.endpoint or self.wiring.resolve(ask.part, '')}" for ask in client.asks]
            requests += [(client.name, name) for name in names or ["request"]]
        senders = Counter(name for _client, name in requests)
        return [f"{client}: {name}" if senders[name] > 1 else name for client, name in requests]

    def _endpoints_of(self, component: Drawn) -> list[str]:
        if component.kind == "clients":
            own = [str(number) for number in range(max(1, len(component.asks)))] + ([AUDIT] if self.is_audited else [])
        else:
            own = [*self.wiring.endpoints(component.name), *{"queue": [DELIVER], "gateway": [gateways.STALL]}.get(component.kind, [])]
            own += caching.internal_endpoints(component)
        published = [name for publication in self.publications for owner, name in publication.endpoints if owner == component.name]
        return [
            *own,
            *attacks.extra_endpoints(self, component),
            *published,
            *sample_tables.background_endpoints(component, self.config.parts),
        ]

    def _emit_endpoint(self, component: Drawn, name: str) -> None:
        self.begin_endpoint(component.name, name)
        if component.kind != "gateway" and name in self.wiring.endpoints(component.name):
            attacks.emit_defences(self, component)
        if attacks.is_extra_endpoint(name):
            attacks.emit_endpoint(self, component, name)
        elif name == sample_tables.BACKGROUND:
            self.emit(Op(code=Opcode.RETURN))
        elif component.kind == "clients":
            _emit_client(self, component, name)
        elif component.kind == "gateway":
            gateways.emit_endpoint(self, component, name)
        elif component.kind == "service":
            _emit_service(self, component, name)
        elif component.kind == "function":
            self.emit_steps(component.steps)
            self.emit_return_and_handlers()
        elif component.kind == "balancer":
            self.emit_work(component.work)
            emit_forward(self, name)
            self.emit(Op(code=Opcode.RETURN))
        elif component.kind == "cache":
            caching.emit_endpoint(self, component, name)
        elif component.kind == "store":
            _emit_database(self, component, name)
        else:
            _emit_queue(self, component, name)


def _emit_client(program: Program, client: Clients, name: str) -> None:
    if name == AUDIT:
        _emit_audits(program)
    else:
        request = client.asks[int(name)] if client.asks else None
        target, endpoint = (request.part, request.endpoint) if request else (first_server(program.config.parts), "")
        stalls = client.stalls and program.components[target].kind == "gateway"
        program.emit_call(target, gateways.STALL if stalls else endpoint)
    program.emit(Op(code=Opcode.RETURN))


def _emit_audits(program: Program) -> None:
    """One AUDIT for each group of side effects. They run in sequence, so the one with the shortest time limit comes first."""
    groups = [(agreement.within_s, agreement.deeds[0], len(agreement.deeds)) for agreement in program.config.agreements]
    groups += [(publication.step.within_s, publication.endpoint(outbox.ROW), 2) for publication in program.publications]
    for within_s, first, count in sorted(groups, key=lambda group: group[0]):
        program.emit(Op(code=Opcode.AUDIT, operand=program.effects[first], count=count, duration=laws.whole(within_s * 1e9)))


def _emit_service(program: Program, service: ServicePart, name: str) -> None:
    endpoint = next(endpoint for endpoint in service.endpoints if endpoint.name == name)
    program.emit_steps(endpoint.steps)
    if endpoint.errors:
        program.emit(Op(code=Opcode.FAIL, probability=endpoint.errors, flag=True))
    if endpoint.deed:
        is_idempotent = service.remembers and program.config.faulty != "forgets_what_it_did"
        retention = 0 if service.memory_s is None else laws.whole(service.memory_s * S)
        program.emit(Op(code=Opcode.APPLY_EFFECT, operand=program.effect_id(endpoint.deed), flag=is_idempotent, duration=retention))
    if endpoint.undoes:
        program.emit(Op(code=Opcode.UNDO_EFFECT, operand=program.effect_id(endpoint.undoes)))
    program.emit_return_and_handlers()
    if any(step.do == "saga" for step in endpoint.steps):
        program.endpoint.recovery = Recovery.COMPENSATE


def _emit_database(program: Program, database: StorePart, name: str) -> None:
    relayed = next((publication for publication in program.publications if publication.endpoint(outbox.RELAY) == name), None)
    if relayed:
        outbox.emit_relay(program, database, relayed)
    elif name == READ:
        lying = program.threats.lying
        if lying.store == database.name and lying.asked > 1:
            program.endpoint.routing = Routing.REPLICA
        elif database.reads == "leader":
            program.endpoint.routing = Routing.LEADER
        program.emit_work(database.read)
        program.emit(Op(code=Opcode.READ))
        if lying.store == database.name:
            program.emit(Op(code=Opcode.CORRUPT_READ, flag=lying.asked == 1))
    else:
        program.endpoint.routing = Routing.LEADER
        program.emit_work(database.write)
        if database.flush_ms:
            program.emit(Op(code=Opcode.FLUSH, duration=laws.whole(database.flush_ms * MS)))
        program.emit_timed(Op(code=Opcode.WRITE), database.lag)
        outbox.emit_commit(program, database, name)
    program.emit(Op(code=Opcode.RETURN))


def _emit_queue(program: Program, queue: QueuePart, name: str) -> None:
    if name == DELIVER:
        _emit_delivery(program, queue)
    else:
        program.endpoint.thread_use = ThreadUse.NONE
        program.emit_work(queue.work)
        program.emit(Op(code=Opcode.SPAWN, endpoint=program.endpoint_id(queue.name, DELIVER)))
        outbox.emit_commit(program, queue, name)
    program.emit(Op(code=Opcode.RETURN))


def _emit_delivery(program: Program, queue: QueuePart) -> None:
    """The queue's threads limit its concurrent deliveries. The dead-letter handler comes last."""
    program.endpoint.delivers_message = True
    program.endpoint.recovery = Recovery.NONE if program.config.faulty == "forgets_events" else Recovery.REPEAT
    if queue.events:
        program.endpoint.thread_use = ThreadUse.NONE
        policy = [component.name for component in program.config.parts if component.kind == "queue"].index(queue.name)
        deliveries = emit_forward(program, queue.endpoint, retry=RetryMode.REDELIVER, operand=policy)
    else:
        deliveries = emit_forward(program, queue.endpoint)
    if queue.twice_share:  # the message counts as processed, whatever happens to its duplicate
        for pc in emit_forward(program, queue.endpoint, queue.twice_share, RetryMode.NO_RETRY):
            program.ops[pc].otherwise = pc + 1
    program.emit(Op(code=Opcode.RETURN))
    dead_letter = program.emit(Op(code=Opcode.DEAD_LETTER))
    for pc in deliveries:
        program.ops[pc].otherwise = dead_letter
