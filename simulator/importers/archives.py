"""Reads the files in a zip or tar archive, within limits. Nothing is written to disk."""

import tarfile
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import PurePosixPath
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.compression import open_bounded, peek, refusing_damage
from simulator.importers.encoding import storable
from simulator.scenarios.mistake import Mistake, Phrase

MAX_MEMBERS, MAX_UNPACKED_BYTES = 10_000, 64 << 20
_SUFFIXES = (".yaml", ".yml", ".json")
_TRACE_SUFFIXES = (".json", ".jsonl", ".ndjson", ".pb", ".binpb", ".proto", ".protobuf", ".otlp", ".bin", ".txt", ".log", ".out")
_SKIPPED_FOLDERS = ("__MACOSX", "node_modules")
_ZIP, _TAR_MARK = b"PK\x03\x04", slice(257, 262)


def is_archive(file: BinaryIO) -> bool:
    """Whether the file is a zip archive or a tar archive, compressed or not. Rewinds the file."""
    head = peek(file, _TAR_MARK.stop)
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
    unpacked = 0
    for count, (path, content) in enumerate(read_files(file, most, is_wanted, MAX_UNPACKED_BYTES, _too_large())):
        unpacked += len(content)
        if count == MAX_MEMBERS or unpacked > MAX_UNPACKED_BYTES:
            raise _too_large()
        if content:
            yield storable(path), content


def list_files(file: BinaryIO, max_tar_bytes: int, too_large: Mistake) -> list[str]:
    """The paths of an archive's files. Raises Mistake like `read_files`."""
    with _open(file, max_tar_bytes, too_large) as archive:
        if isinstance(archive, zipfile.ZipFile):
            return [path for path in archive.namelist() if not path.endswith("/")]
        return [member.name for member in archive if member.isfile()]


def read_files(
    file: BinaryIO, most: int, is_wanted: Callable[[str], bool], max_tar_bytes: int, too_large: Mistake
) -> Iterator[tuple[str, bytes]]:
    """The path and the first `most` bytes of each wanted file. Raises Mistake for a corrupt archive.

    A tar archive cannot skip a member without unpacking it. Those come with no content, and count towards `max_tar_bytes`.
    """
    with _open(file, max_tar_bytes, too_large) as archive:
        yield from _of_zip(archive, most, is_wanted) if isinstance(archive, zipfile.ZipFile) else _of_tar(archive, most, is_wanted)


@contextmanager
def _open(file: BinaryIO, max_tar_bytes: int, too_large: Mistake) -> Iterator[zipfile.ZipFile | tarfile.TarFile]:
    file.seek(0)
    head = file.read(_TAR_MARK.stop)
    file.seek(0)
    with refusing_damage():
        if head.startswith(_ZIP):
            with zipfile.ZipFile(file) as zipped:
                yield zipped
        else:
            with open_bounded(file, head, max_tar_bytes, too_large) as stream, tarfile.open(fileobj=stream, mode="r|") as tarred:
                yield tarred


def _of_zip(archive: zipfile.ZipFile, most: int, is_wanted: Callable[[str], bool]) -> Iterator[tuple[str, bytes]]:
    for member in archive.infolist():
        if is_wanted(member.filename):
            if member.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):  # the others are unpacked without a bound
                raise Mistake("file", N_("This zip archive uses an unsupported compression method. Use Deflate, or a tar.gz archive."))
            with archive.open(member) as inner:
                yield member.filename, inner.read(most)


def _of_tar(archive: tarfile.TarFile, most: int, is_wanted: Callable[[str], bool]) -> Iterator[tuple[str, bytes]]:
    for member in archive:
        inner = archive.extractfile(member) if member.isfile() and is_wanted(member.name) else None
        yield member.name, inner.read(most) if inner else b""


def _too_large() -> Mistake:
    sentence = N_("An archive or folder is limited to {files:,} files and {most:,} bytes. Include only the files to import.")
    return Mistake("file", Phrase(sentence, files=MAX_MEMBERS, most=MAX_UNPACKED_BYTES), status=413)
