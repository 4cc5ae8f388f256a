"""Numbers as the stored answers to questions have them."""

from collections.abc import Sequence

from simulator.engine import round_numbers
from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.scenarios.mistake import Phrase

ROUND_STEPS = (1, 2, 5, 10)


def significant(value: float, digits: int = 3) -> float:
    """`value` rounded to significant digits."""
    return float(f"{value:.{digits}g}")


def round_up(value: float, steps: Sequence[float] = ROUND_STEPS) -> float:
    """The smallest of `steps` times a power of ten that is at least `value`, which must be positive."""
    return float(round_numbers.round_up(value, steps))


def number(value: float, digits: int = 3) -> str:
    """Significant digits without an exponent: 0.125, 12.5, 1,250."""
    return f"{significant(value, digits):,.6f}".rstrip("0").rstrip(".")


def latency(ms: float | None) -> str:
    """A latency with its unit."""
    if ms is None:
        return "–"
    return f"{number(ms)} ms" if ms < 1000 else f"{number(ms / 1000)} s"


def percent(share: float) -> str:
    """The number in front of a percent sign."""
    return number(100 * share, 2)


def load_text(value: float, unit: str) -> Phrase:
    """A load. `unit` is "requests" (per second) or "users" (of a closed loop)."""
    return Phrase(N_("{count} users") if unit == "users" else N_("{rate} req/s"), count=number(value, 4), rate=number(value, 4))


def slo_text(slo: Objective) -> Phrase:
    """An SLO as one phrase."""
    most = number(100 * slo.failure_share)
    if slo.below_ms is None:
        return Phrase(N_("at most {most} % errors"), most=most)
    return Phrase(
        N_("p{share} ≤ {below} ms, at most {most} % errors"),
        share=number(100 * slo.percentile, 6),
        below=number(slo.below_ms, 6),
        most=most,
    )
