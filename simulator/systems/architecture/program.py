"""From a drawing to what the kernel runs: each endpoint becomes a short program, each pair of parts that talk a link."""

from collections import Counter
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from simulator.engine.chance import key
from simulator.engine.clock import MS, S
from simulator.parts.balancing.strategies import Strategy, named
from simulator.parts.load import laws
from simulator.systems.architecture import attacks, gateways, outbox
from simulator.systems.architecture.checked import BEFORE, endpoint, offered
from simulator.systems.architecture.gateways import STALL
from simulator.systems.architecture.kernel import layout as at

DELIVER = "(hands on)"
"""The endpoint by which a queue sees to what it has taken."""
AUDIT = "(looks after)"
"""The endpoint of a client by which it is found out whether what belongs together has happened together."""
READ, STORED = "read", "write"


@dataclass
class Program:
    """ops: of all endpoints, one after the other, as fields of layout.OP; works: laws of their work. endpoints: by (part, endpoint), in
    order."""

    config: Any
    seed: int
    ops: list[dict[str, Any]] = field(default_factory=list)
    works: list[list[float]] = field(default_factory=list)
    branches: list[int] = field(default_factory=list)
    endpoints: dict[tuple[str, str], dict[str, int]] = field(default_factory=dict)
    links: dict[tuple[str, str], int] = field(default_factory=dict)
    deeds: dict[str, int] = field(default_factory=dict)
    _detours: list[tuple[int, Any, Any]] = field(default_factory=list)
    _numbered: int = 0
    _places: int = 0
    _where: str = ""
    _works: int = 0

    def __post_init__(self) -> None:
        self.parts = {part.name: part for part in self.config.parts}
        self.names = list(self.parts)
        self.threats = self.config.threats
        for agreement in self.config.agreements:  # what belongs together lies together
            for deed in agreement.deeds:
                self.deeds.setdefault(deed, len(self.deeds))
        self.publications = outbox.publications(self.config.parts)
        for one in self.publications:
            for does in (outbox.ROW, outbox.MESSAGE):
                self.deeds[one.endpoint(does)] = len(self.deeds)
        for part in self.config.parts:
            for name in self._offered(part):
                self.endpoints[part.name, name] = {
                    "part": self.names.index(part.name), "first": 0, "leads": 0, "threaded": 1, "durable": 0, "accepted": 0}
        self._numbers = {one: number for number, one in enumerate(self.endpoints)}
        for part in self.config.parts:
            for name in self._offered(part):
                self._begin(part, name)
                if part.kind != "gateway" and name in offered(part, self.parts):
                    attacks.guard(self, part)
                if not attacks.write(self, part, name):
                    _WRITERS[part.kind](self, part, name)

    @property
    def audited(self) -> bool:
        """Whether somebody looks later what has become of each request."""
        return bool(self.config.agreements or self.publications)

    def _offered(self, part: Any) -> list[str]:
        replayed = self.parts.get(self.threats.replayed.target)
        return [*_endpoints(part, self.parts, self.audited),
                *attacks.endpoints(self, part, offered(replayed, self.parts) if replayed else ()),
                *[name for one in self.publications for owner, name in one.endpoints if owner == part.name]]

    @property
    def where(self) -> str:
        """The endpoint that is being written: its part, "/" and its name."""
        return self._where

    def _begin(self, part: Any, name: str) -> None:
        self._places, self._where = 0, f"{part.name}/{name}"
        self.endpoints[part.name, name]["first"] = len(self.ops)

    def op(self, code: int, **fields: Any) -> int:
        """Add an operation; its place."""
        usual = {"link": -1, "endpoint": -1, "times": 1, "otherwise": -1, "detour": -1, "share": 1.0}
        salt = key(self.seed, f"draw/{self._where}/{code}/{fields.get('place', self._places)}")
        self.ops.append(usual | {"code": code, "key": key(self.seed, f"{self._where}/{self._numbered}"), "salt": salt} | fields)
        self._numbered += 1
        self.works.append([0.0] * 4)
        return len(self.ops) - 1

    def work(self, law: Any, code: int = at.WORK, **fields: Any) -> int:
        """Work, a pause or a lag of a law."""
        kind, values = laws.service_law(law)
        if code == at.WORK and self.parts[self._where.partition("/")[0]].kind == "service" and not self._works:
            fields["key"], self._works = key(self.seed, "service"), 1  # a balancer before one service draws as the load balancer does
        made = self.op(code, law=kind, **fields)
        self.works[made][:len(values)] = values
        return made

    def call(self, source: str, target: str, wanted: str, **fields: Any) -> int:
        """A call of an endpoint of another part."""
        threats = self.threats
        asks_many = target == threats.lying.store and threats.lying.asked > 1 and wanted in ("", READ)
        past = attacks.before_call(self, source, target, wanted or offered(self.parts[target], self.parts)[0], fields.get("share", 1.0))
        made = attacks.ask_many(self, source, target, **fields) if asks_many else self.ask(source, target, wanted, **fields)
        if past >= 0:
            self.ops[past]["branch"] = made + 1
        return made

    def ask(self, source: str, target: str, wanted: str, **fields: Any) -> int:
        """A call that nobody attacks."""
        link = self.links.setdefault((source, target), len(self.links))
        name = wanted if wanted in (DELIVER, AUDIT, STALL) else endpoint(self.parts[target], wanted, self.parts)
        self._places += 1
        return self.op(at.CALL, link=link, endpoint=self.number(target, name), place=self._places - 1, **fields)

    @cached_property
    def chosen(self) -> list[Any]:
        """The options of the strategy of each link: a balancer's own, else each instance in turn."""
        usual = named("round_robin").config()
        return [getattr(self.parts[source], "strategy", usual) for source, _target in self.links]

    @cached_property
    def strategies(self) -> list[Strategy]:
        """The strategy of each link."""
        return [named(one.name) for one in self.chosen]

    @property
    def asked(self) -> list[str]:
        """What clients want, in the order of layout.ASK; where several want the same, with their names."""
        clients = [part for part in self.config.parts if part.kind == "clients"]
        asks = [(part.name, f"{ask.part}.{endpoint(self.parts[ask.part], ask.endpoint, self.parts)}" if ask else "request")
                for part in clients for ask in (part.asks or [None])]
        wanted = Counter(what for _who, what in asks)
        return [f"{who}: {what}" if wanted[what] > 1 else what for who, what in asks]

    def number(self, part: str, name: str) -> int:
        """The number of an endpoint."""
        return self._numbers[part, name]

    def deed(self, name: str) -> int:
        """The number of a deed."""
        return self.deeds.setdefault(name, len(self.deeds))

    def steps(self, part: Any, steps: list[Any], later: list[Any]) -> None:
        """Operations for steps; `later`: sagas whose way back is still to be written."""
        for step in steps:
            if step.do in ("work", "pause"):
                self.work(step.time, at.WORK if step.do == "work" else at.PAUSE)
            elif step.do == "call":
                made = self.call(part.name, step.part, step.endpoint, share=step.share, times=step.times)
                self.ops[made]["otherwise"] = -1 if step.needed else made + 1
                self._detours.append((made, step, self.parts[step.part]))
            elif step.do == "together":
                self._together(part, step, later)
            elif step.do == "publish":
                outbox.write_and_publish(self, part, step)
            else:
                self._saga(part, step, later)

    def detours(self, part: Any) -> None:
        """Past caches that are down, to what stands behind them. Their chance is numbered apart, so that all else draws as without them."""
        numbered, self._detours, left = self._numbered, [], self._detours
        for asked, step, cache in left:
            made, behind = asked, cache
            while behind.kind == "cache" and behind.passed_over:
                self.ops[made]["detour"], self._numbered = len(self.ops), -len(self.ops)
                behind = self.parts[behind.target]
                made = self.call(part.name, behind.name, step.endpoint, times=step.times)
                self.ops[made]["otherwise"] = -1 if step.needed else made + 1
                self.op(at.JUMP, branch=asked + 1)
        self._numbered = numbered

    def _together(self, part: Any, step: Any, later: list[Any]) -> None:
        """The branches stand behind what is written so far; who has split jumps over them."""
        if not step.branches:
            return
        self._places += 1
        made = self.op(at.SPLIT, branch=len(self.branches), times=len(step.branches), place=self._places - 1)
        first = len(self.branches)
        self.branches += [0] * len(step.branches)
        over = self.op(at.JUMP)
        for number, branch in enumerate(step.branches):
            self.branches[first + number] = len(self.ops)
            self.steps(part, branch, later)
            self.op(at.JOIN)
        self.ops[over]["branch"] = len(self.ops)
        assert over == made + 1, "what follows a split is where it goes on"

    def _saga(self, part: Any, saga: Any, later: list[Any]) -> None:
        """Who asks for the same once more finds what became of it."""
        itself = self.deed(f"saga {len(self.ops)}")
        entered = self.op(at.ENTER, branch=itself)
        made_of = [self.call(part.name, one.part, one.endpoint) for one in saga.steps]
        self.op(at.LEAVE, branch=itself, times=1)
        self.ops[entered]["otherwise"] = len(self.ops)
        later.append((saga, made_of, itself))

    def back(self, part: Any, saga: Any, made_of: list[int], itself: int) -> None:
        """The way back of a saga: the call that has failed may have done its work all the same, so it is undone first."""
        tries = at.ONCE if self.config.faulty == "undoes_once" else at.STUBBORN
        for one, made in reversed(list(zip(saga.steps, made_of, strict=True))):
            self.ops[made]["otherwise"] = len(self.ops)
            if one.undo:
                undone = self.call(part.name, one.part, one.undo, persistent=tries)
                self.ops[undone]["otherwise"] = undone + 1
        self.op(at.LEAVE, branch=itself, times=0)
        self.op(at.FAIL)


def _endpoints(part: Any, parts: dict[str, Any], audited: bool) -> list[str]:
    if part.kind == "clients":
        return [str(number) for number in range(max(1, len(part.asks)))] + ([AUDIT] if audited else [])
    return [*offered(part, parts), *{"queue": [DELIVER], "gateway": [STALL]}.get(part.kind, [])]


def _clients(program: Program, part: Any, name: str) -> None:
    if name == AUDIT:
        return _audit(program)
    asks = part.asks or [None]
    ask = asks[int(name)]
    first = next(one.name for one in program.config.parts if one.kind != "clients")
    target = ask.part if ask else first
    stalled = part.stalls and program.parts[target].kind == "gateway"
    program.call(part.name, target, STALL if stalled else ask.endpoint if ask else "")
    program.op(at.DONE)
    return None


def _audit(program: Program) -> None:
    """One after the other, the agreements that are to be kept first come first."""
    due = [(one.within_s, one.deeds[0], len(one.deeds)) for one in program.config.agreements]
    due += [(one.step.within_s, one.endpoint(outbox.ROW), 2) for one in program.publications]
    for within_s, first, count in sorted(due, key=lambda one: one[0]):
        program.op(at.SETTLE, branch=program.deeds[first], times=count, law=laws.whole(within_s * 1e9))
    program.op(at.DONE)


def _service(program: Program, part: Any, name: str) -> None:
    one = next(one for one in part.endpoints if one.name == name)
    later: list[Any] = []
    program.steps(part, one.steps, later)
    if one.errors:
        program.op(at.FAIL, share=one.errors, branch=1)
    if one.deed:
        program.op(at.DO, branch=program.deed(one.deed), times=int(part.remembers and program.config.faulty != "forgets_what_it_did"),
                   law=0 if part.memory_s is None else laws.whole(part.memory_s * S))
    if one.undoes:
        program.op(at.UNDO, branch=program.deed(one.undoes))
    program.op(at.DONE)
    for saga, made_of, itself in later:
        program.back(part, saga, made_of, itself)
    program.detours(part)
    if any(step.do == "saga" for step in one.steps):
        program.endpoints[part.name, name]["durable"] = at.MENDED


def _balancer(program: Program, part: Any, name: str) -> None:
    program.work(part.work)
    program.call(part.name, part.target, name)
    program.op(at.DONE)


def _cache(program: Program, part: Any, name: str) -> None:
    program.work(part.work)
    writes = name == STORED and _behind(program, part).kind == "store"
    looked = -1 if writes else program.op(at.LOOK)
    program.call(part.name, part.target, name)
    if not writes:
        program.op(at.KEEP)
        program.ops[looked]["branch"] = len(program.ops)
    elif part.forgets and program.config.faulty != "keeps_what_was_written":
        program.op(at.DROP)
    program.op(at.DONE)


def _behind(program: Program, part: Any) -> Any:
    """The part that answers in the end."""
    while part.kind in BEFORE:
        part = program.parts[part.target]
    return part


def _store(program: Program, part: Any, name: str) -> None:
    relayed = next((one for one in program.publications if one.endpoint(outbox.RELAY) == name), None)
    if relayed:
        return outbox.relay(program, part, relayed)
    writes = name != READ
    lying = program.threats.lying
    lied_to = lying.store == part.name and not writes
    program.endpoints[part.name, name]["leads"] = at.EACH if lied_to and lying.asked > 1 else int(writes or part.reads == "leader")
    program.work(part.write if writes else part.read)
    if writes:
        if part.flush_ms:
            program.op(at.FLUSH, law=laws.whole(part.flush_ms * MS))
        program.work(part.lag, at.WRITE)
        outbox.commit(program, part, name)
    else:
        program.op(at.READ)
    if lied_to:
        program.op(at.LIE, times=int(lying.asked == 1))
    program.op(at.DONE)
    return None


def _queue(program: Program, part: Any, name: str) -> None:
    if name == DELIVER:
        program.endpoints[part.name, name] |= {
            "durable": 0 if program.config.faulty == "forgets_events" else at.REPEATED, "accepted": 1,
            "threaded": int(not part.events)}
        queues = [one.name for one in program.config.parts if one.kind == "queue"]
        event = {"persistent": at.AS_EVENT, "branch": queues.index(part.name)} if part.events else {}
        made = program.call(part.name, part.target, part.endpoint, **event)
        if part.twice_share:
            again = program.call(part.name, part.target, part.endpoint, share=part.twice_share, persistent=at.ONCE)
            program.ops[again]["otherwise"] = len(program.ops)  # the message was dealt with, whatever becomes of its copy
        program.op(at.DONE)
        program.ops[made]["otherwise"] = len(program.ops)
        program.op(at.DEAD)
        program.op(at.DONE)
        return
    program.endpoints[part.name, name]["threaded"] = 0
    program.work(part.work)
    program.op(at.SPAWN, endpoint=program.number(part.name, DELIVER))
    outbox.commit(program, part, name)
    program.op(at.DONE)


def _function(program: Program, part: Any, name: str) -> None:
    later: list[Any] = []
    program.steps(part, part.steps, later)
    program.op(at.DONE)
    for saga, made_of, itself in later:
        program.back(part, saga, made_of, itself)
    program.detours(part)


_WRITERS = {"function": _function, "gateway": gateways.write, "clients": _clients, "service": _service, "balancer": _balancer,
            "cache": _cache, "store": _store, "queue": _queue}
