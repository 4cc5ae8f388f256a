"""Stores a challenge whose planted bug is secret."""

from simulator.runs.models import Challenge
from simulator.scenarios.challenges.library import challenges

KEY = "raft-bug"


def stored(key: str = KEY, **marks) -> Challenge:
    return Challenge.objects.create(key=key, document=challenges()[key].document(), builtin=not marks, visibility="public", **marks)
