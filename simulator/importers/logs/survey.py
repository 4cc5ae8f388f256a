"""Follows the columns that have no role through the whole log: failure flags, keys that appear late, and columns that could matter."""

from collections.abc import Callable, Sequence
from itertools import islice
from typing import cast

import numpy as np
from numpy.typing import NDArray

from simulator.engine.words import N_
from simulator.importers.logs.cache_hits import CacheHits
from simulator.importers.logs.failures import Flag, flag_of
from simulator.importers.logs.formats import MAX_COLUMNS, RECORD, Cutter, field_names
from simulator.importers.logs.hosts import count_sites, list_host_columns
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.messages import Record
from simulator.importers.logs.open_streams import OpenStreams
from simulator.importers.logs.records import field_cells
from simulator.importers.logs.selection import Cells
from simulator.importers.logs.unused import Concern, concern_of
from simulator.scenarios.mistake import Mistake, Phrase

NESTED_ROWS, NESTED_STEP = 1000, 500
"""Nested keys are collected from the first requests, and then from one in so many. Top-level keys are collected from all."""

MAX_KEYS = 2 * MAX_COLUMNS
_MAX_FOLLOWED = 12
_ROLES = ("time", "duration", "upstream", "demand", "method", "path", "query", "key", "server", "queued", "backend")


class Survey:
    """`first` has the cells of every column for the first requests. `extract` turns a column's index into its index in the chunks.

    values: the first cells of each column, including those that appeared later.
    flags: the failure flags by column.
    concerns: the reason why a column could change the result, for those in which such a value was seen.
    streams: finds the WebSockets and event streams. cache: finds the cache hits. host: the column with the requested host, if any.
    has_records: lines name their own fields. is_full: further keys were not collected.
    """

    def __init__(self, mapping: Mapping, parser: Cutter, first: Cells, extract: Callable[[int], int]):
        self.values: dict[str, Sequence[str]] = {}
        self.flags: dict[str, Flag] = {}
        self.concerns: dict[str, str] = {}
        self.has_records, self.is_full = getattr(parser, "has_records", False), False
        self._mapping, self._rows = mapping, 0
        self._followed: dict[str, Concern] = {}
        self._top_level: set[str] = set()
        self.cache = CacheHits(parser.columns)
        for at, name in enumerate(parser.columns):
            self._add(name, first[at] if first else (), is_complete=True)
        self.streams = OpenStreams(mapping, parser.columns)
        candidates = list_host_columns(mapping, parser.columns)
        self.host = max(candidates, key=lambda name: count_sites(name, self.values.get(name, ())), default=None)
        wanted = {*self.flags, *self._followed, *self.streams.content_types, *self.cache.columns, self.host}
        self._at = {name: extract(at) for at, name in enumerate(parser.columns) if name in wanted}
        self._records = extract(RECORD) if self.has_records else None
        if not self.has_records and not set(mapping.failed or ()) <= set(parser.columns):
            self._reject()

    def read(self, cells: Cells, count: int) -> NDArray[np.bool_]:
        """Which of the `count` requests of a chunk are flagged as failed."""
        if records := self._get_records(cells):
            self._collect_keys(records)
        self._rows += count
        for name, (reason, test) in list(self._followed.items()):
            if any(test(text[:200]) for text in set(self.read_column(cells, name))):
                self.concerns[name] = reason
                del self._followed[name]
        failed = np.zeros(count, np.bool_)
        for name, flag in self.flags.items():
            if (marked := flag.read(self.read_column(cells, name))) is not None:
                failed |= marked
        return failed

    def read_column(self, cells: Cells, name: str) -> Sequence[str]:
        """The cells of a chunk in a column that is followed, or under any key of its records."""
        return cells[self._at[name]] if name in self._at else field_cells(self._get_records(cells), name)

    def check(self) -> None:
        """Raise Mistake if no line had a column that `mapping.failed` names."""
        if not set(self._mapping.failed or ()) <= self.values.keys():
            self._reject()

    def _get_records(self, cells: Cells) -> Sequence[Record]:
        return [] if self._records is None else cast(Sequence[Record], cells[self._records])

    def _reject(self) -> None:
        sentence = N_("{field} must be one of the file's columns: {known}.")
        raise Mistake("mapping.failed", Phrase(sentence, field="mapping.failed", known=", ".join(self.values)[:1000]))

    def _collect_keys(self, records: Sequence[Record]) -> None:
        whole = max(0, NESTED_ROWS - self._rows)
        for record in records[:whole]:
            self._add_keys(record, is_complete=True)
        if not self.is_full and (new := set().union(*records) - self._top_level):
            for key in islice(sorted(new), MAX_KEYS):
                self._add_keys(next({key: record[key]} for record in records if key in record), is_complete=True)
            self._top_level |= new
            self.is_full = self.is_full or len(self._top_level) > MAX_KEYS
        for record in records[whole + -(self._rows + whole) % NESTED_STEP :: NESTED_STEP]:
            self._add_keys(record, is_complete=False)

    def _add_keys(self, record: Record, is_complete: bool) -> None:
        for name in () if self.is_full else field_names(record):
            if name not in self.values:
                self.is_full = len(self.values) >= MAX_KEYS
                if self.is_full:
                    return
                self._add(name, field_cells([record], name), is_complete)

    def _add(self, name: str, values: Sequence[str], is_complete: bool) -> None:
        """is_complete: no earlier request had this column unnoticed. Otherwise a flag would mark only some of the failures."""
        self.values[name] = values
        if self._mapping.failed is None and any(getattr(self._mapping, role) == name for role in _ROLES):
            return
        may_flag = is_complete and len(self.flags) < _MAX_FOLLOWED
        if may_flag and (flag := flag_of(name, values, self._mapping)):
            self.flags[name] = flag
        elif name != self._mapping.status and (concern := concern_of(name, values)):
            if concern[0] == "log_cache" and len(self.cache.columns) < _MAX_FOLLOWED:
                self.cache.follow(name)
            if any(concern[1](text[:200]) for text in values) or len(self._followed) >= _MAX_FOLLOWED:
                self.concerns[name] = concern[0]
            else:
                self._followed[name] = concern
