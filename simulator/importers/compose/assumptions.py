"""Finds what a diagram has although its file does not, so that no stress test or fix rests on it."""

from collections.abc import Iterator

from simulator.importers.compose.topology import Topology
from simulator.systems.architecture.options.assumptions import Assumed


def find_assumed(topology: Topology) -> dict[str, Assumed]:
    """The option `assumed` of the components that need one."""
    guessed, reached = topology.guessed_links, topology.reachable(topology.entries)
    # A proxy exists to forward requests, so only its rules are a guess.
    of_services = [call for call in guessed if topology.components[call[0]].kind != "proxy"]
    unproven = reached - topology.reachable(topology.entries, without=of_services)
    called = {target for source, target in (*guessed, *_list_guessed_routes(topology)) if source in reached}
    found: dict[str, Assumed] = {}
    for name, component in topology.components.items():
        is_uncounted = component.is_implied or "instances" in component.guessed
        if name in unproven or (component.is_implied and component.kind == "proxy") or (is_uncounted and name in called):
            found[name] = "component"
        elif name in called:
            found[name] = "calls"
        elif is_uncounted:
            found[name] = "instances"
    return found


def _list_guessed_routes(topology: Topology) -> Iterator[tuple[str, str]]:
    """Those of the proxies and queues that have several targets, but no rules in the file."""
    for name, component in topology.components.items():
        targets = topology.callees[name]
        if component.kind in ("proxy", "queue") and not component.routes and len(targets) > 1:
            yield from ((name, target) for target in targets)
