"""Decompresses and decodes a user's file within limits, for every importer."""

import codecs
import io
import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.compression import Bounded, open_bounded
from simulator.importers.encoding import detect_encoding
from simulator.importers.gatling import as_text, is_binary
from simulator.scenarios.mistake import Mistake, Phrase

CHUNK = 1 << 20
_RATIO_FROM = 16 << 20
_OTHERS = {
    b"\xfd7zXZ\0": "xz",
    b"BZh": "bzip2",
    b"PK\3\4": "zip",
    b"(\xb5/\xfd": "zstd",
    b"PAR1": "Parquet",
    b"7z\xbc\xaf": "7z",
    b"%PDF": "PDF",
    b"SQLite format": "SQLite",
}
_LOOKED_AT = 65536
_TOO_DENSE = N_("The .gz file has a compression ratio above {most:,}:1, which is too high for a request log.")
_NO_LOG = N_("This is not a text file. Upload a CSV, JSON Lines or access log file, as plain text or .gz.")


@dataclass(frozen=True, slots=True)
class Limits:
    """Reading stops with a Mistake (413) beyond any of these.

    max_bytes: of the file as it is. max_text_bytes: after decompression. max_ratio: of the two, checked from 16 MB of text on.
    """

    max_bytes: int = 4 << 30
    max_text_bytes: int = 8 << 30
    max_ratio: int = 200
    max_rows: int = 20_000_000
    max_line_bytes: int = 64 << 10


def decoded(file: BinaryIO, limits: Limits, otherwise: str = _NO_LOG) -> Iterator[str]:
    """The text of the file in pieces, with "\\n" for every kind of line end. otherwise: the error for a binary file."""
    return decode_chunks(read_chunks(file, limits), otherwise)


def decode_chunks(chunks: Iterator[bytes], otherwise: str = _NO_LOG) -> Iterator[str]:
    """Like `decoded`, for the result of `read_chunks`."""
    first = next(chunks)
    if is_binary(first):
        yield from as_text(chain([first], chunks))
        return
    decoder = io.IncrementalNewlineDecoder(codecs.getincrementaldecoder(detect_encoding(first, _LOOKED_AT))("replace"), translate=True)
    text = decoder.decode(first)
    _check_text(text[:_LOOKED_AT], otherwise)
    yield text
    for chunk in chunks:
        yield decoder.decode(chunk)
    yield decoder.decode(b"", final=True)


def decode_head(head: bytes) -> str:
    """The text at the start of a file, to recognise its kind by. Empty for a binary file, which its reader reports."""
    try:
        return next(decode_chunks(iter([head])), "")
    except Mistake:
        return ""


def read_chunks(file: BinaryIO, limits: Limits) -> Iterator[bytes]:
    """The bytes of the file, decompressed if it is gzip. Each chunk but the last has CHUNK bytes."""
    first = file.read(CHUNK)
    for magic, name in _OTHERS.items():
        if first.startswith(magic):
            if b"[Content_Types].xml" in first[:1000]:
                raise Mistake("file", N_("The file is a spreadsheet. Save it as CSV and upload that."))
            raise Mistake("file", Phrase(N_("The file is in {name} format. Upload plain text or .gz."), name=name))
    raw = resume(file, first, limits)
    too_much_text = _too_large(N_("The file's uncompressed text must not exceed {most:,} bytes."), limits.max_text_bytes)
    with open_bounded(raw, first, limits.max_text_bytes, too_much_text) as text:
        while chunk := text.read(CHUNK):
            if text.bytes_read > max(_RATIO_FROM, raw.bytes_read * limits.max_ratio):
                raise _too_large(_TOO_DENSE, limits.max_ratio)
            yield chunk
    if text.bytes_read == 0:
        raise Mistake("file", N_("The file is empty."))


def resume(file: BinaryIO, start: bytes, limits: Limits) -> Bounded:
    """The whole file, whose `start` has been read already. It may be a pipe."""
    return Bounded(file, limits.max_bytes, _too_large(N_("The file must not exceed {most:,} bytes."), limits.max_bytes), start)


def _check_text(head: str, otherwise: str) -> None:
    odd = len(re.findall(r"[\x00-\x08\x0b\x0e-\x1a\x1c-\x1f]", head))
    if odd > len(head) * 0.02 or head.count("\ufffd") > len(head) * 0.2:
        raise Mistake("file", otherwise)


def _too_large(template: str, most: int) -> Mistake:
    return Mistake("file", Phrase(template, most=most), status=413)
