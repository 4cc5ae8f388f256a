"""Reads an upload that may be compressed with gzip, bzip2 or xz, and stops at a limit on its uncompressed size."""

import bz2
import gzip
import lzma
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from io import BufferedIOBase, BytesIO
from typing import BinaryIO, cast

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake

Stream = BinaryIO | BufferedIOBase

_OPENERS: dict[bytes, Callable[[BinaryIO], BufferedIOBase]] = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open, b"\xfd7zXZ\0": lzma.open}
_DAMAGE = (OSError, EOFError, RuntimeError, ValueError, zlib.error, lzma.LZMAError, tarfile.TarError, zipfile.BadZipFile)
"""The standard library's exceptions for corrupt or encrypted files."""


class Bounded(BufferedIOBase):
    """A stream that raises `too_large` after `most` bytes. `start` was read from `file` already, and comes first."""

    def __init__(self, file: Stream, most: int, too_large: Mistake, start: bytes = b"") -> None:
        self._start, self._file, self._most, self._too_large = BytesIO(start), file, most, too_large
        self.bytes_read = len(start)

    def read(self, size: int | None = -1) -> bytes:
        """Read at most `size` bytes, or all that are left."""
        size = self._most + 1 if size is None or size < 0 else size
        start = self._start.read(size)
        rest = self._file.read(size - len(start))
        self.bytes_read += len(rest)
        if self.bytes_read > self._most:
            raise self._too_large
        return start + rest


@contextmanager
def open_bounded(file: Stream, head: bytes, most: int, too_large: Mistake) -> Iterator[Bounded]:
    """The uncompressed content of a file that begins with `head`. Reading raises Mistake if the file is damaged."""
    opener = _opener(head)
    if opener is None:
        yield Bounded(file, most, too_large)
        return
    with refusing_damage(), opener(cast(BinaryIO, file)) as content:
        yield Bounded(content, most, too_large)


def decompress(content: bytes, most: int, too_large: Mistake) -> bytes:
    """The uncompressed content, which may have `most` bytes. Content that is not compressed is returned whatever its size."""
    if _opener(content) is None:
        return content
    with open_bounded(BytesIO(content), content, most, too_large) as stream:
        return stream.read()


def peek(file: BinaryIO, size: int) -> bytes:
    """The next `size` uncompressed bytes; fewer only if the file ends or is damaged before."""
    start = file.read(2 * size + (1 << 20))  # more than a block of bzip2, and a bound on padding
    opener = _opener(start)
    if opener is None:
        return start[:size]
    head = bytearray()
    with suppress(*_DAMAGE), opener(BytesIO(start)) as content:
        while len(head) < size and (more := content.read1(size - len(head))):
            head += more
    return bytes(head)


@contextmanager
def refusing_damage() -> Iterator[None]:
    """Turns the errors of decompressing and unpacking into a Mistake."""
    try:
        yield
    except Mistake:
        raise
    except _DAMAGE:
        raise Mistake("file", N_("This compressed file is truncated, corrupt or password-protected.")) from None


def _opener(head: bytes) -> Callable[[BinaryIO], BufferedIOBase] | None:
    return next((opener for magic, opener in _OPENERS.items() if head.startswith(magic)), None)
