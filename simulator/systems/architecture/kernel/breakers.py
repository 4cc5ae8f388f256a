"""The circuit breaker of a link, with the state machine of Resilience4j and a count-based window.

Closed, it records the outcome of every attempt, and opens when the failure rate in the window reaches the threshold. Open, it lets nothing
through; the first attempt after `open_duration` makes it half-open. Half-open, it permits `trial_calls` attempts, and the failure rate of
the next outcomes decides. As in Resilience4j, an outcome counts in the state in which it arrives, whichever state permitted the attempt.
"""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.enums import BreakerState
from simulator.systems.architecture.kernel.feature_records import Breaker
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def would_permit(s: View, c: Cells, link_id: int) -> bool:
    """Whether the breaker would let an attempt through now."""
    breaker = s.breakers[link_id]
    if breaker.state == BreakerState.OPEN:
        return c.now - breaker.since > breaker.open_duration
    return breaker.state == BreakerState.CLOSED or breaker.permits > 0


@plain
def acquire_permit(s: View, c: Cells, attempt: Task) -> bool:
    """Whether the breaker lets an attempt through."""
    breaker = s.breakers[attempt.link]
    if breaker.state == BreakerState.OPEN and c.now - breaker.since > breaker.open_duration:
        enter_state(breaker, BreakerState.HALF_OPEN, c.now)
    if breaker.state == BreakerState.OPEN or (breaker.state == BreakerState.HALF_OPEN and breaker.permits == 0):
        breaker.short_circuits += 1
        return False
    if breaker.state == BreakerState.HALF_OPEN:
        breaker.permits -= 1
    attempt.holds_permit = True
    return True


@plain
def record_outcome(s: View, c: Cells, attempt: Task, failed: bool) -> None:
    """Add the outcome of a permitted attempt to the window, and open or close the breaker if that decides it."""
    attempt.holds_permit = False
    breaker = s.breakers[attempt.link]
    if breaker.state == BreakerState.OPEN:
        return
    size = breaker.window if breaker.state == BreakerState.CLOSED else breaker.trial_calls
    slot = breaker.first_slot + breaker.recorded % size
    if breaker.recorded >= size:
        breaker.failures -= s.breaker_windows[slot]
    s.breaker_windows[slot] = int(failed)
    breaker.failures += failed
    breaker.recorded += 1
    calls = min(breaker.recorded, size)
    if calls < min(breaker.min_calls, size):
        return
    if breaker.failures / calls >= breaker.threshold:
        breaker.openings += 1
        enter_state(breaker, BreakerState.OPEN, c.now)
    elif breaker.state == BreakerState.HALF_OPEN:
        enter_state(breaker, BreakerState.CLOSED, c.now)


@plain
def release_permit(s: View, attempt: Task) -> None:
    """Return the permit of an attempt whose caller is gone. Otherwise a half-open breaker would wait for its outcome forever."""
    attempt.holds_permit = False
    breaker = s.breakers[attempt.link]
    if breaker.state == BreakerState.HALF_OPEN and attempt.sent >= breaker.since:
        breaker.permits += 1


@plain
def enter_state(breaker: Breaker, state: BreakerState, now: int) -> None:
    """Change the state. Every state begins with an empty window."""
    if breaker.state != BreakerState.CLOSED:
        breaker.time_not_closed += now - breaker.since
    breaker.state, breaker.since = state, now
    breaker.recorded = breaker.failures = 0
    breaker.permits = breaker.trial_calls
