"""The top-level files of a folder as one text, which is read and patched like a single file, and the way back to each of them."""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import NamedTuple, TypeVar

from pydantic import BaseModel

from simulator.engine.words import N_
from simulator.importers.proxies import redaction
from simulator.importers.proxies.source import place_of
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import Directive, Finding

Place = tuple[str, int]
"""The label of a file, and a line in it."""

_MARK = r"(?m)^((?:--- )?# distviz joined: )(.+)\n"
"""A comment in every syntax. With the dashes, it also starts a YAML document."""
_Stored = TypeVar("_Stored")


class Part(NamedTuple):
    """One of the joined files. offset: the number of lines before it."""

    path: str
    label: str
    offset: int
    text: str

    def locate(self, line: int) -> Place:
        """The place of one of its own lines."""
        return self.label, line


class Places:
    """Finds the file that a line of the joined text is from. Other places stay as they are."""

    def __init__(self, text: str = "", parts: Sequence[Part] = ()) -> None:
        self.parts = parts or list_parts(text)
        self._offsets = [part.offset for part in self.parts]

    def locate(self, file: str, line: int) -> Place:
        """The place as the user knows it."""
        if file or not self.parts:
            return file, line
        part = self.parts[max(bisect_right(self._offsets, line) - 1, 0)]
        return part.label, max(line - part.offset, 1)

    def locate_line(self, line: int) -> Place:
        """The place of a line of the joined text."""
        return self.locate("", line)

    def relocate(self, stored: _Stored) -> _Stored:
        """A copy in which all directives and findings, at any depth, have their own places."""
        return self._relocate(stored) if self.parts else stored  # type: ignore[return-value]

    def _relocate(self, value: object) -> object:
        if isinstance(value, Directive):
            file, line = self.locate(value.file, value.line)
            return value.model_copy(update={"file": file, "line": line})
        if isinstance(value, Finding):
            return self._relocate_finding(value)
        if isinstance(value, BaseModel):
            return value.model_copy(update={name: self._relocate(getattr(value, name)) for name in value.model_fields_set})
        return [self._relocate(item) for item in value] if isinstance(value, list) else value

    def _relocate_finding(self, found: Finding) -> Finding:
        """It must not be condensed yet, since its lines have to be in one file."""
        places, other = [self.locate(found.file, line) for line in found.lines], found.values.get("line")
        values = found.values | ({"line": self.locate(found.file, other)[1]} if isinstance(other, int) else {})
        file = places[0][0] if places else found.file
        return found.model_copy(update={"file": file, "lines": [line for _, line in places], "values": values})


def join_files(contents: Mapping[str, bytes], as_documents: bool = False) -> bytes:
    """The files, which are given by their paths, each below a line that names it."""
    mark = b"--- " * as_documents + b"# distviz joined: "
    return b"".join(b"%s%s\n%s\n" % (mark, path.encode(errors="surrogateescape"), content) for path, content in contents.items())


def split_files(joined: bytes) -> dict[str, bytes]:
    """The inverse of `join_files`. Empty for any other file."""
    before, *pieces = re.split(_MARK.encode(), joined)
    paths = (path.decode(errors="surrogateescape") for path in pieces[1::3])
    return {} if before else {path: re.sub(rb"\r?\n\Z", b"", content) for path, content in zip(paths, pieces[2::3], strict=True)}


def rejoin_files(joined: bytes, contents: Mapping[str, bytes]) -> bytes:
    """`joined` with the given contents in its files."""
    own = {path: contents[path] for path in split_files(joined)}
    return join_files(own, joined.startswith(b"---")) if own else joined


def has_marks(content: bytes) -> bool:
    """Whether a file has a line that would be taken for the start of another."""
    return re.search(_MARK.encode(), content + b"\n") is not None


def list_parts(text: str) -> list[Part]:
    """The files in a joined text. Empty for any other text."""
    before, *pieces = re.split(_MARK, text)
    parts, offset = [], 0
    for number, (path, own) in enumerate(zip(pieces[1::3], pieces[2::3], strict=True), 1):
        parts.append(Part(path, redaction.file_label(path, number), offset + 1, own.removesuffix("\n")))
        offset += 1 + own.count("\n")
    return [] if before else parts


@contextmanager
def relocate_errors(locate: Callable[[int], Place]) -> Iterator[None]:
    """Make an error at a line name the file too."""
    try:
        yield
    except Mistake as error:
        raise Mistake(error.field, _relocate_phrase(error.sentence, locate), error.status) from None


def _relocate_phrase(phrase: Phrase, locate: Callable[[int], Place]) -> Phrase:
    if "file" in phrase.values:
        return phrase
    values = {name: _relocate_phrase(value, locate) if isinstance(value, Phrase) else value for name, value in phrase.values.items()}
    if not isinstance(number := phrase.values.get("line"), int):
        return Phrase(phrase.template, **values)
    file, line = locate(number)
    if phrase.template == place_of("", line).template:
        return place_of(file, line)
    local = Phrase(phrase.template, **values | {"line": line})
    return Phrase(N_("{file}: {cause}"), file=file, cause=local) if file else local
