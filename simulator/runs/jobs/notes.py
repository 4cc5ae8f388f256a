"""Notifications from a worker's job to its supervisor, which acts on its behalf. Outside a job process these calls do nothing.

The callables are pickled: use `functools.partial` with module-level functions.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime

from simulator.runs import Phrase
from simulator.runs.jobs import child


@dataclass(frozen=True, slots=True)
class Lease:
    """`extend` renews the lease and returns a false value if the work is no longer wanted. `defer` puts the work back in the queue."""

    extend: Callable[[datetime], object]
    defer: Callable[[], None] | None = None


@dataclass(frozen=True, slots=True)
class OnLimit:
    """`end` records that the work reached a limit, with a message. `too_long` is the message for the time limit."""

    end: Callable[[Phrase], None]
    too_long: Phrase


@dataclass(frozen=True, slots=True)
class Unsaved:
    """`save` stores a result that the job has only in memory. None: everything is stored."""

    save: Callable[[], object] | None


@dataclass(frozen=True, slots=True)
class SlotWanted:
    """The job is known to be long."""


@contextmanager
def holding(lease: Lease) -> Iterator[None]:
    """During the block, the supervisor renews the lease periodically and kills the job if the work is cancelled.

    Leave the block before storing the final state, and outside a transaction: leaving waits for a renewal in progress.
    """
    child.notify(lease)
    try:
        yield
    except MemoryError:
        raise  # the process exits
    except BaseException:
        child.request(None)
        raise
    child.request(None)


def on_limit(end: Callable[[Phrase], None], too_long: Phrase) -> None:
    """Register the callback to run if the job is killed at a limit."""
    child.notify(OnLimit(end, too_long))


def unsaved(save: Callable[[], object] | None) -> None:
    """Register a result to store if the job is killed. None clears the registered results."""
    child.notify(Unsaved(save))


def reserve_slot() -> bool:
    """Take a slot for a long job; False if all are taken."""
    return child.request(SlotWanted()) is not False
