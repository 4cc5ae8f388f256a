"""Parses dates (2026-12-14, 14/Dec/2026, 12/14/2026) and resolves the order of day and month."""

import re
from datetime import date

import numpy as np
from numpy.typing import NDArray

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

_EPOCH_DAY = date(1970, 1, 1).toordinal()
_DAY_NS = 86_400_000_000_000
_NAMES = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_MONTHS = {name: number for number, name in enumerate(_NAMES, 1)}


class NotATime(ValueError):
    """The text is not a time or number of the expected kind."""


class DayOrder:
    """The field order of dates like 03/02/2026: given ("dmy" or "mdy"), or inferred from days after the 12th.

    Ambiguous dates are parsed month first until the order is known; `corrected` fixes them afterwards.
    """

    def __init__(self, given: str | None = None):
        self.given = given
        self._seen: dict[str, str] = {}
        self._ambiguous = ""

    def day(self, first: int, second: int, year: int, text: str) -> date:
        """The date for two numbers and a year."""
        order = self.given
        if order is None and (first > 12 or second > 12):
            order = "dmy" if first > 12 else "mdy"
            self._seen.setdefault(order, text)
        elif order is None and first != second:
            self._ambiguous = self._ambiguous or text
        month, day = (second, first) if order == "dmy" else (first, second)
        return date(year, month, day)

    def corrected(self, times_ns: NDArray[np.int64]) -> NDArray[np.int64]:
        """The parsed times in the final field order. Raises Mistake if the file is ambiguous or uses both orders."""
        if len(self._seen) > 1 or (self._ambiguous and not self._seen):
            example = self._ambiguous if not self._seen else " / ".join(self._seen.values())
            raise Mistake(
                "mapping.time_unit", Phrase(N_('The date "{text}" is ambiguous: does the day or the month come first?'), text=example[:80])
            )
        if not self._ambiguous or "mdy" in self._seen:
            return times_ns
        days, of_day = np.unique(times_ns // _DAY_NS, return_inverse=True)
        shifts = [_swapped(int(day)) - int(day) for day in days]
        corrected: NDArray[np.int64] = times_ns + np.array(shifts, np.int64)[of_day] * _DAY_NS
        return corrected


def day_of(text: str, order: DayOrder, whole: str) -> int:
    """The days since 1970-01-01 for a date. `whole` is the enclosing timestamp, for error messages."""
    try:
        return _day(text, order, whole).toordinal() - _EPOCH_DAY
    except ValueError:
        raise NotATime(whole) from None


def _day(text: str, order: DayOrder, whole: str) -> date:
    if len(text) == 8 and text.isdigit():
        return date(int(text[:4]), int(text[4:6]), int(text[6:]))
    first, second, third = re.split("[-/. ]", text)
    if len(first) == 4:
        return date(int(first), int(second), int(third))
    if second.isalpha():
        return date(int(third), _MONTHS.get(second, 0), int(first))
    year = int(third) + (2000 if len(third) == 2 else 0)
    if "." in text:  # dotted dates always have the day first
        return date(year, int(second), int(first))
    return order.day(int(first), int(second), year, whole)


def _swapped(day: int) -> int:
    """The date with day and month swapped, if the day is a valid month."""
    read = date.fromordinal(day + _EPOCH_DAY)
    return read.replace(month=read.day, day=read.month).toordinal() - _EPOCH_DAY if read.day <= 12 else day
