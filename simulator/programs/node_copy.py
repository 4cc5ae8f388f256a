"""One node's copy of the user's files. It has no link to an original, so no write in it can reach one."""

import os
import shutil
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from simulator.programs.local_files import BYTECODE, FOLDER, Version, version_of

FOLDER_MODE = 0o700
Listing = dict[str, tuple[Version, int]]
"""By relative path, the version and the inode. The inode shows a file that was replaced by a similar one."""


class NodeCopy:
    """Makes `directory` equal to `originals`. What it already has of them is not copied again. Raises OSError."""

    def __init__(self, directory: Path, originals: Mapping[str, Version]) -> None:
        self.directory = directory
        found = dict(_scan(directory))
        self._given: Listing = {path: entry for path, entry in found.items() if entry[0] == originals.get(path)}
        for path in reversed(found):
            if path not in self._given:
                _delete(directory / path)
        for path, version in originals.items():
            if path not in self._given:
                self._add(path, version)

    def withdraw(self, kept: Path | None) -> set[str]:
        """Move what the node wrote into `kept`, or delete it. Raises OSError.

        Returns the given files that the node changed or removed, and the given folders, unless they were empty, to which it added.
        """
        found = dict(_scan(self.directory))
        written = [path for path, entry in found.items() if entry != self._given.get(path)]
        changed = {path for path, entry in self._given.items() if entry != found.get(path)}
        if written:
            filled = {os.path.dirname(path) for path in self._given} - {""}
            changed |= filled & {os.path.dirname(path) for path in written if path not in self._given}
        if kept:
            for path in written:
                _save(self.directory / path, kept / path)
        for path in reversed(written):
            _delete(self.directory / path)
        return changed

    def _add(self, path: str, version: Version) -> None:
        target = self.directory / path
        with suppress(FileNotFoundError):  # the original has just been deleted
            if version == FOLDER:
                target.mkdir(FOLDER_MODE)
            elif version.link:
                target.symlink_to(version.link)
            else:
                shutil.copy(path, target)
                os.utime(target, ns=(version.modified_ns, version.modified_ns))
            self._given[path] = _read_entry(str(target))


def _scan(directory: Path, prefix: str = "") -> Iterator[tuple[str, tuple[Version, int]]]:
    """A folder comes before its contents. Links are not followed, and Python's bytecode does not count as written."""
    folder = os.path.join(directory, prefix)
    os.chmod(folder, FOLDER_MODE)  # the node may have locked it
    for name in os.listdir(folder):
        if name != BYTECODE:
            entry = _read_entry(folder + name)
            yield prefix + name, entry
            if entry[0] == FOLDER:
                yield from _scan(directory, prefix + name + os.sep)


def _read_entry(path: str) -> tuple[Version, int]:
    status = os.lstat(path)
    return version_of(path, status), status.st_ino


def _save(source: Path, target: Path) -> None:
    """Only regular files have content to keep."""
    if source.is_file() and not source.is_symlink():
        target.parent.mkdir(parents=True, exist_ok=True)
        with suppress(PermissionError):  # an unreadable file cannot move to another file system
            shutil.move(source, target)


def _delete(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)
