"""The action that makes a server's packets vanish."""

from collections.abc import Mapping

from simulator.systems.load_balancer.actions import effects, silent_faults
from simulator.systems.load_balancer.simulation import LoadBalancer


def apply(run: LoadBalancer, server: int, _params: Mapping[str, float]) -> None:
    """It lasts until the action `reachable`."""
    set_reachability(run, server, is_reachable=False)


def set_reachability(run: LoadBalancer, server: int, is_reachable: bool) -> None:
    """The packets follow at once, and the balancer after its detection time."""
    silent_faults.set_unreachable(run, server, not is_reachable)
    effects.record_change(run, server)
    run.notice_later(server, silent_faults.looks_down(run.state.nodes[server]))
