"""Reads uploaded histories: text in any common encoding, optionally compressed, or a Jepsen store directory or archive."""

import bz2
import gzip
import lzma
import os
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterable
from io import BufferedIOBase, BytesIO
from pathlib import Path, PurePosixPath
from typing import IO, NamedTuple

from simulator.engine.words import N_
from simulator.importers.encoding import decode_text
from simulator.scenarios.mistake import Mistake

TEXT_BYTES = 32 * 1024 * 1024
"""The limit on the total text that is unpacked during a request."""
SKIP_FACTOR = 8
"""Up to this multiple of the limit may be unpacked and skipped, because a store also contains node logs."""

HISTORIES = ("history.edn", "history.json", "history.jsonl", "history.ndjson", "history.txt", "jepsen.log")
"""The equivalent history files of a store directory, in order of preference."""
NO_HISTORY = N_("No history found. A Jepsen store directory should contain history.edn, history.txt or jepsen.log.")
SUFFIXES = (".edn", ".json", ".jsonl", ".ndjson", ".txt", ".log")
COMPRESSIONS: tuple[tuple[bytes, Callable[[BytesIO], BufferedIOBase]], ...] = (
    (b"\x1f\x8b", lambda file: gzip.GzipFile(fileobj=file)),
    (b"BZh", bz2.BZ2File),
    (b"\xfd7zXZ\x00", lzma.LZMAFile),
)
ARCHIVE_ERRORS = (
    OSError,
    EOFError,
    zlib.error,
    lzma.LZMAError,
    tarfile.TarError,
    zipfile.BadZipFile,
    NotImplementedError,
    RuntimeError,
    ValueError,
)
"""The standard library's exceptions for corrupt or encrypted archives."""
TAR_MARK = slice(257, 262)


class Text(NamedTuple):
    """A history text. `name` is its directory or file within an archive, or "" if it is the only one."""

    name: str
    text: str


def texts(content: bytes, most: int = TEXT_BYTES) -> list[Text]:
    """The history texts in a file. Raises Mistake if there are none or they exceed `most` bytes."""
    try:
        found = _unpacked(content, most)
    except Mistake:
        raise
    except ARCHIVE_ERRORS:
        raise Mistake("file", N_("This archive is corrupt or password-protected.")) from None
    return [Text(name, decoded(inner)) for name, inner in found]


def of_folder(folder: Path) -> list[Text]:
    """The histories under a directory such as a Jepsen store. Symbolic links are skipped, because `latest` duplicates another test."""
    below = [Path(top, name) for top, _folders, names in os.walk(folder) for name in names]
    files = {file.relative_to(folder).as_posix(): file for file in below if not file.is_symlink()}
    chosen = _chosen(files)
    if not chosen:
        raise Mistake("file", NO_HISTORY)
    return [Text(name, decoded(files[path].read_bytes())) for name, path in chosen]


def decoded(content: bytes) -> str:
    """Decode UTF-8, UTF-16, UTF-32 or a Windows code page. Raises Mistake for binary content."""
    text = decode_text(content)
    if text is None:
        raise Mistake("file", N_("This is not a text file. Use a history file such as history.edn, history.txt or jepsen.log."))
    return text


def _unpacked(content: bytes, most: int) -> list[tuple[str, bytes]]:
    """(name, bytes) of each history."""
    if content.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(BytesIO(content)) as archive:
            sizes = {member.filename: member for member in archive.infolist() if member.filename and not member.is_dir()}
            return _read(_needed(sizes), lambda path: archive.open(sizes[path]), most)
    opener = next((opener for magic, opener in COMPRESSIONS if content.startswith(magic)), None)

    def stream() -> _LimitedStream:
        return _LimitedStream(opener(BytesIO(content)) if opener else BytesIO(content), SKIP_FACTOR * most)

    if stream().read(TAR_MARK.stop)[TAR_MARK] == b"ustar":
        return _of_tar(stream, most)
    return [("", _limited(stream(), most) if opener else content)]


def _of_tar(stream: Callable[[], "_LimitedStream"], most: int) -> list[tuple[str, bytes]]:
    """Read a tar stream in two passes, because it cannot seek: first the names, then the selected members."""
    with tarfile.open(fileobj=stream(), mode="r|") as archive:
        wanted = {path: name for name, path in _needed(member.name for member in archive if member.isfile())}
    found: dict[str, bytes] = {}
    with tarfile.open(fileobj=stream(), mode="r|") as archive:
        for member in archive:
            inner = archive.extractfile(member) if member.isfile() and member.name in wanted else None
            if inner is not None:
                found[member.name] = _limited(inner, most - sum(len(content) for content in found.values()))
    return [(name, found[path]) for path, name in wanted.items()]


def _read(chosen: Iterable[tuple[str, str]], opened: Callable[[str], IO[bytes]], most: int) -> list[tuple[str, bytes]]:
    found = []
    for name, path in chosen:
        with opened(path) as inner:
            found.append((name, _limited(inner, most)))
        most -= len(found[-1][1])
    return found


def _needed(paths: Iterable[str]) -> list[tuple[str, str]]:
    chosen = _chosen(paths)
    if not chosen:
        raise Mistake("file", NO_HISTORY)
    return chosen


def _chosen(paths: Iterable[str]) -> list[tuple[str, str]]:
    """(name, path) of the best history file of each test. Subdirectories of a test hold per-key fragments and are skipped.

    If no file has a standard store name, every text file is a history.
    """
    usable = sorted(path for path in paths if not any(part.startswith((".", "__MACOSX")) for part in PurePosixPath(path).parts))
    folders: dict[PurePosixPath, str] = {}
    for wanted in HISTORIES:
        for path in usable:
            if PurePosixPath(path).name == wanted:
                folders.setdefault(PurePosixPath(path).parent, path)
    tops = [folder for folder in sorted(folders) if not any(above in folders for above in folder.parents)]
    if tops:
        return [("" if len(tops) == 1 else folder.as_posix(), folders[folder]) for folder in tops]
    text_files = [path for path in usable if path.lower().endswith(SUFFIXES)]
    return [("" if len(text_files) == 1 else path, path) for path in text_files]


def _limited(file: IO[bytes] | BufferedIOBase, most: int) -> bytes:
    content = file.read(max(0, most) + 1)
    if len(content) > most:
        raise Mistake("file", N_("The contents of this archive are too large to be checked here."), status=413)
    return content


class _LimitedStream(BufferedIOBase):
    """A stream with a limit on the number of bytes read."""

    def __init__(self, file: BufferedIOBase, left: int):
        super().__init__()
        self.file, self.left = file, left

    def read(self, size: int | None = -1) -> bytes:
        """Read the next bytes. Raises Mistake if the limit is exceeded."""
        content = self.file.read(size)
        self.left -= len(content)
        if self.left < 0:
            raise Mistake("file", N_("The contents of this archive are too large to be checked here."), status=413)
        return content
