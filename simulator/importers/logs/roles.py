"""Parses the cells of each row according to the role that a Mapping assigns to their column."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import compress

import numpy as np

from simulator.engine.clock import MAX_NS
from simulator.engine.words import N_
from simulator.importers.logs.backends import Backends
from simulator.importers.logs.duplicates import counting_doubt
from simulator.importers.logs.endpoints import Endpoints, keys
from simulator.importers.logs.formats import Cutter
from simulator.importers.logs.haproxy_detection import timer_doubt
from simulator.importers.logs.hashes import Hash, hashes, source_role
from simulator.importers.logs.health_paths import match_health_paths
from simulator.importers.logs.hosts import Hosts, is_requested_host
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.layout import column_indices, first_rows
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.methods import parse_methods
from simulator.importers.logs.selection import Selection
from simulator.importers.logs.servers import Servers, are_addresses, attempts_after_retries
from simulator.importers.logs.survey import Survey
from simulator.importers.logs.trails import Trails
from simulator.importers.logs.unit_evidence import notation, upstream_scale
from simulator.importers.logs.units import length_seconds, time_unit
from simulator.importers.logs.values import BAD, CachedParser, Column, Times, codes, decimal_mark, demands, lengths
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.requests import UNKNOWN

Cells = list[Sequence[str]]
_ROLES = ("time", "duration", "upstream", "demand", "status", "method", "path", "query", "key", "server", "retries", "queued", "backend")


class Roles:
    """The parsers for each mapped column.

    indices: the columns to extract.
    time_guess, length_guess: the guessed units of timestamps and durations, or "" if they are known.
    notation: how the durations are written (see unit_evidence).
    doubt: a warning if rows may not be separate requests or their times may be inexact, or None.
    summed: the rows whose upstream time is the sum of several attempts, in a log without the servers that would tell them apart.
    trails: numbers the rows for their pools, if a configuration came with the log. hash_names: the hashes that those pools use.
    """

    def __init__(self, mapping: Mapping, parser: Cutter, head: list[str], trails: Trails | None = None, hash_names: Sequence[Hash] = ()):
        self.indices: list[int] = []
        self.endpoints = Endpoints()
        self.summed = 0
        self._mapping, self._names = mapping, parser.columns
        self.backends, self.hosts = Backends(), Hosts()
        known = KNOWN.get(mapping.format)
        self._at = {role: self._resolved(role) for role in _ROLES if getattr(mapping, role)}
        self.trails, self._hash_names = trails, [mapping.hash] if mapping.hash else hash_names
        for name in self._hash_names:
            self._at[source_role(name)] = self._resolved(source_role(name))
        if known and known.started in parser.columns and mapping.time_is == "end" and "duration" in self._at:
            self._at["started"] = [self._index(parser.columns.index(known.started))]
        whole = list(zip(*first_rows(parser, head), strict=True))
        self.selection = Selection(mapping, parser.columns, whole, self._index)
        self.doubt = counting_doubt(mapping, parser.columns, whole) or timer_doubt(mapping, parser.columns, whole)
        others = [at for at in range(len(parser.columns)) if at not in self.indices]
        sample = self.selection.sample([whole[at] if whole else [] for at in (*self.indices, *others)])
        self._first: Cells = sample[: len(self.indices)]
        first = dict(zip((*self.indices, *others), sample, strict=True))
        self.survey = Survey(mapping, parser, [first[at] for at in sorted(first)], self._index)
        self._read_by(mapping)

    def used(self) -> Iterator[tuple[str, str]]:
        """(role, column) for each column that affects the import, apart from failure flags."""
        needs = {"query": "path", "retries": "server"}
        for role, indices in self._at.items():
            if needs.get(role, role) in self._at:
                yield from (("attempts" if role == "retries" else role, self._names[self.indices[index]]) for index in indices)
        yield from (("selection", self._names[at]) for at in self.selection.columns)

    def _read_by(self, mapping: Mapping) -> None:
        times = self._joined("time", self._first)
        unit, guess = time_unit(mapping, times)
        self.time_guess = unit if guess else ""
        self.times = Times(unit, decimal_mark(times, mapping.delimiter))
        self._read_durations_by(mapping)
        work = self._first[self._at["demand"][0]] if "demand" in self._at else []
        self._demands = demands(mapping.factor_ns(), decimal_mark(work, mapping.delimiter))
        self._codes: CachedParser = codes()
        servers = self._joined("server", self._first) if "server" in self._at else []
        self.servers = Servers(are_addresses(servers) or mapping.server == "$upstream_addr")
        self._attempts = attempts_after_retries()

    def _read_durations_by(self, mapping: Mapping) -> None:
        texts = {
            role: [text for index in self._at[role] for text in self._first[index]]
            for role in ("duration", "upstream")
            if role in self._at and not self._differs(role)
        }
        main = next(iter(texts.values()), [])
        seconds, self.length_guess = length_seconds(mapping, main) if main else (1.0, "")
        self.notation = notation(main, mapping.duration or "", mapping.format == "apache")
        factor = Decimal(str(seconds)) * 1_000_000_000
        mark = decimal_mark([text for column in texts.values() for text in column], mapping.delimiter)
        self._lengths = dict.fromkeys(("duration", "upstream", "queued"), lengths(factor, mark))
        if "upstream" in texts and "duration" in self._at and mapping.format in ("csv", "jsonl", "nginx_json", "ltsv", "text"):
            scale = upstream_scale(self._length("duration", self._first), self._length("upstream", self._first))
            self._lengths["upstream"] = lengths(factor * Decimal(str(scale)), mark)
            self.length_guess *= "duration" in texts

    def read(self, cells: Cells) -> dict[str, Column]:
        """An integer column for each role. BAD marks an invalid value and UNKNOWN a missing one."""
        found = {"time": self.times.column(self._joined("time", cells))}
        for role in ("duration", "upstream"):
            if role in self._at:
                found[role] = self._length(role, cells)
        if "upstream" in found:
            found["upstream"][found["upstream"] == BAD] = UNKNOWN
            if "server" not in self._at and ", " in "".join(times := cells[self._at["upstream"][0]]):
                self.summed += sum(", " in text for text in times)
        if "started" in self._at:
            self._fill_in_failures(found, cells)
        if self.survey.host:
            found["host"] = self.hosts.number(self.survey.host, self.survey.read_column(cells, self.survey.host))
        if "demand" in self._at:
            found["demand"] = self._demands.column(cells[self._at["demand"][0]])
        if "status" in self._at:
            found["status"] = self._codes.column(cells[self._at["status"][0]]).astype(np.int16)
        if "path" in self._at:
            found["endpoint"], found["key"] = self.endpoints.columns(self._requests(cells))
            if "server" in self._at:
                found["health"] = match_health_paths(found["key"])
        if indices := self._at.get("method") or self._at.get("path"):
            found["method"] = parse_methods(cells[indices[0]], "method" in self._at)
        if "key" in self._at:
            found["key"] = keys(cells[self._at["key"][0]])
        found["failed"] = self.survey.read(cells, len(found["time"]))
        found |= self._balancing(cells)
        if "backend" in self._at:
            self._count_backends(found, cells)
        return found

    def _count_backends(self, found: dict[str, Column], cells: Cells) -> None:
        """A backend without servers, such as a proxy's statistics page or redirects, is no pool."""
        names = self._joined("backend", cells)
        self.backends.count(compress(names, found["server"] >= 0) if "server" in found else names)

    def _fill_in_failures(self, found: dict[str, Column], cells: Cells) -> None:
        """Derive the durations that an AWS load balancer logs as -1 after a timeout or a lost connection."""
        failed = np.flatnonzero((found.get("upstream", found["duration"]) == UNKNOWN) & (found["time"] != BAD))
        start = self.times.column([cells[self._at["started"][0]][at] for at in failed.tolist()])
        valid = (start != BAD) & (start <= found["time"][failed]) & (start > found["time"][failed] - MAX_NS)
        failed, start = failed[valid], start[valid]
        found["duration"][failed] = found["time"][failed] - start
        if "upstream" in found and "server" in self._at:
            sent = [at for at in failed if cells[self._at["server"][0]][at] != "-"]
            found["upstream"][sent] = found["duration"][sent]

    def _balancing(self, cells: Cells) -> dict[str, Column]:
        """The columns that describe what the proxy did with each request."""
        found: dict[str, Column] = {}
        if "server" in self._at:
            found["server"], found["attempts"] = self.servers.columns(self._joined("server", cells))
            if "retries" in self._at:
                counted = self._attempts.column(cells[self._at["retries"][0]]).astype(np.int8)
                found["attempts"] = np.where(counted > 1, counted, found["attempts"])
        if "queued" in self._at:
            found["queued"] = np.maximum(self._length("queued", cells), UNKNOWN)
        for name in self._hash_names:
            found[f"hashed by {name}"] = hashes(name, self._uris(cells) if source_role(name) == "path" else cells[self._at["client"][0]])
        if self.trails:
            found["trail"] = self._number_trails(self.trails, cells)
        return found

    def _number_trails(self, trails: Trails, cells: Cells) -> Column:
        missing, host = [""] * len(cells[0]), self.survey.host
        hosts = self.survey.read_column(cells, host) if host and is_requested_host(host, self._names) else missing
        servers, backends = (self._joined(role, cells) if role in self._at else missing for role in ("server", "backend"))
        return trails.number(hosts, self._requests(cells) if "path" in self._at else missing, servers, backends)

    def _uris(self, cells: Cells) -> Sequence[str]:
        """The request line or URI of each row, with the query if only its own column has it."""
        paths = cells[self._at["path"][0]]
        if "query" not in self._at:
            return paths
        return [
            path if "?" in path or query in ("", "-") else f"{path}?{query.removeprefix('?')}"
            for path, query in zip(paths, cells[self._at["query"][0]], strict=True)
        ]

    def reason(self, cells: Cells, at: int) -> Phrase:
        """The reason why row `at` of `cells` was rejected."""
        row: Cells = [[column[at]] for column in cells]
        time = self._joined("time", row)[0]
        if self.times.column([time])[0] == BAD:
            return Phrase(
                N_('{column} is "{text}": not in the timestamp format of the other rows'), column=self._mapping.time, text=time[:40]
            )
        if "duration" in self._at and self._length("duration", row)[0] == BAD:
            text = " - ".join(row[index][0] for index in self._at["duration"])
            return Phrase(N_('{column} is "{text}": not a duration between 0 and 90 days'), column=self._mapping.duration, text=text[:40])
        demand = row[self._at["demand"][0]][0]
        if not demand.strip():
            return Phrase(N_("{column} is empty: the service demand is missing"), column=self._mapping.demand)
        return Phrase(N_('{column} is "{text}": not a service demand between 0 and 90 days'), column=self._mapping.demand, text=demand[:40])

    def _length(self, role: str, cells: Cells) -> Column:
        """Durations from one column, the sum of several, or the difference between two timestamps."""
        indices = self._at[role]
        if self._differs(role):
            end, start = (self.times.column(cells[index]) for index in indices)
            return np.where((end == BAD) | (start == BAD) | (end < start), BAD, end - start)
        total = self._lengths[role].column(cells[indices[0]])
        for index in indices[1:]:
            part = self._lengths[role].column(cells[index])
            total = np.where((total == BAD) | (part == BAD), BAD, np.where(part == UNKNOWN, total, np.maximum(total, 0) + part))
        return total

    def _requests(self, cells: Cells) -> Sequence[str]:
        """The path of each row, joined with the method and query if those have their own columns."""
        paths = cells[self._at["path"][0]]
        if "query" in self._at:
            paths = [
                f"{path}?{query.removeprefix('?')}" if query not in ("", "-") else path
                for path, query in zip(paths, cells[self._at["query"][0]], strict=True)
            ]
        if "method" in self._at:
            paths = [f"{method.strip().upper()} {path}" for method, path in zip(cells[self._at["method"][0]], paths, strict=True)]
        return paths

    def _joined(self, role: str, cells: Cells) -> Sequence[str]:
        """The text of a role. Date and time of day may be in two columns."""
        columns = [cells[index] for index in self._at[role]]
        return columns[0] if len(columns) == 1 else [" ".join(parts) for parts in zip(*columns, strict=True)]

    def _differs(self, role: str) -> bool:
        name = str(getattr(self._mapping, role))
        return name not in self._names and " - " in name

    def _resolved(self, role: str) -> list[int]:
        """The extracted-column indices for a role, which may be an expression such as "date + time" or "end - start"."""
        indices = column_indices(str(getattr(self._mapping, role)), self._names)
        if not indices:
            sentence = N_("{field} must be one of the file's columns: {known}.")
            raise Mistake(f"mapping.{role}", Phrase(sentence, field=f"mapping.{role}", known=", ".join(self._names)[:1000]))
        return [self._index(index) for index in indices]

    def _index(self, column: int) -> int:
        """The index of a file column among the extracted columns, adding it if necessary."""
        if column not in self.indices:
            self.indices.append(column)
        return self.indices.index(column)
