"""JSON values from programs: how they are parsed, compared and shortened for display."""

import json
from math import isfinite
from typing import TypeAlias, TypeGuard, cast

from simulator.engine.tracing.fast_json import HAS_ORJSON
from simulator.maelstrom import portable_json

if HAS_ORJSON:
    import orjson

Json: TypeAlias = bool | int | float | str | list["Json"] | dict[str, "Json"] | None
Body: TypeAlias = dict[str, Json]

MAX_ITEMS, MAX_TEXT, MAX_DEPTH, MAX_VALUES = 16, 200, 6, 120
"""The limits of `shortened`: items of one list or object, characters of one string, nesting, and values in total."""
MAX_NESTING = 100
EXACT_IN_JAVASCRIPT = 2**53
_DIGITS = bytes(48 if 48 <= byte <= 57 else 32 for byte in range(256))
_LONG_NUMBER = b"0" * 19
_INTEGER = frozenset([int])


def loads(line: bytes) -> Json:
    """Parse `line`, keeping integers of any size exact. Raises ValueError."""
    parsed = orjson.loads(line) if HAS_ORJSON else portable_json.loads(line)
    if HAS_ORJSON and _LONG_NUMBER in line.translate(_DIGITS):  # orjson turns integers beyond 64 bits into floats
        parsed = json.loads(line)
    return cast(Json, parsed)


def dumps(value: object) -> bytes:
    """`value` as compact JSON."""
    if not HAS_ORJSON:
        return portable_json.dumps(value)
    try:
        return orjson.dumps(value)
    except TypeError:  # an integer beyond 64 bits
        return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def identity(value: Json) -> str:
    """The same text for equal values. 1, 1.0, "1" and true differ, and the order of an object's keys does not matter."""
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def excerpt(value: Json, length: int = 120) -> str:
    """`value` as JSON of about `length` characters at most, for a message."""
    text = json.dumps(shortened(value), ensure_ascii=False)
    return text if len(text) <= length else f"{text[:length]}…"


def nesting(value: Json, most: int = MAX_NESTING) -> int:
    """How deeply lists and objects are nested in `value`, up to `most` + 1."""
    level, depth = [value], 0
    while depth <= most and (containers := [item for item in level if isinstance(item, (list, dict))]):
        level = [item for container in containers for item in (container.values() if isinstance(container, dict) else container)]
        depth += 1
    return depth


def shortened(value: Json) -> Json:
    """A copy of bounded size that a trace and a browser can hold. What is left out is counted after "…"."""
    return _shortened(value, MAX_DEPTH, [MAX_VALUES])


def shortened_text(text: str) -> str:
    """See `shortened`."""
    return text if len(text) <= MAX_TEXT else f"{text[: MAX_TEXT - 1]}…"


def are_integers(items: list[Json]) -> TypeGuard[list[int]]:
    """Whether all are integers, which 1.0 and true are not."""
    return _INTEGER.issuperset(map(type, items))


def frozen(value: Json) -> object:
    """`value` with tuples for lists, as the engine's fields and operations hold them. Huge integers become strings."""
    if isinstance(value, list):
        if are_integers(value) and _all_exact(value):
            return tuple(value)
        return tuple(map(frozen, value))
    if isinstance(value, dict):
        return {key + "_" * (key == "__proto__"): frozen(item) for key, item in value.items()}  # the browser's decoder rejects that key
    return _scalar(value)


def _all_exact(numbers: list[int]) -> bool:
    return not numbers or (min(numbers) >= -EXACT_IN_JAVASCRIPT and max(numbers) <= EXACT_IN_JAVASCRIPT)


def _scalar(value: bool | int | float | str | None) -> Json:
    if (type(value) is int and abs(value) > EXACT_IN_JAVASCRIPT) or (type(value) is float and not isfinite(value)):
        return str(value)
    return value


def _shortened(value: Json, depth: int, left: list[int]) -> Json:
    left[0] -= 1
    if isinstance(value, str):
        return shortened_text(value)
    if not isinstance(value, (list, dict)):
        return _scalar(value)
    room = max(0, min(MAX_ITEMS, left[0])) if depth else 0
    kept = len(value) if len(value) <= room else max(0, room - 1)
    more = len(value) - kept
    if isinstance(value, list):
        items = [_shortened(item, depth - 1, left) for item in value[:kept]]
        return [*items, f"… +{more}"] if more else items
    pairs = {key[:MAX_TEXT]: _shortened(item, depth - 1, left) for (key, item), _ in zip(value.items(), range(kept), strict=False)}
    return pairs | {"…": f"+{more}"} if more else pairs
