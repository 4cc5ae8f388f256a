"""Selects the rows of a log that are requests, so that each request counts once, and counts the rest."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence

from simulator.importers.logs import jmeter
from simulator.importers.logs.choice import RARE
from simulator.importers.logs.conditions import Condition, parse_condition
from simulator.importers.logs.formats import Rows
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.layout import column_indices
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.messages import CONTEXT
from simulator.importers.logs.vocabulary import REQUEST_ID, is_application_log, plain

Cells = Sequence[Sequence[str]]

MIXED_FORMATS = ("csv", "jsonl", "nginx_json", "ltsv", "text", "ecs", "elastic_apm", "traefik_json", "envoy_json")
"""Formats whose rows may be something other than requests."""

_STATUS = re.compile(r"\s*(?:[1-5]\d\d(?!\d)|0(?:\.0+)?$)")
_COMMON = 0.25
"""Rows without a duration are a kind of line, not occasional gaps, from this fraction on."""

_MAX_PENDING = 200_000
_MAX_CELLS = 200


class _Filter:
    """Applies a condition to column `at` of each chunk, and remembers some cells until a row has passed."""

    def __init__(self, condition: Condition, at: int):
        self.condition, self._at = condition, at
        self.tested = self.passed = 0
        self.cells: list[str] = []

    def apply(self, rows: Rows) -> Rows:
        """The rows that pass."""
        kept = rows.only(list(map(self.condition.test, rows.columns[self._at])))
        self.tested += len(rows.lines)
        self.passed += len(kept.lines)
        if not self.passed and len(self.cells) < _MAX_CELLS:
            self.cells = list(dict.fromkeys([*self.cells, *rows.columns[self._at]]))[:_MAX_CELLS]
        return kept


class Selection:
    """Filters chunks of rows. `extract` turns the index of a file column into its index in those chunks.

    skipped: the number of rows that are not requests, such as start lines and other messages.
    excluded: the number of requests that fail a condition of the mapping.
    repeated: the number of requests that seem to be logged twice.
    kinds: the skipped rows by (the column that identifies them, the key of their reason in the import report).
    columns: the file's columns that the selection reads.
    listed: the names of those for which a condition lists the values to keep.
    """

    def __init__(self, mapping: Mapping, columns: list[str], head: Cells, extract: Callable[[int], int]):
        self.skipped = self.excluded = self.repeated = 0
        self.kinds: Counter[tuple[str, str]] = Counter()
        self.columns: list[int] = []
        self._columns, self._index = columns, extract
        extract = self._extract
        self._marks = [(columns[at], extract(at), re.compile(fits)) for at, fits in _marks(mapping, columns, head)]
        conditions = [parse_condition(condition, columns, mapping) for condition in mapping.only or ()]
        self._conditions = [_Filter(condition, extract(condition.column)) for condition in conditions]
        self.listed = {columns[condition.column] for condition in conditions if condition.is_inclusive}
        self._sub_results = self._jmeter(head) if mapping.format == "jmeter_csv" else None
        needs = requirements(mapping, columns, head)
        self._needs = [[(extract(at), test) for at, test in alternatives] for alternatives in needs]
        self._carried = [extract(at) for at in _carried(mapping, columns, head, needs)]
        self._ids = [extract(at) for at in id_columns(columns)] if self._carried else []
        self._pending: dict[tuple[str, ...], list[str]] = {}

    def requests(self, chunks: Iterable[Rows]) -> Iterator[Rows]:
        """The requests in each chunk. Raises Mistake at the end if a condition rejected them all."""
        for rows in self._sub_results.requests(chunks) if self._sub_results else chunks:
            self.kinds["", "log_other_lines"] += rows.skipped
            requests = self._requests(rows, self.kinds)
            kept = requests
            for condition in self._conditions:
                kept = condition.apply(kept)
            if self._sub_results:
                self.kinds["", "log_parents"] = self._sub_results.parents
                self.repeated = self._sub_results.repeated
            self.skipped = self.kinds.total()
            self.excluded += len(requests.lines) - len(kept.lines)
            yield kept
        for each in self._conditions:
            if each.tested and not each.passed:
                raise each.condition.unmet(each.tested, each.cells)

    def sample(self, cells: list[Sequence[str]]) -> list[Sequence[str]]:
        """The requests among the first rows, or all of those rows if they hold none. Nothing is counted."""
        requests = self._requests(Rows(list(cells), range(len(cells[0]))), Counter())
        self._pending.clear()
        return requests.columns if requests.lines else cells

    def _requests(self, rows: Rows, kinds: Counter[tuple[str, str]]) -> Rows:
        for name, at, fits in self._marks:
            if others := {text for text in set(rows.columns[at]) if not fits.match(text)}:
                kept = [text not in others for text in rows.columns[at]]
                reason = "log_transactions" if jmeter.TRANSACTION in fits.pattern else "log_other_lines"
                kinds[("", "log_parents") if name == jmeter.SUB_RESULTS else (name, reason)] += kept.count(False)
                rows = rows.only(kept)
        if all(any(all(map(test, set(rows.columns[at]))) for at, test in alternatives) for alternatives in self._needs):
            return rows
        kept = satisfied(self._needs, rows.columns, len(rows.lines))
        kinds["", "log_incomplete"] += kept.count(False)
        if self._ids:
            self._carry(rows, kept)
        return rows.only(kept)

    def _carry(self, rows: Rows, kept: list[bool]) -> None:
        """Copy the path and other cells from the line at a request's start to the line at its end."""
        if len(self._pending) > _MAX_PENDING:
            self._pending.clear()
        columns = [list(rows.columns[at]) for at in self._carried]
        for row, key in enumerate(zip(*(rows.columns[at] for at in self._ids), strict=True)):
            if kept[row]:
                for column, text in zip(columns, self._pending.pop(key, ()), strict=False):
                    column[row] = column[row] or text
            elif columns[0][row] and any(key):
                self._pending[key] = [column[row] for column in columns]
        for at, column in zip(self._carried, columns, strict=True):
            rows.columns[at] = column

    def _extract(self, at: int) -> int:
        self.columns.append(at)
        return self._index(at)

    def _jmeter(self, head: Cells) -> jmeter.SubResults | None:
        names = ("label", "threadName", "timeStamp", "elapsed", "success", "responseMessage")
        label, thread, start, elapsed, success, message = (next(iter(column_indices(name, self._columns)), None) for name in names)
        if label is None:
            return None
        if success is None:  # without a header
            success = next((at for at, texts in enumerate(head) if {text.lower() for text in texts} <= {"true", "false"}), None)
        thread, start, elapsed, message = (None if at is None else self._extract(at) for at in (thread, start, elapsed, message))
        success = None if success is None else self._index(success)
        return jmeter.SubResults(jmeter.Places(self._extract(label), thread, start, elapsed, success, message))


def _marks(mapping: Mapping, columns: list[str], head: Cells) -> list[tuple[int, str]]:
    """The columns and patterns that the requests of a known format match. JMeter's transactions count if it saved nothing else."""
    known = KNOWN.get(mapping.format)
    marks = [(at, fits) for name, fits in (known.only if known else {}).items() for at in column_indices(name, columns)]
    return [
        (at, fits) for at, fits in marks if jmeter.TRANSACTION not in fits or not head or any(re.match(fits, text) for text in head[at])
    ]


Need = list[tuple[int, Callable[[str], bool]]]
"""Tests of columns, of which a request passes at least one."""


def requirements(mapping: Mapping, columns: list[str], head: Cells) -> list[Need]:
    """What distinguishes a request from other rows, judging by the first rows. `head` has all of the file's columns."""
    if mapping.format not in MIXED_FORMATS or (mapping.demand and not mapping.duration):
        return []
    duration, status, path = (_need(name, columns, _is_present) for name in (mapping.duration, mapping.status, mapping.path))
    count = len(head[0]) if head else 0

    def rows_with(*needs: Need) -> int:
        return sum(satisfied(needs, head, count))

    application = is_application_log(columns)
    if not application or mapping.duration == mapping.upstream is not None:
        if duration and not status and rows_with(duration) < (1 - _COMMON) * count:
            return [duration]
        if duration and status and rows_with(duration + status) < (1 - _COMMON) * count:
            return [duration + status]
        return [duration + status + path] if (path and (duration or status)) or application else []
    if status and any(text.strip()[:1] in ("2", "3") for text in head[status[0][0]]):
        logged_twice = duration and RARE * rows_with(status) <= rows_with(status, duration) < (1 - _COMMON) * rows_with(status)
        return [status, duration] if logged_twice else [status, duration + _need(mapping.status, columns, _is_status)]
    if duration:
        return [duration, path] if path and rows_with(duration, path) else [duration]
    return [path + status] if path else []


def satisfied(needs: Iterable[Need], cells: Cells, count: int) -> list[bool]:
    """Whether each of `count` rows meets all `needs`."""
    kept = [True] * count
    for alternatives in needs:
        passed = map(any, zip(*(map(test, cells[at]) for at, test in alternatives), strict=True))
        kept = [before and now for before, now in zip(kept, passed, strict=True)]
    return kept


def id_columns(columns: list[str]) -> list[int]:
    """The columns that together identify the lines of one request; empty if there are none."""
    names = [plain(name) for name in columns]
    ids = [
        at
        for pattern in (*REQUEST_ID, rf"(^|_){CONTEXT}$", r"^thread(_name|_id)?$")
        for at, name in enumerate(names)
        if re.search(pattern, name)
    ]
    return ids[:1] + [at for at, name in enumerate(names) if name in ("pid", "hostname")] if ids else []


def _carried(mapping: Mapping, columns: list[str], head: Cells, needs: list[Need]) -> list[int]:
    """The mapped columns that only the other lines of a request have."""
    kept = satisfied(needs, head, len(head[0])) if needs and head else []
    names = (mapping.path, mapping.method, mapping.query, mapping.time, mapping.client)
    indices = dict.fromkeys(at for name in names if name for at in column_indices(name, columns))
    return [at for at in indices if any(kept) and not any(text for text, request in zip(head[at], kept, strict=True) if request)]


def _need(name: str | None, columns: list[str], test: Callable[[str], bool]) -> Need:
    return [(at, test) for at in column_indices(name, columns)[:1]] if name else []


def _is_present(text: str) -> bool:
    return bool(text.strip())


def _is_status(text: str) -> bool:
    return _STATUS.match(text) is not None
