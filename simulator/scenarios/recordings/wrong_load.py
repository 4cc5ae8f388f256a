"""Finds out whether a log's rows are not the load of one pool: it is sampled, or mixes several pools. No verdict can rest on it."""

from typing import Literal

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.recording import Recording

WrongLoad = Literal["sampled", "mixed"]

_SAMPLED = N_("No verdict: the log appears to be sampled, so the real load is higher.")
_STATE_GROWTH = N_(
    "Use a log of all requests, or set arrivals.growth to the number of requests that a row stands for. "
    "If the column in the warning means something else, remove it."
)
_MIXED = N_("No verdict: the log has several hosts or backends, which may not share one pool of servers.")
_SELECT_POOL = N_(
    "Select one pool in Row conditions, with host=NAME, backend=NAME or server=ADDRESS|ADDRESS. "
    "If all share one pool, use * as the value. On the command line: {example}"
)
_EXAMPLE = """--mapping '{"only": ["host=shop.example"]}'"""


def find_wrong_load(log: Recording, growth: float) -> WrongLoad | None:
    """growth: the factor by which the scenario multiplies the logged requests."""
    if log.is_mixed:
        return "mixed"
    return "sampled" if log.is_sampled and growth <= 1 else None


def explain_wrong_load(kind: WrongLoad) -> tuple[Phrase, Phrase]:
    """What replaces the verdict, and how to get one."""
    return (Phrase(_MIXED), Phrase(_SELECT_POOL, example=_EXAMPLE)) if kind == "mixed" else (Phrase(_SAMPLED), Phrase(_STATE_GROWTH))
