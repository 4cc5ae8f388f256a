"""Character encoding detection for uploaded files.

`unicode_encoding` recognises Unicode for every reader. The readers differ in how they treat other bytes:

- `stream_encoding` always picks an encoding from the first bytes, for logs, in which a damaged line must not reject the file.
- `decode_text` keeps distinct values distinct, for histories, whose values are compared.
- `code_page` accepts an encoding only if the result looks like words, for class lists, in which a misread name is an error.
"""

import codecs
import re
import unicodedata
from contextlib import suppress

CODE_PAGES = {"cp1252": "Windows-1252", "gb18030": "GBK", "mac_roman": "Mac OS Roman", "cp850": "DOS 850"}
"""Display names of the legacy encodings by codec name, in order of preference."""

_BYTE_ORDER_MARKS = {
    codecs.BOM_UTF32_LE: "utf-32",
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF8: "utf-8-sig",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}
_UTF16_SAMPLES = ((200, 1 / 4), (4096, 1 / 16))
"""(bytes sampled, the excess of zero bytes at even or odd positions that indicates UTF-16, as a fraction of the sample)."""
_BYTES_SAMPLED = 65_536
_LINES_SAMPLED = 40_000
_WORDS_SAMPLED = 2_000
_CONTROL = re.compile(rb"[\x00-\x08\x0e-\x1f]")
_ODD_RUN = re.compile(rb"(?<![\x80-\xff])(?>[\x80-\xff]{2})*+[\x80-\xff]")
_WORD = re.compile(r"[A-Za-z\x80-\x9f\xa1-\U0010ffff]{1,40}")
_PUNCTUATION = re.compile("(?<=[A-Za-z])[’´](?=[A-Za-z])|^[„“«‘¿¡]|[“”»’°ºª…]$|^[–—€£§°·×•]$")


def unicode_encoding(head: bytes) -> str:
    """The encoding that a byte order mark declares, or that the zero bytes of UTF-16 reveal; otherwise empty."""
    for mark, encoding in _BYTE_ORDER_MARKS.items():
        if head.startswith(mark):
            return encoding
    for size, threshold in _UTF16_SAMPLES:
        length = len(head[:size].rstrip(b"\0"))  # without padding
        sample = head[: length + length % 2]
        even, odd = sample[0::2].count(0), sample[1::2].count(0)
        if abs(even - odd) > max(1, threshold * len(sample)):
            return "utf-16-le" if odd > even else "utf-16-be"
    return ""


def stream_encoding(head: bytes) -> str:
    """The likeliest encoding of a file that starts with `head`. UTF-8 with a minority of invalid bytes is still UTF-8."""
    if declared := unicode_encoding(head):
        return declared
    text = head.decode("utf-8", "replace")
    invalid = text[:-1].count("\ufffd")  # the last character may be truncated
    if invalid * 2 <= sum(map(len, re.findall(r"[^\x00-\x7f]+", text))):
        return "utf-8"
    return "gb18030" if _looks_double_byte(head) else "cp1252"


def decode_text(content: bytes) -> str | None:
    """Decode Unicode strictly, or else a Windows code page with all ASCII bytes preserved. None for binary content."""
    declared = unicode_encoding(content)
    with suppress(UnicodeDecodeError):
        return content.decode(declared or "utf-8")
    if declared not in ("", "utf-8-sig") or _CONTROL.search(content):
        return None
    if _looks_double_byte(content[:_BYTES_SAMPLED]) and not _ODD_RUN.search(content):  # an unpaired byte would swallow the next one
        with suppress(UnicodeDecodeError):
            return content.decode("gb18030")
    return content.decode("cp1252", "replace")


def code_page(content: bytes) -> str:
    """The legacy encoding in which most non-ASCII words look like words; empty if there is none."""
    sample = b"\n".join(line for line in content.replace(b"\r", b"\n").split(b"\n", _LINES_SAMPLED) if not line.isascii())
    sample = sample[:_BYTES_SAMPLED]
    shares: dict[str, float] = {}
    for encoding in CODE_PAGES:
        with suppress(UnicodeDecodeError):
            content.decode(encoding)
            words = [word for word in _WORD.findall(sample.decode(encoding, "ignore")) if not word.isascii()][:_WORDS_SAMPLED]
            if encoding == "cp1252" and any(map(_is_utf8, words)):
                return ""  # UTF-8 and a code page in one file
            shares[encoding] = sum(_is_plausible(word, encoding) for word in words) / len(words) if words else 1
    best = max(shares, key=shares.__getitem__)
    return best if shares[best] > 0.7 else ""


def _looks_double_byte(sample: bytes) -> bool:
    """Whether most non-ASCII bytes come in runs of several pairs, as in GBK, rather than singly, as in Windows-1252."""
    runs = re.findall(rb"[\x80-\xff]+", sample)
    return sum(len(run) > 3 and len(run) % 2 == 0 for run in runs) * 2 > len(runs)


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
    accented = [index for index, letter in enumerate(letters) if not letter.isascii()]
    if len(letters) == len(accented) > 1 or not all(unicodedata.name(letters[index], "").startswith("LATIN") for index in accented):
        return False
    return letters.replace("ß", "").isupper() or not any(letters[index].isupper() for index in accented if index)


def _is_chinese(word: str) -> bool:
    """Latin text read as GBK gives rare characters in the middle of words; Chinese text has mostly those of GB 2312."""
    others = re.sub("[A-Za-z]", "", word)
    common = len(others.encode("gb2312", "ignore")) // 2
    if len(others) < len(word):
        return common == len(others) > 1
    return common * 2 >= len(others) or len(others) == 1
