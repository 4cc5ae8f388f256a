"""A line that is unknown or has an invalid value, both as it may be stored and as its owner is to see it."""

from collections.abc import Callable, Iterable, Mapping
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


def name_words(text: str, wordings: Wordings) -> str:
    """A sentence in which the warnings name their wrong words. It can still be translated."""
    if text in wordings:
        return wordings[text]
    if not (wordings and isinstance(text, Phrase)):
        return text
    values = {name: name_words(value, wordings) if isinstance(value, str) else value for name, value in text.values.items()}
    return text if values == text.values else type(text)(text.template, **values)
