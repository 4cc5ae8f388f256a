"""Reads the YAML, JSON and trace files in a zip or tar archive, within limits. Nothing is written to disk."""

import gzip
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterator
from io import BufferedIOBase
from pathlib import PurePosixPath
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.diagram.common import storable
from simulator.scenarios.mistake import Mistake, Phrase

MAX_MEMBERS, MAX_UNPACKED_BYTES = 10_000, 64 << 20
_SUFFIXES = (".yaml", ".yml", ".json")
_TRACE_SUFFIXES = (".json", ".jsonl", ".ndjson", ".pb", ".binpb", ".proto", ".protobuf", ".otlp", ".bin", ".txt", ".log", ".out")
_SKIPPED_FOLDERS = ("__MACOSX", "node_modules")
_ZIP, _GZIP, _TAR_MARK = b"PK\x03\x04", b"\x1f\x8b", slice(257, 262)
_ERRORS = (OSError, EOFError, zlib.error, tarfile.TarError, zipfile.BadZipFile, NotImplementedError, RuntimeError, ValueError)
"""The standard library's exceptions for corrupt or encrypted archives."""


def is_archive(file: BinaryIO) -> bool:
    """Whether the file is a zip, tar or tar.gz archive. Rewinds the file."""
    try:
        head = file.read(4096)
        head = zlib.decompressobj(wbits=31).decompress(head, _TAR_MARK.stop) if head.startswith(_GZIP) else head
    except zlib.error:
        return False
    finally:
        file.seek(0)
    return head.startswith(_ZIP) or head[_TAR_MARK] == b"ustar"


def is_document(path: str) -> bool:
    """Whether a relative path is that of a YAML or JSON file outside of hidden and generated folders."""
    return path.lower().endswith(_SUFFIXES) and not _is_hidden(path)


def may_hold_traces(path: str) -> bool:
    """Like `is_document`, for the names that people give to trace exports and to an application's output, gzipped or not."""
    return path.lower().removesuffix(".gz").endswith(_TRACE_SUFFIXES) and not _is_hidden(path)


def _is_hidden(path: str) -> bool:
    return any(part.startswith(".") or part in _SKIPPED_FOLDERS for part in PurePosixPath(path).parts)


def members(file: BinaryIO, most: int, is_wanted: Callable[[str], bool] = is_document) -> Iterator[tuple[str, bytes]]:
    """The path and the first `most` bytes of each wanted file. Raises Mistake for a corrupt or oversized archive."""
    magic, unpacked = file.read(len(_ZIP)), 0
    file.seek(0)
    found = _of_zip(file, most, is_wanted) if magic == _ZIP else _of_tar(file, most, is_wanted, magic.startswith(_GZIP))
    try:
        for count, (path, content) in enumerate(found):
            unpacked += len(content)
            if count == MAX_MEMBERS or unpacked > MAX_UNPACKED_BYTES:
                raise _too_large()
            if content:
                yield storable(path), content
    except Mistake:
        raise
    except _ERRORS:
        raise Mistake("file", N_("This archive is corrupt or password-protected.")) from None


def _of_zip(file: BinaryIO, most: int, is_wanted: Callable[[str], bool]) -> Iterator[tuple[str, bytes]]:
    with zipfile.ZipFile(file) as archive:
        for member in archive.infolist():
            if is_wanted(member.filename):
                if member.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):  # the others are unpacked without a bound
                    raise Mistake("file", N_("This zip archive uses an unsupported compression method. Use Deflate, or a tar.gz archive."))
                with archive.open(member) as inner:
                    yield member.filename, inner.read(most)


def _of_tar(file: BinaryIO, most: int, is_wanted: Callable[[str], bool], compressed: bool) -> Iterator[tuple[str, bytes]]:
    with tarfile.open(fileobj=_Limited(gzip.GzipFile(fileobj=file) if compressed else file), mode="r|") as archive:
        for member in archive:
            inner = archive.extractfile(member) if member.isfile() and is_wanted(member.name) else None
            yield member.name, inner.read(most) if inner else b""


class _Limited(BufferedIOBase):
    """A stream of at most MAX_UNPACKED_BYTES. Skipped members and tar headers count too."""

    def __init__(self, file: BinaryIO | gzip.GzipFile):
        super().__init__()
        self._file, self._left = file, MAX_UNPACKED_BYTES

    def read(self, size: int | None = -1) -> bytes:
        """Read the next bytes."""
        content = self._file.read(self._left + 1 if size is None or size < 0 else size)
        self._left -= len(content)
        if self._left < 0:
            raise _too_large()
        return content


def _too_large() -> Mistake:
    sentence = N_("An archive or folder is limited to {files:,} files and {most:,} bytes. Include only the files to import.")
    return Mistake("file", Phrase(sentence, files=MAX_MEMBERS, most=MAX_UNPACKED_BYTES), status=413)
