"""The differential oracle's ways to a balancer and from it to servers: kernel/discovery.py and connections.py written a second time."""

from collections import deque
from heapq import heappush

from simulator.engine.chance import below
from simulator.engine.clock import S
from simulator.parts.load import laws
from simulator.systems.load_balancer.kernel.routing import balancer_of
from simulator.systems.load_balancer.layout import CANCELLED, LOST, OVERFLOW


class Line:
    """The connections of a balancer to a server."""

    def __init__(self):
        self.used, self.waiting = 0, deque()


class Upstream:
    """How clients find a balancer, and balancers reach servers. A part of the Oracle."""

    def _read_upstream(self, balancers) -> None:
        self._placement = balancers.placement
        self._lookup_ttl, self._noticed_after = laws.whole(balancers.ttl_s * S), laws.whole(balancers.notice_s * S)
        self._resolved: dict[int, tuple[int, int]] = {}
        self._connections, self._pending = getattr(balancers.kind, "connections", None), getattr(balancers.kind, "pending", None)

    # To the balancer

    def _found_balancer(self, attempt) -> int:
        if self._placement not in ("dns", "anycast"):
            return balancer_of(self._rules, attempt)
        there = [b for b, front in enumerate(self.fronts) if front.announced]
        if self._placement == "anycast":
            first = below(self._rules.placement_key, attempt.source, len(self.fronts))
            return next((b for b in [*range(first, len(self.fronts)), *range(first)] if b in there), first)
        known, until = self._resolved.get(attempt.source, (0, 0))
        if self.now_ns < until:
            return known
        there = there or list(range(len(self.fronts)))
        told = there[below(self._rules.placement_key, attempt.draws, len(there))]
        if attempt.source < self._rules.population:
            self._resolved[attempt.source] = told, self.now_ns + self._lookup_ttl
        return told

    def _announce_later(self, front, after_ns: int = 0) -> None:
        if self._placement in ("dns", "anycast"):
            heappush(self._noticing, (self.now_ns + after_ns + self._noticed_after, self._next_push(), self._announce, front))

    def _announce(self, front) -> None:
        front.announced = front.state == "up"

    # To the servers

    def _has_room(self, b: int, server: int) -> bool:
        if self._connections is None or self._line(b, server).used < self._connections:
            return True
        return self._pending is None or self.fronts[b].pending < self._pending

    def _line(self, b: int, server: int) -> Line:
        return self.fronts[b].lines.setdefault(server, Line())

    def _take_connection(self, attempt) -> None:
        if self._connections is not None:
            line = self._line(attempt.balancer, attempt.server)
            if line.used >= self._connections:
                return line.waiting.append(attempt)
            attempt.connected = True
            line.used += 1
        self._travel(attempt, "server_out", "at_server", self._join)

    def _give_back(self, attempt) -> None:
        attempt.connected = False
        if attempt.epoch != self.fronts[attempt.balancer].epoch:
            return
        line = self._line(attempt.balancer, attempt.server)
        if not line.waiting:
            line.used -= 1
            return
        first = line.waiting.popleft()
        first.connected = True
        self._at(self.now_ns, self._next_sequence(), self._leave_line, first)

    def _leave_line(self, _push: int, attempt) -> None:
        if self._awaited(attempt) and not self._is_lost(attempt):
            return self._travel(attempt, "server_out", "at_server", self._join)
        if attempt.in_flight:
            self._forget(attempt, CANCELLED)
        if attempt.connected:
            self._give_back(attempt)
        if self._awaited(attempt):
            return self._at_once(attempt, LOST)
        self._release(attempt)

    def _lose_pending(self, lines: dict[int, Line]) -> None:
        for _server, line in sorted(lines.items()):
            for attempt in line.waiting:
                self._at(self.now_ns, self._next_sequence(), self._leave_line, attempt)

    # For the Proxy

    def options_of(self, server: int):
        """The options of a server's group."""
        return self.servers[server].options

    def rotation(self, b: int) -> list[int]:
        """The servers that balancer b may choose."""
        return self._eligible(b)

    def healthy_backups(self, b: int) -> list[int]:
        """The backup servers that balancer b would use."""
        backups = [index for index in self._healthy(b) if self.servers[index].options.backup]
        return backups[:1] if self.proxy.config.first_backup_only else backups

    def servers_on_route(self, attempt) -> list[int]:
        """Set an attempt's route and return its servers."""
        eligible, attempt.route = self._eligible(attempt.balancer), 0
        if attempt.group is not None:
            attempt.route = 1 + self._own_groups.index(attempt.group)
            return [index for index in eligible if self.servers[index].group.index == attempt.group - 1]
        return eligible if self._routed else self._in_zone(attempt.balancer, attempt, eligible)

    def hash_key(self, attempt) -> int:
        """The value that strategies hash."""
        return self._sources[1][attempt.k] if attempt.k < len(self._sources[1]) else attempt.source

    def ask_strategy(self, attempt, candidates: list[int]) -> int:
        """The server of the attempt's connection, or else the strategy's choice."""
        b, pinned = attempt.balancer, self._pinned(attempt, candidates)
        if self._strategy.build and self._strategy.table_use == "whole":
            candidates = self._eligible(b)
        return pinned if pinned is not None else int(self._strategy.pick(
            attempt.draws, self.now_ns, self.hash_key(attempt), candidates, len(candidates), self.in_flight[b], self._weights[b], self.truth,
            self._cookies[attempt.route] if self._cookies else self._tables[b], self.memory[attempt.route, b],
            self._shared[attempt.route][b], self._params, self._keys["strategy"]))

    def send_to(self, attempt, server: int) -> None:
        """Send an attempt to a server."""
        b = attempt.balancer
        if not self._has_room(b, server):
            return self.fail(attempt, OVERFLOW)
        attempt.server = server
        self._pin(attempt)
        self.in_flight[b][server] += 1
        attempt.in_flight, attempt.picked = True, self.now_ns
        self.fronts[b].flying.append(attempt)
        self._tie(attempt)
        self._take_connection(attempt)

    def fail(self, attempt, outcome: int) -> None:
        """End an attempt at the balancer."""
        attempt.answer = outcome
        self._pass_on(attempt)

    def stop_timeout(self, attempt) -> None:
        """Cancel the balancer's per-attempt timeout."""
        if not self._at_client:
            attempt.try_timer = 0

    def resume(self, attempt, timed_out: bool) -> bool:
        """An attempt has left its queue: whether it goes on to a server."""
        attempt.answer = OVERFLOW if timed_out else attempt.answer
        if not self._awaited(attempt):
            self._release(attempt)
        elif self._is_lost(attempt):
            self._at_once(attempt, LOST)
        elif timed_out:
            self._pass_on(attempt)
        else:
            if not self._at_client:
                self._start_timeout(attempt)
            return True
        return False

    def after(self, ns: int, event) -> None:
        """Schedule an event."""
        self._soon(ns, lambda _push, _what: event(), None)
