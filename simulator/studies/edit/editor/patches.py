"""The patch from the base to an edit. It goes to the user who owns the text, so unlike that of a search it has its full context."""

from collections.abc import Mapping

from simulator.engine.words import N_
from simulator.importers.proxies.patching.hunks import write_file_diff
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.bodies import read_version
from simulator.studies.edit.editor.session import Body, Replies, Session

NAME = "distviz.patch"


def make_patch(session: Session, body: Body) -> Replies:
    """body: {"files": {path: text}}, which need not be valid. Replies with {"patch"}, whose text is empty if nothing differs."""
    if session.baseline is None:
        raise Mistake("", N_("Open a configuration first."), status=409)
    yield {"patch": {"name": NAME, "text": write_patch(session.baseline.version.texts, read_version(body).texts)}}


def write_patch(base: Mapping[str, str], edited: Mapping[str, str]) -> str:
    """For `git apply` and `patch -p1` in the folder that the paths start from. Line ends are part of the texts."""
    old, new = ({path: text.encode(errors="replace") for path, text in texts.items()} for texts in (base, edited))
    return b"".join(write_file_diff(path, old.get(path), new.get(path)) for path in old | new).decode(errors="replace")
