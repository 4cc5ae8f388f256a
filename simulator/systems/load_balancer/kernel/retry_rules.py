"""Which failures are retried: by outcome, by status and by whether the request may be repeated. Compiled by Numba."""

import numpy as np

from simulator.engine.chance import uniform
from simulator.parts.balancing.outcomes import UNSENT
from simulator.systems.load_balancer.kernel.retry_targets import may_retry
from simulator.systems.load_balancer.kernel.scheduling import plain
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel
from simulator.systems.load_balancer.layout import ERROR, FIRST_ATTACK, FIRST_STATUS, OK, RESET


@plain
def is_retried(s: Kernel, request: Attempt, answer: int) -> bool:
    """Whether the retry policy wants another attempt after this one has failed with `answer`. A budget may still forbid it."""
    rules, whole = s.rules[0], s.pool[np.uint64(request.of)]
    route = s.routes[np.uint64(whole.via)]
    is_listed = has_status(route.retry_statuses, request) if answer == ERROR else (route.retry_on >> answer) & 1 != 0
    if not is_listed or whole.made >= route.tries or (rules.selects and not may_retry(s, whole, answer)):
        return False
    if (UNSENT >> answer) & 1 or is_idempotent(s, whole):
        return True
    return route.idempotent_only == 0 and answer != RESET


@plain
def has_status(statuses: int, request: Attempt) -> bool:
    """Whether an error response has one of the statuses, given as bits."""
    return (statuses >> (request.status - FIRST_STATUS)) & 1 != 0


@plain
def is_idempotent(s: Kernel, request: Attempt) -> bool:
    """Whether a request may be processed twice."""
    drawn: float = uniform(s.rules[0].method_key, request.k)
    if s.rules[0].kinds > 0:
        return drawn >= s.kinds[np.uint64(request.kind)].non_idempotent
    return drawn >= s.rules[0].non_idempotent


@plain
def count_delivery(s: Kernel, request: Attempt) -> None:
    """A server has received an attempt. Count it if that repeats a request that must not be repeated."""
    c, whole = s.cells[0], s.pool[np.uint64(request.of)]
    if whole.delivered and whole.sent >= c.warm and not is_idempotent(s, whole):
        c.repeated += 1
    whole.delivered = 1


@plain
def count_unrepeatable(s: Kernel, whole: Attempt, outcome: int) -> None:
    """A request is over. Count it if it is a user's and must not be repeated, and count it as harmed if it failed or was late."""
    c = s.cells[0]
    if whole.sent < c.warm or whole.k >> FIRST_ATTACK or is_idempotent(s, whole):
        return
    c.unrepeatable += 1
    late = s.kinds[np.uint64(whole.kind)].late if s.rules[0].kinds > 0 else c.late
    if outcome != OK or c.now - whole.sent > late:
        c.unrepeatable_harmed += 1
