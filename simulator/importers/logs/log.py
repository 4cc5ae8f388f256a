"""Parses a request log into columns."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from operator import itemgetter

import numpy as np

from simulator.engine.words import N_
from simulator.importers.decoding import Limits
from simulator.importers.logs.backends import find_mixture
from simulator.importers.logs.failures import AMBIGUOUS_STATUS_0, add_statuses
from simulator.importers.logs.formats import Rows
from simulator.importers.logs.hashes import Hash
from simulator.importers.logs.import_report import findings, without_nested_keys
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.layout import cutter
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.proposal import propose
from simulator.importers.logs.remarks import check, no_requests, none_selected, remarks, settle_unit, spread_remark
from simulator.importers.logs.roles import Roles
from simulator.importers.logs.source import Source
from simulator.importers.logs.ticks import coarse_tick, spread
from simulator.importers.logs.trails import Trails
from simulator.importers.logs.values import BAD
from simulator.importers.report.entries import Finding, condensed, with_finding
from simulator.importers.report.rows import warnings_of
from simulator.scenarios.import_report import ImportEntry
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.columns import Column, Columns, numbered, slices
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.requests import Reading, Requests

REFUSED_SHOWN = 20

Reporter = Callable[[Columns, int], Iterable[Finding]]
"""From the columns and the number of rejected rows to the findings of the import report."""


@dataclass
class ParsedLog:
    """The rows of a log in the order of the file, or those of one pool, with the warnings and the import report so far."""

    mapping: Mapping
    roles: Roles
    columns: Columns
    warnings: list[Phrase]
    entries: list[ImportEntry]
    refused: list[tuple[int, Phrase]]
    refused_total: int

    def list_requests(self, current: CurrentSetup | None, is_one_pool: bool = False) -> Requests:
        """All requests, sorted by start time and shifted so that the first starts at 0. This rewrites the columns."""
        columns, mapping, roles, warnings, entries = self.columns, self.mapping, self.roles, self.warnings, self.entries
        endpoints, servers = _number(columns, roles)
        host = roles.survey.host
        is_one_pool |= not roles.selection.listed.isdisjoint((host, mapping.backend, mapping.server))  # a row condition lists the pool
        if not is_one_pool and (mixture := find_mixture(columns, servers, roles.backends, host, mapping, current or CurrentSetup())):
            warnings += filter(None, [mixture.warning])
            entries = with_finding(entries, mixture.finding)
        columns.pop("host", None)
        if "queued" in columns and columns["queued"].max() <= 0:
            del columns["queued"]
        tick = _spread(columns, mapping) if mapping.spread else 0
        offset = _sort_by_start(columns, mapping)
        reading = Reading(
            mapping.format,
            mapping.model_dump(mode="json"),
            mapping.time_is,
            tick,
            "response" if "duration" in columns else "none",
            self.refused,
            self.refused_total,
            warnings + [spread_remark(tick)] * bool(tick) + warnings_of(map(without_nested_keys, entries)),
            entries,
        )
        return Requests(
            columns["time"],
            reading,
            offset,
            columns.get("duration"),
            columns.get("upstream"),
            columns.get("demand"),
            columns.get("endpoint"),
            endpoints,
            columns.get("status"),
            columns.get("key"),
            server=columns.get("server"),
            servers=servers,
            attempts=columns.get("attempts"),
            line=columns.get("line"),
            queued_ns=columns.get("queued"),
            hashed=columns.get(f"hashed by {mapping.hash}"),
            failed=columns.get("failed"),
            method=columns.get("method"),
            health=columns.get("health"),
            kind=columns.get("kind"),
        )


def read_requests(
    source: Source, mapping: Mapping | None = None, limits: Limits | None = None, current: CurrentSetup | None = None
) -> Requests:
    """Read the requests in `source`, detecting the mapping if none is given. Raises Mistake if no row can be parsed."""
    return parse_log(source, mapping or propose(source.head), limits or Limits()).list_requests(current)


def parse_log(source: Source, mapping: Mapping, limits: Limits, trails: Trails | None = None, hash_names: Sequence[Hash] = ()) -> ParsedLog:
    """The single pass over the file. For the last two arguments, see Roles."""
    parser = cutter(mapping, source.head)
    roles = Roles(mapping, parser, source.head, trails, hash_names)
    log = _Log(limits.max_rows)
    for rows in roles.selection.requests(parser.cut(source.texts(), roles.indices)):
        log.add(rows, roles)
    roles.survey.check()
    return log.finish(mapping, roles, partial(findings, mapping, parser, source.head, roles))


class _Log:
    """Accumulates parsed rows in integer columns, and the first rejected rows."""

    def __init__(self, limit: int):
        self._columns, self._hits = Columns(), Columns()
        self._refused: list[tuple[int, Phrase]] = []
        self._refused_total = 0
        self._limit = limit

    def add(self, rows: Rows, roles: Roles) -> None:
        """Parse and append `rows`."""
        self._refused_total += len(rows.refused)
        refused = rows.refused[:REFUSED_SHOWN]
        if rows.lines:
            columns = roles.read(rows.columns)
            if "server" in columns:
                columns["line"] = _line_numbers(rows.lines)
            bad = np.logical_or.reduce([columns[name] == BAD for name in ("time", "duration", "demand") if name in columns])
            if bad.any():
                self._refused_total += int(bad.sum())
                refused += [(rows.lines[at], roles.reason(rows.columns, at)) for at in np.flatnonzero(bad)[:REFUSED_SHOWN]]
            read_cells = partial(roles.survey.read_column, rows.columns)
            upgrades, event_streams = roles.survey.streams.leave_out(columns, read_cells)
            if roles.trails:
                roles.trails.upgrades.update(columns["trail"][upgrades].tolist())
                roles.trails.event_streams.update(columns["trail"][event_streams].tolist())
            dropped = bad | upgrades | event_streams
            hits = roles.survey.cache.leave_out(columns, read_cells) & ~dropped
            if hits.any() and not self._columns.count:  # in case no other request follows
                self._hits.add({name: column[hits] for name, column in columns.items()})
            dropped |= hits
            if dropped.any():
                columns = {name: column[~dropped] for name, column in columns.items()}
            self._columns.add(columns)
        self._refused = (self._refused + sorted(refused, key=itemgetter(0)))[:REFUSED_SHOWN]
        if (self._columns.count or self._hits.count) + self._refused_total > self._limit:
            raise Mistake("file", Phrase(N_("The file has more than {most:,} rows."), most=self._limit), status=413)

    def finish(self, mapping: Mapping, roles: Roles, report: Reporter) -> ParsedLog:
        """Settle what depends on all rows: units, dates and failures."""
        columns = self._columns
        if self._hits.count and not columns.count:  # in a log of hits alone, the caches are the servers
            columns = self._hits
            roles.survey.cache.counts.clear()
        if not columns.count:
            roles.survey.streams.reject_alone()
            raise none_selected(roles.selection.excluded) if roles.selection.excluded else no_requests(self._refused, self._refused_total)
        columns.end()
        for times in slices(columns["time"]):
            times[:] = roles.times.corrected(times)
        settle_unit(columns, mapping, roles)
        check(columns, mapping, roles)
        warnings = remarks(columns, self._refused_total, mapping, roles)
        entries = condensed(report(columns, self._refused_total))
        _settle_failures(columns, mapping, roles)
        return ParsedLog(mapping, roles, columns, warnings, entries, self._refused, self._refused_total)


def _sort_by_start(columns: Columns, mapping: Mapping) -> int:
    """Turn the times into starts that count from the first, and sort by them. Returns the time of that first start."""
    if mapping.time_is == "end" and "duration" in columns:
        for start, duration in zip(slices(columns["time"]), slices(columns["duration"]), strict=True):
            np.subtract(start, duration, out=start, where=duration > 0)
    columns.sort("time")
    offset = int(columns["time"][0])
    columns["time"] -= offset
    return offset


def _number(columns: Columns, roles: Roles) -> tuple[Sequence[str], Sequence[str]]:
    """Give endpoints, keys and servers their final numbers. Returns the names of the endpoints and of the servers."""
    endpoints = roles.endpoints.finalize(columns["endpoint"]) if "endpoint" in columns else []
    if endpoints:
        columns["endpoint"] = columns["endpoint"].astype(np.int8)
    if "key" in columns:
        columns["key"] = numbered(columns["key"])
    servers = roles.servers.finalize(columns["server"]) if "server" in columns else []
    for name in () if servers else ("server", "attempts", "line"):
        columns.pop(name, None)
    return endpoints, servers


def _settle_failures(columns: Columns, mapping: Mapping, roles: Roles) -> None:
    """Add the failures by status code. In a column without any HTTP status, 0 is more likely an exit code or gRPC's OK."""
    flags = roles.survey.flags.values()
    if "status" in columns:
        is_http = bool(columns["status"].max() >= 100) or (mapping.format in KNOWN and KNOWN[mapping.format].kind != "records")
        is_ambiguous = mapping.format in AMBIGUOUS_STATUS_0 or any(flag.explains_status_0 for flag in flags)
        add_statuses(columns["failed"], columns["status"], is_http and not is_ambiguous)
    elif not flags:
        del columns["failed"]


def _line_numbers(lines: Sequence[int]) -> Column:
    return np.arange(lines.start, lines.stop, dtype=np.int32) if isinstance(lines, range) else np.array(lines, np.int32)


def _spread(columns: Columns, mapping: Mapping) -> int:
    """Spread requests with the same coarse timestamp over their tick. Returns the tick, or 0 if the resolution is fine enough."""
    columns.sort("time")
    known = KNOWN.get(mapping.format)
    tick = known.tick_ns if known and known.tick_ns else coarse_tick(columns["time"])
    if tick:
        spread(columns["time"], tick)
    return tick
