"""Reads a number that a person typed, with a decimal comma or thousands separators. lib/typed_numbers.js does the same."""

import re
import unicodedata
from math import isfinite

_GROUPED = re.compile(r"[+-]?[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]*)?")
_DECIMAL = re.compile(r"[+-]?([0-9]+[.,]?[0-9]*|[.,][0-9]+)([eE][+-]?[0-9]+)?")


def read_number(text: str, expects_integer: bool = False) -> int | float | None:
    """The number that `text` stands for, or None unless it has exactly one reading.

    "0,5" and "1,234.5" have one. "1,500" has two, except where an integer is expected.
    """
    bare = unicodedata.normalize("NFKC", text).strip()
    is_grouped, is_decimal = _GROUPED.fullmatch(bare), _DECIMAL.fullmatch(bare)
    if is_grouped and (expects_integer or not is_decimal):
        return _convert(bare.replace(",", ""))
    if is_decimal and not is_grouped:
        return _convert(bare.replace(",", "."))
    return None


def read_field(text: str, expects_integer: bool = False) -> int | float | str:
    """The same, but a text that is no number is returned as it is, so that validation reports it and the form still shows it."""
    number = read_number(text, expects_integer)
    return text if number is None else number


def _convert(plain: str) -> int | float | None:
    number = float(plain)
    if not isfinite(number):
        return None
    return int(plain.lstrip("0") or "0") if plain.isdecimal() else int(number) if number.is_integer() else number
