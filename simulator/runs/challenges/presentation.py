"""JSON representations of stored challenges, in the active language."""

from simulator.challenges import presentation
from simulator.challenges.types import ChallengeJson
from simulator.runs.access import Who, can_change
from simulator.runs.challenges.repository import parsed
from simulator.runs.models import Challenge


def challenge_json(row: Challenge, who: Who) -> ChallengeJson:
    """A challenge as players see it."""
    return presentation.challenge_json(row.key, parsed(row), row.builtin, mine=not row.builtin and can_change(who, row))
