"""Formats numbers for people. An unknown value is always UNKNOWN, and rounding never turns "almost" into 0 or 100 %."""

from math import floor, isfinite, log10

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase

UNKNOWN = Phrase(N_("n/a"))
_TIME_UNITS = ((3_600_000, 2, "h"), (60_000, 10, "min"), (1000, 1, "s"), (1, 0.1, "ms"))
"""The unit in ms, how many of it a duration must reach to use it, and its symbol."""
MINUTE_NS = 60e9
NOISE = 1e-9
"""An interval this small beside its mean is rounding error."""
_MAX_DECIMALS = 6
_BYTE_PREFIXES = ("", "k", "M", "G", "T", "P")


def number(value: float | None, digits: int = 3) -> str:
    """An integer in full, anything else to `digits` significant digits, with thousands separators."""
    if value is None or not isfinite(value):
        return UNKNOWN
    if value == int(value):
        return f"{int(value):,}"
    if abs(value) < 1e-6:
        return f"{value:.{digits}g}"
    decimals = max(0, digits - 1 - floor(log10(abs(value))))
    while abs(value) < 1 and abs(round(value, decimals)) == 1:  # an availability of 0.9999 is not 1
        decimals += 1
    text = f"{value:,.{decimals}f}"
    return text.rstrip("0").rstrip(".") if decimals else text


def percent(share: float | None, decimals: int = 1) -> str:
    """A fraction as a percentage, with more decimals where it is close to 0 or 100 %."""
    if share is None or not isfinite(share):
        return UNKNOWN
    if share in (0, 1):
        return f"{100 * share:.0f} %"
    decimals = next((count for count in range(decimals, 10) if round(100 * share, count) not in (0, 100)), decimals)
    return f"{100 * share:,.{decimals}f} %"


def duration(ms: float | None, digits: int = 3) -> str:
    """A duration in the unit that suits it, from µs to hours."""
    if ms is None or not isfinite(ms):
        return UNKNOWN
    for size, least, symbol in _TIME_UNITS:
        if abs(ms) >= size * least:
            return f"{number(ms / size, digits)} {symbol}"
    return f"{number(ms * 1000, digits)} µs" if ms else "0 ms"


def moment(at_ns: float | None) -> str:
    """A point in simulated time, to the millisecond."""
    if at_ns is None:
        return UNKNOWN
    return f"{at_ns / 1e9:,.3f} s" if at_ns >= 1e9 else duration(at_ns / 1e6)


def time(ns: float, digits: int = 3) -> str:
    """A point or a span of simulated time, for a sentence."""
    return duration(ns / 1e6, digits) if ns else "0 s"


def interval(from_ns: int, until_ns: int) -> dict[str, str]:
    """The placeholders {start} and {end}, with as many digits as it takes to tell them apart."""
    digits = next((count for count in range(3, 7) if time(from_ns, count) != time(until_ns, count)), 3)
    start, end = time(from_ns, digits), time(until_ns, digits)
    is_mixed = end.endswith(" min") and start.endswith(" s") and from_ns > 2 * MINUTE_NS
    return {"start": f"{number(from_ns / MINUTE_NS, digits)} min" if is_mixed else start, "end": end}


def quantity(value: object, unit: str = "") -> str:
    """Any metric with its unit, which is one of those of `Measure` or a suffix."""
    if value is None:
        return UNKNOWN
    if isinstance(value, bool) or unit == "yes":
        return Phrase(N_("yes") if value else N_("no"))
    if not isinstance(value, int | float):
        return value if isinstance(value, str) else str(value)
    if not isfinite(value):
        return UNKNOWN
    if unit == "share":
        return percent(value)
    if unit in ("ns", "ms", "s"):
        return duration(value * {"ns": 1e-6, "ms": 1, "s": 1000}[unit])
    if unit in ("B", "B/s", "kB", "MB"):
        return _bytes(value, unit)
    return f"{number(value)}/s" if unit == "1/s" else f"{number(value)} {unit}".rstrip()


def estimate(mean: float | None, half: float | None, unit: str = "", signed: bool = False) -> str:
    """A mean with the half-width of its interval, such as "12.3 ± 0.4 ms". The half-width decides how many digits mean something."""
    if mean is None:
        return UNKNOWN
    sign = _choose_sign(mean, signed)
    size = abs(mean)
    if unit == "yes":  # the mean of yes and no is the share of yes
        unit = "share"
    if not half or half <= NOISE * size:
        return sign + (quantity(size, unit) if unit == "ms" else _with_unit(number(size * _scale(unit)), unit))
    # Both numbers share one unit, so `duration` cannot choose it for each.
    if unit == "ms" and max(size, half) >= 1000:
        size, half, unit = size / 1000, half / 1000, "s"
    size, half = size * _scale(unit), half * _scale(unit)
    decimals = _count_decimals(half)
    return sign + _with_unit(f"{size:,.{decimals}f} ± {half:,.{decimals}f}", unit)


def titled(key: str) -> str:
    """A title for a key that has none."""
    words = key.replace("_", " ").replace(".", ": ")
    return words[:1].upper() + words[1:]


def _choose_sign(value: float, shows_plus: bool) -> str:
    if value < 0:
        return "−"
    return "+" if shows_plus and value else ""


def _count_decimals(half: float) -> int:
    """The decimals that show one significant digit of a half-width, or two if the first is 1 or 2."""
    power = floor(log10(half))
    # Rounding 1.4 to 1 would understate the interval by almost a third.
    digits = 2 if half < 3 * 10**power else 1
    decimals = digits - 1 - power
    return min(_MAX_DECIMALS, max(0, decimals))


def _scale(unit: str) -> int:
    return 100 if unit == "share" else 1


def _with_unit(text: str, unit: str) -> str:
    return f"{text}/s" if unit == "1/s" else f"{text} {'%' if unit == 'share' else unit}".rstrip()


def _bytes(value: float, unit: str) -> str:
    prefix, _, rest = unit.partition("B")
    index = _BYTE_PREFIXES.index(prefix)
    while abs(value) >= 1000 and index < len(_BYTE_PREFIXES) - 1:
        value, index = value / 1000, index + 1
    return f"{number(value)} {_BYTE_PREFIXES[index]}B{rest}"
