"""Counters for the verdicts: refusals and failures by cause, and the outcomes of a queue's messages."""

from simulator.engine.clock import S
from simulator.parts.jit.inner import inline, plain
from simulator.systems.architecture.kernel.connections import client_of
from simulator.systems.architecture.kernel.enums import OUTCOME_SLOTS, NodeState, Opcode, Outcome, Recovery, Stage
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Link, Node, Task


@plain
def count_refusal(s: View, task: Task, outcome: Outcome) -> None:
    """Count a call that its own instance refuses: REJECTED for lack of capacity, LIMITED by a rate limit, or LATE."""
    if s.endpoints[task.endpoint].probe >= 0:
        return
    node = s.nodes[task.node]
    node.refusals += outcome != Outcome.LATE
    if client_of(s, task).hostile:
        return
    if outcome == Outcome.REJECTED:
        node.rejected += 1
    elif outcome == Outcome.LATE:
        node.expired += 1
    else:
        node.throttled += 1
        if node.pool >= 0:
            node.throttled_by_scaling += s.pools[node.pool].next_call_at - s.cells[0].now < S  # it was within the limit on calls
        else:
            node.throttled_by_streams += s.ops[task.pc].code == Opcode.OPEN_STREAM


@inline
def count_completion(s: View, call: Task, node: Node) -> None:
    """Count a call that has ended at its instance. A background task, such as the delivery of a message, is not a response."""
    if call.parent >= 0 or call.request_type >= 0:
        node.responses += 1
        node.failed += call.outcome != Outcome.OK
        if not client_of(s, call).hostile:
            node.honest_responses += 1
            node.residence += call.left - call.arrived
            if call.parent < 0 and call.outcome != Outcome.OK and call.sent >= s.cells[0].warm_up_end:
                s.failure_origins[_failure_origin(s, call)] += 1
    elif s.endpoints[call.endpoint].delivers_message:
        _count_message(s, call)
    elif s.endpoints[call.endpoint].recovery != Recovery.NONE:  # the relay of an outbox
        node.measured_processed += call.sent >= s.cells[0].warm_up_end and not client_of(s, call).hostile


@plain
def _failure_origin(s: View, call: Task) -> int:
    """Where and how a call's failure arose: in a call that it made, or else at its own component."""
    return call.failure_origin if call.failure_origin >= 0 else call.component * OUTCOME_SLOTS + call.outcome


@plain
def count_error(s: View, task: Task) -> None:
    """Count a FAIL operation, if it is the endpoint's own error and not, say, the end of a saga's compensation."""
    if not client_of(s, task).hostile and s.ops[task.pc].flag:
        s.nodes[task.node].errors += 1


@inline
def count_response(s: View, attempt: Task, link: Link) -> None:
    """Count a response that has reached a caller that still waits for it."""
    if attempt.outcome != Outcome.OK:
        s.tasks[attempt.parent].last_failure = _failure_origin(s, attempt)
    if client_of(s, attempt).hostile:
        return
    waited = attempt.done - attempt.sent
    link.ended += 1
    link.wait_time += waited
    link.network_time += waited - (attempt.left - attempt.arrived)
    if attempt.outcome != Outcome.OK:
        link.failures += 1
        link.wasted_time += waited


@plain
def count_timeout(s: View, task: Task) -> None:
    """Count an attempt that a task stops waiting for.

    It is not held against the target's speed if a fault blocked it, or if most of the time until the deadline was spent before it.
    """
    now = s.cells[0].now
    attempt, blocker = s.tasks[task.awaited_row], _blocking_call(s, task)
    task.last_failure = blocker.last_failure if blocker.last_failure >= 0 else blocker.component * OUTCOME_SLOTS + Outcome.TIMEOUT
    if client_of(s, task).hostile:
        return
    link, waited = s.links[attempt.link], now - task.since
    link.ended += 1
    link.wait_time += waited
    if blocker.stage == Stage.LOST or blocker.node < 0 or s.nodes[blocker.node].state != NodeState.UP:
        return
    link.network_time += waited if attempt.arrived < 0 else waited - ((now if attempt.left < 0 else attempt.left) - attempt.arrived)
    needed = max(waited, attempt.due - task.since) if attempt.stage in (Stage.WORKING, Stage.SLEEPING) else waited
    if waited == link.timeout or 0 <= client_of(s, task).timeout <= 2 * needed:
        link.timeouts += 1
        link.wasted_time += waited


@plain
def _blocking_call(s: View, task: Task) -> Task:
    """The call that holds up a task's attempt, found by following nested calls that took at least half of its time."""
    now, blocker_row = s.cells[0].now, task.awaited_row
    while True:
        blocker = s.tasks[blocker_row]
        if blocker.stage != Stage.AWAITING_RESPONSE or blocker.awaited_id < 0 or 2 * (now - blocker.since) < now - task.since:
            return blocker
        blocker_row = blocker.awaited_row


@plain
def count_backoff(s: View, task: Task) -> None:
    """Count a finished backoff as wasted time."""
    if not client_of(s, task).hostile:
        s.links[s.ops[task.pc].link].wasted_time += s.cells[0].now - task.since


@plain
def _count_message(s: View, task: Task) -> None:
    """Count a queue's message as processed, as a dead letter, or as lost."""
    c = s.cells[0]
    node, processed = s.nodes[task.node], task.outcome == Outcome.OK and not task.dead_letter
    node.processed += processed
    node.dead_letters += task.dead_letter
    node.lost += task.outcome != Outcome.OK and not task.dead_letter
    if processed:
        node.longest_processing = max(node.longest_processing, c.now - task.sent)
    if task.sent >= c.warm_up_end and not client_of(s, task).hostile:
        node.measured_processed += processed
        node.measured_failed += not processed
        if task.dead_letter and task.last_failure >= 0:
            s.failure_origins[task.last_failure] += 1
