"""Threats as operations: attacks before a call on an attacked link, and defences at the start of an endpoint. Also their metrics.

A diagram without threats has none of these operations. Attacks always precede their call, so they need not know what follows it.
"""

from simulator.engine.chance import key
from simulator.engine.clock import NEVER, S
from simulator.engine.words import N_
from simulator.parts.jit.tables import Table, table_of
from simulator.parts.load import laws
from simulator.parts.load.options import DeterministicService
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.enums import Opcode, Outcome, RetryMode, ThreadUse, ThreatKind
from simulator.systems.architecture.kernel.feature_records import Threat
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.threats import Alteration, Forgery, is_active
from simulator.systems.architecture.options.wiring import first_server
from simulator.systems.architecture.results.result_types import Metric, metric
from simulator.systems.architecture.translation.assembler import Assembler

REJECT, REFRESH, REPLAY = "(refuses)", "(refreshes)", "(replays)"
"""Extra endpoints: they reject a call that is not authentic, issue a new token, and replay a recorded call. Traces hold the names."""
BUG_SKIPS_CHECKS = "believes_all"


def constant_time(ms: float) -> DeterministicService:
    """A constant duration. It is not validated: the options of threats allow shorter times than those of services, down to 0."""
    return DeterministicService.model_construct(mean_ms=ms)


def extra_endpoints(program: Assembler, component: Drawn) -> list[str]:
    """The endpoints that a component has because of threats."""
    if not is_active(program.threats):
        return []
    replay, replays = program.threats.replayed, []
    if replay.source == component.name and replay.target in program.components:
        replays = [f"{REPLAY} {name}" for name in program.wiring.endpoints(replay.target)]
    return replays if component.kind == "clients" else [REJECT, REFRESH, *replays]


def is_extra_endpoint(name: str) -> bool:
    """Whether the name is one of those from extra_endpoints()."""
    return name in (REJECT, REFRESH) or name.startswith(REPLAY)


def emit_endpoint(program: Assembler, component: Drawn, name: str) -> None:
    """Emit an extra endpoint."""
    threats = program.threats
    if name == REJECT:
        emit_defences(program, component)
        program.emit(Op(code=Opcode.FAIL))
    elif name == REFRESH:
        program.emit_work(constant_time(threats.stolen.refresh_ms))
        program.emit(Op(code=Opcode.RETURN))
    else:
        program.endpoint.thread_use = ThreadUse.NONE
        program.emit_timed(Op(code=Opcode.SLEEP), constant_time(threats.replayed.after_s * 1000))
        _emit_own_call(program, threats.replayed.target, name.removeprefix(f"{REPLAY} "))
        program.emit(Op(code=Opcode.RETURN))


def emit_defences(program: Assembler, component: Drawn) -> None:
    """Emit the work that a component does first for every call: verifying a MAC, and looking up the token in a revocation list."""
    threats = program.threats
    work_ms = threats.changed.check_ms if threats.changed.coded and threats.changed.target == component.name else 0.0
    if threats.stolen.thieves and threats.stolen.revoked_s is not None and component.name in _entry_points(program.config):
        work_ms += threats.stolen.look_ms
    if work_ms:
        program.emit_work(constant_time(work_ms))


def _entry_points(config: Config) -> set[str]:
    """The components that clients call."""
    return {name for client in config.clients for name in [ask.part for ask in client.asks] or [first_server(config.parts)]}


def emit_before_call(program: Assembler, target: str, endpoint: str, probability: float) -> int | None:
    """Emit the attacks on a call that is made with this probability. Returns the JUMP that has to skip the call, if there is one."""
    threats, (source, calling_endpoint) = program.threats, program.current
    if not is_active(threats) or endpoint.startswith("(") or calling_endpoint.startswith(REPLAY):
        return None
    link, replay = (source, target), (source, f"{REPLAY} {endpoint}")
    if link == (threats.replayed.source, threats.replayed.target) and replay in program.endpoints:
        branch = _emit_random_branch(program, probability * threats.replayed.share, f"replayed/{target}.{endpoint}")
        program.emit(Op(code=Opcode.SPAWN, endpoint=program.endpoint_id(*replay)))
        program.ops[branch].otherwise = program.next_pc
    if link == (threats.changed.source, threats.changed.target):
        _emit_tampering(program, threats.changed, probability)
    _emit_token_check(program, program.components[source], target)
    return _emit_forgery(program, threats.forged, probability) if link == (threats.forged.source, threats.forged.target) else None


def _emit_random_branch(program: Assembler, probability: float, stream: str) -> int:
    """The operations up to its `otherwise` run with this probability, for the same requests with and without a defence."""
    return program.emit(Op(code=Opcode.RANDOM_BRANCH, probability=1.0 - probability, key=key(program.seed, stream), flag=True))


def _emit_tampering(program: Assembler, tampering: Alteration, probability: float) -> None:
    """A call that fails its MAC check is rejected, and then sent again."""
    accepted = not tampering.coded or program.config.faulty == BUG_SKIPS_CHECKS
    branch = _emit_random_branch(program, probability * tampering.share, f"changed/{tampering.target}")
    program.emit(Op(code=Opcode.RECORD_THREAT, operand=ThreatKind.TAMPERED_CALL, flag=accepted))
    if not accepted:
        _emit_own_call(program, tampering.target, REJECT)
    program.ops[branch].otherwise = program.next_pc


def _emit_token_check(program: Assembler, caller: Drawn, target: str) -> None:
    """Thieves present a stolen token, and are rejected once it is invalid. Legitimate users refresh theirs when it has expired."""
    thieves = program.threats.stolen.thieves
    if not thieves or caller.kind != "clients" or (caller.hostile and caller.name != thieves):
        return
    if caller.name == thieves:
        check = program.emit(Op(code=Opcode.USE_STOLEN_TOKEN, flag=program.config.faulty != BUG_SKIPS_CHECKS))
        _emit_own_call(program, target, REJECT, is_needed=True)
    else:
        check = program.emit(Op(code=Opcode.CHECK_TOKEN))
        _emit_own_call(program, target, REFRESH)
    program.ops[check].otherwise = program.next_pc


def _emit_forgery(program: Assembler, forgery: Forgery, probability: float) -> int | None:
    """A caller that accepts a forged response skips the real call."""
    if forgery.authenticated and forgery.check_ms:  # the deadline does not cancel the check, which would leave a saga half done
        program.emit_timed(Op(code=Opcode.SLEEP, flag=True), constant_time(forgery.check_ms))
    accepted = not forgery.authenticated or program.config.faulty == BUG_SKIPS_CHECKS
    branch = _emit_random_branch(program, probability * forgery.share, f"forged/{forgery.target}")
    program.emit(Op(code=Opcode.RECORD_THREAT, operand=ThreatKind.FORGED_RESPONSE, flag=accepted))
    skip = program.emit(Op(code=Opcode.JUMP)) if accepted else None
    program.ops[branch].otherwise = program.next_pc
    return skip


def _emit_own_call(program: Assembler, target: str, endpoint: str, is_needed: bool = False) -> None:
    """A call that is part of an attack or of its defence. It is neither attacked itself nor retried."""
    pc = emit_call_or_quorum_read(program, target, endpoint, Op(retry=RetryMode.NO_RETRY))
    if not is_needed:
        program.ops[pc].otherwise = pc + 1


def emit_call_or_quorum_read(program: Assembler, target: str, endpoint: str, call: Op) -> int:
    """Emit `call`, or a quorum read if it reads from a database that is defended with one. Returns the operation that can fail."""
    lying = program.threats.lying
    if target == lying.store and lying.asked > 1 and endpoint in ("", "read"):
        return emit_quorum_read(program, target, call.probability, call.count)
    return program.emit_direct_call(target, endpoint, call)


def emit_quorum_read(program: Assembler, database: str, probability: float, count: int) -> int:
    """Emit a read from several replicas in parallel. Returns its last operation, the TALLY."""
    replicas, first = program.threats.lying.asked, len(program.branches)
    branch = program.emit(Op(code=Opcode.RANDOM_BRANCH, probability=1.0 - probability)) if probability < 1.0 else None
    fork = program.emit(Op(code=Opcode.FORK, operand=first, count=replicas))
    jump = program.emit(Op(code=Opcode.JUMP))
    for replica in range(replicas):
        program.branches.append(program.next_pc)
        read = program.emit_direct_call(database, "read", Op(operand=replica))
        program.emit(Op(code=Opcode.VOTE))
        program.ops[read].otherwise = program.emit(Op(code=Opcode.JOIN))
    tally = program.ops[jump].target = program.emit(Op(code=Opcode.TALLY, target=fork, count=count))
    if branch is not None:
        program.ops[branch].otherwise = tally + 1
    return tally


def threat_table(config: Config, seed: int) -> Table[Threat]:
    """The kernel's record of each ThreatKind. All have the same parameters."""
    theft, lying = config.threats.stolen, config.threats.lying
    threat = Threat(
        byzantine_replicas=lying.count,
        quorum=1 if config.faulty == BUG_SKIPS_CHECKS else lying.equal,
        token_lifetime=laws.whole(theft.life_s * S),
        stolen_at=laws.whole(theft.at_s * S),
        key=key(seed, "tokens"),
        revoked_at=NEVER if theft.revoked_s is None else laws.whole((theft.at_s + theft.revoked_s) * S),
    )
    return table_of(Threat, [threat] * len(ThreatKind))


THREAT_METRICS = {
    ThreatKind.FORGED_RESPONSE: ("forged", N_("Spoofed responses accepted")),
    ThreatKind.TAMPERED_CALL: ("changed", N_("Tampered messages accepted")),
    ThreatKind.BYZANTINE_REPLICA: ("lying", N_("Forged values read")),
    ThreatKind.STOLEN_TOKEN: ("stolen", N_("Requests served with stolen tokens")),
}
"""(key, title) of the metric that counts successful attacks."""


def threat_metrics(config: Config, state: State, span_s: float) -> list[Metric]:
    """The goodput of non-hostile clients, and the numbers of successful and of detected attacks."""
    threats = config.threats
    if not is_active(threats):
        return []
    is_honest = state.clients["hostile"][state.request_types["client"]] == 0
    succeeded = int(state.outcomes[is_honest, Outcome.OK].sum())
    used = {
        "forged": threats.forged.source,
        "changed": threats.changed.source,
        "lying": threats.lying.store,
        "stolen": threats.stolen.thieves,
    }
    metrics = [metric("goodput", N_("Legitimate requests served"), succeeded / span_s if span_s else 0.0, "1/s")]
    metrics += [metric(name, title, int(state.threats["accepted"][kind])) for kind, (name, title) in THREAT_METRICS.items() if used[name]]
    if threats.replayed.source:
        metrics.append(metric("twice", N_("Duplicate side effects"), int(state.duplicates.sum())))
    return [*metrics, metric("refused", N_("Forgeries rejected"), int(state.threats["rejected"].sum()))]
