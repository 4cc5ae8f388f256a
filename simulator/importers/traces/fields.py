"""Parsers for the IDs, times and names in trace exports."""

import base64
import re
import unicodedata
from datetime import datetime
from decimal import Decimal, InvalidOperation
from functools import lru_cache

from simulator.importers.encoding import storable

_HEX = re.compile(r"(?:0x)?0*+([0-9a-f]*+)", re.I)
_BASE64 = re.compile(r"[\w+/-]{11}=?|[\w+/-]{22}(?:==)?", re.A)
_LATEST = 1 << 62
_DATE = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)\.?(\d*)(Z|[+-]\d\d:\d\d)", re.A)
_LENGTH = re.compile(r"(\d+(?:\.\d+)?)(ns|us|µs|ms|s)", re.A)
_UNITS = {"ns": 1, "us": 1000, "µs": 1000, "ms": 10**6, "s": 10**9}

MAX_TEXT_LENGTH = 1000
"""Names, IDs and attributes are truncated to this length."""

NO_TIME = -1
"""The start time of a span without a timestamp."""


def scalar(value: object) -> str:
    """A string or number as text of bounded length; empty for anything else, and for 0 and false."""
    if isinstance(value, str):
        return value[:MAX_TEXT_LENGTH]
    return str(value)[:MAX_TEXT_LENGTH] if value and isinstance(value, int) else ""


def hexadecimal(value: object) -> str:
    """An ID in lower-case hex without leading zeros. Base64 is converted, other text is kept, and a missing ID is empty."""
    return _hexadecimal(scalar(value))


@lru_cache(maxsize=1 << 16)
def _hexadecimal(value: str) -> str:
    text = value.strip()
    if match := _HEX.fullmatch(text):
        return match[1].lower()
    if _BASE64.fullmatch(text):
        octets = base64.urlsafe_b64decode(text.rstrip("=").replace("+", "-").replace("/", "_") + "=" * (-len(text.rstrip("=")) % 4))
        return octets.hex().lstrip("0")
    return text


def nanoseconds(value: object, unit: int) -> int | None:
    """Convert a number or numeric string in units of `unit` ns to nanoseconds; None if it is missing or invalid."""
    if isinstance(value, str):
        try:
            value = int(value) if value.isdecimal() else Decimal(value)
        except (InvalidOperation, ValueError):
            return None
    if not (type(value) is int or (type(value) is Decimal and value.is_finite())) or not 0 <= value < _LATEST:
        return None
    time = int(value * unit)
    return time if time < _LATEST else None


def timestamp_ns(value: str) -> int | None:
    """Parse an RFC 3339 timestamp to nanoseconds since 1970; None if it is invalid."""
    match = _DATE.fullmatch(value)
    try:
        second = datetime.fromisoformat(match[1] + match[3]) if match else None
    except ValueError:
        return None
    return nanoseconds(int(second.timestamp()) * 10**9 + int(match[2][:9].ljust(9, "0")), 1) if match and second else None


def duration_with_unit(value: str) -> int | None:
    """Parse a duration with a unit: 22938000ns or 0.022938s."""
    match = _LENGTH.fullmatch(value)
    return nanoseconds(match[1], _UNITS[match[2]]) if match else None


def interval(start_ns: int | None, duration_ns: int | None) -> tuple[int, int]:
    """The start and end of a span; both are NO_TIME if it has no start."""
    return (NO_TIME, NO_TIME) if start_ns is None else (start_ns, start_ns + max(duration_ns or 0, 0))


def name(value: object) -> str:
    """A name, Unicode-normalised and stripped; empty if it is missing."""
    return _name(scalar(value))


@lru_cache(maxsize=10_000)
def _name(value: str) -> str:
    return unicodedata.normalize("NFC", storable(value)).strip()


def dictionaries(data: object) -> list[dict[str, object]]:
    """The dictionaries in a list; empty if `data` is not a list."""
    return [item for item in data if isinstance(item, dict)] if isinstance(data, list) else []


def dictionary(data: object) -> dict[str, object]:
    """`data` if it is a dictionary, otherwise an empty one."""
    return data if isinstance(data, dict) else {}
