"""Converts text columns to integer columns: timestamps, durations and status codes. An invalid value becomes BAD."""

import re
import unicodedata
from collections.abc import Callable, Sequence
from decimal import Decimal

import numpy as np

from simulator.engine.clock import MAX_NS
from simulator.importers.logs.times import DATES, MOST_NS, UNITS, DateReader, NotATime, reader, scaled
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.requests import UNKNOWN

BAD = int(np.iinfo(np.int64).min)
"""The sentinel for a value that cannot be parsed."""

_CACHE_SIZE = 200_000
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
        if decimals:
            if decimals > 9 or self._scale % 10**decimals or any(text[-decimals - 1 : -decimals] != "." for text in texts):
                return None
            texts = [text[: -decimals - 1] + text[-decimals:] for text in texts]
        if not (joined := "".join(texts)).isdigit() or not joined.isascii() or not all(texts) or max(map(len, texts)) > 18:
            return None
        numbers, scale = np.fromiter(map(int, texts), np.int64, len(texts)), self._scale // 10**decimals
        return numbers * scale if int(numbers.max()) < MOST_NS // scale else None

    def _fractional_dates(self, texts: Sequence[str]) -> Column | None:
        """Fast path for uniformly formatted dates with fractional seconds: the part before the seconds is parsed only when it changes."""
        found = _FINE.search(texts[0])
        if not found or set(map(len, texts)) != {len(texts[0])} or not (joined := "".join(texts)).isascii():
            return None
        characters = np.frombuffer(joined.encode(), np.uint8).reshape(len(texts), -1)
        indices = [*range(found.start(1), found.end(1)), *range(found.start(2), found.end(2))]
        digits, fixed = characters[:, indices] - 48, np.delete(characters, indices, axis=1)
        changes = [0, *(np.flatnonzero((fixed[1:] != fixed[:-1]).any(axis=1)) + 1).tolist()]
        if (digits > 9).any() or (digits[:, 0] > 5).any() or len(changes) * 8 > len(texts) + 8:
            return None
        weights = [10**power for power in (10, 9, *range(8, 8 - len(found[2]), -1))]
        within = sum((digits[:, at].astype(np.int64) * weight for at, weight in enumerate(weights)), np.zeros(len(texts), np.int64))
        starts = self._cache.column([texts[at] for at in changes])
        if (starts == BAD).any():
            return None
        before: Column = np.repeat(starts - within[changes], np.diff([*changes, len(texts)]))
        return before + within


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
