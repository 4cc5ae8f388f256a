"""Decides whether a run is interpreted although this process may compile its kernel (engine/deferred_compilation.py)."""

from simulator.engine.deferred_compilation import Budget
from simulator.systems.load_balancer.kernel import compiled_kernel, lean
from simulator.systems.load_balancer.layout import State

MAX_LEAN_REQUESTS, MAX_FULL_REQUESTS = 100_000, 400_000
"""The requests that one budget covers. The lean kernel compiles in seconds, and the full one in minutes."""


def defers_compiling(budget: Budget | None, state: State, requests: float) -> bool:
    """Whether the kernel for `state` is missing and the budget covers `requests`, which are then charged to it."""
    if budget is None or compiled_kernel.has_event_loop(state):
        return False
    return budget.spend(requests / (MAX_LEAN_REQUESTS if lean.is_plain(state) else MAX_FULL_REQUESTS))
