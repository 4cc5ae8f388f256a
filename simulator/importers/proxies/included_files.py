"""Finds and reads the files that a configuration includes: only below a folder that the caller allows, and within limits."""

import glob
import io
import posixpath
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies.source import MAX_BYTES, text_of
from simulator.scenarios.mistake import Mistake, Phrase

MAX_FILES = 2000
MAX_EXPANDED = 2 * MAX_BYTES


class IncludedFiles:
    """Without `root`, nothing is read from the disk. A file is taken from `contents`, or else read and added to them."""

    def __init__(self, root: Path | None, contents: dict[str, bytes]) -> None:
        self.root = posixpath.abspath(root) if root else ""
        self._contents, self._size = contents, 0

    def locate(self, pattern: str, folder: str = "") -> str:
        """The absolute form of a pattern that is relative to `folder` or else to the root. Empty if it is not below the root."""
        whole = posixpath.normpath(posixpath.join(folder or self.root, pattern))
        return whole if self.root and Path(whole).is_relative_to(self.root) else ""

    def find(self, located: str) -> list[str]:
        """The files that match a result of `locate`, in order."""
        found = glob.iglob(posixpath.relpath(located, self.root), root_dir=self.root) if located else ()
        return [str(path) for path in sorted(Path(self.root, name) for name in islice(found, MAX_FILES + 1)) if path.is_file()]

    def read(self, path: str, label: str) -> str:
        """The text of a file. Raises Mistake."""
        try:
            if path not in self._contents:
                with open(path, "rb") as file:
                    self._contents[path] = file.read(MAX_BYTES + 1)
        except OSError:
            raise Mistake("file", Phrase(N_("The included file {file} cannot be read."), file=label)) from None
        return text_of(io.BytesIO(self._contents[path])) if self._contents[path] else ""

    def take(self, size: int) -> None:
        """Add to the expanded size, and check its limit."""
        self._size += size
        if self._size > MAX_EXPANDED:
            raise too_large()


def too_large() -> Mistake:
    """The error for includes beyond the limits."""
    sentence = N_("The configuration is too large with its includes: the limit is {files:,} files and {size} MB.")
    return Mistake("file", Phrase(sentence, files=MAX_FILES, size=MAX_EXPANDED >> 20), status=413)
