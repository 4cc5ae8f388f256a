"""Runs that produce only metrics. They skip recording for the viewer and hashing, which are most of the cost of a protocol run."""

from collections.abc import Iterable

from simulator.engine.action import Action
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import Playing, prepare


def played(document: ScenarioDocument, seed: int | None = None, journal: Iterable[Action] = ()) -> Playing:
    """A completed run."""
    playing = prepare(document, seed, journal, keep=False)
    playing.rush()
    assert document.facts.kernel == "actors" or not playing.refused, "no chance is in it that could make an Action meaningless"
    return playing


def outcome(document: ScenarioDocument, seed: int | None = None, journal: Iterable[Action] = ()) -> dict:
    """The summary that `simulate` returns, except for the digest."""
    return played(document, seed, journal).summary()
