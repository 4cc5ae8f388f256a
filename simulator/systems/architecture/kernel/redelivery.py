"""Redelivery of a queue's events, as for asynchronous invocations of AWS Lambda.

After an error the event is retried a limited number of times, with a growing backoff. If the target throttles it or is unreachable, the
backoff starts at a second and doubles, until the event is too old. An event that is no longer retried becomes a dead letter.
"""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.enums import Outcome, Stage
from simulator.systems.architecture.kernel.events import make_ready, set_timer
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def redeliver(s: View, c: Cells, task: Task, outcome: Outcome) -> None:
    """After a failed delivery, schedule the next one or continue at the dead-letter handler."""
    op = s.ops[task.pc]
    policy = s.redelivery_policies[op.operand]
    if outcome in (Outcome.FAILED, Outcome.TIMEOUT, Outcome.LATE):
        task.delivery_errors += 1
        backoff = policy.error_backoff * task.delivery_errors
    else:
        backoff = min(policy.max_throttle_backoff, policy.throttle_backoff << min(task.attempts - task.delivery_errors - 1, 20))
    if task.delivery_errors > policy.max_retries or c.now + backoff - task.sent > policy.max_age:
        task.pc, task.repetition = op.otherwise, 0
        make_ready(s, c, task, Stage.RUNNABLE)
    else:
        task.since = c.now
        set_timer(s, c, task, c.now + backoff, Stage.SLEEPING)
