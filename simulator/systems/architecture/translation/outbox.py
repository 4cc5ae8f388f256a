"""Write-and-publish steps: a row in a database and a message about it in a queue, with or without a transactional outbox.

With a dual write, a crash between the two can leave one of them missing forever. With an outbox, both are written in one transaction of
the database. A relay there sends the message until the queue acknowledges it, and only then marks it as sent: delivery is at least once.
"""

import numpy as np

from simulator.systems.architecture.kernel.enums import Opcode, Recovery, RetryMode, ThreadUse
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import QueuePart, StorePart
from simulator.systems.architecture.options.steps import Publish
from simulator.systems.architecture.translation.calls import CallAssembler
from simulator.systems.architecture.translation.publications import MESSAGE, RELAY, ROW, Publication


def emit_write_and_publish(program: CallAssembler, step: Publish) -> None:
    """Emit the calls of the component that has the step. With an outbox it only writes the row."""
    publication = next(publication for publication in program.publications if publication.step is step)
    write, publish = publication.endpoints[:2]
    for target, endpoint in {"outbox": [write], "write_first": [write, publish], "publish_first": [publish, write]}[step.way]:
        program.emit_call(target, endpoint)


def emit_commit(program: CallAssembler, component: StorePart | QueuePart, name: str) -> None:
    """If the endpoint stores a publication's row or message, emit its side effect, and start the relay of an outbox."""
    if not any(name in (publication.endpoint(ROW), publication.endpoint(MESSAGE)) for publication in program.publications):
        return
    program.emit(Op(code=Opcode.APPLY_EFFECT, operand=program.effects[name], flag=True))
    relay = (component.name, name.replace(ROW, RELAY, 1))
    if component.kind == "store" and relay in program.endpoints:
        program.emit(Op(code=Opcode.SPAWN, endpoint=program.endpoint_id(*relay)))


def emit_relay(program: CallAssembler, database: StorePart, publication: Publication) -> None:
    """Emit the relay of an outbox. After a crash it resends every message that is not marked as sent."""
    program.endpoint.thread_use, program.endpoint.recovery = ThreadUse.NONE, Recovery.COMPENSATE
    if program.config.faulty == "marks_before_it_sends":
        program.emit_work(database.write)
        program.emit_best_effort_call(publication.step.queue, publication.endpoint(MESSAGE))
    else:
        send = program.emit_call(publication.step.queue, publication.endpoint(MESSAGE), retry=RetryMode.RETRY_FOREVER)
        mark = program.emit_work(database.write)
        program.ops[send].otherwise = program.ops[mark].otherwise = send


def unmatched(program: CallAssembler, state: State) -> tuple[int, int]:
    """(rows without their message, messages without their row) at this moment, among the requests that are still tracked."""
    unpublished = unwritten = 0
    for publication in program.publications:
        histories = (state.side_effects[program.effects[publication.endpoint(role)]] for role in (ROW, MESSAGE))
        written, published = (np.where(history["applied"] > 0, history["request"], -1) for history in histories)
        unpublished += int(((written > published) & (written >= 0)).sum())
        unwritten += int(((published > written) & (published >= 0)).sum())
    return unpublished, unwritten
