"""Moves a stored study from stage to stage. These functions are called in a transaction. They change the row, and the caller saves it."""

from django.utils import timezone

from simulator.runs.models import State
from simulator.runs.studies.stores.opening import AnyStore


def begin(store: AnyStore) -> None:
    """Open the first stage of a row that has no results."""
    store.row.stage, store.row.slot_s = 0, None
    _open(store, store.study.start())


def restart(store: AnyStore) -> None:
    """Forget all that was computed, and begin again."""
    store.row.chunks.all().delete()
    store.clear()
    begin(store)


def advance(store: AnyStore) -> None:
    """Open the stage after a complete one, or else end the study."""
    store.row.stage += 1
    _open(store, store.read_outline())


def _open(store: AnyStore, results: object) -> None:
    row, stage = store.row, store.study.list_tasks(results)
    row.stage_slots, row.stage_done, row.claimed = len(stage.tasks), 0, 0
    row.stage_progress = [stage.done, stage.total, stage.step]
    if stage.tasks:
        store.open_stage(stage)
    else:
        store.complete(results)
        row.state, row.finished = State.DONE, timezone.now()
