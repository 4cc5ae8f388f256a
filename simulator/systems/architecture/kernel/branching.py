"""The control flow of weighted routes and of cache-aside: choosing a route, a conditional jump, and a loop."""

from simulator.engine.chance import uniform
from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.draws import derive_draw
from simulator.systems.architecture.kernel.enums import Opcode, Stage
from simulator.systems.architecture.kernel.events import make_ready
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def execute_branch(s: View, c: Cells, task: Task, code: Opcode) -> None:
    """Execute a ROUTE, JUMP_IF_FOUND or REPEAT."""
    op = s.ops[task.pc]
    if code == Opcode.ROUTE:
        task.pc = choose_route(s, task, task.pc, 0)
    elif code == Opcode.JUMP_IF_FOUND:
        task.pc = op.target if task.found else task.pc + 1
    elif task.repetition + 1 < op.count:
        task.repetition += 1
        task.pc = op.target
    else:
        task.repetition = 0
        task.pc += 1
    make_ready(s, c, task, Stage.RUNNABLE)


@plain
def choose_route(s: View, task: Task, pc: int, attempt: int) -> int:
    """Draw one of the JUMPs behind the ROUTE at `pc` by weight. Targets that are known to be down are skipped, unless all are."""
    op = s.ops[pc]
    total = available = 0.0
    for entry in range(pc + 1, pc + 1 + op.count):
        total += s.ops[entry].probability
        if s.components[s.ops[entry].operand].eligible_count > 0:
            available += s.ops[entry].probability
    left = uniform(op.key, derive_draw(op.salt, task.draw, attempt)) * (available if available > 0.0 else total)
    chosen = pc + 1
    for entry in range(pc + 1, pc + 1 + op.count):
        if left >= 0.0 and (available == 0.0 or s.components[s.ops[entry].operand].eligible_count > 0):
            chosen = entry
            left -= s.ops[entry].probability
    return chosen
