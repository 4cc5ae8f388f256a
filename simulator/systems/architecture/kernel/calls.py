"""The caller's side of a call: attempts, responses, timeouts, retries with backoff and a budget, and deadlines.

The backoff before retry n is backoff * multiplier^(n - 1), capped at `max_backoff`. The actual pause is uniform between 0 and that (full
jitter), or between 0.8 and 1.2 times that, as in gRPC (proposal A6). The retry budget is gRPC's: a failure takes one token, a success
returns `token_ratio`, and there are no retries while at most half of `max_retry_tokens` are left.

In this module `task` is the calling task and `attempt` the task that it started.
"""

from simulator.engine.chance import uniform
from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.branching import choose_route
from simulator.systems.architecture.kernel.breakers import acquire_permit, record_outcome, release_permit, would_permit
from simulator.systems.architecture.kernel.call_log import log_call
from simulator.systems.architecture.kernel.connection_pools import (
    acquire_connection,
    keep_or_release_connection,
    leave_connection_queue,
    pool_of,
    release_connection,
)
from simulator.systems.architecture.kernel.connections import pick_node, pinned_node
from simulator.systems.architecture.kernel.counters import count_backoff, count_response, count_timeout
from simulator.systems.architecture.kernel.draws import call_draw, callee_request_draw
from simulator.systems.architecture.kernel.enums import EventKind, NodeState, Outcome, RetryMode, Routing, Stage, TimeUse
from simulator.systems.architecture.kernel.events import (
    allocate_task,
    free_task,
    init_call,
    is_orphan,
    make_ready,
    next_sequence,
    schedule,
    set_timer,
)
from simulator.systems.architecture.kernel.instances import discard_lost_call, fail
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.network import transmit
from simulator.systems.architecture.kernel.paths import add_time, take_over_path
from simulator.systems.architecture.kernel.records import Cells, Op, Task
from simulator.systems.architecture.kernel.redelivery import redeliver
from simulator.systems.architecture.kernel.samples import callee_sample, calls_in_sample
from simulator.systems.architecture.kernel.timeouts import set_timeout

MAX_BACKOFF_FOREVER = 1_000_000_000
"""With RETRY_FOREVER the backoff may grow to this, even if the link's cap is lower."""


@inline
def start_call(s: View, c: Cells, task: Task, op: Op) -> None:
    """Execute a CALL, unless it is skipped at random or the deadline has expired."""
    if task.holds_connection:
        use_connection(s, c, task)
        return
    task.found = False
    skipped = op.probability < 1.0 and uniform(op.key, callee_request_draw(task, op)) >= op.probability
    if skipped or calls_in_sample(s, task, op) == 0:
        finish_repetition(s, c, task)
    elif c.now >= task.deadline and op.retry == RetryMode.LINK_POLICY:
        fail_call(s, c, task, Outcome.TIMEOUT)
    else:
        task.attempts = 0
        start_attempt(s, c, task)


@inline
def start_attempt(s: View, c: Cells, task: Task) -> None:
    """Make an attempt of the current CALL. One that a breaker will reject does not wait for a connection first."""
    link_id = s.ops[task.pc].link
    link = s.links[link_id]
    if link.first_pool >= 0 and (not link.has_breaker or would_permit(s, c, link_id)):
        acquire_connection(s, c, task)
    else:
        send_attempt(s, c, task, False)


@plain
def use_connection(s: View, c: Cells, task: Task) -> None:
    """Send the attempt for which a task has got a connection, unless the deadline expired first."""
    if c.now >= task.deadline and s.ops[task.pc].retry == RetryMode.LINK_POLICY:
        release_connection(s, c, task)
        fail_call(s, c, task, Outcome.TIMEOUT)
    else:
        send_attempt(s, c, task, False)


@plain
def time_out_acquisition(s: View, c: Cells, task: Task) -> None:
    """Stop waiting for a connection. The pool's timeout is a failed attempt like any other, for retries, breakers and the trace.

    An expired deadline fails the call without an attempt, as it does during a backoff.
    """
    leave_connection_queue(s, c, task)
    if s.nodes[task.node].state == NodeState.PAUSED:
        suspend(s, c, task)
    elif c.now >= task.deadline and s.ops[task.pc].retry == RetryMode.LINK_POLICY:
        s.connection_pools[pool_of(s, task)].expired += 1
        fail_call(s, c, task, Outcome.TIMEOUT)
    else:
        s.connection_pools[pool_of(s, task)].timeouts += 1
        send_attempt(s, c, task, True)


@plain
def send_attempt(s: View, c: Cells, task: Task, lacks_connection: bool) -> None:
    """Create the task for one attempt of the current CALL, start its timeout, and send it or let it fail at once."""
    attempt = allocate_task(s, c)
    op = s.ops[task.pc]
    link = s.links[op.link]
    init_call(c, attempt)
    attempt.request, attempt.client = task.request, task.client
    attempt.request_type = task.request_type
    attempt.key = task.key
    attempt.version_read = task.version_read if op.flag else -1
    attempt.source = task.source
    attempt.parent, attempt.parent_id = task.row, task.id
    attempt.caller = task.node
    attempt.link = op.link
    attempt.component = link.target
    attempt.endpoint = op.endpoint
    attempt.attempt = task.attempts
    attempt.draw = call_draw(op.salt, task.draw, op.position, task.repetition, task.attempts)
    attempt.request_draw = callee_request_draw(task, op)
    attempt.sample = callee_sample(s, task, op, attempt.request_draw)
    attempt.call_message, attempt.call_cause = next_sequence(c), c.event
    attempt.response_message = attempt.response_cause = -1
    if op.retry == RetryMode.LINK_POLICY:
        attempt.deadline, attempt.client_deadline = task.deadline, task.client_deadline
    else:
        attempt.deadline = attempt.client_deadline = NEVER
    if c.bug_fresh_timeouts and link.timeout >= 0:
        attempt.deadline = c.now + link.timeout

    link.attempts += 1
    link.retries += task.attempts > 0
    if task.attempts == 0:
        task.first_sent = c.now
    task.attempts += 1
    task.awaited_row, task.awaited_id = attempt.row, attempt.id
    task.since = c.now
    task.stage = Stage.AWAITING_RESPONSE
    task.timer = -1
    timeout_at = attempt.deadline if link.timeout < 0 else min(attempt.deadline, c.now + link.timeout)
    if link.total_timeout >= 0 and op.retry == RetryMode.LINK_POLICY:  # it may have expired in the wait for a connection
        timeout_at = min(timeout_at, max(c.now, task.first_sent + link.total_timeout))
    if timeout_at < NEVER:
        set_timeout(s, c, task, timeout_at)
    if link.drops_deadline:
        attempt.deadline = attempt.client_deadline = NEVER

    is_permitted = not link.has_breaker or acquire_permit(s, c, attempt)
    attempt.node = route(s, c, attempt) if is_permitted and not lacks_connection else -1
    if attempt.node >= 0:
        transmit_attempt(s, c, attempt)
        return
    attempt.outcome = Outcome.POOL_TIMEOUT if lacks_connection else Outcome.NO_INSTANCE if is_permitted else Outcome.CIRCUIT_OPEN
    make_ready(s, c, attempt, Stage.RETURNING)


@inline
def transmit_attempt(s: View, c: Cells, attempt: Task) -> None:
    """Put an attempt on the network."""
    attempt.in_flight = True
    s.in_flight[attempt.link, attempt.node] += 1
    delay = transmit(s, c, attempt, attempt.caller, attempt.node, False)
    if delay == 0:
        make_ready(s, c, attempt, Stage.ARRIVING)
    elif delay < 0:
        attempt.stage = Stage.LOST
        c.lost_calls += 1
        attempt.arrived = delay
    else:
        attempt.stage = Stage.IN_TRANSIT
        schedule(s, c, c.now + delay, EventKind.CALL_DELIVERED, attempt.row)


@inline
def route(s: View, c: Cells, attempt: Task) -> int:
    """The node that an attempt goes to, or -1 if there is none."""
    component = s.components[attempt.component]
    routing = s.endpoints[attempt.endpoint].routing
    if routing == Routing.REPLICA:
        return component.first_node + (attempt.request + s.ops[s.tasks[attempt.parent].pc].operand) % component.node_count
    if routing == Routing.KEY:
        return component.first_node + attempt.key % component.node_count
    if routing == Routing.LEADER:
        return component.leader
    return pinned_node(s, c, attempt) if s.links[attempt.link].connection_lifetime else pick_node(s, attempt)


@inline
def end_in_flight(s: View, attempt: Task) -> None:
    """Stop counting an attempt as in flight on its link, if it still is."""
    if attempt.in_flight:
        attempt.in_flight = False
        s.in_flight[attempt.link, attempt.node] -= 1


@inline
def receive_response(s: View, c: Cells, attempt: Task) -> None:
    """Hand an attempt's response to its caller, unless that has stopped waiting, and free the attempt."""
    task, link = s.tasks[attempt.parent], s.links[attempt.link]
    attempt.done = c.now
    end_in_flight(s, attempt)
    if link.calls_observe and attempt.node >= 0:
        s.observe(attempt.node, attempt.link, c.now - attempt.sent, attempt.outcome)
    log_call(s, c, attempt)
    if task.id == attempt.parent_id and task.awaited_id == attempt.id:
        c.event = task.event = attempt.response_message
        task.awaited_id = task.timer = -1
        if task.holds_connection and attempt.outcome == Outcome.OK:
            keep_or_release_connection(s, c, task)
        elif task.holds_connection:
            release_connection(s, c, task)
        count_response(s, attempt, link)
        if attempt.holds_permit:
            record_outcome(s, c, attempt, attempt.outcome != Outcome.OK)
        if attempt.outcome == Outcome.OK:
            if link.max_retry_tokens > 0.0:
                link.retry_tokens = min(link.max_retry_tokens, link.retry_tokens + link.token_ratio)
            task.found, task.must_refresh = not attempt.cache_miss, attempt.must_refresh
            take_over_path(s, c, task, attempt)
            add_time(s, c, task, attempt.component, TimeUse.NETWORK, (c.now - attempt.sent) - (attempt.left - attempt.arrived))
            if attempt.version_read >= 0:
                task.version_read = attempt.version_read
            if attempt.version_written >= 0:
                task.version_written = attempt.version_written
            finish_repetition(s, c, task)
        else:
            add_time(s, c, task, attempt.component, TimeUse.WASTED, c.now - attempt.sent)
            handle_failed_attempt(s, c, task, attempt.outcome)
    elif attempt.holds_permit:
        release_permit(s, attempt)
    free_task(s, c, attempt)


@plain
def time_out_attempt(s: View, c: Cells, task: Task) -> None:
    """Stop waiting for a response, because the attempt's timeout or the deadline has expired."""
    attempt = s.tasks[task.awaited_row]
    add_time(s, c, task, attempt.component, TimeUse.WASTED, c.now - task.since)
    count_timeout(s, task)
    if attempt.holds_permit:
        record_outcome(s, c, attempt, True)
    stop_waiting(s, c, task)
    handle_failed_attempt(s, c, task, Outcome.TIMEOUT)


@plain
def suspend(s: View, c: Cells, task: Task) -> None:
    """Suspend a task whose timer fired while its instance is paused. It repeats its operation when the instance resumes."""
    stop_waiting(s, c, task)
    task.stage = Stage.SUSPENDED


@plain
def stop_waiting(s: View, c: Cells, task: Task) -> None:
    """Cancel a task's timer, and abandon its outstanding attempt if it has one."""
    if task.awaited_id >= 0:
        attempt = s.tasks[task.awaited_row]
        end_in_flight(s, attempt)
        if attempt.stage == Stage.LOST:
            discard_lost_call(s, c, attempt)
    if task.holds_connection:
        release_connection(s, c, task)
    task.awaited_id = task.timer = -1


@plain
def handle_failed_attempt(s: View, c: Cells, task: Task, outcome: Outcome) -> None:
    """Bypass a cache that is down, schedule a retry, or fail the call."""
    op = s.ops[task.pc]
    link = s.links[op.link]
    if op.bypass >= 0 and outcome in (Outcome.REFUSED, Outcome.CRASHED, Outcome.NO_INSTANCE, Outcome.CIRCUIT_OPEN):
        task.pc, task.repetition = op.bypass, 0
        make_ready(s, c, task, Stage.RUNNABLE)
        return
    if op.retry == RetryMode.REDELIVER:
        redeliver(s, c, task, outcome)
        return
    if link.max_retry_tokens > 0.0:
        link.retry_tokens = max(0.0, link.retry_tokens - 1.0)
    has_budget = link.max_retry_tokens == 0.0 or link.retry_tokens > link.max_retry_tokens / 2.0
    link_allows = task.attempts < link.max_attempts and c.now < call_deadline(s, task) and has_budget
    if (op.retry == RetryMode.RETRY_FOREVER or (op.retry == RetryMode.LINK_POLICY and link_allows)) and not is_orphan(s, task):
        start_backoff(s, c, task)
    else:
        fail_call(s, c, task, outcome)


@inline
def call_deadline(s: View, task: Task) -> int:
    """When a task stops retrying its current CALL: at its own deadline, or at the overall timeout of the link."""
    total_timeout = s.links[s.ops[task.pc].link].total_timeout
    return task.deadline if total_timeout < 0 else min(task.deadline, task.first_sent + total_timeout)


@plain
def start_backoff(s: View, c: Cells, task: Task) -> None:
    """Sleep before the next attempt."""
    op = s.ops[task.pc]
    link, forever = s.links[op.link], op.retry == RetryMode.RETRY_FOREVER
    backoff = float(link.backoff)
    for _retry in range(min(task.attempts - 1, 30)):
        backoff *= link.backoff_multiplier
    backoff = min(backoff, float(max(link.max_backoff, MAX_BACKOFF_FOREVER) if forever else link.max_backoff))
    jitter = uniform(link.backoff_key, call_draw(op.salt, task.draw, op.position, task.repetition, task.attempts))
    end = c.now + laws.whole(backoff * (0.8 + 0.4 * jitter if link.grpc_jitter else jitter))
    task.since = c.now
    set_timer(s, c, task, end if forever else min(end, call_deadline(s, task)), Stage.SLEEPING)


@plain
def finish_backoff(s: View, c: Cells, task: Task) -> None:
    """Retry after a backoff, unless the deadline has expired."""
    op = s.ops[task.pc]
    add_time(s, c, task, s.links[op.link].target, TimeUse.WASTED, c.now - task.since)
    count_backoff(s, task)
    task.timer = -1
    if op.route >= 0:
        task.pc = s.ops[choose_route(s, task, op.route, task.attempts)].otherwise
    if c.now >= call_deadline(s, task) and op.retry == RetryMode.LINK_POLICY:
        fail_call(s, c, task, Outcome.TIMEOUT)
    else:
        start_attempt(s, c, task)


@plain
def fail_call(s: View, c: Cells, task: Task, outcome: Outcome) -> None:
    """Handle a call that has finally failed: continue at its failure handler, such as a saga's compensation, or fail the task."""
    op = s.ops[task.pc]
    if op.otherwise == task.pc + 1:  # an optional call: its other repetitions are still made
        finish_repetition(s, c, task)
        return
    if not is_orphan(s, task) and s.tasks[task.frame].failure_origin < 0:
        s.tasks[task.frame].failure_origin = task.last_failure
    if op.otherwise >= 0:
        task.pc, task.repetition = op.otherwise, 0
        make_ready(s, c, task, Stage.RUNNABLE)
    else:
        fail(s, c, task, outcome)


@inline
def finish_repetition(s: View, c: Cells, task: Task) -> None:
    """Continue with the next repetition of the CALL, or with the next operation."""
    op = s.ops[task.pc]
    task.repetition += 1
    task.last_failure = -1
    if task.repetition >= op.count * calls_in_sample(s, task, op):
        task.repetition = 0
        task.pc += 1
    make_ready(s, c, task, Stage.RUNNABLE)
