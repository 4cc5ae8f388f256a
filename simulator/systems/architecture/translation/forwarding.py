"""Emits the operations with which a proxy forwards a call, or a queue delivers a message, over one of its routes."""

from simulator.systems.architecture.kernel.enums import Opcode, RetryMode
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.translation.calls import CallAssembler


def emit_forward(
    program: CallAssembler, endpoint: str, probability: float = 1.0, retry: RetryMode = RetryMode.LINK_POLICY, operand: int = 0
) -> list[int]:
    """Emit a call over each of the current component's routes for `endpoint`, of which a task makes one. Returns the calls.

    With several routes, a ROUTE comes first, then a JUMP for each route, and then the calls, each followed by a JUMP to the end.
    """
    forwards = program.wiring.forwards(program.current[0], endpoint)
    if len(forwards) < 2:
        return [program.emit_call(target, name, probability, retry=retry, operand=operand) for target, name, _share in forwards]
    choice = program.emit(Op(code=Opcode.ROUTE, count=len(forwards)))
    entries = [
        program.ops[program.emit(Op(code=Opcode.JUMP, probability=forward.share, operand=program.names.index(forward.target)))]
        for forward in forwards
    ]
    calls, exits = [], []
    for entry, forward in zip(entries, forwards, strict=True):
        entry.target = program.next_pc
        entry.otherwise = program.emit_call(forward.target, forward.endpoint, probability, retry=retry, operand=operand)
        calls.append(entry.otherwise)
        exits.append(program.emit(Op(code=Opcode.JUMP)))
    can_reroute = all(program.ops[call].code == Opcode.CALL for call in calls)  # a quorum read cannot stand in for a single attempt
    for call, jump in zip(calls, exits, strict=True):
        program.ops[call].route = choice if can_reroute else -1
        program.ops[jump].target = program.next_pc
    return calls
