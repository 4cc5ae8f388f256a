"""What the editor marks in the text: the line of an error, and the lines without effect on the simulation."""

from simulator.importers.proxies.edits.inert_lines import list_inert_lines
from simulator.importers.proxies.edits.paths import Paths, Position
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.source import MAIN
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.variants import Variant


def locate_error(error: Mistake, version: Version) -> Position | None:
    """The path and the line of an error from reading `version`. None if it is not at a line of the configuration."""
    place = _find_place(error.sentence, MAIN) if error.field == "file" else None
    position = Paths(version).locate(*place) if place else None
    if position is None:
        return None
    path, line = position
    return path, min(line, version.texts[path].count("\n") + 1)


def describe_marks(variant: Variant) -> dict[str, object]:
    """The reply {"marks": {"grey": {path: lines}}}."""
    return {"marks": {"grey": list_inert_lines(variant.version, variant.setup)}}


def _find_place(phrase: Phrase, file: str) -> tuple[str, int] | None:
    """file: the one that an enclosing sentence names."""
    file = phrase.values.get("file", file)
    if isinstance(line := phrase.values.get("line"), int):
        return file, line
    places = (_find_place(value, file) for value in phrase.values.values() if isinstance(value, Phrase))
    return next(filter(None, places), None)
