"""When a queue is long, and the periods in which it was. The status line in the browser uses the same thresholds."""

from collections.abc import Sequence

from simulator.engine.metrics.timeline import Backlog

LONG_PER_SLOT = 10
"""Queued requests for each slot of a server. Over all servers, half as many are a long queue."""
LONG_AT_COMPONENT, LONG_PER_CORE = 20, 3
OVERLOADED, OVERLOADED_TOGETHER = 3, 2
"""A queue, or the sum of all, that reaches this multiple of a long one is an overload.
Shorter ones occur by chance at high utilisation.
"""
MAX_BACKLOGS = 5


def backlogs(times_ns: Sequence[int], lengths: Sequence[int], long: int, factor: int = OVERLOADED) -> list[Backlog]:
    """The largest overloads of a queue, in order of time. Each lasts from when it reaches the length `long` until it is half that."""
    found: list[Backlog] = []
    current: Backlog | None = None
    for at_ns, length in zip(times_ns, lengths, strict=True):
        if 2 * length <= long:
            if current:
                current["until_ns"], current = at_ns, None
            continue
        if current is None:
            if length < long:
                continue
            found.append(current := Backlog(from_ns=at_ns, until_ns=None, peak_ns=at_ns, peak=length))
        if length > current["peak"]:
            current["peak_ns"], current["peak"] = at_ns, length
    large = [backlog for backlog in found if backlog["peak"] >= factor * long]
    largest = sorted(large, key=lambda backlog: -backlog["peak"])[:MAX_BACKLOGS]
    return [backlog for backlog in large if backlog in largest or backlog["until_ns"] is None]
