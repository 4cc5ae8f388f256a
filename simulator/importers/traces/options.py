"""The facts that traces usually lack and the user may supply: cores, threads, connection pools and the sampling rate."""

import json
import re
import unicodedata
from collections.abc import Collection, Mapping

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list, shortened
from simulator.importers.encoding import storable
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.typed_numbers import read_number

MAX_CORES = 100_000
MIN_SAMPLING_RATE = 1e-6

Cores = int | str | Mapping[str, int] | None
"""A number for every instrumented service, or numbers by service: 4, {"orders": 4}, or the text "4", "orders=4, db=8" or "2, orders=4"."""
Threads = Cores
"""The same for the threads or workers of each instance."""
Pools = Cores
"""The connections of each calling instance: 10 for all links to databases, "orders=4" for those of one service, "orders->db=4" for one."""
SamplingRate = float | str | None
"""The fraction of requests that were traced: 0.1, or the text "0.1", "10%" or "1/10"."""

EVERY_SERVICE = ""
_ARROW = re.compile("->|→")
_SEPARATOR = re.compile(r"[;，；\n]|(?<!\d),|,(?!\d+\s*(?:[,;]|$))")
"""Separates the items of a list. The comma in "orders=1,5" does not."""


def parse_cores(cores: Cores) -> dict[str, int]:
    """Core counts by name, with EVERY_SERVICE for a number that has no name. Raises Mistake for the field `cores`."""
    sentence = N_("Cores must be a whole number from 1 to {most:,}, or one such number per service, as in orders=4, payments=2.")
    return _counts(cores, "cores", sentence)


def parse_threads(threads: Threads) -> dict[str, int]:
    """The same for the field `threads`."""
    sentence = N_("Threads must be a whole number from 1 to {most:,}, or one such number per service, as in orders=16, catalog=2.")
    return _counts(threads, "threads", sentence)


def parse_pools(pools: Pools) -> dict[str, int]:
    """The same for the field `pools`."""
    sentence = N_("A pool size must be a whole number from 1 to {most:,}, or one such number per link, as in orders->postgresql=4.")
    return _counts(pools, "pools", sentence)


def _counts(given: Cores, field: str, sentence: str) -> dict[str, int]:
    if given is None:
        return {}
    pairs = _pairs(given) if isinstance(given, str) else list(given.items()) if isinstance(given, Mapping) else [(EVERY_SERVICE, given)]
    found = {}
    for name, value in pairs:
        count = read_number(str(value), expects_integer=True)
        if not isinstance(count, int) or not 1 <= count <= MAX_CORES or name.strip() in found:
            raise Mistake(field, Phrase(sentence, most=MAX_CORES))
        found[name.strip()] = count
    return found


def _pairs(text: str) -> list[tuple[str, object]]:
    if text.lstrip().startswith("{"):
        try:
            return list(json.loads(text).items())
        except (ValueError, RecursionError):
            return [(EVERY_SERVICE, text)]
    items = [item.replace("＝", "=").rpartition("=") for item in _SEPARATOR.split(text) if item.strip()]
    return [(name, value) for name, _equals, value in items]


def cores_by_component(
    cores: Mapping[str, int], services: Collection[str], others: Collection[str], field: str = "cores"
) -> dict[str, int]:
    """Resolve the result of `parse_cores`. A number without a name applies to `services`; `others`, such as databases, must be named."""
    found = dict.fromkeys(services, cores[EVERY_SERVICE]) if EVERY_SERVICE in cores else {}
    for name, count in cores.items():
        found |= dict.fromkeys(_matches(name, [*services, *others], field) if name != EVERY_SERVICE else (), count)
    return found


def pools_by_link(pools: Mapping[str, int], links: Collection[tuple[str, str]], databases: Collection[str]) -> dict[tuple[str, str], int]:
    """Resolve the result of `parse_pools` against the (caller, callee) of the traced calls. The more specific name counts."""
    found: dict[tuple[str, str], int] = {}
    known = list(dict.fromkeys(name for link in links for name in link))
    for name, count in sorted(pools.items(), key=lambda item: (item[0] != EVERY_SERVICE, bool(_ARROW.search(item[0])))):
        source, *target = [name] if name in known else _ARROW.split(name, maxsplit=1)
        sources = _matches(source.strip(), known, "pools") if name != EVERY_SERVICE else known
        targets = _matches(target[0].strip(), known, "pools") if target else databases
        matches = [link for link in links if link[0] in sources and link[1] in targets]
        if not matches:
            sentence = N_("The traces have no link for the pool “{name}”. Name both ends of one of these: {names}.")
            names = name_list(["->".join(link) for link in links]) or "-"
            raise Mistake("pools", Phrase(sentence, name=shortened(storable(name or str(count))), names=names))
        found |= dict.fromkeys(matches, count)
    return found


def _matches(name: str, known: list[str], field: str) -> list[str]:
    matches = [name] if name in known else [candidate for candidate in known if _folded(candidate) == _folded(name)]
    if not matches:
        sentence = N_("The traces have no service called {name}. They have: {names}.")
        raise Mistake(field, Phrase(sentence, name=shortened(storable(name)), names=name_list(known)))
    return matches


def _folded(name: str) -> str:
    return unicodedata.normalize("NFKC", name).casefold()


def parse_sampling_rate(rate: SamplingRate) -> float | None:
    """The rate as a fraction; None if none is given. Raises Mistake for the field `sampling_rate`.

    A bare number above 1 is refused, because 10 may mean 10 % or one in ten, and 100 may mean all or one in a hundred.
    """
    text = "" if rate is None else unicodedata.normalize("NFKC", str(rate)).strip().lower()
    if not text:
        return None
    part, slash, whole = re.sub("%$", "/100", text).partition("/")
    divisor = read_number(whole, expects_integer=True) if slash else 1
    fraction = (read_number(part) or 0) / divisor if divisor else 0.0
    if not MIN_SAMPLING_RATE <= fraction <= 1:
        raise Mistake(
            "sampling_rate", N_("The sampling rate must be a fraction from 0.000001 to 1, such as 0.1, or a percentage, such as 10%.")
        )
    return fraction
