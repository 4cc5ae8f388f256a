"""Durations as Go and as sleep(1) write them."""

import re
from math import inf

_NUMBER = r"(\d{1,12}\.?\d{0,9}|\.\d{1,9})"
_GO_UNITS_MS = {"ns": 1e-6, "us": 1e-3, "µs": 1e-3, "ms": 1.0, "s": 1e3, "m": 6e4, "h": 3.6e6, "d": 8.64e7}
_GO_PART = re.compile(rf"{_NUMBER}({'|'.join(_GO_UNITS_MS)})", re.A)
_SLEEP = re.compile(rf"{_NUMBER}([smhd]?)", re.A)
_MAX_LENGTH = 60


def duration_ms(value: object) -> float | None:
    """A duration such as 1m30s or 500ms. None if it is not one."""
    text = str(value).strip()
    if text == "0":
        return 0.0
    if not text or len(text) > _MAX_LENGTH or _GO_PART.sub("", text):
        return None
    return sum(float(number) * _GO_UNITS_MS[unit] for number, unit in _GO_PART.findall(text))


def timeout_ms(value: object) -> float | None:
    """A duration, of which zero turns the timeout off."""
    found = duration_ms(value)
    return inf if found == 0 else found


def seconds_timeout_ms(value: object) -> float | None:
    """A timeout whose unit is seconds unless it names another."""
    return timeout_ms(value) or timeout_ms(f"{value}s")


def sleep_s(argument: str) -> float | None:
    """An argument of sleep, in which m means minutes."""
    found = _SLEEP.fullmatch(argument)
    return float(found[1]) * _GO_UNITS_MS[found[2] or "s"] / 1000 if found else None
