"""A file as the user brought it, and the bytes that it must have to read as the text on the screen."""

import re
from codecs import lookup
from collections.abc import Iterator
from typing import Literal

from pydantic import Base64Bytes

from simulator.engine.words import N_
from simulator.importers.encoding import CODE_PAGES
from simulator.importers.proxies.patching.hunks import find_changes, split_lines
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Mistake, Phrase

_BOM = "\ufeff"
_LINE = re.compile(r"[^\r\n]*+(?:\r\n?|\n)|[^\r\n]+")
_LINE_END = re.compile(r"\r\n?|\n")
_NOT_ENCODABLE = N_(
    "Line {line} of {file} has “{character}”, which the file's encoding, {encoding}, cannot hold. Remove it to get a patch."
)


class BroughtFile(Part):
    """text: as the browser decoded it, with its byte order mark and line ends.

    content: the bytes of a file in a code page, where the text does not determine them.
    """

    text: str
    encoding: Literal["utf-8", "utf-16le", "utf-16be", "gb18030", "windows-1252"] = "utf-8"
    content: Base64Bytes | None = None


def rewrite_file(path: str, brought: BroughtFile, text: str) -> tuple[bytes, bytes]:
    """The bytes that were brought, and those of `text`, whose lines end with LF. Unchanged lines keep their bytes. Raises Mistake."""
    mark = _encode_line(path, 1, _BOM, brought.encoding) if brought.text.startswith(_BOM) else b""
    lines = _LINE.findall(brought.text.removeprefix(_BOM))
    if brought.content is None:
        old = [_encode_line(path, number, line, brought.encoding) for number, line in enumerate(lines, 1)]
    else:
        old = brought.content.removeprefix(mark).splitlines(keepends=True)
    if len(old) != len(lines):
        raise Mistake("brought", N_("The file's bytes do not match its text."))
    carriage_return, line_feed = (end.encode(brought.encoding) for end in "\r\n")
    new = [mark]
    for number, line in enumerate(_merge_lines(lines, text), 1):
        encoded = old[line] if isinstance(line, int) else _encode_line(path, number, line, brought.encoding)
        is_swallowed = encoded == line_feed and new[-1].endswith(carriage_return)  # together they would be one line end
        new.append(carriage_return + encoded if is_swallowed else encoded)
    return mark + b"".join(old), b"".join(new)


def _merge_lines(lines: list[str], text: str) -> Iterator[int | str]:
    """For each line of `text`, its index in `lines` if it is unchanged. A new one ends like the line that it replaces or follows."""
    ends = [end[0] for line in lines if (end := _LINE_END.search(line))] or ["\n"]
    plain = [_LINE_END.sub("\n", line).encode() for line in lines]
    position = 0
    for change in find_changes(plain, split_lines(text.encode())):
        yield from range(position, change.start)
        for index, line in enumerate(change.lines, change.start):
            model = max(0, min(index, change.end - 1, len(ends) - 1))
            yield line.decode().replace("\n", ends[model])
        position = change.end
    yield from range(position, len(lines))


def _encode_line(path: str, number: int, line: str, encoding: str) -> bytes:
    try:
        return line.encode(encoding)
    except UnicodeEncodeError as error:
        name = CODE_PAGES.get(lookup(encoding).name, encoding)
        raise Mistake("files", Phrase(_NOT_ENCODABLE, line=number, file=path, character=line[error.start], encoding=name)) from None
