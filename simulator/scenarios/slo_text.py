"""An objective as people say it: "99 % within 300 ms, at most 0.1 % failed"."""

import re
from typing import Any

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

EXAMPLE = "99 % within 300 ms, at most 0.1 % failed"
LONGEST = 200

MS = {"ms": 1.0, "s": 1000.0, "min": 60_000.0}
TIMELY = re.compile(r"(?P<share>\d+(\.\d+)?)\s*%\s+(answered\s+)?(with)?in\s+(?P<below>\d+(\.\d+)?)\s*(?P<unit>ms|s|min)")
FAILED = re.compile(r"(at\s+most\s+)?(?P<share>\d+(\.\d+)?)\s*%\s+(failed|fail|errors)(\s+at\s+most)?")


def promised(text: str, field: str = "objective") -> dict[str, Any]:
    """The objective of a Scenario document that `text` says; what it leaves out is as usual. Mistake where it is none."""
    found: dict[str, Any] = {}
    for part in re.split(r"\s*[,;]\s*|\s+and\s+", text[:LONGEST].strip().lower()):
        timely, failed = TIMELY.fullmatch(part), FAILED.fullmatch(part)
        if timely and "below_ms" not in found:
            found |= {"percentile": _share(timely), "below_ms": float(timely["below"]) * MS[timely["unit"]]}
        elif failed and "failure_share" not in found:
            found["failure_share"] = _share(failed)
        else:
            sentence = N_('{field} must have the form "{example}", not "{text}".')
            raise Mistake(field, Phrase(sentence, field=field, example=EXAMPLE, text=text[:LONGEST]))
    return found


def _share(said: re.Match[str]) -> float:
    return round(float(said["share"]) / 100, 12)
