"""Bounds the expanded size of a compose file: aliases, `extends` and variables let a short file describe a huge one."""

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

MAX_VALUES, MAX_CHARACTERS, MAX_DEPTH = 500_000, 4_000_000, 50


class Budget:
    """Counts values and characters, and raises Mistake (413) as soon as there are too many."""

    def __init__(self) -> None:
        self.values = self.characters = 0

    def take(self, values: int, characters: int = 0) -> None:
        """Add to the counts and check the limits."""
        self.values += values
        self.characters += characters
        if self.values > MAX_VALUES:
            raise too_many_values(MAX_VALUES)
        if self.characters > MAX_CHARACTERS:
            sentence = N_("The YAML exceeds {most:,} characters after expanding aliases, extends and variables.")
            raise Mistake("file", Phrase(sentence, most=MAX_CHARACTERS), status=413)

    def take_all(self, value: object) -> None:
        """Count `value` and everything in it, shared parts once for each use."""
        pending = [value]
        while pending:
            item = pending.pop()
            if isinstance(item, dict):
                self.take(1, sum(map(len, item)))
                pending += item.values()
            elif isinstance(item, list):
                self.take(1)
                pending += item
            else:
                self.take(1, len(str(item)))


def too_many_values(limit: int) -> Mistake:
    """The error for a file that expands to more than `limit` values."""
    return Mistake("file", Phrase(N_("The YAML exceeds {most:,} values after expansion."), most=limit), status=413)


def too_deep() -> Mistake:
    """The error for nesting beyond MAX_DEPTH, which includes an alias inside its own anchor."""
    return Mistake("file", Phrase(N_("The YAML is nested too deeply: the limit is {most} levels."), most=MAX_DEPTH))
