"""The two facts that traces usually lack and the user may supply: core counts and the sampling rate."""

import json
import re
import unicodedata
from collections.abc import Collection, Mapping

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list, shortened, storable
from simulator.scenarios.mistake import Mistake, Phrase

MAX_CORES = 100_000
MIN_SAMPLING_RATE = 1e-6

Cores = int | str | Mapping[str, int] | None
"""A number for every instrumented service, or numbers by service: 4, {"orders": 4}, or the text "4", "orders=4, db=8" or "2, orders=4"."""
SamplingRate = float | str | None
"""The fraction of requests that were traced: 0.1, or the text "0.1", "10%" or "1/10"."""

EVERY_SERVICE = ""
_NUMBER = r"\s*(\d*[.,]?\d+(?:e-?\d{1,2})?)\s*"


def parse_cores(cores: Cores) -> dict[str, int]:
    """Core counts by name, with EVERY_SERVICE for a number that has no name. Raises Mistake for the field `cores`."""
    if cores is None:
        return {}
    pairs = _pairs(cores) if isinstance(cores, str) else list(cores.items()) if isinstance(cores, Mapping) else [(EVERY_SERVICE, cores)]
    found = {}
    for name, value in pairs:
        count = re.fullmatch(r"\s*(\d{1,6})(?:\.0*)?\s*", str(value))
        if not count or not 1 <= int(count[1]) <= MAX_CORES or name.strip() in found:
            sentence = N_("Cores must be a whole number from 1 to {most:,}, or one such number per service, as in orders=4, payments=2.")
            raise Mistake("cores", Phrase(sentence, most=MAX_CORES))
        found[name.strip()] = int(count[1])
    return found


def _pairs(text: str) -> list[tuple[str, object]]:
    if text.lstrip().startswith("{"):
        try:
            return list(json.loads(text).items())
        except (ValueError, RecursionError):
            return [(EVERY_SERVICE, text)]
    items = [item.replace("＝", "=").rpartition("=") for item in re.split(r"[,;，；\n]", text) if item.strip()]
    return [(name, value) for name, _equals, value in items]


def cores_by_component(cores: Mapping[str, int], services: Collection[str], others: Collection[str]) -> dict[str, int]:
    """Resolve the result of `parse_cores`. A number without a name applies to `services`; `others`, such as databases, must be named."""
    found = dict.fromkeys(services, cores[EVERY_SERVICE]) if EVERY_SERVICE in cores else {}
    known = [*services, *others]
    for name, count in cores.items():
        matches = [name] if name in known else [candidate for candidate in known if _folded(candidate) == _folded(name)]
        if name != EVERY_SERVICE and not matches:
            sentence = N_("The traces have no service called {name}. They have: {names}.")
            raise Mistake("cores", Phrase(sentence, name=shortened(storable(name)), names=name_list(known)))
        found |= dict.fromkeys(matches, count)
    return found


def _folded(name: str) -> str:
    return unicodedata.normalize("NFKC", name).casefold()


def parse_sampling_rate(rate: SamplingRate) -> float | None:
    """The rate as a fraction; None if none is given. Raises Mistake for the field `sampling_rate`.

    A bare number above 1 is refused, because 10 may mean 10 % or one in ten, and 100 may mean all or one in a hundred.
    """
    text = "" if rate is None else unicodedata.normalize("NFKC", str(rate)).strip().lower()
    if not text:
        return None
    fraction = 0.0
    if match := re.fullmatch(f"{_NUMBER}(?:(%)|/{_NUMBER})?", text[:100]):
        divisor = 100.0 if match[2] else float((match[3] or "1").replace(",", ""))
        fraction = float(match[1].replace(",", ".")) / divisor if divisor else 0.0
    if not MIN_SAMPLING_RATE <= fraction <= 1:
        raise Mistake(
            "sampling_rate", N_("The sampling rate must be a fraction from 0.000001 to 1, such as 0.1, or a percentage, such as 10%.")
        )
    return fraction
