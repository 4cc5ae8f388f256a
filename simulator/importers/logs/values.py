"""Converts text columns to integer columns: timestamps, durations and status codes. An invalid value becomes BAD."""

import re
import unicodedata
from collections.abc import Callable, Sequence
from decimal import Decimal

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MAX_NS
from simulator.importers.logs.times import DATES, MOST_NS, UNITS, DateReader, NotATime, reader, scaled
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.requests import UNKNOWN

BAD = int(np.iinfo(np.int64).min)
"""The sentinel for a value that cannot be parsed."""

_CACHE_SIZE = 200_000
_MAX_NAMES = 10_000
_MIN_ROWS_PER_MINUTE = 8
"""With fewer, the fast path for dates saves too little."""
_MAX_INT64_DIGITS = 18
_THOUSANDS = re.compile(r"[1-9]\d{0,2}(?:[.,]\d{3})+")
_NONE = {"", "-", "-1", "null", "none", "nan", "n/a", "na", "#n/a"}
_PART = re.compile(r"(\d[\d.,]*(?:[eE][-+]?\d+)?) ?(ns|us|µs|μs|ms|s|sec|m|min|h)?")
_PARTS_NS = UNITS | {"µs": 1_000, "μs": 1_000, "sec": UNITS["s"], "m": 60 * UNITS["s"], "min": 60 * UNITS["s"], "h": 3600 * UNITS["s"]}
_FINE = re.compile(r":(\d\d)[.,](\d{1,9})(?:Z|(?: ?[+-]\d\d:?\d\d))?$")


class CachedParser(dict[str, int]):
    """A parser with a cache, because log values repeat often."""

    def __init__(self, read: Callable[[str], int]):
        self.read = read

    def __missing__(self, text: str) -> int:
        try:
            value = self.read(text)
        except NotATime:
            value = self._tidied(text)
        self[text] = value
        return value

    def column(self, texts: Sequence[str]) -> Column:
        """Parse `texts`."""
        if len(self) > _CACHE_SIZE:
            self.clear()
        return np.fromiter(map(self.__getitem__, texts), np.int64, len(texts))

    def _tidied(self, text: str) -> int:
        """Retry after Unicode normalisation and without thousands separators, for spreadsheet exports and typed numbers."""
        tidy = re.sub(r"(?<=\d)[ '](?=\d{3}(?!\d))", "", unicodedata.normalize("NFKC", text[:200]).strip())
        try:
            return BAD if tidy == text else self.read(tidy)
        except NotATime:
            return BAD


class Numbering(dict[str, int]):
    """Numbers names in order of first appearance; UNKNOWN once the table is full."""

    def __missing__(self, name: str) -> int:
        return self.setdefault(name, len(self)) if len(self) < _MAX_NAMES else UNKNOWN


class Times:
    """Parses a column of timestamps in one unit. `decimal` is the decimal separator, a point or a comma."""

    def __init__(self, unit: str, decimal: str = "."):
        self._read = reader(unit)
        self._scale = 0 if unit in DATES else UNITS[unit]
        self._cache = CachedParser((lambda text: self._read(_number(text, decimal))) if self._scale else self._read)

    def column(self, texts: Sequence[str]) -> Column:
        """Parse `texts` to nanoseconds."""
        quick = (self._numeric(texts) if self._scale else self._fractional_dates(texts)) if texts else None
        return self._cache.column(texts) if quick is None else quick

    def corrected(self, times_ns: Column) -> Column:
        """The parsed times with the order of day and month resolved."""
        return self._read.order.corrected(times_ns) if isinstance(self._read, DateReader) else times_ns

    def _numeric(self, texts: Sequence[str]) -> Column | None:
        """Fast path for integers, or numbers that all have the same count of decimals. None if it does not apply."""
        decimals = len(texts[0].partition(".")[2])
        if decimals > 9 or self._scale % 10**decimals:  # the last decimal is not a whole number of nanoseconds
            return None
        if decimals:
            point = -decimals - 1
            if any(text[point : point + 1] != "." for text in texts):
                return None
            texts = [text[:point] + text[point + 1 :] for text in texts]
        if not _are_int64(texts):
            return None
        numbers = np.fromiter(map(int, texts), np.int64, len(texts))
        scale = self._scale // 10**decimals
        would_overflow = int(numbers.max()) >= MOST_NS // scale
        return None if would_overflow else numbers * scale

    def _fractional_dates(self, texts: Sequence[str]) -> Column | None:
        """Fast path for uniformly formatted dates with fractional seconds: the part before the seconds is parsed only when it changes."""
        found = _FINE.search(texts[0])
        if not found or (characters := _to_character_grid(texts)) is None:
            return None
        second_columns = [*range(*found.span(1)), *range(*found.span(2))]
        digits = characters[:, second_columns] - ord("0")  # unsigned, so any other character is above 9
        if (digits > 9).any() or (digits[:, 0] > 5).any():  # a leap second needs the full parser too
            return None
        first_rows = _find_changes(np.delete(characters, second_columns, axis=1))
        if (len(first_rows) - 1) * _MIN_ROWS_PER_MINUTE > len(texts):
            return None
        first_times = self._cache.column([texts[row] for row in first_rows])
        if (first_times == BAD).any():
            return None
        within_minute_ns = _to_nanoseconds(digits)
        minutes_ns = first_times - within_minute_ns[first_rows]
        row_counts = np.diff([*first_rows, len(texts)])
        times: Column = np.repeat(minutes_ns, row_counts) + within_minute_ns
        return times


def decimal_mark(texts: Sequence[str], delimiter: str) -> str:
    """The decimal separator of a column: a comma if it is not the delimiter and points can only be thousands separators.

    If every number has exactly one point followed by three digits, the point is the decimal separator.
    """
    if delimiter in (",", " "):
        return "."
    pointed = [text for text in texts if "." in text]
    thousands = all(map(_THOUSANDS.fullmatch, pointed)) and not (len(pointed) == len(texts) and all(text.count(".") == 1 for text in texts))
    return "," if thousands or any("," in text for text in texts) else "."


def lengths(factor_ns: Decimal, decimal: str = ".") -> CachedParser:
    """A parser for durations in ns: numbers scaled by `factor_ns`, or with a unit as in 16ms or 1m2.5s. Missing values are UNKNOWN.

    A list of durations, as NGINX writes after a retry, is summed.
    """
    whole = int(factor_ns) if factor_ns == int(factor_ns) and decimal == "." else 0

    def read(text: str) -> int:
        before, _point, decimals = text.partition(".")
        if whole and len(text) < 18 and (digits := before + decimals).isdigit() and digits.isascii() and not whole % 10 ** len(decimals):
            return within(int(digits) * (whole // 10 ** len(decimals)))
        if text.strip().lower() in _NONE:
            return UNKNOWN
        parts = [part for part in re.split(r", | : ", text.strip()) if part != "-"]
        return within(sum(map(single, parts))) if parts else UNKNOWN

    def single(text: str) -> int:
        total, at = 0, 0
        while at < len(text) or not at:
            found = _PART.match(text, at)
            if not found or (at and not found[2]):
                raise NotATime(text)
            total += scaled(_number(found[1], decimal), _PARTS_NS[found[2]] if found[2] else factor_ns)
            at = found.end()
        return total

    def within(value: int) -> int:
        if value > MAX_NS:
            raise NotATime(str(value))
        return value

    return CachedParser(read)


def demands(factor_ns: Decimal, decimal: str = ".") -> CachedParser:
    """A parser for service demands in ns: numbers scaled by `factor_ns`, from 0 to 90 days. A missing value is BAD."""
    read = lengths(factor_ns, decimal).read

    def strict(text: str) -> int:
        value = read(text)
        return BAD if value == UNKNOWN else value

    return CachedParser(strict)


def codes() -> CachedParser:
    """A parser for status codes. Missing values are UNKNOWN."""
    return CachedParser(lambda text: int(found[0]) if (found := re.match(r"\d{1,4}(?=(\.0+)?$)", text, re.ASCII)) else UNKNOWN)


def _number(text: str, decimal: str) -> str:
    """Normalise a number to a decimal point without thousands separators. If both marks occur, the last is the decimal separator."""
    if "," not in text and (decimal == "." or "." not in text):
        return text
    if "." in text and "," in text:
        decimal = max(".,", key=text.rfind)
    elif decimal not in text and not _THOUSANDS.fullmatch(text):
        decimal = "." if "." in text else ","
    other = "," if decimal == "." else "."
    return text.replace(other, "").replace(",", ".")


def _are_int64(texts: Sequence[str]) -> bool:
    """Whether all are unsigned integers that surely fit."""
    joined = "".join(texts)
    has_only_digits = joined.isascii() and joined.isdigit()
    return has_only_digits and all(texts) and max(map(len, texts)) <= _MAX_INT64_DIGITS


def _to_character_grid(texts: Sequence[str]) -> NDArray[np.uint8] | None:
    """A row of character codes for each text. None unless all are ASCII and equally long."""
    if len(set(map(len, texts))) > 1:
        return None
    joined = "".join(texts)
    if not joined.isascii():
        return None
    return np.frombuffer(joined.encode(), np.uint8).reshape(len(texts), -1)


def _find_changes(rows: NDArray[np.uint8]) -> list[int]:
    """The indices of the first row and of those that differ from the one before."""
    differs = (rows[1:] != rows[:-1]).any(axis=1)
    return [0, *(np.flatnonzero(differs) + 1).tolist()]


def _to_nanoseconds(digits: NDArray[np.uint8]) -> Column:
    """The value of each row of digits: two for the seconds, and then the fraction."""
    total = np.zeros(len(digits), np.int64)
    for column in range(digits.shape[1]):
        total += digits[:, column].astype(np.int64) * 10 ** (10 - column)
    return total
