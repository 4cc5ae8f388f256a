"""Kubernetes quantities, such as 250m, 1.5 and 512Mi."""

import re

MIN_CPUS = 0.001
_QUANTITY = re.compile(r"\+?(\d{1,20}\.?\d{0,20}|\.\d{1,20})(?:([eE][+-]?\d{1,2})|([KMGTPE]i|[numkMGTPE]))?", re.A)
_FACTORS = {
    "": 1.0,
    "n": 1e-9,
    "u": 1e-6,
    "m": 0.001,
    **{prefix: 1000.0**power for power, prefix in enumerate("kMGTPE", 1)},
    **{f"{prefix}i": 1024.0**power for power, prefix in enumerate("KMGTPE", 1)},
}


def quantity(value: object) -> float | None:
    """The number, or None if `value` is not a quantity."""
    found = _QUANTITY.fullmatch(str(value).strip()) if isinstance(value, str | int | float) else None
    return float(found[1] + (found[2] or "")) * _FACTORS[found[3] or ""] if found else None


def count(value: object) -> int | None:
    """A number of replicas."""
    number = quantity(value)
    return None if number is None else int(number)


def cpus(value: object) -> float | None:
    """A CPU request or limit in cores. None if there is none."""
    number = quantity(value)
    return max(number, MIN_CPUS) if number else None


def memory_bytes(value: object) -> int | None:
    """A memory limit. None if there is none."""
    return count(value) or None
