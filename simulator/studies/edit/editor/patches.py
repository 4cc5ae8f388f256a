"""The patch from the base to an edit. It goes to the user who owns the text, so unlike that of a search it has its full context."""

import posixpath
import re
from collections.abc import Mapping
from fnmatch import fnmatchcase

from simulator.engine.words import N_
from simulator.importers.proxies.included_files import list_included_patterns
from simulator.importers.proxies.joined_files import split_files
from simulator.importers.proxies.patching.hunks import write_file_diff
from simulator.importers.proxies.source import MAIN
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.editor.bodies import read_version
from simulator.studies.edit.editor.session import Body, Replies, Session

NAME = "distviz.patch"

_ROOT = re.compile(r"^\./|^/(?:[\w.-]+/)*?(?:nginx|caddy)/(?:conf/)?")
_PLAIN_FOLDER = re.compile(r"\w[\w.-]*(?:/\w[\w.-]*)*")


def make_patch(session: Session, body: Body) -> Replies:
    """body: {"files": {path: text}}, which need not be valid. Replies with {"patch"}, whose text is empty if nothing differs."""
    if session.baseline is None:
        raise Mistake("", N_("Open a configuration first."), status=409)
    paths, versions = _restore_folders(session.baseline), (session.baseline.version, read_version(body))
    base, edited = ({paths.get(path, path): text for path, text in version.texts.items()} for version in versions)
    yield {"patch": {"name": NAME, "text": write_patch(base, edited)}}


def write_patch(base: Mapping[str, str], edited: Mapping[str, str]) -> str:
    """For `git apply` and `patch -p1` in the folder that the paths start from. Line ends are part of the texts."""
    old, new = ({path: text.encode(errors="replace") for path, text in texts.items()} for texts in (base, edited))
    return b"".join(write_file_diff(path, old.get(path), new.get(path)) for path in old | new).decode(errors="replace")


def _restore_folders(baseline: Baseline) -> dict[str, str]:
    """Files that were chosen one by one come without their folders. The include that reads a file shows where it belongs."""
    texts = baseline.version.texts
    if any("/" in path for path in texts):
        return {}
    patterns = [_ROOT.sub("", pattern) for pattern in sorted(list_included_patterns(texts.values()))]
    main = split_files(baseline.setup.files[MAIN])
    paths = {}
    for name in texts.keys() - {posixpath.basename(path) for path in main} if len(texts) > 1 else ():
        named = [pattern for pattern in patterns if posixpath.basename(pattern) == name]
        matching = named or [pattern for pattern in patterns if fnmatchcase(name, posixpath.basename(pattern))]
        folders = {posixpath.dirname(pattern) for pattern in matching}
        if len(folders) == 1 and _PLAIN_FOLDER.fullmatch(folder := folders.pop()):
            paths[name] = f"{folder}/{name}"
    return paths
