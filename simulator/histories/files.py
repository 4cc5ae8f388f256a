"""Reads uploaded histories: text in any common encoding, optionally compressed, or a Jepsen store directory or archive."""

import os
from collections.abc import Iterable
from io import BytesIO
from pathlib import Path, PurePosixPath

from simulator.engine.words import N_
from simulator.histories.uploads import Text
from simulator.importers import archives
from simulator.importers.compression import decompress
from simulator.importers.encoding import detect_encoding
from simulator.scenarios.mistake import Mistake

TEXT_BYTES = 32 * 1024 * 1024
"""The limit on the total text that is unpacked during a request."""
LOCAL_TEXT_BYTES = 1024**3
"""The same for commands and the Python API."""
SKIP_FACTOR = 8
"""Up to this multiple of the limit may be unpacked and skipped, because a store also contains node logs."""

HISTORIES = ("history.edn", "history.json", "history.jsonl", "history.ndjson", "history.txt", "jepsen.log")
"""The equivalent history files of a store directory, in order of preference."""
NO_HISTORY = N_("No history found. A Jepsen store directory should contain history.edn, history.txt or jepsen.log.")
SUFFIXES = (".edn", ".json", ".jsonl", ".ndjson", ".txt", ".log")


def texts(content: bytes, most: int = TEXT_BYTES) -> list[Text]:
    """The history texts in a file. Raises Mistake if there are none or they exceed `most` bytes."""
    too_large = Mistake("file", N_("The contents of this archive are too large to be checked here."), status=413)
    file = BytesIO(content)
    if not archives.is_archive(file):
        return [Text("", _decoded(decompress(content, most, too_large)))]
    names = _chosen(archives.list_files(file, SKIP_FACTOR * most, too_large))
    found: dict[str, bytes] = {}
    left = most
    for path, inner in archives.read_files(file, most + 1, names.__contains__, SKIP_FACTOR * most, too_large):
        found[path] = inner
        left -= len(inner)
        if left < 0:
            raise too_large
    return [Text(name, _decoded(found[path])) for path, name in names.items()]


def of_path(path: Path) -> list[Text]:
    """The histories in a local file or folder."""
    return of_folder(path) if path.is_dir() else texts(path.read_bytes(), LOCAL_TEXT_BYTES)


def of_folder(folder: Path) -> list[Text]:
    """The histories under a directory such as a Jepsen store. Symbolic links are skipped, because `latest` duplicates another test."""
    below = [Path(top, name) for top, _folders, names in os.walk(folder) for name in names]
    files = {file.relative_to(folder).as_posix(): file for file in below if not file.is_symlink()}
    return [Text(name, _decoded(files[path].read_bytes())) for path, name in _chosen(files).items()]


def _decoded(content: bytes) -> str:
    """Decoding is strict: replaced characters would make distinct values equal."""
    try:
        return content.decode(detect_encoding(content))
    except UnicodeDecodeError:
        raise Mistake("file", N_("This is not a text file. Use a history file such as history.edn, history.txt or jepsen.log.")) from None


def _chosen(paths: Iterable[str]) -> dict[str, str]:
    """The best history file of each test: its name by its path. Subdirectories of a test hold per-key fragments and are skipped.

    If no file has a standard store name, every text file is a history. Raises Mistake if there is none.
    """
    usable = sorted(path for path in paths if not any(part.startswith((".", "__MACOSX")) for part in PurePosixPath(path).parts))
    folders: dict[PurePosixPath, str] = {}
    for wanted in HISTORIES:
        for path in usable:
            if PurePosixPath(path).name == wanted:
                folders.setdefault(PurePosixPath(path).parent, path)
    tops = [folder for folder in sorted(folders) if not any(above in folders for above in folder.parents)]
    if tops:
        return {folders[folder]: "" if len(tops) == 1 else folder.as_posix() for folder in tops}
    text_files = [path for path in usable if path.lower().endswith(SUFFIXES)]
    if not text_files:
        raise Mistake("file", NO_HISTORY)
    return {path: "" if len(text_files) == 1 else path for path in text_files}
