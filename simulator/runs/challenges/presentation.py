"""JSON representations of stored challenges, in the active language."""

from simulator.challenges import presentation
from simulator.challenges.types import ChallengeJson
from simulator.runs.access import Who, can_change
from simulator.runs.challenges.repository import parsed
from simulator.runs.models import Challenge


def challenge_json(row: Challenge, who: Who) -> ChallengeJson:
    """A challenge as players see it."""
    return presentation.challenge_json(row.key, parsed(row), row.builtin, mine=not row.builtin and can_change(who, row))


def action_kinds(row: Challenge) -> dict[str, list[str]]:
    """The kinds of action that a challenge allows, and the kinds that do not count as faults."""
    return presentation.action_kinds(parsed(row))


def lesson(row: Challenge) -> str:
    """The explanation that is shown once the challenge is solved."""
    return presentation.lesson(parsed(row))
