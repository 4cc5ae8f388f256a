"""Finds the changed line that causes an error of a whole configuration, such as a route to a misspelt pool."""

from bisect import bisect_left
from collections.abc import Sequence

from simulator.importers.proxies.edits.differences import Hunk, list_hunks, revert, split_hunk
from simulator.importers.proxies.edits.paths import Paths, Position
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.source import find_place, syntax_error
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.variants import Variant


def read_edited(baseline: Baseline, version: Version) -> Variant:
    """Raises Mistake. One that names no line gets that of the change without which the files can be read, if there is one."""
    try:
        return Variant(baseline, version)
    except Mistake as error:
        is_of_content = error.field == "file" and error.status == 400
        position = _find_cause(baseline, version, error) if is_of_content and not find_place(error.sentence) else None
        file = Paths(version).label(position[0]) if position else None
        if position is None or file is None:
            raise
        raise syntax_error(file, position[1], error.sentence) from None


def _find_cause(baseline: Baseline, version: Version, error: Mistake) -> Position | None:
    """Reverting more and more of the changes ends the error at some point, which a bisection finds."""

    def read_error(hunks: Sequence[Hunk]) -> str:
        try:
            Variant(baseline, revert(version, hunks))
        except Mistake as other:
            return other.sentence
        return ""

    wholes = {part: hunk for hunk in list_hunks(baseline.version, version) for part in split_hunk(hunk)}
    parts = list(wholes)
    index = bisect_left(range(len(parts)), True, key=lambda last: read_error(parts[: last + 1]) != error.sentence)
    if index == len(parts) or read_error([parts[index]]):
        return None
    cause = parts[index]
    whole = wholes[cause]  # a misspelt keyword is one line removed and another added
    unchanged = {line.text for line in whole.old}  # a misspelt kind changes the meaning of its whole document
    lines = [line for line in cause.new or whole.new if line.text not in unchanged] or cause.new or whole.new
    return cause.path, lines[0].number if lines else max(1, cause.after)
