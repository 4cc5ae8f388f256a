"""The reference implementation of a proxy's per-request decisions: kernel/selection.py, proxy_queue.py, passive_checks.py and
retry_targets.py, written a second time with lists and sets."""

from collections import defaultdict, deque
from collections.abc import Callable
from dataclasses import dataclass, field
from math import inf
from typing import Protocol

from simulator.engine.chance import below, key
from simulator.engine.clock import MS, S
from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.outcomes import NO_SERVER, OUTCOMES, OVERFLOW, REFUSED, RESET
from simulator.parts.balancing.strategies import named
from simulator.parts.load import laws
from simulator.systems.load_balancer.config import Config, Retries, ServerGroup


class Call(Protocol):
    """The fields of an attempt that the proxy uses."""

    balancer: int
    source: int
    server: int
    route: int
    made: int
    at_balancer: int
    is_retry: bool
    retries: Retries
    tried: set[int]
    stays: tuple[int, int] | None
    avoids: int | None

    @property
    def of(self) -> "Call":
        """The first attempt of the request."""


class Host(Protocol):
    """What the proxy needs from the oracle."""

    now_ns: int
    in_flight: list[list[int]]

    def options_of(self, server: int) -> ServerGroup:
        """The options of a server."""

    def rotation(self, b: int) -> list[int]:
        """The servers that balancer b may choose."""

    def healthy_backups(self, b: int) -> list[int]:
        """The backup servers that balancer b would use."""

    def servers_on_route(self, call: Call) -> list[int]:
        """Set an attempt's route and return its servers."""

    def ask_strategy(self, call: Call, candidates: list[int]) -> int:
        """The strategy's choice."""

    def hash_key(self, call: Call) -> int:
        """The value that strategies hash."""

    def send_to(self, call: Call, server: int) -> None:
        """Send an attempt to a server."""

    def fail(self, call: Call, outcome: int) -> None:
        """End an attempt at the balancer."""

    def stop_timeout(self, call: Call) -> None:
        """Cancel the balancer's per-attempt timeout."""

    def resume(self, call: Call, timed_out: bool) -> bool:
        """Whether an attempt that has left its queue goes on to a server. If not, it is ended."""

    def after(self, ns: int, event: Callable[[], None]) -> None:
        """Schedule an event."""


@dataclass
class Peer:
    """What passive checks know of a server; times in whole seconds."""

    fails: int = 0
    accessed: int = -(10**9)
    checked: int = -(10**9)


@dataclass
class Queues:
    """The waiting requests of one balancer, as (time of joining, attempt). The key of `waiting` is a server, or None for any."""

    backlog: deque[Call] = field(default_factory=deque)
    waiting: defaultdict[int | None, deque[tuple[int, Call]]] = field(default_factory=lambda: defaultdict(deque))
    freed: set[int] = field(default_factory=set)
    signalled: bool = False

    @property
    def accepted(self) -> int:
        """The number of requests that wait for a server."""
        return sum(map(len, self.waiting.values()))


class Proxy:
    """The balancers' selection of servers, queues, passive checks and retry targets."""

    def __init__(self, host: Host, config: Config, seed: int) -> None:
        self.host, self.config, self.when_full = host, config, named(config.strategy.name).when_full
        self.queues = [Queues() for _ in range(config.balancers.count)]
        self.peers: defaultdict[tuple[int, int], Peer] = defaultdict(Peer)
        self.crashes = [0] * config.balancers.count
        self.phase, self.strategy_key = below(key(seed, "check/out"), -1, S), key(seed, "strategy")
        self.has_backups, self.dispatching = any(group.backup for group in config.servers), False

    def accept(self, call: Call, from_client: bool) -> None:
        """An attempt has been admitted."""
        queues = self.queues[call.balancer]
        if from_client and self.config.queue.max_in_flight is not None and (queues.backlog or not self._below_limit(call.balancer)):
            if self._has_space(call):
                queues.backlog.append(call)
        else:
            self._select(call)

    def _select(self, call: Call) -> None:
        b, queue = call.balancer, self.config.queue
        if call.is_retry and call.of.stays is not None:
            server, call.route = call.of.stays
            return self._send_or_wait(call, server, server)
        tiers = [self.host.servers_on_route(call)]
        if call.route == 0 and self.has_backups:
            tiers.append(self.host.healthy_backups(b))
        usable = [[server for server in tier if self._is_usable(call, server)] for tier in tiers]
        allowed = usable if queue.on else [self._with_room(b, tier) for tier in usable]
        candidates = next(filter(None, allowed), [])
        if not candidates:
            return self.host.fail(call, OVERFLOW if any(usable) else NO_SERVER)
        if queue.on and self.when_full == "skip":
            free = self._with_room(b, candidates)
            if call.route == 0 and (self.queues[b].waiting[None] or not free):
                for server in free:
                    self.signal(b, server)
                return self._wait(call, None)
            candidates = free or candidates
        avoided = call.of.avoids if call.is_retry else None
        candidates = [server for server in candidates if server != avoided] or candidates
        server = self.host.ask_strategy(call, candidates)
        if server not in (*candidates, avoided):
            server = candidates[hashed(self.strategy_key, self.host.hash_key(call)) % len(candidates)]
        return self._send_or_wait(call, server, None if self.when_full == "queue" else server)

    def _is_usable(self, call: Call, server: int) -> bool:
        if self._get_target(call.of) == "untried" and server in call.of.tried:
            return False
        if not self.config.passive.on:
            return True
        peer, (max_fails, timeout) = self.peers[call.balancer, server], self._passive_limits(server)
        return not (0 < max_fails <= peer.fails and self._second - peer.checked <= timeout)

    def _with_room(self, b: int, servers: list[int]) -> list[int]:
        in_flight = self.host.in_flight[b]
        return [server for server in servers if in_flight[server] < (self.host.options_of(server).max_connections or inf)]

    def _send_or_wait(self, call: Call, server: int, waits_for: int | None) -> None:
        if self._with_room(call.balancer, [server]) and not self.queues[call.balancer].waiting[server]:
            self._send(call, server)
        elif self.config.queue.on:
            self._wait(call, waits_for)
        else:
            self.host.fail(call, OVERFLOW)

    def _send(self, call: Call, server: int) -> None:
        if self.config.fan_out == 1:
            call.of.tried.add(server)
        peer = self.peers[call.balancer, server]
        if self._second - peer.checked > self._passive_limits(server)[1]:
            peer.checked = self._second
        self.host.send_to(call, server)

    # Queues

    def _below_limit(self, b: int) -> bool:
        return sum(self.host.in_flight[b]) + self.queues[b].accepted < (self.config.queue.max_in_flight or 0)

    def _wait(self, call: Call, server: int | None) -> None:
        queues, options, entry = self.queues[call.balancer], self.config.queue, (self.host.now_ns, call)
        if not self._has_space(call):
            return
        line = queues.waiting[server]
        line.append(entry)

        def expire() -> None:
            if entry in line:
                line.remove(entry)
                if queues.backlog:
                    self._wake(call.balancer)
                self.host.resume(call, True)

        if options.timeout_ms is not None:
            self.host.after(laws.whole(options.timeout_ms * MS), expire)

    def _has_space(self, call: Call) -> bool:
        """Whether an attempt may be queued, which stops its timeout. Otherwise it fails."""
        queues, limit = self.queues[call.balancer], self.config.queue.limit
        if limit is not None and queues.accepted + len(queues.backlog) >= limit:
            self.host.fail(call, OVERFLOW)
            return False
        self.host.stop_timeout(call)
        return True

    def signal(self, b: int, server: int) -> None:
        """A server may have a free connection."""
        if self.queues[b].accepted or self.queues[b].backlog:
            self.queues[b].freed.add(server)
            self._wake(b)

    def _wake(self, b: int) -> None:
        self.queues[b].signalled = True
        if not self.dispatching:
            self.dispatching = True
            self.host.after(0, self._dispatch)

    def _dispatch(self) -> None:
        self.dispatching = False
        for b, queues in enumerate(self.queues):
            if queues.signalled and self._dispatch_one(b, queues):
                return
            queues.signalled = False

    def _dispatch_one(self, b: int, queues: Queues) -> bool:
        for server in sorted(queues.freed):
            lines = [queues.waiting[server], queues.waiting[None] if server in self.host.rotation(b) else deque()]
            if any(lines) and self._with_room(b, [server]):
                _joined, call = min(filter(None, lines), key=lambda line: line[0][0]).popleft()
                self._wake(b)
                if self.host.resume(call, False):
                    self._send(call, server)
                return True
            queues.freed.remove(server)
        if not (queues.backlog and self._below_limit(b)):
            return False
        self._wake(b)
        call = queues.backlog.popleft()
        if self.host.resume(call, False):
            self._select(call)
        return True

    def lose_queued(self, b: int) -> list[Call]:
        """Empty the queues of a balancer that has crashed, and return what was in them."""
        queues = self.queues[b]
        lines = [queues.waiting[server] for server in (None, *range(len(self.host.in_flight[b])))]
        lost = [*queues.backlog, *(call for line in lines for _joined, call in line)]
        queues.backlog.clear()
        for line in lines:
            line.clear()
        return lost

    # Passive checks

    @property
    def _second(self) -> int:
        return int(self.host.now_ns + self.phase) // S

    def _passive_limits(self, server: int) -> tuple[int, float]:
        own, default = self.host.options_of(server), self.config.passive
        timeout_ms = default.fail_timeout_ms if own.fail_timeout_ms is None else own.fail_timeout_ms
        return default.max_fails if own.max_fails is None else own.max_fails, timeout_ms // 1000

    def ended(self, call: Call, outcome: int, own_timeout: bool) -> None:
        """An attempt is no longer in flight. own_timeout: the balancer's per-attempt timeout has ended it."""
        self.signal(call.balancer, call.server)
        if not self.config.passive.on or len(self.host.in_flight[0]) == 1:
            return
        peer, name = self.peers[call.balancer, call.server], OUTCOMES[outcome]
        if own_timeout or name in ("crashed", "refused", "reset") or (name == "rejected" and name in call.of.retries.retry_on):
            peer.fails += 1
            peer.accessed = peer.checked = self._second
        elif peer.accessed < peer.checked:
            peer.fails = 0

    # Retries

    def _get_target(self, request: Call) -> str:
        return request.retries.target if self.config.retries.retrier == "balancer" else "any"

    def may_retry(self, request: Call, outcome: int) -> bool:
        """Whether the retry deadline and the number of servers allow another attempt."""
        within_ms = request.retries.within_ms
        if within_ms is not None and self.host.now_ns - request.at_balancer >= laws.whole(within_ms * MS):
            return False
        servers = range(len(self.host.in_flight[0]))
        if outcome == RESET and len(servers) == 1:
            return True
        return self._get_target(request) != "untried" or request.made < sum(not self.host.options_of(server).disabled for server in servers)

    def plan_retry(self, failed: Call, outcome: int, backoff: int) -> int:
        """Decide where the retry goes, and return the time until it starts."""
        retries, request, b, server = failed.of.retries, failed.of, failed.balancer, failed.server
        wait: int = backoff + (laws.whole((retries.wait_ms or 0.0) * MS) if outcome == REFUSED or retries.wait_always else 0)
        request.stays = request.avoids = None
        if outcome == RESET and len(self.host.in_flight[b]) == 1:
            request.tried.clear()
        if server < 0 or self._get_target(request) in ("any", "untried"):
            return wait
        if self._get_target(request) == "redispatch":
            rotation, every = self.host.rotation(b), retries.redispatch_every
            if self.when_full != "wait" and len(rotation) > 1:
                request.avoids = server
                return backoff
            period = every if every >= 0 else max(1, retries.retries + 1 + every)
            if server not in rotation or (period and request.made % period == 0):
                request.avoids = server
                return backoff if len(rotation) > 1 else wait
        request.stays, crashes = (server, failed.route), self.crashes[b]
        self.host.in_flight[b][server] += 1

        def release() -> None:
            if self.crashes[b] == crashes:
                self.host.in_flight[b][server] -= 1
                self.signal(b, server)

        self.host.after(wait, release)
        return wait
