"""Emits transactions: steps during which a task keeps the pooled connection of a call."""

from collections.abc import Iterator, Sequence

from simulator.systems.architecture.kernel.enums import Opcode
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.steps import Step
from simulator.systems.architecture.translation.assembler import Assembler


def with_transactions(program: Assembler, steps: Sequence[Step]) -> Iterator[Step]:
    """The steps, each of which the caller emits before it takes the next. A transaction that begins within another one is ignored."""
    pooled = {link.target for link in program.config.links if link.source == program.current[0] and link.pool_size}
    target, last = "", -1
    for number, step in enumerate(steps):
        if number > last and step.do == "call" and step.held_steps and step.wait and not step.cache and step.part in pooled:
            target, last = step.part, min(number + step.held_steps, len(steps) - 1)
        first_pc = program.next_pc
        yield step
        if number > last:
            continue
        link = program.links[program.current[0], target]
        if step.do in ("saga", "publish") or (step.do == "call" and step.wait):
            for op in program.ops[first_pc:]:
                op.keeps_connection = op.code == Opcode.CALL and op.link == link
        if number == last:
            program.emit(Op(code=Opcode.RELEASE, link=link))
