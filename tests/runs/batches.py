"""Interrupts a worker between the batches of segments that it stores."""

from collections.abc import Callable
from unittest.mock import patch
from uuid import UUID

from simulator.runs.runs import worker


def execute_with_hook(run_id: UUID, runner: str, after_batch: Callable[[], object], alone: bool = True) -> None:
    """`worker.execute`, which calls `after_batch` whenever it has stored something."""
    flush = worker.Store.flush

    def flush_and_call(store: worker.Store) -> None:
        before = store.batches
        flush(store)
        if store.batches > before:
            after_batch()

    with patch.object(worker.Store, "flush", flush_and_call):
        worker.execute(run_id, runner, alone)
