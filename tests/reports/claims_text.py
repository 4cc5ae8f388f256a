"""Reads English sentences: the numbers in them with their rounding, and which checker a sentence belongs to."""

import re
from collections.abc import Callable
from dataclasses import dataclass

SCALES = {"µs": 1e3, "ms": 1e6, "s": 1e9, "min": 60e9, "h": 3600e9, "%": 0.01, "kB": 1e3, "MB": 1e6, "GB": 1e9, "TB": 1e12, "kJ": 1e3}
"""Times are read as nanoseconds and percentages as fractions."""
TIME_UNITS = ("µs", "ms", "s", "min", "h")
NUMBER = r"\d+(?:,\d{3})*(?:\.\d+)?"
PLACES = {
    "N": r"\d+(?:,\d{3})*",
    "X": NUMBER,
    "T": rf"{NUMBER} (?:{'|'.join(TIME_UNITS)})",
    "P": rf"{NUMBER} %",
    "Q": rf"{NUMBER}(?: ?[A-Za-zµ%/]+)?",
    "NAME": r"[\w-]+",
    "LANES": r"<[\d,]+>",
    "TEXT": r".+?",
}
"""What {N} and the like stand for in a pattern: count, number, time, percentage, quantity with any unit, node or component, lanes, text."""
OPERATIONS = r"(?:request|operation|write|transaction|task|round attempt|round|job)s?"
"""{OPS} in a pattern. It is not passed to the checker."""


class FalseClaimError(Exception):
    """The trace contradicts a sentence. The message says what the trace shows."""


def require(is_true: object, shown_by_trace: str) -> None:
    """Reject the sentence unless `is_true`."""
    if not is_true:
        raise FalseClaimError(shown_by_trace)


@dataclass(frozen=True)
class Shown:
    """A number as a sentence shows it. It stands for anything from `low` to `high`."""

    value: float
    rounding: float

    @classmethod
    def read(cls, text: str) -> "Shown":
        """Half a unit of the last digit is rounding. A time has three significant digits, so "2 s" does not stand for 2.4 s."""
        digits, unit = re.fullmatch(rf"({NUMBER}) ?(.*)", text).groups()
        whole, _point, decimals = digits.replace(",", "").partition(".")
        places = max(len(decimals), 3 - len(whole)) if unit in TIME_UNITS else len(decimals)
        scale = SCALES.get(unit.removesuffix("/s"), 1)
        return cls(float(digits.replace(",", "")) * scale, 0.500001 / 10**places * scale)

    @property
    def low(self) -> float:
        """The least value that rounds to it."""
        return self.value - self.rounding

    @property
    def high(self) -> float:
        """The greatest value that rounds to it."""
        return self.value + self.rounding

    def fits(self, actual: float, slack: float = 0) -> bool:
        """Whether `actual`, give or take `slack`, rounds to it."""
        return self.low - slack <= actual <= self.high + slack

    def within(self, least: float, most: float) -> bool:
        """Whether some value of the range rounds to it."""
        return least <= self.high and self.low <= most


class Checkers:
    """Functions by the pattern of the sentence that they check. `have_rejected` collects those that have rejected one."""

    def __init__(self) -> None:
        self.patterns: list[tuple[re.Pattern, list[str], Callable]] = []
        self.have_rejected: set[Callable] = set()

    def __call__(self, *patterns: str) -> Callable[[Callable], Callable]:
        """Register a function. It gets a context and then the value of each place: None for one that is optional and absent."""

        def register(function: Callable) -> Callable:
            for pattern in patterns:
                places = re.findall(rf"\{{({'|'.join(PLACES)})\}}", pattern)
                regex = re.sub(rf"\{{({'|'.join(PLACES)})\}}", lambda place: f"({PLACES[place[1]]})", pattern.replace("{OPS}", OPERATIONS))
                self.patterns.append((re.compile(regex, re.IGNORECASE), places, function))
            return function

        return register

    def check(self, context: object, sentence: str) -> object:
        """Call the first function whose pattern matches the whole sentence."""
        for regex, places, function in self.patterns:
            if match := regex.fullmatch(sentence):
                values = [text and _value(place, text) for place, text in zip(places, match.groups(), strict=True)]
                try:
                    return function(context, *values)
                except FalseClaimError:
                    self.have_rejected.add(function)
                    raise
        raise FalseClaimError(f"no checker recognises “{sentence}”")


claim = Checkers()
"""Sentences about one run. The context is a claims_trace.Reading."""


def sentences(text: str) -> list[str]:
    """The sentences of a text, without their full stops."""
    return [sentence for sentence in re.split(r"\.(?: |$)(?![^“]*”)", text) if sentence]


def series(text: str) -> list[str]:
    """The items of "a, b and c"."""
    return re.split(r", | and ", text)


def seconds(*times_ns: float) -> str:
    """Times for a message."""
    return " to ".join(f"{time_ns / 1e9:.6g} s" for time_ns in times_ns)


def _value(place: str, text: str) -> object:
    if place == "N":
        return int(text.replace(",", ""))
    if place == "LANES":
        return [int(number) for number in text[1:-1].split(",")]
    return text if place in ("NAME", "TEXT") else Shown.read(text)
