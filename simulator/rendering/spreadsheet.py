"""Writes CSV, and guards its user text against formula injection: a spreadsheet must show it, not evaluate it."""

import csv
import io
import re
from collections.abc import Iterable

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


def write_csv(rows: Iterable[Iterable[object]], line_end: str = "\r\n", quotes_texts: bool = False) -> str:
    """The rows as CSV, with every text guarded."""
    text = io.StringIO()
    writer = csv.writer(text, lineterminator=line_end, quoting=csv.QUOTE_NONNUMERIC if quotes_texts else csv.QUOTE_MINIMAL)
    writer.writerows([plain(value) if isinstance(value, str) else value for value in row] for row in rows)
    return text.getvalue()


def unguarded(text: str) -> str:
    """The text that `plain` was given."""
    return re.sub(GUARD, "", text) if text.startswith("'") else text
