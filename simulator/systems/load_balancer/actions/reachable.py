"""The action that lets a server's packets arrive again."""

from collections.abc import Mapping

from simulator.systems.load_balancer.actions.unreachable import set_reachability
from simulator.systems.load_balancer.simulation import LoadBalancer


def apply(run: LoadBalancer, server: int, _params: Mapping[str, float]) -> None:
    """It ends the action `unreachable`."""
    set_reachability(run, server, is_reachable=True)
