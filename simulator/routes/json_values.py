"""The values that no request body may contain, because a database could not store them."""

from math import isinf

from simulator.engine.words import N_
from simulator.scenarios.checked import NOT_TEXT
from simulator.scenarios.mistake import Mistake

DEPTH_AT_MOST = 100

TOO_DEEP = N_("The body is nested too deeply.")
NOT_FINITE = N_("The body contains NaN, Infinity or a number that is too large.")
NOT_UNICODE = N_("The body contains NUL characters or unpaired surrogates.")


def check_storable(value: object, depth: int = 0) -> None:
    """Raise Mistake (400, without a field) for the first such value in a parsed body."""
    if depth > DEPTH_AT_MOST:
        raise Mistake("", TOO_DEEP)
    if isinstance(value, str):
        if NOT_TEXT.search(value):
            raise Mistake("", NOT_UNICODE)
    elif isinstance(value, dict):
        for key, inner in value.items():
            check_storable(key, depth)
            check_storable(inner, depth + 1)
    elif isinstance(value, list):
        for inner in value:
            check_storable(inner, depth + 1)
    elif isinstance(value, float) and isinf(value):  # such as 1e999
        raise Mistake("", NOT_FINITE)
