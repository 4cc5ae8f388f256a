"""Explains failed calls when nothing is saturated: a component or a link is too slow for the timeouts, or a component returns errors.

Errors are followed along the calls to the component at which they arise. Timeouts are followed to where most of the time is spent; if that
is in a queue, the cause is saturation, which bottleneck.py names.
"""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.systems.architecture.bottlenecks.usage import Call, Usage

ASYNCHRONOUS = ("queue", "store")
"""The callers of these components do not wait for the calls that they make in turn."""
FAILING, MIN_FAILURES = 0.01, 3
"""From this share and count on, failed or refused calls need an explanation."""


class Origin(NamedTuple):
    """resource: "slow", "network" or "errors". share: of the calls to `seen_at`, which is the component or waits for it, that fail."""

    component: int
    resource: str
    seen_at: int
    share: float


class Failures:
    """The failed calls of one window."""

    def __init__(self, components: Sequence[Usage], calls: Sequence[Call]) -> None:
        self._components, self._calls = components, calls

    def origin(self, call: Call) -> Origin | None:
        """The origin of the timeouts and errors on a link; None if they are few, or due to saturation or a fault."""
        is_failing = max(call.timeouts, call.failures) >= max(MIN_FAILURES, FAILING * call.ended)
        return self._origin(call, frozenset()) if is_failing else None

    def _origin(self, call: Call, visited: frozenset[Call]) -> Origin | None:
        if 2 * call.timeouts >= call.failures:
            return self._slowest(call, visited)
        used = self._components[call.target]
        if 2 * used.errors >= sum(other.failures for other in self._calls if other.target == call.target):
            return Origin(call.target, "errors", call.target, min(1.0, used.errors / max(1, used.honest)))
        onward = max(self._onward(call.target, visited), key=lambda other: other.timeouts + other.failures, default=None)
        if onward is None or 2 * (onward.timeouts + onward.failures) < call.failures:
            return None
        return self._origin(onward, visited | {onward})

    def _slowest(self, call: Call, visited: frozenset[Call]) -> Origin | None:
        """By Little's law, the mean number of calls in each state is proportional to the time spent in it."""
        seen, component_id = call, call.target
        while True:
            used, onward = self._components[component_id], self._onward(component_id, visited)
            is_cache = used.kind == "cache"  # calls that it holds for a single-flight fetch wait for its target
            if (used.deferred and not is_cache) or used.paused or used.unreachable:
                return None
            incoming = [other for other in self._calls if other.target == component_id]
            present = max(used.present, sum(other.awaited for other in incoming))
            queued = max(used.cores.queued + used.pool.queued, used.waiting) if used.kind not in ("queue", "cache") else used.cores.queued
            share = min(1.0, seen.timeouts / max(1, seen.ended))
            if 2 * sum(other.travelled for other in incoming) > max(present, queued):
                return Origin(component_id, "network", seen.target, share)
            awaited = sum(other.awaited for other in self._onward(component_id, frozenset()))
            own = used.cores.used if is_cache else present - queued - awaited
            longest = max(onward, key=lambda other: other.awaited, default=None)
            if longest is None or longest.awaited <= max(own, queued):
                return Origin(component_id, "slow", seen.target, share) if own > queued else None
            if 2 * longest.timeouts >= seen.timeouts:
                seen = longest
            component_id, visited = longest.target, visited | {longest}

    def _onward(self, component_id: int, visited: frozenset[Call]) -> list[Call]:
        """The calls that the callers of a component wait for. A callback leads to a component again, so links are visited once."""
        if self._components[component_id].kind in ASYNCHRONOUS:
            return []
        return [call for call in self._calls if call.source == component_id and call not in visited]
