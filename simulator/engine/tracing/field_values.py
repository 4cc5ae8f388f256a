"""Inspects and copies the values of fields and messages."""

from array import array
from collections.abc import Iterable
from copy import deepcopy
from dataclasses import fields, is_dataclass
from enum import Enum
from math import isfinite
from typing import cast

from simulator.engine.custom.containers import CONTAINERS, blank, delegates, own_attributes, refill, shallow
from simulator.engine.custom.recordable import attributes, equals_only_itself, is_data_object
from simulator.engine.log import Log
from simulator.engine.plain import SCALARS

FINITE_SCALARS = SCALARS - {float}
IMMUTABLE_SCALARS = SCALARS | {bytes}


def unsupported(value: object, finite: bool, visited: set[int] | None = None) -> object | None:
    """The first part of `value` whose type the node API does not list, or None. With `finite`, infinity and NaN count too."""
    if value.__class__ in SCALARS:
        return value if finite and isinstance(value, float) and not isfinite(value) else None
    if isinstance(value, Enum):
        return None
    if not isinstance(value, (tuple, frozenset, dict, Log)) and not _is_record(value):
        return value
    items = _items(value)
    visited = set() if visited is None else visited
    if id(value) not in visited and not FINITE_SCALARS.issuperset(map(type, items)):
        visited.add(id(value))
        for item in items:
            if (found := unsupported(item, finite, visited)) is not None:
                return found
    return None


def identical(first: object, other: object) -> bool:
    """Whether two equal values also have the same types and dict order."""
    if first is other or {first.__class__, other.__class__} <= {int, float}:
        return True
    if first.__class__ is not other.__class__:
        return False
    if isinstance(first, frozenset) and isinstance(other, frozenset):
        counterparts = {item: item for item in other}
        return all(identical(item, counterparts[item]) for item in first)
    if isinstance(first, dict) and isinstance(other, dict):
        return list(first) == list(other) and all(map(identical, first.items(), other.items()))
    return not (isinstance(first, (tuple, Log)) or _is_record(first)) or all(map(identical, _items(first), _items(other)))


def immutable(value: object) -> bool:
    """Whether `value` is made only of scalars, Enums, tuples, frozensets and frozen dataclasses.

    Each part is visited once: the vertices of a DAG, such as blocks with their parents, have exponentially many paths.
    """
    if isinstance(value, tuple) and IMMUTABLE_SCALARS.issuperset(map(type, value)):  # the usual message
        return True
    waiting, visited = [value], set()
    while waiting:
        item = waiting.pop()
        if type(item) in IMMUTABLE_SCALARS or isinstance(item, Enum) or id(item) in visited:
            continue
        if not (isinstance(item, (tuple, frozenset)) or _is_frozen_record(item)):
            return False
        visited.add(id(item))
        waiting += _items(item)
    return True


def detached(value: object, shared: list[object] | None = None, uncopied: Iterable[object] = ()) -> object:
    """`value` itself if it cannot change, otherwise a copy, as if it had been serialised.

    The objects in `uncopied`, and any that equals only itself, are never copied, because a copy would be another value. Each that holds
    data is added to `shared`.
    """
    try:
        if immutable(value) or not (isinstance(value, (tuple, array, *CONTAINERS)) or is_dataclass(value)):
            return value
        kept, special = _searched(value, {id(item) for item in uncopied})
        if shared is not None:
            shared += [item for item in kept.values() if _is_shared_data(item)]
        copies = kept | {id(each): blank(each) for each in special}
        for each in special:  # deepcopy would run its own methods
            is_container = isinstance(each, CONTAINERS)
            made = refill(copies[id(each)], deepcopy(shallow(each) if is_container else attributes(each), copies))
            if is_container and (own := own_attributes(each)):
                refill(vars(made), deepcopy(own, copies))
        return deepcopy(value, copies)
    except (TypeError, AttributeError, KeyError, RecursionError):  # it cannot be copied
        return value


def is_filled_in(before: object, after: object) -> bool:
    """Whether `after` is `before`, except that it may have any value in place of a None. False if they cannot be compared."""
    try:
        return _is_filled_in(before, after)
    except (ValueError, RecursionError):
        return False


def _is_filled_in(before: object, after: object) -> bool:
    if before is None or before is after:
        return True
    if type(before) is not type(after):
        return False
    if isinstance(before, dict) and isinstance(after, dict) and list(before) != list(after):
        return False
    if not (isinstance(before, (list, tuple, dict)) or _is_record(before)):
        return bool(before == after)
    first, second = list(_items(before)), list(_items(after))
    return len(first) == len(second) and all(map(_is_filled_in, first, second))


def _searched(value: object, uncopied: set[int]) -> tuple[dict[int, object], list[object]]:
    """The objects in `value` that are not copied, by id, and those that deepcopy cannot be trusted with."""
    kept: dict[int, object] = {}
    special: list[object] = []
    waiting, visited = [value], set()
    while waiting:
        item = waiting.pop()
        if type(item) in SCALARS or id(item) in visited:
            continue
        visited.add(id(item))
        by_identity = equals_only_itself(item)
        if id(item) in uncopied or immutable(item):  # a constant may be compared with `is`
            kept[id(item)] = item
        elif isinstance(item, CONTAINERS) and type(item) not in CONTAINERS:
            special.append(item)
            waiting += (*_keys_and_items(shallow(item)), own_attributes(item))
        elif isinstance(item, (tuple, frozenset, Log, array, *CONTAINERS)):
            waiting += _keys_and_items(item)
        elif _is_record(item) and not by_identity:
            waiting += _items(item)
        elif by_identity or not is_data_object(item):
            kept[id(item)] = item
        else:
            if delegates(item):
                special.append(item)
            waiting += attributes(item).values()
    return kept, special


def _keys_and_items(collection: object) -> Iterable[object]:
    return (*collection, *collection.values()) if isinstance(collection, dict) else cast(Iterable[object], collection)


def _is_shared_data(value: object) -> bool:
    is_constant = immutable(value) or (_is_frozen_record(value) and not equals_only_itself(value))
    return not is_constant and is_data_object(value) and bool(attributes(value))


def _is_frozen_record(value: object) -> bool:
    return _is_record(value) and value.__dataclass_params__.frozen  # type: ignore[attr-defined]


def _is_record(value: object) -> bool:
    return is_dataclass(value) and not isinstance(value, type)


def _items(value: object) -> Iterable[object]:
    """The values that a collection or a dataclass holds directly."""
    if isinstance(value, dict):
        return value.values()
    if isinstance(value, (list, tuple, frozenset, Log)):
        return value
    return [getattr(value, field.name, None) for field in fields(value)]  # type: ignore[arg-type]
