"""The files of one version of a configuration. They are in memory, so that every interface reads them alike and lines can be reverted."""

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

from simulator.importers.proxies.folders import read_folder, unpack_uploads
from simulator.importers.proxies.included_files import FOLDER_MARK, UPLOAD, IncludedFiles, list_included_patterns
from simulator.importers.proxies.joined_files import split_files
from simulator.importers.proxies.setup import ProxySetup, read_files
from simulator.importers.proxies.source import MAIN, text_of

ANY_FOLDER = "/<folder>"
"""Stands for a folder whose path does not matter, so that the result does not depend on it."""


class Version(NamedTuple):
    """texts: by relative path. main: the path of the file that the proxy starts from; empty to find that as in a folder.

    home: the folder that the paths are relative to; empty for uploads, which have none.
    folders: those that it includes files from. They may be empty.
    """

    texts: Mapping[str, str]
    main: str = ""
    home: str = ""
    folders: tuple[str, ...] = ()

    @classmethod
    def from_setup(cls, setup: ProxySetup, name: str) -> "Version":
        """The files that `setup` was read from, and no others. name: that of the main file, unless it was read from a folder."""
        root, is_upload = posixpath.abspath(setup.include_root or Path("/")), setup.include_root == UPLOAD
        paths = _list_used(setup) if is_upload else [path for path in setup.files if path != MAIN]
        contents = {posixpath.relpath(path, root): setup.files[path] for path in paths}
        main = "" if split_files(setup.files[MAIN]) else name
        if main:
            contents = {main: setup.files[MAIN], **contents}
        texts = {path: text_of(BytesIO(content)) if content else "" for path, content in contents.items()}
        if is_upload and all(posixpath.dirname(path) == root for path in setup.files if path != MAIN):
            return cls(texts)
        is_named = setup.include_root is not None and any(f"{root}/" in text for text in texts.values())
        folders = _find_folders(IncludedFiles(setup.include_root, setup.files), texts.values()) if setup.include_root else ()
        return cls(texts, main, root if is_named else ANY_FOLDER, tuple(sorted(set(folders))))

    def read(self, upstream: str | None = None) -> ProxySetup:
        """Raises Mistake."""
        files, root = self.arrange_files()
        return read_files(files, upstream, root)

    def arrange_files(self) -> tuple[dict[str, bytes], Path | None]:
        """The files as the readers take them, and the root of their includes. Raises Mistake."""
        contents = {path: text.encode(errors="replace") for path, text in self.texts.items()}
        if not (self.main or self.home):
            return unpack_uploads([(path, BytesIO(content)) for path, content in contents.items()])
        root = Path(f"{UPLOAD}{self.home}")
        contents |= {f"{folder}/{FOLDER_MARK}": b"" for folder in self.folders}
        files = {f"{root}/{path}": content for path, content in contents.items() if path != self.main}
        return {MAIN: contents[self.main]} | files if self.main else read_folder(root, files), root

    def list_used(self) -> list[str]:
        """The paths of the files that the proxy reads, apart from `main`. Raises Mistake."""
        setup = self.read()
        return [posixpath.relpath(path, setup.include_root) for path in _list_used(setup)]


class _WatchedFiles(dict[str, bytes]):
    """Records which of them are read."""

    def __init__(self, files: Mapping[str, bytes]) -> None:
        super().__init__(files)
        self.used = dict.fromkeys(split_files(files[MAIN]))

    def __getitem__(self, path: str) -> bytes:
        self.used[path] = None
        return super().__getitem__(path)


def _list_used(setup: ProxySetup) -> list[str]:
    """A setup from memory has all files that it was given, such as an archive's certificates."""
    files = _WatchedFiles(setup.files)
    read_files(files, setup.wanted, setup.include_root)
    return [path for path in files.used if path != MAIN]


def _find_folders(files: IncludedFiles, texts: Iterable[str]) -> Iterator[str]:
    """An include may name a folder by a longer path, such as /etc/nginx/conf.d."""
    for pattern in list_included_patterns(texts):
        parts = pattern.split("/")
        for start in range(len(parts) - 1):
            if (located := files.locate("/".join(parts[start:]))) and files.has_folder(located):
                yield posixpath.relpath(posixpath.dirname(located), files.root)
