"""Counters for the verdicts: refusals and failures by their cause, and what became of a queue's messages. Compiled by Numba."""

from simulator.engine.clock import S
from simulator.parts.machine_code.inner import plain
from simulator.systems.architecture.kernel.connections import client_of
from simulator.systems.architecture.kernel.layout import (
    ASKING,
    AT_WORK,
    LATE,
    LOST,
    OK,
    OUTCOME_SLOTS,
    PAUSING,
    REJECTED,
    STREAM,
    TIMED_OUT,
    UP,
    State,
)


@plain
def count_refusal(s: State, r: int, outcome: int) -> None:
    """The instance of task r itself refuses it: REJECTED for lack of room, LIMITED for its rate, or LATE."""
    node = s.nodes[s.tasks[r].node]
    node.refusals += outcome != LATE
    if client_of(s, r).hostile:
        return
    if outcome == REJECTED:
        node.rejected += 1
    elif outcome == LATE:
        node.expired += 1
    else:
        node.throttled += 1
        if node.pool >= 0:
            node.unscaled += s.pools[node.pool].due - s.cells[0].now < S
        else:
            node.streams += s.ops[s.tasks[r].pc].code == STREAM


@plain
def count_answer(s: State, r: int) -> None:
    """Call r is over at its instance. What an instance does by itself, such as delivering a message, is no answer to anybody."""
    call = s.tasks[r]
    node = s.nodes[call.node]
    if call.parent >= 0 or call.ask >= 0:
        node.done += 1
        node.failed += call.outcome != OK
        if not client_of(s, r).hostile:
            node.honest_done += 1
            node.residence += call.left - call.arrived
            if call.parent < 0 and call.outcome != OK and call.sent >= s.cells[0].warm:
                s.origins[_origin(s, r)] += 1
    elif s.endpoints[call.endpoint].accepted:
        count_message(s, r)
    elif s.endpoints[call.endpoint].durable:  # the relay of an outbox
        node.counted_done += call.sent >= s.cells[0].warm and not client_of(s, r).hostile


@plain
def _origin(s: State, r: int) -> int:
    """Where and how the failure of call r arose: in a call that it made, or else at its own component."""
    call = s.tasks[r]
    return int(call.origin if call.origin >= 0 else call.part * OUTCOME_SLOTS + call.outcome)


@plain
def count_error(s: State, r: int) -> None:
    """Task r has reached a FAIL operation: an error of its endpoint, unless it ends a saga's compensation."""
    if not client_of(s, r).hostile and s.ops[s.tasks[r].pc].branch:
        s.nodes[s.tasks[r].node].errors += 1


@plain
def count_response(s: State, a: int) -> None:
    """The response to attempt a has reached a caller that still waits for it."""
    one = s.tasks[a]
    if one.outcome != OK:
        s.tasks[one.parent].blamed = _origin(s, a)
    if client_of(s, a).hostile:
        return
    link, waited = s.links[one.link], one.done - one.sent
    link.ended += 1
    link.awaited += waited
    link.travelled += waited - (one.left - one.arrived)
    if one.outcome != OK:
        link.failures += 1
        link.wasted += waited


@plain
def count_timeout(s: State, r: int) -> None:
    """Task r stops waiting for its attempt. That says nothing about the speed of the target if a fault holds it up, or if most of
    the time until the deadline was spent before the attempt."""
    task, one = s.tasks[r], s.tasks[s.tasks[r].awaited]
    last = s.tasks[_holding_up(s, r)]
    task.blamed = last.blamed if last.blamed >= 0 else last.part * OUTCOME_SLOTS + TIMED_OUT
    if client_of(s, r).hostile:
        return
    link, waited = s.links[one.link], s.cells[0].now - task.since
    link.ended += 1
    link.awaited += waited
    if last.stage == LOST or last.node < 0 or s.nodes[last.node].state != UP:
        return
    link.travelled += waited if one.arrived < 0 else waited - ((s.cells[0].now if one.left < 0 else one.left) - one.arrived)
    needed = max(waited, one.due - task.since) if one.stage in (AT_WORK, PAUSING) else waited
    if waited == link.timeout or 0 <= client_of(s, r).patience <= 2 * needed:
        link.timeouts += 1
        link.wasted += waited


@plain
def _holding_up(s: State, r: int) -> int:
    """The call that holds up the attempt of task r, following those that have taken at least half of its time."""
    now, row = s.cells[0].now, s.tasks[r].awaited
    while s.tasks[row].stage == ASKING and s.tasks[row].awaits >= 0 and 2 * (now - s.tasks[row].since) >= now - s.tasks[r].since:
        row = s.tasks[row].awaited
    return int(row)


@plain
def count_backoff(s: State, r: int) -> None:
    """The back-off of task r is over."""
    if not client_of(s, r).hostile:
        s.links[s.ops[s.tasks[r].pc].link].wasted += s.cells[0].now - s.tasks[r].since


@plain
def count_message(s: State, r: int) -> None:
    """The message of task r was processed, became a dead letter, or was lost."""
    c, task = s.cells[0], s.tasks[r]
    node, processed = s.nodes[task.node], task.outcome == OK and not task.dead
    node.processed += processed
    node.refused += task.dead
    node.lost += task.outcome != OK and not task.dead
    if processed:
        node.longest = max(node.longest, c.now - task.sent)
    if task.sent >= c.warm and not client_of(s, r).hostile:
        node.counted_done += processed
        node.counted_failed += not processed
        if task.dead and task.blamed >= 0:
            s.origins[task.blamed] += 1
