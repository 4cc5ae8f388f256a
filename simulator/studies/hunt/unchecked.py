"""Seeds that say nothing about the system: there is no invariant, or the history is empty or undecided."""

from collections.abc import Mapping

from simulator.scenarios.document import ScenarioDocument


def has_invariants(document: ScenarioDocument) -> bool:
    """Whether any invariant applies to the options of `document`."""
    return any(prop.always and prop.applies(document.options) for prop in document.facts.actors.properties)


def unchecked_seeds(tally: Mapping[str, object]) -> int:
    """The number of such seeds. A tally has the key only if there are some."""
    count = tally.get("unchecked")
    return count if isinstance(count, int) else 0
