"""What the editor marks in the text: the line of an error, the typos, and the lines without effect on the simulation."""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from io import BytesIO

from simulator.engine.words import N_
from simulator.importers.proxies.edits.inert_lines import list_inert_lines
from simulator.importers.proxies.edits.paths import Paths, Position
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.report import note_of
from simulator.importers.proxies.source import MAIN, find_place, syntax_error, text_of
from simulator.importers.proxies.typo_search import check_lines, list_wordings
from simulator.importers.proxies.typos import Typo, name_words
from simulator.importers.proxy_signs import product_in
from simulator.rendering.told import said
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.model import EditResult
from simulator.studies.edit.variants import Variant


def locate_error(error: Mistake, version: Version) -> Position | None:
    """The path and the line of an error from reading `version`. None if it is not at a line of the configuration."""
    place = find_place(error.sentence) if error.field == "file" else None
    position = Paths(version).locate(*place) if place else None
    if position is None:
        return None
    path, line = position
    return path, min(line, version.texts[path].count("\n") + 1)


def blame_typo(error: Mistake, version: Version) -> Mistake:
    """The typo in the line of an error, which is its likely cause; else the error. It names the word, so it is only for the owner.

    Raises Mistake if the files cannot be parsed.
    """
    place, position = find_place(error.sentence), locate_error(error, version)
    if place is None or position is None:
        return error
    files, root = version.arrange_files()
    typos = check_lines(product_in(text_of(BytesIO(files[MAIN]))), files, root)
    cause = _describe_typos(version, typos).get(position)
    return syntax_error(*place, cause) if cause else error


def describe_marks(variant: Variant) -> dict[str, object]:
    """The reply {"marks": {"grey": {path: lines}, "typos": {path: [{"line", "message"}]}}}. No line has both."""
    messages = _describe_typos(variant.version, variant.typos)
    inert = list_inert_lines(variant.version, variant.setup)
    grey = {path: [line for line in lines if (path, line) not in messages] for path, lines in inert.items()}
    typos: dict[str, list[dict[str, object]]] = {}
    for (path, line), message in messages.items():
        typos.setdefault(path, []).append({"line": line, "message": said(message)})
    return {"marks": {"grey": grey, "typos": typos}}


def name_wrong_words(result: EditResult, edited: Variant) -> EditResult:
    """The result for the owner of the text, with the words that its warnings otherwise hide."""
    if not result.headline:  # the first table does not wait for the search for typos
        return result
    name = partial(name_words, wordings=list_wordings(edited.setup, edited.typos))
    unsimulated = tuple(replace(part, text=name(part.text)) for part in result.unsimulated)
    return replace(result, detail=name(result.detail), unsimulated=unsimulated, warnings=tuple(map(name, result.warnings)))


def _describe_typos(version: Version, typos: Iterable[Typo]) -> dict[Position, Phrase]:
    """The first of each line."""
    paths = Paths(version)
    messages: dict[Position, Phrase] = {}
    for typo in typos:
        if position := paths.locate(typo.path, typo.finding.lines[0]):
            messages.setdefault(position, Phrase(N_("{title}: {text}"), title=typo.written, text=note_of(typo.finding)))
    return messages
