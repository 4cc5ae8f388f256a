"""Second names for keywords of `system` and `actors`, and for the fields of `System` behind them."""

from collections.abc import Callable, Mapping
from functools import wraps
from operator import attrgetter
from typing import TypeVar

Class = TypeVar("Class", bound=type)

ALIASES = {
    "studied": "experiment_metrics",
    "usual": "default_axes",
    "wrong": "error_metrics",
    "losing": "lose_servers",
    "planted_bugs": "twins",
}
"""Alias -> field. The first four are the names that earlier releases documented; `twins` is the released name of `planted_bugs`."""


def with_aliases(cls: Class) -> Class:
    """Let a dataclass accept each alias as a keyword, and read it as an attribute."""
    for alias, name in ALIASES.items():
        setattr(cls, alias, property(attrgetter(name)))
    initialize: Callable[..., None] = vars(cls)["__init__"]

    @wraps(initialize)
    def __init__(self: object, *values: object, **keywords: object) -> None:
        initialize(self, *values, **_by_field(keywords))

    type.__setattr__(cls, "__init__", __init__)
    return cls


def _by_field(keywords: Mapping[str, object]) -> dict[str, object]:
    """An alias wins over the field's name, because `dataclasses.replace` passes every field's present value."""
    aliased = {ALIASES[name]: value for name, value in keywords.items() if name in ALIASES}
    return {name: value for name, value in keywords.items() if name not in ALIASES} | aliased
