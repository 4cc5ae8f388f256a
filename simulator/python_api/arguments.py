"""Converts the API's Python arguments to the JSON values that scenarios hold."""

import inspect
import json
import os
from collections.abc import Mapping, Sequence
from math import isfinite
from numbers import Integral, Real
from types import UnionType
from typing import TypeAlias

from simulator.engine.clock import S, ns_from_s
from simulator.python_api.errors import DistvizError
from simulator.scenarios.spelling import did_you_mean

File: TypeAlias = str | os.PathLike[str]
Options: TypeAlias = Mapping[str, object]
"""Values by dotted path."""
ActionLike: TypeAlias = Sequence[object] | Mapping[str, object]
"""(seconds, kind, target, params), of which the last two are optional, or an action as in a scenario file."""


def as_json(value: object, name: str) -> str:
    """`value` as JSON text. NumPy's scalars and arrays count as numbers and lists."""

    def plain(inner: object) -> object:
        if isinstance(inner, Mapping):
            return dict(inner)
        if isinstance(inner, range):
            return list(inner)
        if to_list := getattr(inner, "tolist", None):
            return to_list()
        raise DistvizError(f"{name} contains a value of type {type(inner).__name__}. Use numbers, strings, lists and dictionaries.", name)

    try:
        return json.dumps(value, default=plain)
    except TypeError:
        raise DistvizError(f"{name} has a key that is not a string.", name) from None


def as_pairs(options: Options | None) -> list[str]:
    """`options` as the KEY=VALUE of the command line."""
    if options is None:
        return []
    if not isinstance(options, Mapping) or not all(isinstance(key, str) and key and "=" not in key for key in options):
        raise DistvizError('options must map dotted paths to values, such as {"arrivals.rate_per_s": 200}.', "options")
    return [f"{key}={_text(value, key)}" for key, value in options.items()]


def action_document(action: ActionLike, number: int, duration_ns: int) -> Mapping[str, object]:
    """An action as in a scenario file. The scenario's parser validates it further."""
    field = f"actions.{number}"
    if isinstance(action, Mapping):
        return action
    if isinstance(action, tuple | list) and 2 <= len(action) <= 4:
        at_s = action[0]
        if isinstance(at_s, Real) and not isinstance(at_s, bool) and isfinite(at_s):
            if not 0 <= float(at_s) < duration_ns / S:
                raise DistvizError(f"{field} is at {at_s} s, but the run lasts from 0 to {duration_ns / S:g} s.", field)
            return {"at_ns": ns_from_s(float(at_s)), **dict(zip(("kind", "target", "params"), action[1:], strict=False))}
    raise DistvizError('actions must be a list of (seconds, kind, target), such as [(2.5, "crash", "server-0")].', field)


def as_int(value: int) -> int:
    """A NumPy integer as an int. Anything else is left for the caller to validate."""
    return int(value) if isinstance(value, Integral) and not isinstance(value, bool) else value


def file_name(path: object) -> str:
    """`path` for the command line's readers, to which "-" would mean standard input."""
    if not isinstance(path, str | os.PathLike):
        raise DistvizError(f"path must be the path of a file, not {type(path).__name__}.", "path")
    name = os.path.expanduser(os.fspath(path))
    return "./-" if name == "-" else name


def require_choice(name: str, value: object, choices: Sequence[str]) -> None:
    """Raise DistvizError, with the closest choice, unless `value` is one of `choices`."""
    if not isinstance(value, str) or value not in choices:
        raise DistvizError(f"{name} must be one of: {', '.join(choices)}. {did_you_mean(str(value), choices)}".strip(), name)


def require_type(name: str, value: object, kind: type | UnionType, wanted: str) -> None:
    """Raise DistvizError unless `value` is a `kind`, which `wanted` describes. True and False do not count as numbers."""
    if not isinstance(value, kind) or (isinstance(value, bool) and kind is not bool):
        raise DistvizError(f"{name} must be {wanted}, not {type(value).__name__}.", name)


def check_progress(progress: object) -> None:
    """Raise DistvizError unless `progress` is None or can be called with two arguments."""
    if progress is not None and not _takes_two_arguments(progress):
        raise DistvizError(
            "progress must be a function of the work done and the total, such as lambda done, total: print(done / total).", "progress"
        )


def check_token(server: str | None, token: str | None) -> None:
    """Raise DistvizError for a token that would be ignored."""
    if token is not None and server is None:
        raise DistvizError("token is only used with server. Pass the server's URL too.", "server")


def _text(value: object, key: str) -> str:
    """A plain string stays unquoted, which is how a proxy's directive is recognised."""
    if isinstance(value, str):
        try:
            json.loads(value)
        except ValueError:
            return value
    return as_json(value, key)


def _takes_two_arguments(function: object) -> bool:
    if not callable(function):
        return False
    try:
        inspect.signature(function).bind(0, 1)
    except ValueError:
        return True  # some built-in functions have no signature
    except TypeError:
        return False
    return True
