"""Locates errors in a system's code: an exception from a handler or a property gets a note that names it, the seed and the time.

Every traceback shows the note; `place_of` returns it for callers that report it first.
"""

from collections.abc import Callable, Sequence
from functools import wraps
from traceback import walk_tb
from typing import ParamSpec, TypeVar

from simulator.engine.action import ActionRefused
from simulator.engine.actor import Node
from simulator.engine.properties import Property

P = ParamSpec("P")
Result = TypeVar("Result")

MAX_NAMED = 3


class Place(str):
    """A note that says where an error happened."""

    __slots__ = ()


def place_of(error: BaseException) -> str:
    """The sentence that says which handler or property raised `error`, for which seed and when; "" where none did."""
    return next((str(note) for note in getattr(error, "__notes__", ()) if isinstance(note, Place)), "")


def located(run: Callable[P, Result]) -> Callable[P, Result]:
    """Decorator: an exception that a handler raises inside the function gets a note that names the handler."""

    @wraps(run)
    def noting(*arguments: P.args, **more: P.kwargs) -> Result:
        try:
            return run(*arguments, **more)
        except ActionRefused:
            raise  # a normal outcome, not an error
        except Exception as error:
            note_handler(error)
            raise

    return noting


def note_handler(error: Exception) -> None:
    """Note which handler raised `error`, if one did and nothing is noted yet."""
    if place_of(error):
        return
    for frame, _line in walk_tb(error.__traceback__):
        name, first = frame.f_code.co_name, frame.f_code.co_varnames[:1]
        node = frame.f_locals.get(first[0]) if first else None
        if isinstance(node, Node) and name.startswith(("begin", "on_", "do_")):
            world = node.cluster
            error.add_note(
                Place(f"{_when(world.seed, world.now_ns)}, {type(node).__name__}.{name} of {node.id} raised {_describe(error)}.")
            )
            return


def note_property(error: Exception, prop: Property, seed: int, now_ns: int, early: Sequence[str]) -> None:
    """Note that the check of `prop` raised `error`, and that the nodes `early` had not started yet."""
    shown = ", ".join(early[:MAX_NAMED]) + (f" and {len(early) - MAX_NAMED} more" if len(early) > MAX_NAMED else "")
    hint = f"; {shown} had not started yet (declare the property with started=True to check it later)" if early else ""
    error.add_note(Place(f"{_when(seed, now_ns)}, the property {prop.key} (“{prop.sentence}”) raised {_describe(error)}{hint}."))


def _when(seed: int, now_ns: int) -> str:
    return f"With seed {seed}, at {now_ns / 1e9:.9f} s"


def _describe(error: Exception) -> str:
    return f"{type(error).__name__}: {error}" if str(error) else type(error).__name__
