"""The lines of an uploaded class list: size limits, compression and character encoding."""

import re
import zlib
from contextlib import suppress

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.runs.encoding import CODE_PAGES, code_page, unicode_encoding

MAX_BYTES = 4 << 20
MAX_LINES = 20_000
MAX_LINE_LENGTH = 65_536

_MAX_GZIP_MEMBERS = 100
_INVISIBLE = re.compile("[\0\x1a\xad\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]")
_CONTROL = re.compile(r"[\x01-\x08\x0e-\x19\x1b-\x1f]")
_TERMINAL_COLOUR = re.compile(r"\x1b\[[\d;]*+[A-Za-z]")
_NOT_TEXT = N_("This is not a text file. Save the list as CSV and upload it again.")


def lines_of(content: bytes) -> tuple[list[str], list[Phrase]]:
    """The lines, each ending in a newline, and a note if the encoding had to be guessed. Raises Mistake."""
    _check_size(content)
    if content.startswith(b"\x1f\x8b"):
        content = _decompressed(content)
        _check_size(content)
    if content.startswith((b"PK\3\4", b"\xd0\xcf\x11\xe0")):
        raise Mistake("file", N_("The file is a spreadsheet or an archive. Save the list as CSV and upload that."))
    if content.startswith((b"%PDF", b"\x89PNG", b"\xff\xd8\xff")):
        raise Mistake("file", _NOT_TEXT)
    text, notes = _decoded(content)
    text = _TERMINAL_COLOUR.sub("", text)
    if _CONTROL.search(text):
        raise Mistake("file", _NOT_TEXT)
    text = _INVISIBLE.sub("", text).replace("\r\n", "\n").replace("\r", "\n").rstrip(" \t\n,;|")
    if not text:
        raise Mistake("file", N_("The file is empty."))
    if text.count("\n") >= MAX_LINES:
        raise Mistake("file", Phrase(N_("A class list may have at most {most:,} lines."), most=MAX_LINES), status=413)
    lines = [f"{line}\n" for line in text.split("\n")]
    for number, line in enumerate(lines, 1):
        if len(line) > MAX_LINE_LENGTH:
            raise Mistake("file", Phrase(N_("Line {line} is longer than {most:,} characters."), line=number, most=MAX_LINE_LENGTH))
    return lines, notes


def _check_size(content: bytes) -> None:
    if len(content) > MAX_BYTES:
        raise Mistake("file", Phrase(N_("A class list may be at most {most} MB."), most=MAX_BYTES >> 20), status=413)


def _decompressed(content: bytes) -> bytes:
    text = b""
    with suppress(zlib.error):
        for _ in range(_MAX_GZIP_MEMBERS):
            member = zlib.decompressobj(wbits=31)
            text += member.decompress(content, MAX_BYTES + 1 - len(text))
            content = member.unused_data
            if len(text) > MAX_BYTES or (member.eof and not content.startswith(b"\x1f\x8b")):
                return text
    raise Mistake("file", N_("The .gz file is corrupt and cannot be decompressed."))


def _decoded(content: bytes) -> tuple[str, list[Phrase]]:
    """Decoding is strict: a name with a replaced character would be a silent misread."""
    declared = unicode_encoding(content)
    try:
        return content.decode(declared or "utf-8"), []
    except UnicodeDecodeError as error:
        line = error.object[: error.start].decode(declared or "utf-8", "replace").count("\n") + 1
    if not declared and _CONTROL.search(content[:4096].decode("latin-1")):
        raise Mistake("file", _NOT_TEXT)
    if not declared and (guess := code_page(content)):
        note = N_("The file is not UTF-8 and was read as {encoding}. If names look wrong, save it as “CSV UTF-8” and upload it again.")
        return content.decode(guess), [Phrase(note, encoding=CODE_PAGES[guess])]
    sentence = N_("Line {line} has characters in an unknown encoding. Save the file as “CSV UTF-8” and upload it again.")
    raise Mistake("file", Phrase(sentence, line=line))
