"""Decides whether a run is interpreted although this process may compile its kernel (engine/runtime/deferred_compilation.py)."""

from typing import TYPE_CHECKING

from simulator.systems.load_balancer.kernel import compiled_kernel, lean

if TYPE_CHECKING:
    from simulator.systems.load_balancer.simulation import LoadBalancer

MAX_LEAN_REQUESTS, MAX_FULL_REQUESTS = 100_000, 400_000
"""The requests that one budget covers. The lean kernel compiles in seconds, and the full one in minutes."""


def defers_compiling(run: "LoadBalancer", requests: float) -> bool:
    """Whether the run's kernel is missing and its budget covers the remaining `requests`. A run is charged only once."""
    if run.budget is None or compiled_kernel.has_event_loop(run.state):
        return False
    return run.interpreted or run.budget.spend(requests / (MAX_LEAN_REQUESTS if lean.is_plain(run.state) else MAX_FULL_REQUESTS))
