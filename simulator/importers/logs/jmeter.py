"""Handles the peculiarities of JMeter's results: the CSV header is optional, and a sample may consist of sub-results."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import compress
from typing import NamedTuple

from simulator.importers.logs.formats import Rows

COLUMNS = ("timeStamp", "elapsed", "label", "responseCode", "responseMessage", "threadName")
"""The first columns that JMeter writes by default."""

TRANSACTION = "Number of samples in transaction"
"""The start of a transaction controller's response message."""

SUB_RESULTS = "subResults"
"""The column that is added to the attributes of an XML sample: the number of samples nested in it."""

_ROW = re.compile(r"(?:\d{13}|\d{4}/\d\d/\d\d [\d:.]+)([,;\t|])\d+\1.* \d+-\d+\"?\1(?:(?:text|bin|)\1)?(?:true|false)(?:\1|$)", re.I)
_MAX_THREADS = 100_000
_SAME_START_MS, _MIN_PARENT_MS = 1, 5


class Places(NamedTuple):
    """The indices of JMeter's columns in a chunk; None for those that the file lacks."""

    label: int
    thread: int | None
    start: int | None
    elapsed: int | None
    success: int | None
    message: int | None


_Sample = tuple[str, str, str, str, str, int]
"""The cells in the order of Places, with the line in place of the message."""


def headerless_delimiter(lines: list[str]) -> str | None:
    """The delimiter, if `lines` are JMeter results without a header."""
    found = [row[1] for row in map(_ROW.match, lines) if row]
    return max(found, key=found.count) if len(found) * 2 > len(lines) and re.match(r'"?\d', lines[0]) else None


class SubResults:
    """Leaves out each CSV sample that is followed by its sub-results, such as a redirect and its target. `parents` counts them.

    An assertion fails only the parent, so its failure passes to the first sub-result unless another one has failed.
    `repeated` counts the samples that equal the previous one of their thread.
    """

    def __init__(self, places: Places):
        self.parents = self.repeated = 0
        self._places = places
        self._last: dict[str, _Sample] = {}
        self._parent_lines: set[int] = set()
        self._heirs: dict[str, tuple[_Sample, int]] = {}
        self._failed_lines: set[int] = set()

    def requests(self, chunks: Iterable[Rows]) -> Iterator[Rows]:
        """The chunks without parents. Each is held back until the next one has been searched."""
        held: Rows | None = None
        for rows in chunks:
            self._search(rows)
            if held:
                yield self._without_parents(held)
            held = rows
        if held:
            yield self._without_parents(held)

    def _search(self, rows: Rows) -> None:
        last, heirs = self._last, self._heirs
        if len(last) > _MAX_THREADS:
            last.clear()
            heirs.clear()
        label, thread, start, elapsed, success, message = (
            [""] * len(rows.lines) if at is None else rows.columns[at] for at in self._places
        )
        samples: Iterable[_Sample] = zip(label, thread, start, elapsed, success, rows.lines, strict=True)
        if any(text.startswith(TRANSACTION) for text in set(message)):  # one with a single request would look like its sub-result
            samples = compress(samples, [not text.startswith(TRANSACTION) for text in message])
        for sample in samples:
            name = sample[1]
            before, last[name] = last.get(name), sample
            if before and name and sample[2] == before[2] and sample[:4] == before[:4] and sample[3] not in ("", "0"):
                self.repeated += 1
            if heirs and name in heirs:
                if not _is_within(sample, heirs[name][0]):
                    del heirs[name]
                elif _has_failed(sample):
                    self._failed_lines.discard(heirs.pop(name)[1])
            if before and (sample[0].endswith("-0") or before[5] + 1 == sample[5]) and _is_first_sub_result(sample, before):
                self._parent_lines.add(before[5])
                inherits = before[5] in self._failed_lines
                if (inherits or _has_failed(before)) and not _has_failed(sample) and _is_within(sample, before):
                    heirs[name] = heirs[name][0] if inherits and name in heirs else before, sample[5]
                    self._failed_lines.add(sample[5])

    def _without_parents(self, rows: Rows) -> Rows:
        if self._failed_lines and (at := self._places.success) is not None:
            rows.columns[at] = [
                "false" if line in self._failed_lines else text for line, text in zip(rows.lines, rows.columns[at], strict=True)
            ]
            self._failed_lines.difference_update(rows.lines)
        kept = rows.only([line not in self._parent_lines for line in rows.lines]) if self._parent_lines else rows
        self.parents += len(rows.lines) - len(kept.lines)
        self._parent_lines.difference_update(rows.lines)
        return kept


def _is_first_sub_result(sample: _Sample, before: _Sample) -> bool:
    """JMeter 5 appends -0 to the parent's label. Otherwise it starts with its parent, which two samples of one thread cannot do."""
    if sample[0].endswith("-0") and before[0] == sample[0][:-2]:
        return True
    (stem, dash, number), (other_stem, _dash, other_number) = sample[0].rpartition("-"), before[0].rpartition("-")
    if other_number.isdecimal() and (sample[0] == other_stem or (dash and stem == other_stem and number.isdecimal())):
        return False  # the page again, or another of its embedded resources, which are fetched in parallel
    if not sample[1] or sample[0] == before[0] or not (times := _numbers((*sample[2:4], *before[2:4]))):
        return False
    start, elapsed, parent_start, parent_elapsed = times
    return 0 <= start - parent_start <= _SAME_START_MS and parent_elapsed >= max(elapsed, _MIN_PARENT_MS)


def _is_within(sample: _Sample, parent: _Sample) -> bool:
    times = _numbers((sample[2], *parent[2:4]))
    return times[0] < times[1] + max(times[2], 1) if times else sample[0].startswith(f"{parent[0]}-")


def _has_failed(sample: _Sample) -> bool:
    return sample[4].lower() == "false"


def _numbers(texts: Sequence[str]) -> list[int]:
    return list(map(int, texts)) if all(text.isdecimal() and len(text) < 19 for text in texts) else []
