"""The files of one version of a configuration. They are in memory, so that every interface reads them alike and lines can be reverted."""

import posixpath
from collections.abc import Mapping
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

from simulator.importers.proxies.folders import unpack_uploads
from simulator.importers.proxies.included_files import UPLOAD
from simulator.importers.proxies.joined_files import split_files
from simulator.importers.proxies.setup import ProxySetup, read_files
from simulator.importers.proxies.source import MAIN, text_of


class Version(NamedTuple):
    """texts: by relative path. main: the path of the file that the proxy starts from; empty to find that as in a folder."""

    texts: Mapping[str, str]
    main: str = ""

    @classmethod
    def from_setup(cls, setup: ProxySetup, name: str) -> "Version":
        """The files that `setup` was read from. name: that of the main file, unless it was read from a folder."""
        root = posixpath.abspath(setup.include_root or Path("/"))
        contents = {posixpath.relpath(path, root): content for path, content in setup.files.items() if path != MAIN}
        main = "" if split_files(setup.files[MAIN]) else name
        if main:
            contents = {main: setup.files[MAIN], **contents}
        return cls({path: text_of(BytesIO(content)) if content else "" for path, content in contents.items()}, main)

    def read(self, upstream: str | None = None) -> ProxySetup:
        """Raises Mistake."""
        contents = {path: text.encode(errors="replace") for path, text in self.texts.items()}
        if self.main:
            main = contents.pop(self.main)
            files = {MAIN: main} | {f"{UPLOAD}/{path}": content for path, content in contents.items()}
            return read_files(files, upstream, UPLOAD if contents else None)
        files, root = unpack_uploads([(path, BytesIO(content)) for path, content in contents.items()])
        return read_files(files, upstream, root)
