"""Text out of a file from a stranger: plain or gzip, in whatever encoding, never more than the limits allow."""

import codecs
import io
import re
import zlib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import chain
from typing import Any, BinaryIO

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.importers.encoding import stream_encoding
from simulator.importers.logs.envelopes import opened
from simulator.importers.logs.gatling import as_text, is_binary

CHUNK = 1 << 20
_RATIO_FROM = 16 << 20
_OTHERS = {b"\xfd7zXZ\0": "xz", b"BZh": "bzip2", b"PK\3\4": "zip", b"(\xb5/\xfd": "zstd", b"PAR1": "Parquet",
           b"7z\xbc\xaf": "7z", b"%PDF": "PDF", b"SQLite format": "SQLite"}
_LOOKED_AT = 65536
_NO_LOG = N_("This is not a text file. Upload a CSV, JSON Lines or access log file, as plain text or .gz.")


@dataclass(frozen=True, slots=True)
class Limits:
    """How much of a file is read. Beyond any of them reading stops with a Mistake, status 413.

    max_bytes: of the file as it comes. max_text_bytes: after decompression. max_ratio: how many
    times larger than what was read so far the text may grow (after 16 MB). max_rows, max_line_bytes.
    """

    max_bytes: int = 4 << 30
    max_text_bytes: int = 8 << 30
    max_ratio: int = 200
    max_rows: int = 20_000_000
    max_line_bytes: int = 64 << 10


def texts(file: BinaryIO, limits: Limits) -> Iterator[str]:
    """The file in pieces of about a megabyte, each of whole lines that end in "\\n". `file` is read from where it stands."""
    rest = ""
    for written in opened(decoded(file, limits)):
        piece = written.replace("\0", "")  # fixed-width exports fill up with them
        whole, newline, after = piece.rpartition("\n")
        if not newline:
            rest += piece
            _check_line(len(rest), limits)
            continue
        text = _plain(rest + whole + newline)
        _check_lines(text, limits)
        yield text
        rest = after
    if rest := _plain(rest):
        _check_lines(rest, limits)
        yield rest + "\n"


def decoded(file: BinaryIO, limits: Limits, otherwise: str = _NO_LOG) -> Iterator[str]:
    """The text of the file in pieces, as it is written but with "\\n" for every kind of line end. A file that holds none is refused by `otherwise`."""
    return _pieces(_text_chunks(file, limits), otherwise)


def read_chunks(file: BinaryIO, limits: Limits) -> Iterator[bytes]:
    """The bytes of the file, decompressed if it is gzip."""
    return _text_chunks(file, limits)


def read_head(file: BinaryIO, limits: Limits) -> bytes:
    """The decompressed start of the file, as far as it can be read. It is shorter than CHUNK only if there is no more."""
    head = bytearray()
    with suppress(Mistake):
        chunks = _text_chunks(file, limits)
        while len(head) < CHUNK and (more := next(chunks, b"")):
            head += more
    return bytes(head)


def split_head(chunks: Iterator[bytes]) -> tuple[bytes, Iterator[bytes]]:
    """The start of the file, which is shorter than CHUNK only if it is all of it, and all chunks including that start."""
    start = bytearray()
    while len(start) < CHUNK and (more := next(chunks, b"")):
        start += more
    head = bytes(start)
    return head, chain([head], chunks)


def decode_chunks(chunks: Iterator[bytes], otherwise: str = _NO_LOG) -> Iterator[str]:
    """Like `decoded`, for the result of `read_chunks`."""
    return _pieces(chunks, otherwise)


def _plain(text: str) -> str:
    """Without the colours of a terminal."""
    return re.sub(r"\x1b\[[\d;]*[A-Za-z]", "", text) if "\x1b" in text else text


def _check_lines(text: str, limits: Limits) -> None:
    """Refuse a long line. Only where a stretch of half the length has no line end can there be one."""
    half = max(limits.max_line_bytes // 2, 1)
    if any(text.find("\n", start, start + half) < 0 for start in range(0, len(text) - half, half)):
        _check_line(max(map(len, text.split("\n"))), limits)


def _check_line(length: int, limits: Limits) -> None:
    if length > limits.max_line_bytes:
        sentence = N_("The file has a line longer than {most:,} bytes. Expected one request per line.")
        raise Mistake("file", Phrase(sentence, most=limits.max_line_bytes))


def _pieces(chunks: Iterator[bytes], otherwise: str) -> Iterator[str]:
    """Decoded, with "\\n" for every kind of line end."""
    start = bytearray(next(chunks))
    while len(start) < CHUNK // 4 and (more := next(chunks, b"")):  # a gzip member may hold only the header
        start += more
    first = bytes(start)
    if is_binary(first):
        yield from as_text(chain([first], chunks))
        return
    decoder = io.IncrementalNewlineDecoder(codecs.getincrementaldecoder(stream_encoding(first[:_LOOKED_AT]))("replace"), translate=True)
    text = decoder.decode(first)
    _check_text(text[:_LOOKED_AT], otherwise)
    yield text
    for chunk in chunks:
        yield decoder.decode(chunk)
    yield decoder.decode(b"", final=True)


def _check_text(head: str, otherwise: str) -> None:
    odd = len(re.findall(r"[\x00-\x08\x0b\x0e-\x1a\x1c-\x1f]", head))
    if odd > len(head) * 0.02 or head.count("\ufffd") > len(head) * 0.2:
        raise Mistake("file", otherwise)


def _text_chunks(file: BinaryIO, limits: Limits) -> Iterator[bytes]:
    first = file.read(CHUNK)
    if not first:
        raise Mistake("file", N_("The file is empty."))
    for magic, name in _OTHERS.items():
        if first.startswith(magic):
            if b"[Content_Types].xml" in first[:1000]:
                raise Mistake("file", N_("The file is a spreadsheet. Save it as CSV and upload that."))
            raise Mistake("file", Phrase(N_("The file is in {name} format. Upload plain text or .gz."), name=name))
    raw = _raw_chunks(first, file, limits)
    chunks = _inflated(raw, limits) if first.startswith(b"\x1f\x8b") else raw
    total = 0
    for chunk in chunks:
        total += len(chunk)
        if total > limits.max_text_bytes:
            raise _too_large(N_("The file's uncompressed text must not exceed {most:,} bytes."), limits.max_text_bytes)
        yield chunk
    if total == 0:
        raise Mistake("file", N_("The file is empty."))


def _raw_chunks(first: bytes, file: BinaryIO, limits: Limits) -> Iterator[bytes]:
    total, chunk = 0, first
    while chunk:
        total += len(chunk)
        if total > limits.max_bytes:
            raise _too_large(N_("The file must not exceed {most:,} bytes."), limits.max_bytes)
        yield chunk
        chunk = file.read(CHUNK)


def _inflated(raw: Iterator[bytes], limits: Limits) -> Iterator[bytes]:
    """What the gzip members in `raw` hold, one after another, never more than a chunk at once."""
    member, read, made = zlib.decompressobj(wbits=31), 0, 0
    for chunk in raw:
        read += len(chunk)
        text = b"-"
        while chunk or len(text) == CHUNK:
            if member.eof:
                if not chunk.startswith(b"\x1f\x8b"):
                    break  # nothing, or padding after the last member
                member = zlib.decompressobj(wbits=31)
            text = _inflate(member, chunk)
            chunk = member.unused_data if member.eof else member.unconsumed_tail
            made += len(text)
            if made > _RATIO_FROM and made > read * limits.max_ratio:
                raise _too_large(N_("The .gz file has a compression ratio above {most:,}:1, which is too high for a request log."), limits.max_ratio)
            if text:
                yield text
    if not member.eof:
        raise Mistake("file", N_("The .gz file is truncated."))


def _inflate(member: Any, chunk: bytes) -> bytes:
    try:
        return member.decompress(chunk, CHUNK)
    except zlib.error:
        raise Mistake("file", N_("The .gz file is corrupt and cannot be decompressed.")) from None


def _too_large(template: str, most: int) -> Mistake:
    return Mistake("file", Phrase(template, most=most), status=413)
