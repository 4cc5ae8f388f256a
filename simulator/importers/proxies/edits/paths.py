"""The way back from the files as they were read, which may be joined, printed by `nginx -T` or redacted, to the paths of a version."""

import re
from collections.abc import Mapping
from contextlib import suppress
from functools import cached_property
from io import BytesIO

from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.folders import place_uploads, unpack_uploads
from simulator.importers.proxies.included_files import UPLOAD
from simulator.importers.proxies.joined_files import Part, list_parts, split_files
from simulator.importers.proxies.redaction import FileLabel, file_label
from simulator.importers.proxies.source import MAIN, text_of
from simulator.scenarios.mistake import Mistake

Position = tuple[str, int]
"""A path of the version, and a line in that file."""

_DUMP_HEADER = re.compile(r"^# configuration file (.+):[ \t]*\r?\n", re.M)


class Paths:
    """It also works for a version that cannot be read."""

    def __init__(self, version: Version) -> None:
        self._version = version
        self._contents = {path: text.encode(errors="replace") for path, text in version.texts.items()}
        if version.main:
            self._names = {MAIN: version.main} | {f"{UPLOAD}/{path}": path for path in version.texts}
        elif len(version.texts) == 1:
            self._names = {MAIN: next(iter(version.texts))}
        else:
            self._names = place_uploads(self._contents)

    def locate(self, file: str, line: int) -> Position | None:
        """file: the label in an error or a route, or the file of an Original. None if the version has no such file."""
        path = file.path if isinstance(file, FileLabel) else file
        if path in self._names:
            return self._names[path], line
        if path in self._printed:
            name, header = self._printed[path]
            return name, self._version.texts[name].count("\n", 0, header.end()) + line
        part = next((part for part in reversed(self._parts) if part.offset <= line), None) if path == MAIN else None
        return self.locate(part.path, max(1, line - part.offset)) if part else None

    def label(self, path: str) -> str | None:
        """How an error names a path of the version, so that `locate` finds it again. None for a file that was removed."""
        name = next((name for name, own in self._names.items() if own == path), None)
        return name and file_label(name, list(self._version.texts).index(path) + 1)

    def list_changed(self, before: Mapping[str, bytes], after: Mapping[str, bytes]) -> dict[str, str]:
        """The new text of each file of the version that a patcher has changed."""
        old, new = ({**files, **split_files(files.get(MAIN, b""))} for files in (before, after))
        changed = {path: content.decode(errors="replace") for path, content in new.items() if content != old[path]}
        texts = {self._names[path]: text for path, text in changed.items() if path in self._names}
        for path, (name, header) in reversed(self._printed.items()):
            if path in changed:
                text = texts.get(name, self._version.texts[name])
                texts[name] = text[: header.end()] + text[header.end() :].replace(old[path].decode(errors="replace"), changed[path], 1)
        return texts

    @cached_property
    def _printed(self) -> dict[str, tuple[str, re.Match[str]]]:
        """The files in the output of `nginx -T`, each with the path of that output and its header there."""
        return {header[1]: (name, header) for name, text in self._version.texts.items() for header in _DUMP_HEADER.finditer(text)}

    @cached_property
    def _parts(self) -> list[Part]:
        with suppress(Mistake):
            files, _root = unpack_uploads([(path, BytesIO(content)) for path, content in self._contents.items()])
            return list_parts(text_of(BytesIO(files[MAIN])))
        return []
