"""Encodes rows for the digest with orjson, which gives the same bytes as `trace.lines` in a fraction of the time.

Whatever orjson refuses or might write differently goes to `trace.lines`. Two differences cannot be seen in its output: it writes an
Enum by value, and NaN or infinity as null. So only systems that declare `plain_values` use it.
"""

import re
from collections.abc import Callable
from typing import cast

from simulator.engine.plain import plain
from simulator.engine.trace import canonical, lines

try:
    import orjson
except ModuleNotFoundError:  # it has no WebAssembly build
    HAS_ORJSON = False
else:
    HAS_ORJSON = True

Change = tuple[int, str, str, int, object, int]
"""A row of the table `changes`: (at_ns, node, field, kind of edit, value or edit, event)."""

OPTIONS = orjson.OPT_SORT_KEYS | orjson.OPT_PASSTHROUGH_DATACLASS if HAS_ORJSON else 0
EXPONENT = re.compile(rb"e-(?<=\de-)" if HAS_ORJSON and orjson.dumps(1e16) == b"1e+16" else rb"e(?<=\de)")
"""Finds a float whose exponent `json` may write differently: a negative one, or any with older versions of orjson."""

_exact_tuple = cast(Callable[[object], object], ().__add__)
"""Turns a NamedTuple into a tuple without running Python code, and refuses everything else."""


def fast_lines(rows: list[Change] | list[dict[str, object]]) -> bytes:
    """The same as `lines(rows)`."""
    if not HAS_ORJSON:
        return lines(rows)
    try:
        text = orjson.dumps(rows, _exact_tuple, OPTIONS)
    except TypeError:
        try:
            text = _encoded(
                [_with_string_keys(row, row[4]) if type(row) is tuple and type(row[4]) is dict and row[4] else row for row in rows]
            )
        except TypeError:  # an inner dict has a key that is not a string, or an integer has more than 64 bits
            return lines(rows)
    return lines(rows) if _may_differ(text) else text[1:-1] + b","


def _encoded(rows: object) -> bytes:
    try:
        return orjson.dumps(rows, _exact_tuple, OPTIONS)
    except TypeError:
        return orjson.dumps(rows, _converted, OPTIONS)


def _with_string_keys(row: Change, value: dict[object, object]) -> object:
    """A row whose value is a whole dict, in a form that orjson writes as `lines` does."""
    first = next(iter(value))
    if type(first) is str:
        return row
    if isinstance(first, tuple):
        return plain(row)
    at_ns, node, field, kind, _value, event = row
    if type(first) is int and len(value) == 1:
        return at_ns, node, field, kind, {str(first): plain(only) if type(only := value[first]) is frozenset else only}, event
    return at_ns, node, field, kind, orjson.Fragment(canonical(value)), event  # json sorts integer keys as numbers


def _converted(value: object) -> object:
    return [*value] if isinstance(value, tuple) else plain(value)


def _may_differ(text: bytes) -> bool:
    """Whether the text may hold a character that `json` escapes, or a float that `json` writes with an exponent."""
    return not text.isascii() or b"\x7f" in text or (b"." in text and b".0000" in text) or EXPONENT.search(text) is not None
