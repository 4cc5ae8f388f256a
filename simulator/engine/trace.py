"""The Trace: what a Run produced, by simulated time, and the digest that proves it.

Rows belong to tables. Each table is hashed on its own, and the digest is the SHA-256 over the
header and the tables' hashes by name: so it does not matter how the Run was cut into slices,
nor how rows of different tables came to be interleaved.
"""

import json
from collections import defaultdict
from hashlib import sha256

from simulator.engine.plain import plain
from simulator.engine.tracing.recorded_words import TABLES_WITH_SENTENCES, as_recorded

SPELLED_AS_TODAY = ("6", "7")
"""The older engines that hashed rows of JSON values as this one does."""

_spelled = json.JSONEncoder(sort_keys=True, separators=(",", ":"), allow_nan=False, check_circular=False, default=plain).encode


def canonical(value) -> bytes:
    """`value` as JSON bytes with one spelling only: sorted keys, no spaces, ASCII; a NamedTuple is a list."""
    return _spelled(value).encode()


def lines(rows: list) -> bytes:
    """`rows` with a comma after each: the same bytes in however many calls."""
    try:
        return canonical(rows)[1:-1] + b","
    except TypeError:  # somewhere a key is a tuple: in a field that is told whole, as a rule
        rows = [plain(row) if row.__class__ is tuple and any(map(_has_pairs_as_keys, row)) else row for row in rows]
    try:
        return canonical(rows)[1:-1] + b","
    except TypeError:
        return b"".join(map(_line, rows))


def _has_pairs_as_keys(value) -> bool:
    return value.__class__ is dict and tuple in map(type, value)


def _line(row) -> bytes:
    try:
        return canonical(row) + b","
    except TypeError:
        return canonical(plain(row)) + b","


class Trace:
    """Rows since the last `take()`, and the running digest of all rows ever.

    older: where it is wanted, the hashes by table as engines up to 5 made them. settle: called before a digest, for rows that are yet to come.
    """

    def __init__(self, header: dict, encode=lines):
        """encode: a function that gives the same bytes as `lines`."""
        self._encode = encode
        self._header = sha256(canonical(header))
        self._hashes = {}
        self._whole_blocks = {}  # where `older` is wanted: engines up to 7 had no checksums
        self._rows = defaultdict(list)
        self._hashed = {}  # how many of those rows are in the hashes
        self._watchers = {}
        self._health = []  # the rows of that table that have been taken
        self.rows_total = 0
        self.older: dict | None = None
        self.settle = lambda: None

    def row(self, table: str, row, older: dict | None = None) -> None:
        """Add one row of JSON values, which must not be changed afterwards. older: what engines up to 5 had in its place."""
        self._rows[table].append(row)
        self.rows_total += 1
        if self.older is not None:
            self.older.setdefault(table, sha256()).update(canonical(as_recorded(row) if table in TABLES_WITH_SENTENCES else older or row) + b"\n")

    def rows(self, table: str, rows: list) -> None:
        """The same for many rows, where nobody wants to know what engines up to 5 had."""
        self._rows[table].extend(rows)
        self.rows_total += len(rows)

    def block(self, table: str, rows, count: int, checksums=None) -> None:
        """Hash `count` rows given as one C-contiguous buffer of little-endian int64, or their `checksums` in their place.

        The kernel keeps them (or a sample of them) for the viewer by itself.
        """
        self._hash(table).update(rows if checksums is None else checksums)
        if checksums is not None and self.older is not None:
            self._whole_blocks.setdefault(table, sha256()).update(rows)
        self.rows_total += count
        if table in self._watchers:
            self._watchers[table](rows)

    def watch(self, table: str, see) -> None:
        """Have `see(rows)` called with every block of `table` to come; the rows will be overwritten afterwards."""
        self._watchers[table] = see

    def needs_rows(self, table: str) -> bool:
        """Whether `block` must get all rows of `table`. Otherwise their checksums are enough."""
        return self.older is not None or table in self._watchers

    def take(self) -> dict[str, list[dict]]:
        """The rows added by `row` since the last take, by table."""
        self._settle()
        rows, self._rows, self._hashed = self._rows, defaultdict(list), {}
        self._health += rows.get("health", ())
        return dict(rows)

    def health(self) -> list[dict]:
        """Every row of the table `health` so far, taken or not."""
        return [*self._health, *self._rows.get("health", ())]

    def digest(self, header: dict | None = None) -> str:
        """64 hex digits over everything so far; the Trace can go on afterwards. header: as an older engine began it, for `older`."""
        self.settle()
        self._settle()
        whole = self._header.copy() if header is None else sha256(canonical(header))
        hashes = self._hashes
        if header is not None and header.get("engine") not in SPELLED_AS_TODAY:
            hashes = hashes | (self.older or {})
        if header is not None:
            hashes = hashes | self._whole_blocks
        for table in sorted(hashes):
            whole.update(table.encode() + b"\0" + hashes[table].digest())
        return whole.hexdigest()

    def _settle(self) -> None:
        """Hash the rows that are not: many at a time, which takes a third of the time."""
        for table, rows in self._rows.items():
            done = self._hashed.get(table, 0)
            if done < len(rows):
                new = rows[done:] if done else rows
                self._hash(table).update(self._encode([*map(as_recorded, new)] if table in TABLES_WITH_SENTENCES else new))
                self._hashed[table] = len(rows)

    def _hash(self, table: str):
        if table not in self._hashes:
            self._hashes[table] = sha256()
        return self._hashes[table]
