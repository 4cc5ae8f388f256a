"""The headline of a report: its answer in at most 20 words. Faults and assumptions have their own line, `Report.conditions`."""

from collections.abc import Iterable, Sequence

from simulator.engine.words import N_
from simulator.reports.sentences import sentence
from simulator.scenarios.mistake import Phrase

MAX_WORDS = 20
GUESSED, EXAMPLE_TRAFFIC, AMPLE_LIMITS = N_("guessed values"), N_("example traffic"), N_("unknown limits assumed to be high enough")
GUESSED_CALLS = N_("calls that the import guessed")
MARKS = {
    GUESSED_CALLS: N_("if the guessed calls are right, {claim}"),
    EXAMPLE_TRAFFIC: N_("with example traffic, {claim}"),
    GUESSED: N_("with guessed values, {claim}"),
    AMPLE_LIMITS: N_("with unknown limits, {claim}"),
}
"""By assumption. An answer from such input is not about the user's real system, so it must not be quoted without its mark."""


def headline(conditions: Iterable[str], claims: Sequence[str]) -> Phrase:
    """The first of `claims` that fits, or else the shortest. conditions: what holds for the whole run; see assumptions.conditions."""
    templates = {condition.template for condition in conditions if isinstance(condition, Phrase)}
    mark = next((mark for condition, mark in MARKS.items() if condition in templates), None)
    candidates = [sentence(Phrase(mark, claim=claim) if mark else claim) for claim in claims]
    return next((text for text in candidates if count_words(text) <= MAX_WORDS), min(candidates, key=count_words))


def count_words(text: str) -> int:
    """Numbers and units are words; signs such as % and = are not."""
    return sum(any(character.isalnum() for character in word) for word in text.split())
