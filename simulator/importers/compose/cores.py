"""The CPUs of each component: what the user states, or else the file's limit, or else a guess."""

from collections.abc import Mapping
from math import ceil

from simulator.engine.words import N_
from simulator.importers.compose.composition import Component
from simulator.importers.diagram.common import name_list, shortened
from simulator.importers.encoding import storable
from simulator.scenarios.mistake import Mistake, Phrase

CORES, MAX_CORES = 2, 1000
"""Cores of an instance without a CPU limit, and the maximum."""


def cpus_of(components: Mapping[str, Component], cores: Mapping[str, int]) -> tuple[dict[str, float], list[str]]:
    """CPUs per instance by component, and the components for which that is a guess.

    `cores` overrides the limit of the components that it names. Its entry "" applies to all that have no limit.
    """
    folded = {name.casefold(): name for name in components}
    named = {}
    for name, count in cores.items():
        if name and name.casefold() not in folded:
            sentence = N_("The diagram has no component called {name}. It has: {names}.")
            raise Mistake("cores", Phrase(sentence, name=shortened(storable(name)), names=name_list(components)))
        named[name if name in components else folded.get(name.casefold())] = count
    known = {name: named.get(name) or component.cpus or cores.get("") for name, component in components.items()}
    return (
        {name: min(known[name] or _unlimited(component), MAX_CORES) for name, component in components.items()},
        [name for name in components if not known[name]],
    )


def _unlimited(component: Component) -> int:
    """A request or reservation is only a minimum: without a limit, a container also uses the idle cores of its node."""
    return max(CORES, ceil(component.reserved_cpus or 0))
