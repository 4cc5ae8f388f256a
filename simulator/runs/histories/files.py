"""What people bring as a history: a text in any usual encoding, compressed or not, or a whole folder of Jepsen's store, packed or not."""

import bz2
import gzip
import lzma
import os
import re
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterable
from io import BytesIO
from pathlib import Path, PurePosixPath
from typing import IO, Any, NamedTuple, cast

from simulator.engine.words import N_
from simulator.runs import Mistake

TEXT_BYTES = 32 * 1024 * 1024
"""Of all texts that are unpacked while somebody waits."""
THROUGH = 8
"""So many times as much may be unpacked and passed over: a store holds logs of its nodes."""

HISTORIES = ("history.edn", "history.json", "history.jsonl", "history.ndjson", "history.txt", "jepsen.log")
"""What a folder of the store calls them, best first; they all tell the same."""
NO_HISTORY = N_("No history found. A Jepsen store directory should contain history.edn, history.txt or jepsen.log.")
SUFFIXES = (".edn", ".json", ".jsonl", ".ndjson", ".txt", ".log")
COMPRESSIONS: tuple[tuple[bytes, Callable[[BytesIO], Any]], ...] = (
    (b"\x1f\x8b", lambda file: gzip.GzipFile(fileobj=file)), (b"BZh", bz2.BZ2File), (b"\xfd7zXZ\x00", lzma.LZMAFile))
BROKEN = (OSError, EOFError, zlib.error, lzma.LZMAError, tarfile.TarError, zipfile.BadZipFile, NotImplementedError,
          RuntimeError, ValueError)
"""What the standard library says of archives that are damaged, or locked."""
TAR_MARK = slice(257, 262)
CONTROL = re.compile(r"[\x00-\x08\x0e-\x1f]")
SAMPLE = 4096


class Text(NamedTuple):
    """name: the folder or file inside an archive, "" where there is only one."""

    name: str
    text: str


def texts(content: bytes, most: int = TEXT_BYTES) -> list[Text]:
    """The histories in a file, as texts; Mistake where it holds none, or more than `most` bytes of them."""
    try:
        found = _unpacked(content, most)
    except Mistake:
        raise
    except BROKEN:
        raise Mistake("file", N_("This archive is corrupt or password-protected.")) from None
    return [Text(name, decoded(inner)) for name, inner in found]


def of_folder(folder: Path) -> list[Text]:
    """The histories below a folder, such as one of Jepsen's store. Links are passed over, for `latest` leads to what is there already."""
    below = [Path(top, name) for top, _folders, names in os.walk(folder) for name in names]
    files = {file.relative_to(folder).as_posix(): file for file in below if not file.is_symlink()}
    chosen = _chosen(files)
    if not chosen:
        raise Mistake("file", NO_HISTORY)
    return [Text(name, decoded(files[path].read_bytes())) for name, path in chosen]


def decoded(content: bytes) -> str:
    """A text of UTF-8, UTF-16 or UTF-32, else of Windows; Mistake where it is none."""
    encoding = "utf-16" if content.startswith((b"\xff\xfe", b"\xfe\xff")) else _by_zeros(content[:SAMPLE]) or "utf-8-sig"
    if content.startswith((b"\xff\xfe\0\0", b"\0\0\xfe\xff")):
        encoding = "utf-32"
    try:
        text = content.decode(encoding)
    except UnicodeDecodeError:
        text = content.decode("cp1252", errors="replace")
        if encoding != "utf-8-sig" or CONTROL.search(text):
            raise Mistake("file",
                          N_("This is not a text file. Use a history file such as history.edn, history.txt or jepsen.log.")) from None
    return text


def _by_zeros(sample: bytes) -> str | None:
    """UTF-16 without its mark: every other byte of what is ASCII is zero."""
    half = len(sample) // 2
    if half > 1 and sample[1::2].count(0) > 0.9 * half and not sample[::2].count(0):
        return "utf-16-le"
    return "utf-16-be" if half > 1 and sample[::2].count(0) > 0.9 * half and not sample[1::2].count(0) else None


def _unpacked(content: bytes, most: int) -> list[tuple[str, bytes]]:
    """(name, bytes) of each history."""
    if content.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(BytesIO(content)) as archive:
            sizes = {one.filename: one for one in archive.infolist() if one.filename and not one.is_dir()}
            return _read(_needed(sizes), lambda path: archive.open(sizes[path]), most)
    opener = next((opener for magic, opener in COMPRESSIONS if content.startswith(magic)), None)

    def stream() -> _Counted:
        return _Counted(opener(BytesIO(content)) if opener else BytesIO(content), THROUGH * most)

    if stream().read(TAR_MARK.stop)[TAR_MARK] == b"ustar":
        return _of_tar(stream, most)
    return [("", _limited(stream(), most) if opener else content)]


def _of_tar(stream: Callable[[], "_Counted"], most: int) -> list[tuple[str, bytes]]:
    """Gone through twice, for a stream does not turn back: what is there, then what is wanted of it."""
    with tarfile.open(fileobj=cast(Any, stream()), mode="r|") as archive:
        wanted = {path: name for name, path in _needed(member.name for member in archive if member.isfile())}
    found: dict[str, bytes] = {}
    with tarfile.open(fileobj=cast(Any, stream()), mode="r|") as archive:
        for member in archive:
            inner = archive.extractfile(member) if member.isfile() and member.name in wanted else None
            if inner is not None:
                found[member.name] = _limited(inner, most - sum(len(one) for one in found.values()))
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
    """(name, path) of one file a test: of several that tell the same, the best. Below a test are parts of it, by key.

    Where nothing is called as in the store, all texts are histories.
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
    alone = [path for path in usable if path.lower().endswith(SUFFIXES)]
    return [("" if len(alone) == 1 else path, path) for path in alone]


def _limited(file: IO[bytes] | "_Counted", most: int) -> bytes:
    content = file.read(max(0, most) + 1)
    if len(content) > most:
        raise Mistake("file", N_("The contents of this archive are too large to be checked here."), status=413)
    return content


class _Counted:
    """A stream of which only so much may be read."""

    def __init__(self, file: IO[bytes], left: int):
        self.file, self.left = file, left

    def read(self, size: int = -1) -> bytes:
        """The next bytes; Mistake where they are too many."""
        content = self.file.read(size)
        self.left -= len(content)
        if self.left < 0:
            raise Mistake("file", N_("The contents of this archive are too large to be checked here."), status=413)
        return content
