"""Shares the workers between the owners of studies, however many steps each has queued and however long those take.

The broker's queue is first in, first out. So the choice is made when a step is taken from it: if its owner already has a step running,
its turn goes to the study whose owner has the fewest.
"""

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple
from uuid import UUID

from django.utils import timezone

from simulator.runs.models import UNFINISHED, Chunk, Experiment, Hunt, StudyRow
from simulator.runs.scheduling import leased_work


class Active(NamedTuple):
    """An unfinished study. is_waiting: it has tasks that no step has claimed. slot_s: the time of one task, if it is known."""

    model: type[StudyRow]
    key: UUID
    generation: int
    owner: int | str
    is_waiting: bool
    slot_s: float | None


def list_active() -> list[Active]:
    """Those whose last step is longest ago first. Only the lease has an index, so a study whose lease has expired is left out."""
    active = []
    for model in (Hunt, Experiment):
        rows = model.objects.filter(lease_until__gt=timezone.now(), state__in=UNFINISHED).order_by("lease_until", "pk")
        fields = rows.values_list("pk", "generation", "owner", "session_key", "claimed", "stage_slots", "slot_s")
        for key, generation, account, session, claimed, slots, slot_s in fields:
            active.append(Active(model, key, generation, account or session, claimed < slots, slot_s))
    return active


def count_running() -> Counter[UUID]:
    """The steps that are being computed, by study."""
    held = Chunk.objects.filter(lease_until__gt=timezone.now())
    return Counter(hunt or experiment for hunt, experiment in held.values_list("hunt", "experiment"))


def list_preferred(own: Active, active: Sequence[Active], running: Counter[UUID]) -> list[Active]:
    """The waiting studies that should get a turn of `own`, the most deserving first.

    An owner with no running step keeps the turn, so nobody starves. Between owners with equally many, shorter steps come first, because
    they free the worker sooner, and then the owner with fewer studies. One owner's studies share equally.
    """
    studies, steps = Counter(study.owner for study in active), Counter[int | str]()
    for study in active:
        steps[study.owner] += running[study.key]
    if not steps[own.owner]:
        return []

    def rank(study: Active) -> tuple[float, ...]:
        return steps[study.owner], max(study.slot_s or 0, leased_work.STEP_S), studies[study.owner]

    def precedes(study: Active) -> bool:
        return running[study.key] < running[own.key] if study.owner == own.owner else rank(study) < rank(own)

    return sorted((study for study in active if study.is_waiting and precedes(study)), key=rank)
