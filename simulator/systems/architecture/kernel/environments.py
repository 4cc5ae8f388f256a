"""The life cycle of a function's execution environments.

An environment is started when a call finds none available (a cold start), is frozen while it is idle, and is shut down when its keep-alive
expires. Starts are limited by a token bucket that holds `burst` tokens and gains `refill_rate` per second.
"""

from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.available_environments import drop_top_entry, first_available, make_available, make_unavailable
from simulator.systems.architecture.kernel.enums import EventKind, Invariant, Stage
from simulator.systems.architecture.kernel.events import make_ready, report_violation, schedule, set_timer
from simulator.systems.architecture.kernel.feature_records import Pool
from simulator.systems.architecture.kernel.keep_alive_policy import record_invocation, update_windows
from simulator.systems.architecture.kernel.layout import AUTOSCALER_INTERVAL, View
from simulator.systems.architecture.kernel.records import Cells, Task

POOL_STRIDE = 1 << 20
"""The `what` of an event about an environment or a function is pool * POOL_STRIDE + its index."""

# Calls


@inline
def is_at_concurrency_limit(c: Cells, pool: Pool) -> bool:
    """Whether the function's own limit or the account's forbids another busy environment."""
    return pool.busy >= pool.limit or (bool(pool.unreserved) and c.unreserved_busy >= c.unreserved_limit)


@plain
def acquire_environment(s: View, c: Cells, call: Task, pool_id: int) -> bool:
    """Give a call an available environment, or start one for it. False if a limit prevents both."""
    pool = s.pools[pool_id]
    function_id = call.key if pool.function_per_key and not pool.bug_mixes_tenants else 0
    environment_id = first_available(s, pool_id, function_id)
    if (environment_id < 0 or s.environments[pool_id, environment_id].calls == 0) and is_at_concurrency_limit(c, pool):
        return False
    if environment_id < 0 and (pool.free_environment >= s.environments.shape[1] or not take_scaling_token(c, pool)):
        return False
    if pool.correct_tokens < -1.0:
        report_violation(s, c, Invariant.SCALING_RATE, call, pool_id)
    if pool.adaptive_keep_alive:
        record_invocation(s, pool_id, function_id, c.now)
    if environment_id < 0:
        cold_start(s, c, call, pool_id, function_id)
        return True
    if not pool.uses_lists:
        drop_top_entry(s, pool_id)
    assign_call(s, c, call, pool_id, environment_id)
    ready = s.environments[pool_id, environment_id].ready
    if ready > c.now:
        pool.waited += 1
        set_timer(s, c, call, ready, Stage.COLD_START)
    else:
        pool.warm += 1
        call.timer = -1
        make_ready(s, c, call, Stage.BEGINNING)
    return True


@plain
def cold_start(s: View, c: Cells, call: Task, pool_id: int, function_id: int) -> None:
    """Start an environment for a call, which waits until it is ready."""
    pool = s.pools[pool_id]
    pool.cold += 1
    environment_id = create_environment(s, c, pool_id, function_id)
    ready = c.now + laws.whole(laws.demand(pool.start_distribution, s.cold_starts[pool_id], s.recorded, pool.start_key, pool.cold))
    if 0 <= pool.init_timeout < ready - c.now:
        ready += pool.init_timeout  # the start is aborted, and repeated as part of the call
        if pool.timeout >= 0:
            call.timeout_at = c.now + pool.init_timeout + pool.timeout
            call.timeout_timer = -1 if c.bug_timeout_ignores_init else schedule(s, c, call.timeout_at, EventKind.FUNCTION_TIMEOUT, call.row)
    s.environments[pool_id, environment_id].ready = ready
    assign_call(s, c, call, pool_id, environment_id)
    set_timer(s, c, call, ready, Stage.COLD_START)


@plain
def assign_call(s: View, c: Cells, call: Task, pool_id: int, environment_id: int) -> None:
    """Assign a call to an environment, which stays available only if it can take more."""
    pool, environment = s.pools[pool_id], s.environments[pool_id, environment_id]
    if environment.calls == 0:
        if environment.stamp >= 0:
            pool.idle -= 1
            pool.idle_area += c.now
        pool.busy += 1
        pool.busy_area -= c.now
        if pool.busy <= pool.provisioned:
            pool.provisioned_busy_area -= c.now
        c.unreserved_busy += pool.unreserved
        if c.account_limit > 0:
            check_account_limit(s, c, call, pool_id)
    make_unavailable(s, pool_id, environment_id)
    environment.timer = -1
    environment.calls += 1
    pool.calls += 1
    pool.calls_area -= c.now
    if pool.function_per_key and environment.tenant >= 0 and environment.tenant != call.key:
        report_violation(s, c, Invariant.TENANT_ISOLATION, call, pool_id)
    environment.tenant = call.key
    call.environment = environment_id
    if environment.calls > pool.concurrency:
        report_violation(s, c, Invariant.ENVIRONMENT_CONCURRENCY, call, pool_id)
    if environment.calls < pool.concurrency + c.bug_overcommit:
        make_available(s, c, pool_id, environment_id)


@plain
def check_account_limit(s: View, c: Cells, task: Task, pool_id: int) -> None:
    """Report a violation if all functions together have more busy environments than the account allows."""
    busy = 0
    for other_id in range(len(s.pools)):
        busy += s.pools[other_id].busy
    if busy > c.account_limit:
        report_violation(s, c, Invariant.ACCOUNT_LIMIT, task, pool_id)


@plain
def start_function_timeout(s: View, c: Cells, call: Task) -> None:
    """Start the timeout of a call whose program begins, unless it already started during the cold start."""
    timeout = s.pools[s.nodes[call.node].pool].timeout
    if timeout >= 0 and call.timeout_timer < 0:
        if call.timeout_at < 0:
            call.timeout_at = c.now + timeout
        call.timeout_timer = schedule(s, c, c.now + timeout, EventKind.FUNCTION_TIMEOUT, call.row)


@plain
def release_environment(s: View, c: Cells, call: Task) -> None:
    """Release the environment of a finished call. After a timeout, an environment that serves one call at a time is shut down."""
    pool_id, environment_id = s.nodes[call.node].pool, call.environment
    pool, environment = s.pools[pool_id], s.environments[pool_id, environment_id]
    timed_out = 0 <= call.timeout_at <= c.now
    if timed_out and c.now > call.timeout_at:
        report_violation(s, c, Invariant.FUNCTION_TIMEOUT, call, pool_id)
    call.environment = call.timeout_timer = call.timeout_at = -1
    if pool.adaptive_keep_alive:
        function = s.functions[pool_id, environment.function]
        function.calls -= 1
        function.idle_since = c.now
    environment.calls -= 1
    pool.calls -= 1
    pool.calls_area += c.now
    if environment.calls > 0:
        if environment.stamp < 0:
            make_available(s, c, pool_id, environment_id)
        return
    if pool.busy <= pool.provisioned:
        pool.provisioned_busy_area += c.now
    pool.busy -= 1
    pool.busy_area += c.now
    c.unreserved_busy -= pool.unreserved
    if timed_out and pool.concurrency == 1 and not environment.provisioned:
        shut_down(s, pool_id, environment_id)
    elif pool.adaptive_keep_alive and not environment.provisioned:
        apply_keep_alive_policy(s, c, pool_id, environment_id)
    else:
        make_idle(s, c, pool_id, environment_id, pool.keep_alive)


# Starting


@plain
def take_scaling_token(c: Cells, pool: Pool) -> bool:
    """Refill the token bucket, and take the token for one start. False if there is none."""
    refill = (c.now - pool.refilled_at) * pool.refill_rate / 1e9
    pool.refilled_at = c.now
    pool.correct_tokens = min(float(pool.burst), pool.correct_tokens + refill)
    pool.tokens = pool.tokens + refill if c.bug_unbounded_burst else pool.correct_tokens
    if pool.tokens < 1.0:
        return False
    pool.tokens -= 1.0
    pool.correct_tokens -= 1.0
    return True


@plain
def create_environment(s: View, c: Cells, pool_id: int, function_id: int) -> int:
    """Allocate an environment for a function, and return its index."""
    pool = s.pools[pool_id]
    environment_id = pool.free_environment
    environment = s.environments[pool_id, environment_id]
    pool.free_environment = environment.next
    pool.environments += 1
    environment.created = environment.ready = c.now
    environment.stamp = environment.timer = environment.tenant = -1
    environment.provisioned = False
    environment.calls = 0
    environment.function = function_id
    return environment_id


@plain
def provision(s: View, c: Cells) -> None:
    """Create the provisioned environments, before the first event."""
    for pool_id in range(len(s.pools)):
        for _environment in range(s.pools[pool_id].provisioned):
            environment_id = create_environment(s, c, pool_id, 0)
            s.environments[pool_id, environment_id].provisioned = True
            make_idle(s, c, pool_id, environment_id, NEVER)


@plain
def prewarm(s: View, c: Cells, pool_id: int, function_id: int, keep_alive: int) -> bool:
    """Start an environment ahead of any call. False if a limit prevents it."""
    pool = s.pools[pool_id]
    if pool.free_environment >= s.environments.shape[1] or not take_scaling_token(c, pool):
        return False
    pool.prewarmed += 1
    environment_id = create_environment(s, c, pool_id, function_id)
    start_time = laws.whole(laws.demand(pool.start_distribution, s.cold_starts[pool_id], s.recorded, pool.start_key, -pool.prewarmed))
    s.environments[pool_id, environment_id].ready = c.now + start_time
    make_idle(s, c, pool_id, environment_id, keep_alive)
    return True


@plain
def handle_prewarm(s: View, c: Cells, what: int, sequence: int) -> None:
    """Start an environment for a function whose prewarm window has ended, unless it was called in the meantime."""
    pool_id, function_id = what // POOL_STRIDE, what % POOL_STRIDE
    function = s.functions[pool_id, function_id]
    if function.prewarm_timer == sequence:
        prewarm(s, c, pool_id, function_id, function.keep_alive_window - function.prewarm_window)


# Idling and shutting down


@plain
def make_idle(s: View, c: Cells, pool_id: int, environment_id: int, keep_alive: int) -> None:
    """Mark an environment as idle, and start its keep-alive unless it is provisioned."""
    pool, environment = s.pools[pool_id], s.environments[pool_id, environment_id]
    pool.idle += 1
    pool.idle_area -= c.now
    make_available(s, c, pool_id, environment_id)
    if not environment.provisioned and keep_alive < NEVER:
        environment.timer = schedule(s, c, c.now + keep_alive, EventKind.KEEP_ALIVE_EXPIRED, pool_id * POOL_STRIDE + environment_id)


@plain
def apply_keep_alive_policy(s: View, c: Cells, pool_id: int, environment_id: int) -> None:
    """Keep an environment idle if its function may be called soon. Otherwise shut it down, and schedule a prewarm."""
    function_id = s.environments[pool_id, environment_id].function
    function = s.functions[pool_id, function_id]
    update_windows(s, pool_id, function_id)
    if function.prewarm_window == 0 or function.calls > 0:
        make_idle(s, c, pool_id, environment_id, function.keep_alive_window)
    else:
        shut_down(s, pool_id, environment_id)
        function.prewarm_timer = schedule(s, c, c.now + function.prewarm_window, EventKind.PREWARM, pool_id * POOL_STRIDE + function_id)


@plain
def handle_keep_alive_expiry(s: View, c: Cells, what: int, sequence: int) -> None:
    """Shut down an environment that has been idle for its keep-alive, unless the autoscaler still wants it."""
    pool_id, environment_id = what // POOL_STRIDE, what % POOL_STRIDE
    pool, environment = s.pools[pool_id], s.environments[pool_id, environment_id]
    if environment.timer != sequence:
        return
    if pool.environments <= pool.desired:
        environment.timer = schedule(s, c, c.now + AUTOSCALER_INTERVAL, EventKind.KEEP_ALIVE_EXPIRED, what)
    else:
        shut_down(s, pool_id, environment_id)
        pool.idle -= 1
        pool.idle_area += c.now


@plain
def shut_down(s: View, pool_id: int, environment_id: int) -> None:
    """Return an environment's row to the free list."""
    pool, environment = s.pools[pool_id], s.environments[pool_id, environment_id]
    make_unavailable(s, pool_id, environment_id)
    environment.timer = -1
    environment.next = pool.free_environment
    pool.free_environment = environment_id
    pool.environments -= 1
