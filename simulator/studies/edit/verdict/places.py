"""Changed lines as a result shows them."""

from collections.abc import Iterable, Sequence

from simulator.engine.words import N_
from simulator.importers.proxies.edits.differences import Hunk, Line, drop_comment
from simulator.reports.sentences import shortlist
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.model import Place

MAX_TEXT = 200


def list_places(hunks: Iterable[Hunk]) -> tuple[Place, ...]:
    """The edited lines of each hunk, or else those that it removes."""
    places = []
    for hunk in hunks:
        added = [Place(hunk.path, line.number, _quote(line)) for line in hunk.new]
        places += added or [Place(hunk.path, max(1, hunk.after), _quote(line), is_removed=True) for line in hunk.old]
    return tuple(places)


def name_places(places: Sequence[Place], has_files: bool) -> str:
    """Such as "line 3 and line 16". has_files: the configuration has several."""
    return shortlist(list(dict.fromkeys(_name_place(place, has_files) for place in places)))


def _name_place(place: Place, has_files: bool) -> str:
    name = Phrase(N_("{file}, line {line}") if has_files else N_("line {line}"), file=place.file, line=place.line)
    return Phrase(N_("the removal after {place}"), place=name) if place.is_removed else name


def _quote(line: Line) -> str:
    return drop_comment(line.text).strip()[:MAX_TEXT]
