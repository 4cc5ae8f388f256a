"""The error of a lesson file, and the location that it is reported at."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

FieldPath = tuple[str, ...]
"""The names and list indexes that lead from a YAML block to one of its fields."""


def joined(*sentences: str) -> Phrase:
    """The sentences that are not empty, as one Phrase. Each is a Phrase or a text marked with N_."""
    parts = [part if isinstance(part, Phrase) else Phrase(part) for part in sentences if part]
    if middle := len(parts) // 2:  # halving keeps the nesting shallow enough to pickle
        return Phrase(N_("{first} {second}"), first=joined(*parts[:middle]), second=joined(*parts[middle:]))
    return parts[0]


class LessonError(Exception):
    """A lesson file is invalid, or its runs contradict it. As text: "FILE:LINE: message"."""

    def __init__(self, file: str, line: int, message: str) -> None:
        super().__init__(file, line, message)
        self.file, self.line, self.message = file, line, joined(message)

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: {self.message}"


@dataclass(frozen=True, slots=True)
class Place:
    """A field of a YAML block. `lines` has the line of every field by its path, and of the block under ().

    The lines are in `file`, except those of the paths in `files`: the fields that a translation inherits from its original.
    """

    file: str
    lines: Mapping[FieldPath, int]
    path: FieldPath = ()
    files: Mapping[FieldPath, str] = field(default_factory=dict)

    def __truediv__(self, name: str | int) -> "Place":
        return Place(self.file, self.lines, (*self.path, str(name)), self.files)

    def error(self, message: str, /, *further: str, **values: object) -> LessonError:
        """An error at this field or, if the file leaves it out, at the nearest one that contains it.

        `values` fill the template `message`, and the sentences `further` follow it.
        """
        path = self.path
        while path not in self.lines:
            path = path[:-1]
        sentence = Phrase(message, **values) if values else message
        return LessonError(self.files.get(path, self.file), self.lines[path], joined(sentence, *further))

    @contextmanager
    def reporting(self, context: str = "") -> Iterator[None]:
        """Turns a Mistake about a field below this one into a LessonError, which ends with `context`."""
        try:
            yield
        except Mistake as mistake:
            raise self.locate(mistake, context) from None

    def locate(self, mistake: Mistake, context: str) -> LessonError:
        """The error that `reporting` raises, for code that runs too often for a context manager."""
        return replace(self, path=(*self.path, *mistake.field.split("."))).error(mistake.sentence, context)
