"""Reports a full disk as a command's error message instead of a traceback."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.core.management.base import CommandError

from simulator.runs.disk.failures import is_disk_full


@contextmanager
def reporting_full_disk(what: str) -> Iterator[None]:
    """Raise CommandError if the block runs out of disk space. `what` is the thing that it writes."""
    try:
        yield
    except Exception as error:
        if isinstance(error, CommandError) or not is_disk_full(error):
            raise
        reason = str(error).partition("\n")[0]
        raise CommandError(f"Not enough disk space for {what} ({reason}). Free some space and try again.") from error
