"""The values that a node's state may hold, as JSON."""

from dataclasses import fields, is_dataclass
from enum import Enum

from simulator.engine.log import Log
from simulator.engine.custom.recordable import recordable

ATOMS = (str, int, float, bool, type(None))
SCALARS = frozenset(ATOMS)
REMEMBERED = 20_000
"""NamedTuples that are remembered at a time."""


def plain(value, known: dict | None = None):
    """`value` as JSON values, the same for equal values in every process.

    A NamedTuple becomes an object with its fields, a tuple or a Log a list, a frozenset a sorted list, an Enum its name, and the
    keys of a dict texts ("a/b" where they are tuples). known: remembers what NamedTuples became, so that a
    log that grows is not told anew with each entry; what it gives is shared and must not be changed. Other types: see recordable.
    """
    kind = type(value)
    if kind in SCALARS:
        return value
    if (kind is dict or kind is tuple) and not value:
        return {} if kind is dict else []
    if kind is dict or isinstance(value, dict):
        return {key if type(key) is str else named(key): inner if type(inner) in SCALARS else plain(inner, known)
                for key, inner in value.items()}
    if kind is tuple or isinstance(value, (tuple, Log)):
        if kind is not tuple and hasattr(value, "_fields"):
            return _record(value, known)
        return [inner if type(inner) in SCALARS else plain(inner, known) for inner in value]
    if isinstance(value, frozenset):
        return sorted((plain(inner, known) for inner in value), key=repr)
    if is_dataclass(value) and not isinstance(value, type):
        return {one.name: plain(getattr(value, one.name), known) for one in fields(value)}
    if isinstance(value, Enum):
        return value.name
    return plain(recordable(value), known)


def _record(value, known: dict | None) -> dict:
    if known is not None:
        key = (type(value), value)
        try:
            told = known.get(key)
            if told is not None:
                return told
        except TypeError:  # it holds a dict, which has no hash
            known = None
    told = {name: inner if type(inner) in SCALARS else plain(inner, known) for name, inner in zip(value._fields, value)}
    if known is not None:
        if len(known) >= REMEMBERED:
            known.clear()
        known[key] = told
    return told


def named(key) -> str:
    """A dict's key as a text."""
    return "/".join(map(named, key)) if isinstance(key, tuple) else str(key)
