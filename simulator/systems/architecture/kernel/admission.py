"""Admission control of a function: a call gets an environment at once, is queued for one, or is throttled."""

from simulator.engine.clock import S
from simulator.parts.jit.inner import plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.autoscaler import schedule_autoscaler_tick
from simulator.systems.architecture.kernel.enums import EventKind, Stage
from simulator.systems.architecture.kernel.environments import acquire_environment, release_environment
from simulator.systems.architecture.kernel.events import schedule, set_timer
from simulator.systems.architecture.kernel.feature_records import Pool
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task

ADMISSIONS_PER_STEP = 8
"""Bounds the events that one step adds for a pool. An ADMIT_QUEUED at the same time admits the next calls."""


@plain
def admit_function_call(s: View, c: Cells, task: Task) -> bool:
    """Give a call an environment, or queue it for one. False if it has to be throttled."""
    pool_id = s.nodes[task.node].pool
    pool = s.pools[pool_id]
    if pool.call_interval > 0 and not is_within_call_rate(pool, c.now):
        return False
    schedule_autoscaler_tick(s, c, pool_id)
    if pool.queued_calls == 0 and acquire_environment(s, c, task, pool_id):
        return True
    if pool.queue_timeout == 0:
        return False
    queue_for_environment(s, c, task, pool_id)
    return True


@plain
def is_within_call_rate(pool: Pool, now: int) -> bool:
    """Count a call against the rate limit, which allows a burst of one second. False if it exceeds the limit."""
    due = max(pool.next_call_at, now)
    if due - now >= S:
        return False
    pool.next_call_at = due + pool.call_interval
    return True


@plain
def finish_function_call(s: View, c: Cells, task: Task) -> None:
    """Release a call's environment. This may admit queued calls of any function, because all share the account's limit."""
    release_environment(s, c, task)
    if c.queued_calls > 0:
        for pool_id in range(len(s.pools)):
            admit_queued_calls(s, c, pool_id)


@plain
def queue_for_environment(s: View, c: Cells, call: Task, pool_id: int) -> None:
    """Queue a call until it gets an environment or times out. All calls have the same timeout, so the head times out first."""
    pool = s.pools[pool_id]
    call.next = -1
    if pool.queued_calls > 0:
        s.tasks[pool.queue_tail].next = call.row
    else:
        pool.queue_head = call.row
    pool.queue_tail = call.row
    pool.queued_calls += 1
    pool.queue_area -= c.now
    c.queued_calls += 1
    node = s.nodes[call.node]
    node.longest_queue = max(node.longest_queue, pool.queued_calls)
    set_timer(s, c, call, c.now + pool.queue_timeout, Stage.QUEUED_FOR_ENVIRONMENT)
    wait_for_scaling_token(s, c, pool_id)


@plain
def drop_first_queued_call(s: View, c: Cells, pool_id: int) -> None:
    """Remove the call at the head of the queue, which has timed out."""
    pool = s.pools[pool_id]
    call = s.tasks[pool.queue_head]
    pool.queue_head = call.next
    call.timer = -1
    pool.queued_calls -= 1
    pool.queue_area += c.now
    c.queued_calls -= 1


@plain
def wait_for_scaling_token(s: View, c: Cells, pool_id: int) -> None:
    """If queued calls lack a scaling token, schedule their admission for the time at which the bucket will have one."""
    pool = s.pools[pool_id]
    missing = 1.0 - pool.correct_tokens - (c.now - pool.refilled_at) * pool.refill_rate / 1e9
    if pool.queued_calls > 0 and pool.admit_timer < 0 and missing > 0.0 and pool.refill_rate > 0.0:
        wait = 1 + laws.whole(min(missing / pool.refill_rate * 1e9, laws.LONGEST))
        pool.admit_timer = schedule(s, c, c.now + wait, EventKind.ADMIT_QUEUED, pool_id)


@plain
def admit_queued_calls(s: View, c: Cells, pool_id: int) -> None:
    """Give environments to queued calls in FIFO order."""
    pool = s.pools[pool_id]
    for _call in range(ADMISSIONS_PER_STEP):
        if pool.queued_calls == 0:
            return
        row, warm_before = pool.queue_head, pool.warm
        following = s.tasks[row].next  # acquire_environment may overwrite it
        if not acquire_environment(s, c, s.tasks[row], pool_id):
            wait_for_scaling_token(s, c, pool_id)
            return
        pool.waited += pool.warm - warm_before  # a queued call counts as having waited, even if its environment is warm
        pool.warm = warm_before
        pool.queue_head = following
        pool.queued_calls -= 1
        pool.queue_area += c.now
        c.queued_calls -= 1
    if pool.queued_calls > 0 and pool.admit_timer < 0:
        pool.admit_timer = schedule(s, c, c.now, EventKind.ADMIT_QUEUED, pool_id)


@plain
def handle_admit_timer(s: View, c: Cells, pool_id: int) -> None:
    """Handle an ADMIT_QUEUED."""
    s.pools[pool_id].admit_timer = -1
    admit_queued_calls(s, c, pool_id)


@plain
def clear_call_queue(s: View, c: Cells, pool_id: int) -> None:
    """Empty the queue of a function that has crashed."""
    pool = s.pools[pool_id]
    c.queued_calls -= pool.queued_calls
    pool.queue_area += pool.queued_calls * c.now
    pool.queued_calls = 0
