"""Warnings about a scenario that is valid but does not do all that it says."""

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase


def setup_warnings(document: ScenarioDocument) -> list[Phrase]:
    """A sentence for each setting of the scenario that has no effect."""
    find = document.facts.ignored_settings
    return [
        Phrase(sentence, **{name: Phrase(text) for name, text in values.items()})
        for sentence, values in (find(document.options) if find else ())
    ]
