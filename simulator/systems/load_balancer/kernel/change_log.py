"""Keeps the change log of an indexed strategy (parts/balancing/changes.py), for the route of all servers. Compiled by Numba."""

from simulator.parts.balancing.changes import note_change
from simulator.systems.load_balancer.kernel.scheduling import plain
from simulator.systems.load_balancer.kernel.state_types import Index, Kernel


@plain
def log_change(s: Kernel, b: Index, server: int) -> None:
    """A server's weight or availability has changed for balancer b."""
    if s.rules[0].indexed:
        note_change(s.shared[0, b], server)


@plain
def log_notes(s: Kernel, server: int) -> None:
    """The strategy's notes on a server, which every balancer reads, are about to change."""
    if s.rules[0].indexed and s.rules[0].serves:
        for b in range(len(s.fronts)):
            note_change(s.shared[0, b], server)
