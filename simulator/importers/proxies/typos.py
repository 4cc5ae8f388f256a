"""A line that is unknown or has an invalid value, both as it may be stored and as its owner is to see it."""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import NamedTuple

from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Finding

Wordings = Mapping[str, Phrase]
"""For each warning that hides a wrong word, the one that names it. Only the editor and the terminal may show these."""


class Typo(NamedTuple):
    """finding: with one line. path: its file's, as in an Original. written: the directive with the wrong word. Never store that."""

    finding: Finding
    path: str
    written: str


def has_unreadable(stored: Words) -> bool:
    """Whether a redacted directive has a parameter or a value that was not understood."""
    return any(word.endswith(UNREADABLE) for word in stored[1:])


def find_wrong_words(head: Words, parameters: Iterable[Words], redact: Callable[[Words], Words]) -> Words:
    """The first of a directive's parameters that is not understood when it alone follows `head`. Empty if there is none."""
    return next((words for words in parameters if has_unreadable(redact([*head, *words]))), ())


def is_near_miss(word: str, known: Collection[str]) -> bool:
    """Whether `word` is not known, but differs from a known one only in case, in one letter, or in the order of two.

    Mere similarity would also match valid words that `known` lacks, such as those of a later release.
    """
    return word not in known and any(_is_within_one_edit(word.lower(), other.lower()) for other in known)


def name_words(text: str, wordings: Wordings) -> str:
    """A sentence in which the warnings name their wrong words. It can still be translated."""
    if text in wordings:
        return wordings[text]
    if not (wordings and isinstance(text, Phrase)):
        return text
    values = {name: name_words(value, wordings) if isinstance(value, str) else value for name, value in text.values.items()}
    return text if values == text.values else type(text)(text.template, **values)


def _is_within_one_edit(word: str, other: str) -> bool:
    if abs(len(word) - len(other)) > 1:
        return False
    shorter = min(len(word), len(other))
    start = next((index for index in range(shorter) if word[index] != other[index]), shorter)
    rest, other_rest = word[start:], other[start:]
    is_swapped = rest[:2][::-1] + rest[2:] == other_rest
    return is_swapped or rest[1:] in (other_rest, other_rest[1:]) or rest == other_rest[1:]
