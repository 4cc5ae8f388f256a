"""Finds the names that a misspelt one may stand for."""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher

LEAST_SIMILARITY = 0.7
NEARLY_AS_GOOD = 0.04
MAX_SUGGESTIONS = 3
MAX_LENGTH = 100
"""A longer name is no typo, and comparing takes quadratic time."""


def similar(name: str, known: Iterable[str], partial: bool = False) -> list[str]:
    """The few names in `known` that are closest to `name`, best first; none if nothing is close.

    Case and separators do not matter, and a name matches one that only adds words to it: `timeout` finds `timeout_ms`.
    partial: if nothing is close, accept a weaker match.
    """
    if len(name) > MAX_LENGTH:
        return []
    scores = {candidate: _similarity(name, candidate) for candidate in known if candidate != name}
    best = max(scores.values(), default=0.0)
    least = max(best - NEARLY_AS_GOOD, LEAST_SIMILARITY - 0.1 * partial)
    close = [candidate for candidate in scores if scores[candidate] >= least]
    return sorted(close, key=lambda candidate: -scores[candidate])[:MAX_SUGGESTIONS]


def did_you_mean(name: str, known: Iterable[str], partial: bool = False) -> str:
    """The question in English, or "" if nothing is close."""
    found = similar(name, known, partial)
    return f"Did you mean {' or '.join(found)}?" if found else ""


def _similarity(name: str, other: str) -> float:
    words, other_words = _words(name), _words(other)
    letters, other_letters = "".join(words), "".join(other_words)
    ratio = SequenceMatcher(None, letters, other_letters).ratio()
    if len(letters) >= 3 and (set(words) <= set(other_words) or other_letters.startswith(letters)):
        return max(ratio, 0.8 + 0.1 * ratio)
    return max(ratio, 0.85) if len(letters) >= 3 and sorted(letters) == sorted(other_letters) else ratio


def _words(name: str) -> list[str]:
    return re.findall(r"[^\W_]+", name.lower())
