"""The hybrid histogram keep-alive policy of M. Shahrad et al., Serverless in the Wild, USENIX ATC 2020, section 4.2.

Each function has a histogram of its idle times, by the minute and up to four hours. An idle environment is shut down at once, prewarmed
before the next call is likely, and kept until a call is no longer likely. Without a clear pattern, it is kept for four hours.
"""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.layout import HISTOGRAM_MINUTES, View

MINUTE = 60_000_000_000
MIN_SAMPLES = 5
"""A prediction needs this many idle times."""
PREWARM_MARGIN, KEEP_ALIVE_MARGIN = 0.9, 1.1
"""An environment is prewarmed a little earlier, and kept a little longer, than the histogram says."""


@plain
def record_invocation(s: View, pool_id: int, function_id: int, now: int) -> None:
    """Count a call of a function. If the function was idle, add the idle time to its histogram."""
    function = s.functions[pool_id, function_id]
    if function.calls == 0 and function.idle_since >= 0:
        minutes = (now - function.idle_since) // MINUTE
        if minutes < HISTOGRAM_MINUTES:
            s.idle_histograms[pool_id, function_id, minutes] += 1
            function.idle_samples += 1
        else:
            function.out_of_bounds += 1
    function.calls += 1
    function.prewarm_timer = -1


@plain
def update_windows(s: View, pool_id: int, function_id: int) -> None:
    """Set a function's prewarm and keep-alive windows from the 5th and 99th percentiles of its idle times."""
    function, counts = s.functions[pool_id, function_id], s.idle_histograms[pool_id, function_id]
    samples = function.idle_samples
    function.prewarm_window = 0
    function.keep_alive_window = HISTOGRAM_MINUTES * MINUTE
    if samples < MIN_SAMPLES or function.out_of_bounds > samples:
        return
    squares = cumulative = 0
    head, tail = -1, 0
    for minute in range(HISTOGRAM_MINUTES):
        squares += counts[minute] * counts[minute]
        cumulative += counts[minute]
        if head < 0 and 20 * cumulative >= samples:
            head = minute
        if 100 * (cumulative - counts[minute]) < 99 * samples:
            tail = minute
    if squares * HISTOGRAM_MINUTES < 5 * samples * samples:  # the coefficient of variation of the counts is below 2: no clear pattern
        return
    function.prewarm_window = int(head * MINUTE * PREWARM_MARGIN)
    function.keep_alive_window = int((tail + 1) * MINUTE * KEEP_ALIVE_MARGIN)
