"""The errors that the worker reports to the page."""

import traceback

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

NEEDS_RECORDING = N_("Replaying an imported log needs an installed distviz.")


def as_mistake(error: Exception) -> Mistake:
    """Raises `error` again if it only says that NumPy or Jinja is missing: the worker then loads it, and repeats its call."""
    if isinstance(error, ModuleNotFoundError) and error.name in ("numpy", "jinja2"):
        raise error
    if isinstance(error, Mistake):
        return error
    if isinstance(error, MemoryError):
        return Mistake("", N_("The browser ran out of memory. Use a smaller scenario or an installed distviz."), status=413)
    traceback.print_exception(error)
    if isinstance(error, ImportError):  # runtime/contents.py has left the module out
        return refuse_server_feature(501)
    return Mistake("", Phrase(N_("The engine failed with an internal error: {error}"), error=repr(error)[:200]), status=500)


def refuse_server_feature(status: int) -> Mistake:
    """The error for a route that only a server has (501), or for the id of something that only a server stores (404)."""
    return Mistake("", N_("This is not available in the browser. It needs an installed distviz."), status=status)
