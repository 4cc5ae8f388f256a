"""Guards user text in CSV files against formula injection: a spreadsheet must show it, not evaluate it."""

import re
from typing import TypeVar

Value = TypeVar("Value")

FORMULAS = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠", "﹦", "﹢", "﹣", "﹫")

_BLANK = r"\s\x00-\x1f\u200b-\u200f\u2060\ufeff"
_FORMULA = re.compile(rf"'*+(?:[\t\r\n]|[{_BLANK}]*+[{re.escape(''.join(FORMULAS))}])")
_NUMBER = re.compile(r"-(?:[0-9]++(?:\.[0-9]*+)?|\.[0-9]++)(?:[eE][-+]?[0-9]++)?")


def plain(text: str) -> str:
    """The text, after an apostrophe if a spreadsheet could take it for a formula. A negative number stays as it is.

    Leading blanks do not hide a formula, because some programs trim them. Text that already looks guarded gets another apostrophe,
    so that `unguarded` restores every text exactly.
    """
    return f"'{text}" if _needs_guard(text) else text


def cell(value: Value) -> Value | str:
    """Any value of a CSV cell or header: strings are guarded, everything else is unchanged."""
    return plain(value) if isinstance(value, str) else value


def unguarded(text: str) -> str:
    """The text that `plain` was given."""
    return text[1:] if text.startswith("'") and _needs_guard(text[1:]) else text


def _needs_guard(text: str) -> bool:
    return bool(_FORMULA.match(text)) and not _NUMBER.fullmatch(text)
