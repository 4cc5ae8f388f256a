"""The lines of an uploaded class list: size limits, compression and character encoding."""

import codecs
import re
import unicodedata
import zlib
from contextlib import suppress

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase

BYTES_AT_MOST = 4 << 20
LINES_AT_MOST = 20_000
LINE_LENGTH_AT_MOST = 65_536

_BYTE_ORDER_MARKS = {codecs.BOM_UTF32_LE: "utf-32", codecs.BOM_UTF32_BE: "utf-32", codecs.BOM_UTF8: "utf-8",
                     codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
_CODE_PAGES = {"cp1252": "Windows-1252", "gb18030": "GBK", "mac_roman": "Mac OS Roman", "cp850": "DOS 850"}
_GZIP_MEMBERS_AT_MOST = 100
_BYTES_SAMPLED = 65_536
_WORDS_SAMPLED = 2_000
_WORD = re.compile(r"[A-Za-z\x80-\x9f\xa1-\U0010ffff]{1,40}")
_PUNCTUATION = re.compile("(?<=[A-Za-z])[’´](?=[A-Za-z])|^[„“«‘¿¡]|[“”»’°ºª…]$|^[–—€£§°·×•]$")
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
    if text.count("\n") >= LINES_AT_MOST:
        raise Mistake("file", Phrase(N_("A class list may have at most {most:,} lines."), most=LINES_AT_MOST), status=413)
    lines = [f"{line}\n" for line in text.split("\n")]
    for number, line in enumerate(lines, 1):
        if len(line) > LINE_LENGTH_AT_MOST:
            raise Mistake("file", Phrase(N_("Line {line} is longer than {most:,} characters."), line=number, most=LINE_LENGTH_AT_MOST))
    return lines, notes


def _check_size(content: bytes) -> None:
    if len(content) > BYTES_AT_MOST:
        raise Mistake("file", Phrase(N_("A class list may be at most {most} MB."), most=BYTES_AT_MOST >> 20), status=413)


def _decompressed(content: bytes) -> bytes:
    text = b""
    with suppress(zlib.error):
        for _ in range(_GZIP_MEMBERS_AT_MOST):
            member = zlib.decompressobj(wbits=31)
            text += member.decompress(content, BYTES_AT_MOST + 1 - len(text))
            content = member.unused_data
            if len(text) > BYTES_AT_MOST or (member.eof and not content.startswith(b"\x1f\x8b")):
                return text
    raise Mistake("file", N_("The .gz file is corrupt and cannot be decompressed."))


def _decoded(content: bytes) -> tuple[str, list[Phrase]]:
    """Decoding is strict: a name with a replaced character would be a silent misread."""
    declared = _unicode_encoding(content)
    try:
        return content.decode(declared or "utf-8"), []
    except UnicodeDecodeError as error:
        line = content[:error.start].decode(declared or "utf-8", "replace").count("\n") + 1
    if not declared and _CONTROL.search(content[:4096].decode("latin-1")):
        raise Mistake("file", _NOT_TEXT)
    if not declared and (guess := _code_page(content)):
        note = N_("The file is not UTF-8 and was read as {encoding}. If names look wrong, save it as “CSV UTF-8” and upload it again.")
        return content.decode(guess), [Phrase(note, encoding=_CODE_PAGES[guess])]
    sentence = N_("Line {line} has characters in an unknown encoding. Save the file as “CSV UTF-8” and upload it again.")
    raise Mistake("file", Phrase(sentence, line=line))


def _unicode_encoding(content: bytes) -> str:
    """The encoding that a byte order mark declares, or that the zero bytes of UTF-16 reveal; otherwise empty."""
    for mark, encoding in _BYTE_ORDER_MARKS.items():
        if content.startswith(mark):
            return encoding
    start = content[:4096].rstrip(b"\0")
    even, odd = start[0::2].count(0), start[1::2].count(0)
    if abs(even - odd) * 16 > len(start):
        return "utf-16-le" if odd > even else "utf-16-be"
    return ""


def _code_page(content: bytes) -> str:
    """The legacy encoding in which most non-ASCII words look like words; empty if there is none."""
    sample = b"\n".join(line for line in content.replace(b"\r", b"\n").split(b"\n", 2 * LINES_AT_MOST) if not line.isascii())
    sample = sample[:_BYTES_SAMPLED]
    shares: dict[str, float] = {}
    for encoding in _CODE_PAGES:
        with suppress(UnicodeDecodeError):
            content.decode(encoding)
            words = [word for word in _WORD.findall(sample.decode(encoding, "ignore")) if not word.isascii()][:_WORDS_SAMPLED]
            if encoding == "cp1252" and any(map(_is_utf8, words)):
                return ""  # UTF-8 and a code page in one file
            shares[encoding] = sum(_is_plausible(word, encoding) for word in words) / len(words) if words else 1
    best = max(shares, key=shares.__getitem__)
    return best if shares[best] > 0.7 else ""


def _is_plausible(word: str, encoding: str) -> bool:
    if encoding == "gb18030":
        return _is_chinese(word)
    # Capitals of other code pages often become small letters in the two rare ones.
    return _is_western(word) and (encoding == "cp1252" or word[0].isascii() or word[0].isupper())


def _is_utf8(word: str) -> bool:
    """Whether a word read as Windows-1252 is a Latin word in UTF-8, such as "JosÃ©"."""
    try:
        return _is_western(word.encode("cp1252").decode("utf-8")) and len(re.findall("[A-Za-z]", word)) > 1
    except UnicodeDecodeError:
        return False


def _is_western(word: str) -> bool:
    letters = _PUNCTUATION.sub("", word)
    if letters.isascii():
        return True
    accented = [place for place, letter in enumerate(letters) if not letter.isascii()]
    if len(letters) == len(accented) > 1 or not all(unicodedata.name(letters[place], "").startswith("LATIN") for place in accented):
        return False
    return letters.replace("ß", "").isupper() or not any(letters[place].isupper() for place in accented if place)


def _is_chinese(word: str) -> bool:
    """Latin text read as GBK gives rare characters in the middle of words; Chinese text has mostly those of GB 2312."""
    others = re.sub("[A-Za-z]", "", word)
    common = len(others.encode("gb2312", "ignore")) // 2
    if len(others) < len(word):
        return common == len(others) > 1
    return common * 2 >= len(others) or len(others) == 1
