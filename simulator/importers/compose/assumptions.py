"""Finds what a diagram has although its file does not, so that no stress test or fix rests on it."""

from simulator.importers.compose.composition import Composition
from simulator.importers.compose.topology import Topology
from simulator.systems.architecture.options.assumptions import Assumed


def list_guessed_calls(composition: Composition, topology: Topology) -> list[tuple[str, str]]:
    """The calls of the diagram that follow only from names, roles or a shared network."""
    by_network = [
        (link.source, link.target)
        for link in composition.links
        if composition.source == "compose" and link.evidence == ("networks",) and link.target in topology.callees.get(link.source, ())
    ]
    return [*topology.guessed_links, *by_network]


def find_assumed(composition: Composition, topology: Topology) -> dict[str, Assumed]:
    """The option `assumed` of the components that need one."""
    # A proxy exists to forward requests, so only its rules are a guess.
    guessed = [call for call in list_guessed_calls(composition, topology) if topology.components[call[0]].kind != "proxy"]
    unproven = topology.reachable(topology.entries) - topology.reachable(topology.entries, without=guessed)
    found: dict[str, Assumed] = {}
    for name, component in topology.components.items():
        if name in unproven or (component.is_implied and component.kind == "proxy"):
            found[name] = "component"
        elif component.is_implied or "instances" in component.guessed:
            found[name] = "instances"
    return found
