"""Splits a log that comes with a proxy configuration into one recording for each pool. The file is read once."""

from collections import Counter
from collections.abc import Callable, Sequence
from copy import copy
from dataclasses import dataclass, replace
from functools import partial

import numpy as np

from simulator.importers.decoding import Limits
from simulator.importers.logs.destinations import Destinations, Reach, find_reach
from simulator.importers.logs.hashes import source_role
from simulator.importers.logs.kinds import number_kinds
from simulator.importers.logs.log import ParsedLog, parse_log
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.pool_notes import UNROUTED, explain_no_pool, list_pool_warnings
from simulator.importers.logs.reading import recorded
from simulator.importers.logs.source import Source
from simulator.importers.logs.trails import Trails
from simulator.importers.report.entries import with_finding
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import Column, Columns, slices
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.placement import Routing, Rule
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.recordings.requests import UNKNOWN
from simulator.scenarios.recordings.resampling import DIFFERING

MIN_REQUESTS = 20
"""Fewer show nothing of a pool's traffic. The busiest pool is replayed all the same."""


@dataclass(frozen=True)
class SplitLog:
    """recordings: of the pools that can be replayed, at least one. requests: of every wanted pool. Both have the busiest first.

    answered: requests that the proxy answered itself. undecided: those whose pool neither the configuration nor the log shows.
    overruled: those for which the log contradicts the routing rules. unevaluated: the rules that left requests open.
    """

    recordings: dict[str, Recording]
    requests: dict[str, int]
    answered: int = 0
    undecided: int = 0
    overruled: int = 0
    unevaluated: tuple[Rule, ...] = ()


@dataclass(frozen=True)
class RoutedLog:
    """The rows of a log after the pass over the file, each with the trail that shows its pool."""

    name: str
    rows: ParsedLog
    trails: Trails
    routing: Routing

    def split(self, currents: Sequence[CurrentSetup], stated: CurrentSetup, beat: Callable[[], None] = lambda: None) -> SplitLog:
        """Raises Mistake if none of the pools can be replayed. This empties the columns, so split a copy to keep them.

        stated: the servers and strategy that the user gave. They describe one pool, which is taken to be the busiest.
        """
        pools = {current.pool: current for current in currents}
        return _Splitter(self.rows, self.trails, self.routing, pools, beat).split(self.name, stated)

    def copy(self) -> "RoutedLog":
        """It shares the arrays, which a split only reads."""
        return replace(self, rows=replace(self.rows, columns=copy(self.rows.columns)))


def route_log(
    source: Source, name: str, mapping: Mapping, limits: Limits, currents: Sequence[CurrentSetup], beat: Callable[[], None] = lambda: None
) -> RoutedLog:
    """currents: the wanted pools of one configuration. beat: is called often, and may raise to stop the reading."""
    routing = currents[0].routing
    assert routing is not None, "the setups come from a configuration"
    trails = Trails(routing, beat)
    hashes = {with_hash(mapping, current).hash for current in currents}
    return RoutedLog(name, parse_log(source, mapping, limits, trails, sorted(filter(None, hashes))), trails, routing)


def with_hash(mapping: Mapping, current: CurrentSetup | None) -> Mapping:
    """`mapping` with the hash of the current setup, if the log has the column for it."""
    name = current.hash if current and mapping.hash is None else None
    return mapping.model_copy(update={"hash": name}) if name and getattr(mapping, source_role(name)) else mapping


class _Splitter:
    def __init__(
        self, log: ParsedLog, trails: Trails, routing: Routing, currents: dict[str, CurrentSetup], beat: Callable[[], None]
    ) -> None:
        self._beat = beat
        self._log, self._trails, self._routing, self._currents = log, trails, routing, currents
        self._placements = routing.place(list(trails.numbers), currents.keys())
        self._is_selected = len(currents) == 1 and not log.roles.selection.listed.isdisjoint((log.mapping.backend, log.mapping.server))
        self._destinations = Destinations(list(currents), self._is_selected)
        self._notes: list[Phrase] = []

    def split(self, name: str, stated: CurrentSetup) -> SplitLog:
        """Calibrate each pool on its own rows. This empties the log's columns."""
        pool_of = self._place_rows()
        destinations = self._destinations
        requests = Counter({pool: counts.requests for pool, counts in destinations.pools.items()})
        replayed = self._list_replayed(requests)
        if not replayed:
            raise explain_no_pool(destinations, self._routing)
        busiest = self._currents[replayed[0]]
        self._currents[replayed[0]] = replace(
            busiest, servers=stated.servers or busiest.servers, strategy=stated.strategy or busiest.strategy
        )
        numbers = {pool: number for number, pool in enumerate(self._currents)}
        columns = _divide(self._log.columns, pool_of, [numbers[pool] for pool in replayed])
        rules = [*destinations.unevaluated, *(rule for counts in destinations.pools.values() for rule in counts.unevaluated)]
        return SplitLog(
            {pool: self._record(name, pool, columns.pop(numbers[pool])) for pool in replayed},
            dict(requests.most_common()),
            destinations.answered + sum(self._log.roles.survey.cache.counts.values()),
            destinations.undecided,
            sum(counts.overruled for counts in destinations.pools.values()),
            tuple(dict.fromkeys(rules)),
        )

    def _place_rows(self) -> Column:
        """The number of each row's pool, or UNKNOWN. Adds the column "position", for its route."""
        columns = self._log.columns
        cases = columns.pop("trail") * len(Reach) + find_reach(columns)
        counts = np.sum([np.bincount(chunk, minlength=len(self._placements) * len(Reach)) for chunk in slices(cases)], axis=0)
        pools, positions = self._place_cases(counts)
        if len(self._currents) == 1 and pools.max() == UNKNOWN and not self._destinations.others:
            self._destinations = Destinations(list(self._currents), is_selected=True)
            self._notes.append(Phrase(UNROUTED))
            pools, positions = self._place_cases(counts)
        columns["position"] = positions[cases]
        return pools[cases]

    def _place_cases(self, counts: Column) -> tuple[Column, Column]:
        """The pool and the position for each combination of a trail and a Reach, of which the log has `counts`."""
        pools, positions = np.full(len(counts), UNKNOWN, np.int16), np.full(len(counts), UNKNOWN, np.int32)
        numbers = {pool: number for number, pool in enumerate(self._currents)}
        for case in np.flatnonzero(counts).tolist():
            trail, reach = divmod(case, len(Reach))
            pool = self._destinations.add(self._placements[trail], Reach(reach), int(counts[case]))
            if pool is not None:
                position = self._placements[trail].positions.get(pool)
                pools[case], positions[case] = numbers[pool], UNKNOWN if position is None else position
        return pools, positions

    def _list_replayed(self, requests: Counter[str]) -> list[str]:
        """A pool's load is not known if the undecided requests could change it by more than two days differ."""
        pools = self._destinations.pools
        known = [pool for pool, count in requests.most_common() if count and pools[pool].undecided <= DIFFERING * count]
        return known[:1] + [pool for pool in known[1:] if requests[pool] >= MIN_REQUESTS]

    def _record(self, name: str, pool: str, columns: Columns) -> Recording:
        self._beat()
        current, counts = self._currents[pool], self._destinations.pools[pool]
        columns["kind"], kinds = number_kinds(columns.pop("position"), columns.get("method"), partial(self._routing.find_settings, pool))
        log = replace(self._keep_own_streams(pool), columns=columns, mapping=with_hash(self._log.mapping, current))
        log.warnings += self._notes + list_pool_warnings(self._destinations, pool, self._routing)
        has_servers = "server" in columns and columns["server"].max() >= 0
        is_one_pool = bool(counts.recognised) or not (has_servers or counts.shared)
        return recorded(replace(log.list_requests(current, is_one_pool), kinds=kinds), name, None, current)

    def _keep_own_streams(self, pool: str) -> ParsedLog:
        """The log with the counts of the WebSockets and event streams that may be this pool's, in place of all."""
        every, own = self._log.roles.survey.streams, copy(self._log.roles.survey.streams)
        own.upgrades, own.event_streams = (self._count_own(pool, rows) for rows in (self._trails.upgrades, self._trails.event_streams))
        reasons = {finding.reason for finding in every.list_findings()}
        entries = [entry for entry in self._log.entries if entry.reason not in reasons]
        for finding in own.list_findings():
            entries = with_finding(entries, finding)
        warnings = [warning for warning in self._log.warnings if warning not in every.list_warnings()]
        return replace(self._log, entries=entries, warnings=warnings + own.list_warnings())

    def _count_own(self, pool: str, rows: Counter[int]) -> int:
        return sum(count for trail, count in rows.items() if self._is_selected or pool in self._placements[trail].positions)


def _divide(columns: Columns, group: Column, wanted: Sequence[int]) -> dict[int, Columns]:
    """The rows of each wanted group, in their order. Each column is freed once it is divided."""
    order = np.argsort(group, kind="stable")
    ends = np.cumsum(np.bincount(group - UNKNOWN)).tolist()
    rows = {number: order[ends[number] : ends[number + 1]] for number in wanted}
    divided = {number: Columns() for number in wanted}
    while columns:
        name, column = columns.popitem()
        for number, part in divided.items():
            part[name], part.count = column[rows[number]], len(rows[number])
    return divided
