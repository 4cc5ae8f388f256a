"""The patch from the bytes that the user brought to the text on the screen.

It goes to the user who owns the text, so unlike that of a search it has its full context.
"""

import posixpath
import re
from base64 import b64encode
from collections.abc import Mapping
from fnmatch import fnmatchcase
from io import BytesIO

from pydantic import Field

from simulator.importers.proxies.folders import unpack_uploads
from simulator.importers.proxies.included_files import MAX_FILES, list_included_patterns
from simulator.importers.proxies.joined_files import split_files
from simulator.importers.proxies.patching.hunks import write_file_diff
from simulator.importers.proxies.source import MAIN
from simulator.scenarios.checked import checked
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.bodies import Path, read_version
from simulator.studies.edit.editor.brought_files import BroughtFile, rewrite_file
from simulator.studies.edit.editor.session import Body, Replies, Session

NAME = "distviz.patch"

_ROOT = re.compile(r"^\./|^/(?:[\w.-]+/)*?(?:nginx|caddy)/(?:conf/)?")
_PLAIN_FOLDER = re.compile(r"\w[\w.-]*(?:/\w[\w.-]*)*")


class Brought(Part):
    """What `patch` has besides its files."""

    brought: dict[Path, BroughtFile] = Field(max_length=MAX_FILES)


def make_patch(_session: Session, body: Body) -> Replies:
    """body: {"brought": {path: a BroughtFile}, "files": {path: text}}. It needs no open base, and the texts need not be valid.

    Replies with {"patch": {"name", "content": Base64}}. The content is empty if nothing differs.
    """
    brought = checked(Brought, {"brought": body.get("brought")}).brought
    read_version({"files": {path: file.text for path, file in brought.items()}})  # the same limits hold for both sides
    content = write_patch(brought, read_version(body).texts)
    yield {"patch": {"name": NAME, "content": b64encode(content).decode()}}


def write_patch(brought: Mapping[str, BroughtFile], texts: Mapping[str, str]) -> bytes:
    """For `git apply` and `patch -p1` in the folder that the paths start from. Raises Mistake."""
    paths = _restore_folders(texts)
    diffs = []
    for path, text in texts.items():
        before, after = rewrite_file(path, brought[path], text) if path in brought else (None, text.encode())
        diffs.append(write_file_diff(paths.get(path, path), before, after))
    return b"".join(diffs)


def _restore_folders(texts: Mapping[str, str]) -> dict[str, str]:
    """Files that were chosen one by one come without their folders. The include that reads a file shows where it belongs."""
    if len(texts) == 1 or any("/" in path for path in texts):
        return {}
    try:
        files, _root = unpack_uploads([(path, BytesIO(text.encode())) for path, text in texts.items()])
    except Mistake:  # none of them is the main file, from which the folders would start
        return {}
    patterns = [_ROOT.sub("", pattern) for pattern in sorted(list_included_patterns(texts.values()))]
    main = split_files(files[MAIN])
    paths = {}
    for name in texts.keys() - {posixpath.basename(path) for path in main}:
        named = [pattern for pattern in patterns if posixpath.basename(pattern) == name]
        matching = named or [pattern for pattern in patterns if fnmatchcase(name, posixpath.basename(pattern))]
        folders = {posixpath.dirname(pattern) for pattern in matching}
        if len(folders) == 1 and _PLAIN_FOLDER.fullmatch(folder := folders.pop()):
            paths[name] = f"{folder}/{name}"
    return paths
