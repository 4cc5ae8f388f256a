"""Reads times as people and machines write them, exactly, into whole nanoseconds.

A time without a zone is read as UTC. Digits beyond the nanosecond are rounded, half to even.
"""

import re
from collections.abc import Callable
from decimal import Context, Decimal, InvalidOperation

from simulator.importers.logs.days import DayOrder, NotATime, day_of

UNITS = {"s": 1_000_000_000, "ms": 1_000_000, "us": 1_000, "ns": 1}
"""Nanoseconds in each unit that a column of plain numbers can have."""

MOST_NS = 2**62
"""Times from this on (the year 2116) are refused: they are wrong, and int64 must hold differences."""

DATES = ("iso", "dmy", "mdy")
"""Units of columns that hold dates; the last two say whether day or month comes first in 03/02/2026."""

_EXACT = Context(prec=100, traps=[InvalidOperation])
_LONGEST = 64
_MINUTE_NS = 60_000_000_000
_CLOCK = (r"(\d\d?:\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?: ?([AaPp])\.?[Mm]\.?)?"
          r"(?: ?(Z|z|UTC|GMT|[+-]\d\d(?::?\d\d)?))?")
_DATED = re.compile(
    r"\[?(?:[A-Z][a-z][a-z],? +)?"
    r"(\d{4}[-/.]\d\d?[-/.]\d\d?|\d{8}(?=[T ])|\d\d?[-/. ](?:[A-Z][a-z][a-z]|\d\d?)[-/. ]\d{4}|\d\d?/\d\d?/\d\d)"
    rf"(?:[T:]|,? +(?:- )?){_CLOCK}\]?", re.ASCII)
_CLOCK_ONLY = re.compile(r"\d\d:\d\d:\d\d(?:[.,]\d+)?", re.ASCII)
_YEAR_LAST = re.compile(r"(?:[A-Z][a-z][a-z] +)?([A-Z][a-z][a-z]) +(\d\d?) (\d\d?:\d\d:\d\d(?:\.\d+)?) (?:([A-Z]+) )?(\d{4})", re.ASCII)


def reader(unit: str) -> Callable[[str], int]:
    """The function from a text to ns (since 1970, or since whatever the column counts from).

    unit: "s", "ms", "us" or "ns" for plain numbers; "iso" for ISO 8601, for the times of access logs,
    [17/May/2015:10:05:03 +0000], and other dates with a time of day; "dmy" and "mdy" for these where
    03/02/2026 is February or March. The function raises NotATime.
    """
    return DateReader(unit) if unit in DATES else _number_reader(UNITS[unit])


def guess_unit(texts: list[str]) -> str | None:
    """The unit that suits all of `texts`, empty ones aside; None where none does.

    Plain numbers are told apart by their size: those below 4e9 are seconds (1970 to 2096, or an
    offset), those below 4e12 milliseconds, below 4e15 microseconds, and beyond that nanoseconds.
    """
    texts = [text for text in texts if text.strip()]
    if not texts:
        return None
    if all(_can(reader("iso"), text) for text in texts):
        return "iso"
    if not all(_can(lambda text: scaled(text, 1), text) for text in texts):
        return None
    largest = max(abs(scaled(text, 1)) for text in texts)
    return next((unit for unit, most in (("s", 4e9), ("ms", 4e12), ("us", 4e15)) if largest < most), "ns")


def usual_unit(texts: list[str]) -> str | None:
    """The unit that suits most of `texts`, empty ones aside, where some may be damaged; None where none does."""
    units = [guess_unit([text]) for text in texts if text.strip()]
    best = max(dict.fromkeys(units), key=units.count, default=None)
    fitting = [text for text in texts if text.strip() and guess_unit([text]) == best]
    return guess_unit(fitting) if best and len(fitting) * 2 > len(units) else None


def scaled(text: str, scale: int | Decimal) -> int:
    """The decimal number in `text` times `scale`, to the nearest whole number (half to even)."""
    bare = text.strip()
    if len(bare) > _LONGEST or "_" in bare or not bare.isascii():
        raise NotATime(text)
    try:
        number = _EXACT.create_decimal(bare)
    except InvalidOperation:
        raise NotATime(text) from None
    if not number.is_finite() or number.adjusted() > 30:
        raise NotATime(text)
    return int(_EXACT.multiply(number, Decimal(scale)).to_integral_value(context=_EXACT))


def _number_reader(scale: int) -> Callable[[str], int]:
    """Reads decimal numbers, each times `scale`, exactly."""

    def read(text: str) -> int:
        plain = len(text) <= 20 and text.isdigit() and text.isascii()
        ns = int(text) * scale if plain else scaled(text, scale)
        if not -MOST_NS < ns < MOST_NS:
            raise NotATime(text)
        return ns

    return read


class DateReader:
    """Reads dates with times of day. Remembers the minutes it has seen: logs dwell on them."""

    def __init__(self, unit: str = "iso"):
        self.order = DayOrder(unit if unit != "iso" else None)
        self._minutes: dict[tuple[str, str, str | None, str | None], int] = {}

    def __call__(self, text: str) -> int:
        """ns since 1970-01-01T00:00:00Z."""
        found = _DATED.fullmatch(text)
        if not found:
            return self._bare(text)
        day, clock, second, fraction, half, zone = found.groups()
        start = self._minutes.get((day, clock, half, zone))
        if start is None:
            start = self._remember(day, clock, half, zone, text)
        if second is None:
            return start
        if second > "59":
            raise NotATime(text)
        ns = start + int(second) * 1_000_000_000
        return ns + _fraction_ns(fraction) if fraction else ns

    def _remember(self, day: str, clock: str, half: str | None, zone: str | None, text: str) -> int:
        start = (day_of(day, self.order, text) * 1440 + _minutes(clock, half, text) - _zone_minutes(zone, text)) * _MINUTE_NS
        if not -MOST_NS < start < MOST_NS:
            raise NotATime(text)
        if len(self._minutes) > 10_000:
            self._minutes.clear()
        self._minutes[day, clock, half, zone] = start
        return start

    def _bare(self, text: str) -> int:
        """Once more without the spaces and quotes around it, with the year before the time of day, or with a day if it lacks one."""
        bare = text.strip().strip("\"'")
        if len(text) > _LONGEST:
            raise NotATime(text)
        if _CLOCK_ONLY.fullmatch(bare):
            return self(f"1970-01-01 {bare}")
        if found := _YEAR_LAST.fullmatch(bare):
            month, day, clock, zone, year = found.groups()
            bare = f"{day}/{month}/{year}:{clock} {zone if zone in ('UTC', 'GMT') else ''}".strip()
        if bare == text:
            raise NotATime(text)
        return self(bare)


def _minutes(clock: str, half: str | None, whole: str) -> int:
    hour, minute = map(int, clock.split(":"))
    if half:
        if not 1 <= hour <= 12:
            raise NotATime(whole)
        hour = hour % 12 + (12 if half in "Pp" else 0)
    if hour > 23 or minute > 59:
        raise NotATime(whole)
    return hour * 60 + minute


def _zone_minutes(zone: str | None, whole: str) -> int:
    if zone is None or zone[0] not in "+-":
        return 0
    hours, minutes = int(zone[1:3]), int(zone[3:].lstrip(":") or 0)
    if hours > 18 or minutes > 59:
        raise NotATime(whole)
    return (hours * 60 + minutes) * (-1 if zone[0] == "-" else 1)


def _fraction_ns(fraction: str) -> int:
    if len(fraction) <= 9:
        return int(fraction) * 10 ** (9 - len(fraction))
    return scaled(f"0.{fraction}", 1_000_000_000)


def _can(read: Callable[[str], int], text: str) -> bool:
    try:
        read(text)
    except NotATime:
        return False
    return True
