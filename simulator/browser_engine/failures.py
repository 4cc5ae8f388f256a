"""Turns an exception in the worker into a message for the page."""

import traceback

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase


def as_mistake(error: Exception) -> Mistake:
    """Raises `error` again if it only says that NumPy is missing: the worker then loads it, and repeats its call."""
    if isinstance(error, ModuleNotFoundError) and error.name == "numpy":
        raise error
    if isinstance(error, Mistake):
        return error
    if isinstance(error, MemoryError):
        return Mistake("", N_("The browser ran out of memory. Use a smaller scenario or an installed distviz."), status=413)
    traceback.print_exception(error)
    return Mistake("", Phrase(N_("The engine failed with an internal error: {error}"), error=repr(error)[:200]), status=500)
