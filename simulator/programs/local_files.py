"""Lists the files of the current directory of which each node gets a copy."""

import os
import re
import stat
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import NamedTuple

MAX_FILES = 2000
MAX_MB = 100
"""Of one node's copy. Folders count as files."""
KEPT = "node-files"
LOGS = "node-logs"
"""In the folder of a test's results."""
SCRATCH_PREFIX = "distviz-nodes-"
BYTECODE = "__pycache__"
_TIME = re.compile(r"\d{8}T\d{6}")


class LocalFiles(NamedTuple):
    """Entries of the current directory. A folder is copied whole or not at all, because part of one would pass for all of it."""

    copied: tuple[str, ...] = ()
    too_large: tuple[str, ...] = ()

    def includes(self, path: str) -> bool:
        """Whether a relative path leads into the copy."""
        first = os.path.normpath(path).partition(os.sep)[0]
        return bool(self.copied) if first == os.curdir else first in self.copied


class Version(NamedTuple):
    """What a file has in common with its copy. `link` is the target of a symbolic link."""

    mode: int
    size: int = 0
    modified_ns: int = 0
    link: str = ""


NO_FILES = LocalFiles()
FOLDER = Version(stat.S_IFDIR)


def choose_local_files() -> LocalFiles:
    """The smallest entries are copied, as far as the limits allow. No folder is read beyond the limit."""
    shares = {name: share for name in _list_folder(os.curdir) if (share := _measure(name))}
    copied: list[str] = []
    too_large: list[str] = []
    total = 0.0
    for name in sorted(shares, key=lambda name: (shares[name], name)):
        total += shares[name]
        (copied if total <= 1 else too_large).append(name)
    return LocalFiles(tuple(sorted(copied)), tuple(sorted(too_large)))


def read_originals(names: Iterable[str]) -> dict[str, Version]:
    """The entries and all that is in them, by relative path. A folder comes before its contents."""
    return {path: version for name in names for path, version in _walk(name)}


def version_of(path: str, status: os.stat_result) -> Version:
    """The version of the file at `path`, which has `status`."""
    if stat.S_ISLNK(status.st_mode):
        return Version(stat.S_IFLNK, link=os.readlink(path))
    return FOLDER if stat.S_ISDIR(status.st_mode) else Version(status.st_mode, status.st_size, status.st_mtime_ns)


def is_output_link(name: str) -> bool:
    """Whether `name` leads to what the nodes of an earlier test wrote; see output_files.py."""
    return os.path.islink(name) and Path(os.readlink(name)).parent.parent.name == KEPT


def _measure(name: str) -> float:
    """The share of the limits that an entry takes."""
    sizes = [version.size for _path, version in islice(_walk(name), MAX_FILES + 1)]
    return max(len(sizes) / MAX_FILES, sum(sizes) / (MAX_MB * 1_000_000))


def _walk(path: str) -> Iterator[tuple[str, Version]]:
    version = _read_version(path)
    if version is None:
        return
    yield path, version
    if version == FOLDER:
        for name in _list_folder(path):
            yield from _walk(os.path.join(path, name))


def _read_version(path: str) -> Version | None:
    """None for what is not copied, such as a socket, or a file that the user cannot read."""
    with suppress(OSError):
        status = os.stat(path)
        is_folder = stat.S_ISDIR(status.st_mode)
        is_content = not _holds_only_results(path) if is_folder else stat.S_ISREG(status.st_mode)
        if is_content and os.access(path, os.R_OK):
            return _follow_link(path, status) if os.path.islink(path) else version_of(path, status)
    return None


def _follow_link(path: str, status: os.stat_result) -> Version | None:
    """No link may lead out of the copy. One within the current directory stays a link, and any other becomes what it leads to."""
    target, current = Path(path).resolve(), Path.cwd()
    if is_output_link(path) or target in current.parents:
        return None
    if target.is_relative_to(current):
        return Version(stat.S_IFLNK, link=os.path.relpath(target, current / os.path.dirname(path)))
    return version_of(path, status)


def _list_folder(folder: str) -> list[str]:
    with suppress(OSError):
        return [name for name in os.listdir(folder) if name not in (".git", BYTECODE) and not name.startswith(SCRATCH_PREFIX)]
    return []


def _holds_only_results(folder: str, depth: int = 2) -> bool:
    """A test's results are in STORE/WORKLOAD/TIME. The name does not tell, because `store` may also be a package of the program."""
    if os.path.isdir(os.path.join(folder, LOGS)) and _TIME.match(Path(folder).resolve().name):
        return True
    names = _list_folder(folder) if depth else []
    return bool(names) and all(_holds_only_results(os.path.join(folder, name), depth - 1) for name in names)
