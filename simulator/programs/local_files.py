"""Shows the files of the user's directory to a node as private copies, and finds out what it did with them.

The node's directory gets a link to each copy. Access times tell which links the node followed, and whether it listed the directory.
"""

import os
import shutil
import stat
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from typing import NamedTuple

MAX_ENTRIES = 2000
MAX_COPIED_PATHS = 200
MAX_COPIED_BYTES = 4_000_000
"""For each node. Most programs read no file, so copying must be cheap."""


class LocalFile(NamedTuple):
    """A file or folder of the user's directory. `paths` are copied. Without any, its link leads nowhere, or to the original."""

    name: str
    paths: tuple[str, ...] = ()
    is_original: bool = False


@dataclass
class FileUse:
    """What the nodes of a run did, by the names in their directories. `used` has the local files that they looked up or wrote."""

    used: set[str] = field(default_factory=set)
    written: set[str] = field(default_factory=set)
    listed: bool = False


def find_local_files() -> tuple[LocalFile, ...]:
    """The entries of the current directory. The smallest are to be copied, as far as the limits allow."""
    try:
        names = sorted(os.listdir())[:MAX_ENTRIES]
    except OSError:
        return ()
    sizes = {name: _sizes(name) for name in names}
    shares = {name: max(len(found) / MAX_COPIED_PATHS, sum(found.values()) / MAX_COPIED_BYTES) for name, found in sizes.items()}
    files, total = [], 0.0
    for name in sorted(names, key=shares.__getitem__):
        total += shares[name]
        files.append(LocalFile(name, tuple(sizes[name]) if total <= 1 else ()))
    return tuple(files)


class LocalCopies:
    """Links `files` into a node's directory, except for names that it already has. The copies are made in `folder`."""

    def __init__(self, files: Sequence[LocalFile], directory: Path, folder: Path) -> None:
        self._directory, self._folder = directory, folder
        self._named_by_command = os.listdir(directory)
        self._files = [file for file in files if file.name not in self._named_by_command]
        folder.mkdir(parents=True)
        for file in self._files:
            self._copy(file)
        self._versions = {file.name: _versions(folder / file.name) for file in self._files}
        for path in (directory, folder, *(path for file in self._files for path in self._watched(file))):
            _mark_unread(path)

    def withdraw(self, use: FileUse) -> None:
        """Add to `use` what the node did, and leave in its directory only what it wrote."""
        os.listdir(self._folder)
        is_unknown = not _was_read(self._folder)  # mounted with noatime
        use.listed |= is_unknown or _was_read(self._directory)
        for file in self._files:
            if (is_unknown and file.paths) or any(map(_was_read, self._watched(file))):
                use.used.add(file.name)
            self._unlink(file.name)
        for name in self._named_by_command:
            if (self._directory / name).is_symlink():
                (self._directory / name).unlink()
        use.written.update(os.listdir(self._directory))
        use.used.update(use.written.intersection(self._versions))

    def _copy(self, file: LocalFile) -> None:
        for path in file.paths:
            with suppress(OSError):  # the node could not have read it either
                if os.path.isdir(path):
                    (self._folder / path).mkdir()
                else:
                    shutil.copy2(path, self._folder / path)
        (self._directory / file.name).symlink_to((Path.cwd() if file.is_original else self._folder) / file.name)

    def _watched(self, file: LocalFile) -> list[Path]:
        """The copies too, because not every system records that a link was followed."""
        return [self._directory / file.name, *(self._folder / path for path in file.paths)]

    def _unlink(self, name: str) -> None:
        link, copy = self._directory / name, self._folder / name
        if not link.is_symlink():
            return
        link.unlink()
        if copy.exists() and _versions(copy) != self._versions[name]:
            copy.rename(link)


def _walk(path: Path) -> Iterator[tuple[Path, os.stat_result]]:
    with suppress(OSError):
        status = path.stat()
        yield path, status
        for child in path.iterdir() if stat.S_ISDIR(status.st_mode) else ():
            if child.name != "__pycache__":  # an import is not a write
                yield from _walk(child)


def _sizes(name: str) -> dict[str, int]:
    """By path, up to just over the limit. Empty for what is never copied: pipes, devices, and hidden folders such as .git."""
    if name.startswith(".") and os.path.isdir(name):
        return {}
    found = dict(islice(_walk(Path(name)), MAX_COPIED_PATHS + 1))
    if not all(stat.S_ISREG(status.st_mode) or stat.S_ISDIR(status.st_mode) for status in found.values()):
        return {}
    return {str(path): status.st_size for path, status in found.items()}


def _versions(top: Path) -> dict[Path, tuple[int, int] | None]:
    found = islice(_walk(top), MAX_COPIED_PATHS + 1)
    return {path: (status.st_mtime_ns, status.st_size) if stat.S_ISREG(status.st_mode) else None for path, status in found}


def _mark_unread(path: Path) -> None:
    with suppress(OSError):
        os.utime(path, ns=(0, path.lstat().st_mtime_ns), follow_symlinks=False)


def _was_read(path: Path) -> bool:
    return os.path.lexists(path) and path.lstat().st_atime_ns > 0
