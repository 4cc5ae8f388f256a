"""Handles the peculiarities of JMeter's CSV: the header is optional, and sub-results follow their parent as rows of their own."""

import re
from collections.abc import Iterable, Iterator

from simulator.importers.logs.formats import Rows

COLUMNS = ("timeStamp", "elapsed", "label", "responseCode", "responseMessage", "threadName")
"""The first columns that JMeter writes by default."""

_ROW = re.compile(r"(?:\d{13}|\d{4}/\d\d/\d\d [\d:.]+)([,;\t|])\d+\1.* \d+-\d+\"?\1(?:(?:text|bin|)\1)?(?:true|false)(?:\1|$)")
_MAX_THREADS = 100_000


def headerless_delimiter(lines: list[str]) -> str | None:
    """The delimiter, if `lines` are JMeter results without a header."""
    found = [row[1] for row in map(_ROW.match, lines) if row]
    return found[0] if _ROW.match(lines[0]) and len(found) * 2 > len(lines) else None


def without_parents(chunks: Iterable[Rows], label: int, thread: int | None) -> Iterator[Rows]:
    """Leave out each sample that is followed in its thread by its first sub-result, whose label ends in -0.

    The sub-results, such as a redirect and its target, are the requests. A chunk is held back until the next one has been searched.
    """
    last: dict[str, tuple[str, int]] = {}
    parents: set[int] = set()
    held: Rows | None = None
    for rows in chunks:
        if len(last) > _MAX_THREADS:
            last.clear()
        threads = [""] * len(rows.lines) if thread is None else rows.columns[thread]
        for name, thread_name, line in zip(rows.columns[label], threads, rows.lines, strict=True):
            if name.endswith("-0") and (before := last.get(thread_name)) and before[0] == name[:-2]:
                parents.add(before[1])
            last[thread_name] = name, line
        if held:
            yield _without(held, parents)
        held = rows
    if held:
        yield _without(held, parents)


def _without(rows: Rows, parents: set[int]) -> Rows:
    kept = rows.only([line not in parents for line in rows.lines]) if parents else rows
    kept.skipped += len(rows.lines) - len(kept.lines)
    parents.difference_update(rows.lines)
    return kept
