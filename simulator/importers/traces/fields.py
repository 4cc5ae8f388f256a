"""Parsers for the IDs, times and names in trace exports."""

import base64
import re
import unicodedata
from datetime import datetime
from decimal import Decimal, InvalidOperation
from functools import lru_cache

from simulator.importers.diagram.common import storable

_HEX = re.compile(r"(?:0x)?0*+([0-9a-f]*+)", re.I)
_BASE64 = re.compile(r"[\w+/-]{11}=?|[\w+/-]{22}(?:==)?", re.A)
_LATEST = 1 << 62
_DATE = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)\.?(\d*)(Z|[+-]\d\d:\d\d)", re.A)
_LENGTH = re.compile(r"(\d+(?:\.\d+)?)(ns|us|µs|ms|s)", re.A)
_UNITS = {"ns": 1, "us": 1000, "µs": 1000, "ms": 10**6, "s": 10**9}

MAX_TEXT_LENGTH = 1000
"""Names, IDs and attributes are truncated to this length."""

TIMELESS = -1
"""The start time of a span without a timestamp."""


def scalar(written: object) -> str:
    """A string or number as text of bounded length; empty for anything else, and for 0 and false."""
    return str(written)[:MAX_TEXT_LENGTH] if written and isinstance(written, (str, int)) else ""


def hexadecimal(written: object) -> str:
    """An ID in lower-case hex without leading zeros. Base64 is converted, other text is kept, and a missing ID is empty."""
    return _hexadecimal(scalar(written))


@lru_cache(maxsize=1 << 16)
def _hexadecimal(written: str) -> str:
    text = written.strip()
    if found := _HEX.fullmatch(text):
        return found[1].lower()
    if _BASE64.fullmatch(text):
        octets = base64.urlsafe_b64decode(text.rstrip("=").replace("+", "-").replace("/", "_") + "=" * (-len(text.rstrip("=")) % 4))
        return octets.hex().lstrip("0")
    return text


def nanoseconds(written: object, unit: int) -> int | None:
    """Convert a number or numeric string in units of `unit` ns to nanoseconds; None if it is missing or invalid."""
    if isinstance(written, str):
        try:
            written = int(written) if written.isdecimal() else Decimal(written)
        except (InvalidOperation, ValueError):
            return None
    if isinstance(written, bool) or not isinstance(written, (int, Decimal)):
        return None
    if (isinstance(written, Decimal) and not written.is_finite()) or not 0 <= written < _LATEST:
        return None
    time = int(written * unit)
    return time if time < _LATEST else None


def dated(written: str) -> int | None:
    """Parse an RFC 3339 timestamp to nanoseconds since 1970; None if it is invalid."""
    found = _DATE.fullmatch(written)
    try:
        second = datetime.fromisoformat(found[1] + found[3]) if found else None
    except ValueError:
        return None
    return nanoseconds(int(second.timestamp()) * 10**9 + int(found[2][:9].ljust(9, "0")), 1) if found and second else None


def spelled(written: str) -> int | None:
    """Parse a duration with a unit: 22938000ns or 0.022938s."""
    found = _LENGTH.fullmatch(written)
    return nanoseconds(found[1], _UNITS[found[2]]) if found else None


def lasting(start_ns: int | None, lasted_ns: int | None) -> tuple[int, int]:
    """The start and end of a span; both are NO_TIME if it has no start."""
    return (TIMELESS, TIMELESS) if start_ns is None else (start_ns, start_ns + max(lasted_ns or 0, 0))


def name(written: object) -> str:
    """A name, Unicode-normalised and stripped; empty if it is missing."""
    return _name(scalar(written))


@lru_cache(maxsize=10_000)
def _name(written: str) -> str:
    return unicodedata.normalize("NFC", storable(written)).strip()


def dictionaries(found: object) -> list[dict[str, object]]:
    """The dictionaries in a list; empty if `data` is not a list."""
    return [item for item in found if isinstance(item, dict)] if isinstance(found, list) else []


def dictionary(found: object) -> dict[str, object]:
    """`data` if it is a dictionary, otherwise an empty one."""
    return found if isinstance(found, dict) else {}
