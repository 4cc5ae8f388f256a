"""The operations of attacks and defences: random attacks on a link, quorum reads against Byzantine replicas, and stolen tokens."""

from simulator.engine.chance import uniform
from simulator.parts.jit.inner import plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.connections import address_of
from simulator.systems.architecture.kernel.draws import call_draw
from simulator.systems.architecture.kernel.enums import Invariant, Opcode, Outcome, Stage, ThreatKind
from simulator.systems.architecture.kernel.events import make_ready, report_violation
from simulator.systems.architecture.kernel.instances import fail
from simulator.systems.architecture.kernel.layout import ANONYMOUS, View
from simulator.systems.architecture.kernel.records import Cells, Task

FALSE_VERSION = 1 << 62
"""The version that a Byzantine replica returns."""


@plain
def execute_threat(s: View, c: Cells, task: Task, code: Opcode) -> None:
    """Execute one of the operations from RANDOM_BRANCH to CHECK_TOKEN."""
    op = s.ops[task.pc]
    if code == Opcode.TALLY:
        tally(s, c, task)
        return
    jumps = False
    if code == Opcode.RECORD_THREAT:
        record_threat(s, c, task, op.operand, op.flag)
    elif code == Opcode.CORRUPT_READ:
        corrupt_read(s, c, task)
    elif code == Opcode.VOTE:
        vote(s, task)
    elif code == Opcode.RANDOM_BRANCH:
        draw = task.draw if op.flag else task.request_draw
        jumps = uniform(op.key, call_draw(op.salt, draw, op.position, task.repetition, 0)) < op.probability
    elif code == Opcode.USE_STOLEN_TOKEN:
        jumps = use_stolen_token(s, c, task)
    elif code == Opcode.CHECK_TOKEN:
        jumps = not needs_token_refresh(s, c, task)
    task.pc = op.otherwise if jumps else task.pc + 1
    make_ready(s, c, task, Stage.RUNNABLE)


@plain
def record_threat(s: View, c: Cells, task: Task, kind: int, accepted: bool) -> None:
    """Count an attack of a ThreatKind on a task. One that is accepted violates the integrity invariant."""
    threat = s.threats[kind]
    if accepted:
        threat.accepted += 1
        report_violation(s, c, Invariant.INTEGRITY, task, kind)
    else:
        threat.rejected += 1


# Byzantine replicas


@plain
def corrupt_read(s: View, c: Cells, task: Task) -> None:
    """Falsify a read if its instance is Byzantine. Without a quorum read, the false value is accepted at once."""
    database = s.components[task.component]
    if task.node < database.first_node + database.node_count - s.threats[ThreatKind.BYZANTINE_REPLICA].byzantine_replicas:
        return
    if s.ops[task.pc].flag:
        record_threat(s, c, task, ThreatKind.BYZANTINE_REPLICA, True)
    else:
        task.version_read = FALSE_VERSION


@plain
def vote(s: View, branch: Task) -> None:
    """Report the response of one replica to the task that makes the quorum read."""
    reader = s.tasks[branch.parent]
    if branch.version_read == FALSE_VERSION:
        reader.false_votes += 1
    else:
        reader.true_votes += 1
        reader.version_read = max(branch.version_read, reader.version_read)
    branch.version_read = -1


@plain
def tally(s: View, c: Cells, task: Task) -> None:
    """Accept the value that has a quorum of matching responses. Without a quorum the read fails."""
    op, quorum = s.ops[task.pc], s.threats[ThreatKind.BYZANTINE_REPLICA].quorum
    false_votes, true_votes = task.false_votes, task.true_votes
    task.false_votes = task.true_votes = 0
    if false_votes < quorum and true_votes < quorum:
        if op.otherwise < 0:
            fail(s, c, task, Outcome.FAILED)
        else:
            task.pc, task.repetition = op.otherwise, 0
            make_ready(s, c, task, Stage.RUNNABLE)
        return
    if false_votes:
        record_threat(s, c, task, ThreatKind.BYZANTINE_REPLICA, false_votes >= quorum)
    task.repetition += 1
    if task.repetition < op.count:
        task.pc = op.target
    else:
        task.repetition = 0
        task.pc += 1
    make_ready(s, c, task, Stage.RUNNABLE)


# Stolen tokens


@plain
def token_generation(s: View, user: int, time: int) -> int:
    """The generation of a user's token at a time. Each user's tokens are renewed at a different phase."""
    threat = s.threats[ThreatKind.STOLEN_TOKEN]
    return (time + laws.whole(uniform(threat.key, user) * threat.token_lifetime)) // threat.token_lifetime


@plain
def use_stolen_token(s: View, c: Cells, task: Task) -> bool:
    """Present a stolen token, and return whether it is accepted. Accepting an expired or revoked one violates the integrity invariant."""
    threat = s.threats[ThreatKind.STOLEN_TOKEN]
    invalid = c.now >= threat.revoked_at or token_generation(s, task.source, c.now) != token_generation(s, task.source, threat.stolen_at)
    if c.now < threat.stolen_at or (invalid and s.ops[task.pc].flag):
        threat.rejected += 1
        return False
    threat.accepted += 1
    if invalid:
        report_violation(s, c, Invariant.INTEGRITY, task, ThreatKind.STOLEN_TOKEN)
    return True


@plain
def needs_token_refresh(s: View, c: Cells, task: Task) -> bool:
    """Whether the token that the user presented last has expired. The user has the current one afterwards."""
    user, address = task.source, address_of(s, task)
    if address == ANONYMOUS:
        return False
    current, previous = token_generation(s, user, c.now), s.tokens[address]
    s.tokens[address] = current
    return bool(current != (previous if previous >= 0 else token_generation(s, user, 0)))
