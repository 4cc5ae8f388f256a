"""A gateway's rate limit: the leaky bucket of NGINX's limit_req, in thousandths of a request.

The excess drains at `rate` per second and rises by one request with each call. A call that would raise it above the burst is refused and
not counted. Above `delay_above`, a call is delayed until the excess has drained to that level.
"""

from simulator.engine.clock import MS, S
from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.connections import address_of
from simulator.systems.architecture.kernel.enums import Invariant, Outcome, Stage, TimeUse
from simulator.systems.architecture.kernel.events import make_ready, report_violation, set_timer
from simulator.systems.architecture.kernel.feature_records import Bucket, RateLimiter
from simulator.systems.architecture.kernel.instances import refuse
from simulator.systems.architecture.kernel.layout import ANONYMOUS, View
from simulator.systems.architecture.kernel.paths import sum_time
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def excess_after_request(limiter: RateLimiter, bucket: Bucket, now_ms: int) -> int:
    """The bucket's excess with one more request. The first request has none."""
    if bucket.updated_ms < 0:
        return 0
    return max(0, bucket.excess - limiter.rate * (now_ms - bucket.updated_ms) // 1000 + 1000)


@plain
def apply_rate_limit(s: View, c: Cells, task: Task) -> None:
    """Execute a RATE_LIMIT: the task continues, is delayed or is refused."""
    limiter_id, now_ms = s.ops[task.pc].operand, c.now // MS
    limiter = s.rate_limiters[limiter_id]
    source = task.key if limiter.by_key else address_of(s, task)
    if source == ANONYMOUS and not limiter.by_key:  # each anonymous request is the first from its address
        s.buckets[limiter_id + limiter.shared_bucket * len(s.rate_limiters), ANONYMOUS].updated_ms = -1
    bucket = s.buckets[limiter_id, 0 if limiter.shared_bucket else source]
    excess = excess_after_request(limiter, bucket, now_ms)
    if limiter.shared_bucket:  # the fairness invariant needs the bucket that the address would have had
        own_bucket = s.buckets[limiter_id + len(s.rate_limiters), source]
        own_excess = excess_after_request(limiter, own_bucket, now_ms)
        if own_excess <= limiter.burst:
            own_bucket.updated_ms, own_bucket.excess = now_ms, own_excess
            if excess > limiter.burst:
                report_violation(s, c, Invariant.FAIR_RATE_LIMIT, task, limiter_id)
    if excess > limiter.burst:
        if sum_time(s, task, task.component, TimeUse.WORK) > 0:
            report_violation(s, c, Invariant.CHEAP_REFUSALS, task, limiter_id)
        refuse(s, c, task, Outcome.LIMITED)
        return
    bucket.updated_ms, bucket.excess = now_ms, excess
    if limiter.delay_above < 0 or excess <= limiter.delay_above:
        task.pc += 1
        make_ready(s, c, task, Stage.RUNNABLE)
    else:
        task.since = c.now
        set_timer(s, c, task, c.now + (excess - limiter.delay_above) * S // limiter.rate, Stage.SLEEPING)
