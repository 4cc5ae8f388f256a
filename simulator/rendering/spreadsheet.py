"""Guards user text in CSV files against formula injection: a spreadsheet must show it, not evaluate it."""

import re
from typing import TypeVar

Value = TypeVar("Value")

FORMULAS = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠", "﹦", "﹢", "﹣", "﹫")

_BLANK = r"\s\x00-\x1f\u200b-\u200f\u2060\ufeff"
_SIGNS = re.escape("".join(sign for sign in FORMULAS if not sign.isspace()))
_FORMULA = rf"'*(?:[\t\r\n]|[{_BLANK}]*[{_SIGNS}])"
_NUMBER = r"-(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:[eE][-+]?[0-9]+)?"
_NEEDS_GUARD = re.compile(f"(?!{_NUMBER}\\Z){_FORMULA}")

GUARD = f"\\A'(?={_NEEDS_GUARD.pattern})"
"""A pattern that matches the apostrophe which `plain` added."""


def plain(text: str) -> str:
    """The text, after an apostrophe if a spreadsheet could take it for a formula. A negative number stays as it is.

    Leading blanks do not hide a formula, because some programs trim them. Text that already looks guarded gets another apostrophe,
    so that `unguarded` restores every text exactly.
    """
    return f"'{text}" if _NEEDS_GUARD.match(text) else text


def cell(value: Value) -> Value | str:
    """Guard a CSV cell or header. Values other than strings are unchanged."""
    return plain(value) if isinstance(value, str) else value


def unguarded(text: str) -> str:
    """The text that `plain` was given."""
    return re.sub(GUARD, "", text) if text.startswith("'") else text
