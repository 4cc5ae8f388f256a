"""Parses an SLO from text: "p99 ≤ 300 ms, at most 0.1 % errors", or the long form "99 % within 300 ms, at most 0.1 % failed"."""

import re

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

EXAMPLE = "p99 ≤ 300 ms, at most 0.1 % errors"
MAX_LENGTH = 200
MS_PER_UNIT = {"ms": 1.0, "s": 1000.0, "min": 60_000.0}

_PERCENT = r"(?P<percent>\d+(\.\d+)?(e-\d+)?)"
_THRESHOLD = r"(?P<threshold>([1-9]\d{0,2}(,\d{3})+|\d+)(\.\d+)?(e[+-]\d+)?)\s*(?P<unit>ms|s|min)"
PERCENTILE = re.compile(rf"p{_PERCENT}(\s*(≤|<=?)\s*|\s+){_THRESHOLD}")
LONG_FORM = re.compile(rf"{_PERCENT}\s*%\s+(answered\s+)?(with)?in\s+{_THRESHOLD}")
ERROR_RATE = re.compile(rf"(at\s+most\s+)?{_PERCENT}\s*%\s+(failed|fail|errors)(\s+at\s+most)?")
SEPARATOR = re.compile(r"\s*(?:;|(?<!\d),|,(?!\d{3}))\s*|\s+and\s+")
"""Separates clauses. The comma in "1,500 ms" does not."""


def parse_slo(text: str, field: str = "objective") -> dict[str, float]:
    """The `objective` of a scenario document for `text`, without the fields that it omits. Raises Mistake if it is not an SLO."""
    slo: dict[str, float] = {}
    for clause in SEPARATOR.split(" ".join(text.lower().split())):
        latency, errors = PERCENTILE.fullmatch(clause) or LONG_FORM.fullmatch(clause), ERROR_RATE.fullmatch(clause)
        if latency and "below_ms" not in slo:
            slo["percentile"] = _fraction(latency)
            slo["below_ms"] = float(latency["threshold"].replace(",", "")) * MS_PER_UNIT[latency["unit"]]
        elif errors and "failure_share" not in slo:
            slo["failure_share"] = _fraction(errors)
        else:
            sentence = N_('{field} must have the form "{example}", not "{text}".')
            raise Mistake(field, Phrase(sentence, field=field, example=EXAMPLE, text=text[:MAX_LENGTH]))
    return slo


def _fraction(match: re.Match[str]) -> float:
    return round(float(match["percent"]) / 100, 12)
