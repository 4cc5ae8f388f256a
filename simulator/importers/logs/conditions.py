"""The row conditions of a Mapping: "column=text" or "column!=text", where * in the text stands for any characters."""

import re
from collections.abc import Callable
from functools import lru_cache

from simulator.engine.words import N_
from simulator.importers.logs.layout import column_indices
from simulator.scenarios.mistake import Mistake, Phrase


def parse_condition(condition: str, columns: list[str]) -> tuple[int, Callable[[str], bool]]:
    """The index of the condition's column, and a test for its cells."""
    for operator in re.finditer(r"!?=", condition):
        if indices := column_indices(condition[:operator.start()].strip(), columns):
            return indices[0], _test(condition[operator.end():].strip().split("*"), operator[0] == "=")
    sentence = N_('Each entry of mapping.only must be "column=text" or "column!=text", with one of the file\'s columns: {known}.')
    raise Mistake("mapping.only", Phrase(sentence, known=", ".join(columns)[:1000]))


def _test(parts: list[str], wanted: bool) -> Callable[[str], bool]:
    @lru_cache(maxsize=4096)
    def test(text: str) -> bool:
        return _matches(parts, text.strip()) == wanted

    return test


def _matches(parts: list[str], text: str) -> bool:
    """Whether `text` consists of `parts` with anything between them. Takes linear time."""
    if len(parts) == 1:
        return text == parts[0]
    at = len(parts[0])
    for part in parts[1:-1]:
        found = text.find(part, at)
        if found < 0:
            return False
        at = found + len(part)
    return text.startswith(parts[0]) and text[at:].endswith(parts[-1])
