"""The result of checking one goal or rule, and number formats for its message."""

from dataclasses import dataclass
from typing import Literal

from simulator.engine.clock import S
from simulator.scenarios.mistake import Phrase


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of one check. met: False if it prevents the run from being a solution."""

    about: Literal["goal", "rule"]
    met: bool
    sentence: Phrase


def at(at_ns: int) -> str:
    """Format a simulated time in seconds."""
    return f"{at_ns / S:,.2f} s"


def figure(number: float, unit: str = "") -> str:
    """Format a number to three significant digits, with its unit: "212 ms", "12 %"."""
    if unit == "share":
        number, unit = 100 * number, "%"
    text = f"{number:,.0f}" if abs(number) >= 1000 else f"{number:.3g}"
    return f"{text} {unit}" if unit and unit != "yes" else text
