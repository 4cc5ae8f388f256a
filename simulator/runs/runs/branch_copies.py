"""Copies a new branch for the other users who asked for the same one. That saves checking it and finding its trace again.

Copy in the transaction that stored the original, in which the run whose trace it shares cannot change.
"""

from collections.abc import Sequence
from copy import copy
from typing import TypeVar
from uuid import uuid4

from django.utils import timezone

from simulator.runs import plain_sql
from simulator.runs.access import Who, needs_create
from simulator.runs.challenges.secret import secret_of
from simulator.runs.models import Comparison, Run
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.runs.creation import check_room, inherited_visibility
from simulator.runs.runs.sharing import loans
from simulator.scenarios.proxy_names import has_names

Row = TypeVar("Row", Run, Comparison)


def can_be_copied(run: Run) -> bool:
    """Whether the new branch `run` follows one that no worker has begun, and is the same for every user with the same budget."""
    is_personal = recording_keys(run) or secret_of(run.parent) or has_names(run.parent.document)
    return run.follows is not None and run.follows.started is None and not is_personal


def copy_branches(originals: Sequence[Run], who: Who) -> list[Run]:
    """Copies of one branch, or of all lanes of a branched comparison. `who` may see their parents, and has the role of their owner."""
    needs_create(who)
    check_room(who, len(originals))
    comparison = None
    if originals[0].comparison:
        comparison = _copy(originals[0].comparison, who)
        plain_sql.insert(comparison)
    runs = [_copy(original, who) for original in originals]
    for run in runs:
        run.comparison = comparison
        run.trace_key = None  # the original's is that of its owner
        plain_sql.insert(run)
        for loan in loans(run):
            plain_sql.insert(loan)
    return runs


def _copy(original: Row, who: Who) -> Row:
    row = copy(original)
    own = {"id": uuid4(), "created": timezone.now(), "visibility": inherited_visibility(original.parent, who), "owner": None, **who.marks()}
    for name, value in own.items():
        setattr(row, name, value)
    return row
