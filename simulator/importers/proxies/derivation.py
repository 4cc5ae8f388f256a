"""What the products share when they derive load balancer options from directives: look-up, values and the report."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from math import inf
from typing import NamedTuple, TypeVar

from pydantic import JsonValue

from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.selection import Words
from simulator.scenarios.proxy_origin import Directive, Finding, FrontEnd
from simulator.systems.load_balancer.config import Retries, Route
from simulator.systems.load_balancer.config.keep_alive import MAX_POOL_SIZE, MAX_POOLED_PER_SERVER
from simulator.systems.load_balancer.config.resilience import STATUSES

DAY_MS = 86_400_000
MAX_RETRIES = 10
RETRY_CONDITIONS = "retries.retry_on, retries.statuses"
"""The options that a directive with the conditions for a retry sets."""
MAX_COUNT = 1_000_000
MAX_BALANCERS = 64
_HASHES = ("hash_of_sources", "hash_of_log")

Json = dict[str, JsonValue]
Parser = Callable[[str], float | None]
T = TypeVar("T")


class Server(NamedTuple):
    """What the proxy knows about a server. The fields are those of a server group."""

    weight: float = 1
    backup: bool = False
    disabled: bool = False
    max_connections: int | None = None
    max_fails: int | None = None
    fail_timeout_ms: float | None = None
    unchecked: bool = False

    @property
    def is_active(self) -> bool:
        """Whether it gets requests while all servers are healthy."""
        return not self.backup and not self.disabled


class Range(NamedTuple):
    """How a value is parsed, and the bounds of the option that it sets."""

    parse: Parser
    low: float
    high: float


@dataclass
class Derived:
    """options: by dotted path. servers: empty if they are discovered at run time. strategy: as the file would name it.

    hash: the value for Mapping.hash, if a log can supply the key. variants: by strategy, the options that the product's version implies.
    routes: the retry settings and timeouts of each route, where a patch covers them all.
    other_routes: the option `routes`. A reader leaves it empty, because it sees the directives of one route.
    """

    options: Json = field(default_factory=dict)
    servers: list[Server] = field(default_factory=list)
    strategy: str = ""
    hash: str | None = None
    findings: list[Finding] = field(default_factory=list)
    variants: dict[str, Json] = field(default_factory=dict)
    routes: Sequence[Mapping[str, Words]] = ()
    other_routes: Sequence[Route] = ()
    front_end: FrontEnd | None = None


class Reader:
    """Hands out directives and records what became of each. `clients` is the scenario's number of sources, 0 for unlimited."""

    def __init__(self, directives: Sequence[Directive], key: Callable[[Words], str], clients: int) -> None:
        self.directives, self.clients = directives, clients
        self.derived = Derived({"equal_weights": True, "detection_ms": None})  # no proxy knows a server's capacity or state by itself
        self._by_key: dict[str, list[Directive]] = {}
        self._noted: set[int] = set()
        self._key = key
        for directive in directives:
            self._by_key.setdefault(key(directive.words), []).append(directive)

    def all(self, *keys: str) -> list[Directive]:
        """The directives of each of these keys, in order."""
        return [directive for key in keys for directive in self._by_key.get(key, ())]

    def last(self, key: str) -> Directive | None:
        """The directive that takes effect. The others are reported as overridden."""
        found = self.all(key)
        for earlier in found[:-1]:
            if id(earlier) not in self._noted:
                self.note(earlier, "overridden", line=found[-1].line)
        return found[-1] if found else None

    def note(self, directive: Directive, reason: str, part: str = "", /, **values: int | str) -> None:
        """Report a directive, or only `part` of it."""
        if not part:
            self._noted.add(id(directive))
        self.derived.findings.append(finding(part or " ".join(directive.words), reason, directive.file, directive.line, **values))

    def note_all(self, reason: str, *keys: str) -> None:
        """Report every directive with one of these keys."""
        for directive in self.all(*keys):
            self.note(directive, reason)

    def skip(self, *directives: Directive) -> None:
        """Leave directives out of the report, such as the headers of blocks."""
        self._noted.update(map(id, directives))

    def assume(self, text: str, reason: str = "default", /, **values: int | str) -> None:
        """Report what applies although the file does not say it."""
        self.derived.findings.append(finding(text, reason, **values))

    def set(self, options: Mapping[str, JsonValue]) -> None:
        """Set options by their dotted paths."""
        self.derived.options.update(options)

    def value(self, directive: Directive, word: str, bounds: Range, part: str = "") -> float | None:
        """`word` as a number within bounds. An unreadable word is reported and gives None."""
        found = bounds.parse(word)
        if found is None:
            self.note(directive, "unreadable", part)
            return None
        limited = min(max(found, bounds.low), bounds.high)
        if limited != found:
            self.note(directive, "clamped", part, value=f"{limited:.10g}")
        return limited

    def setting(self, key: str, bounds: Range, option: str, reason: str = "sets") -> float | None:
        """The number at the end of the effective directive, reported as setting `option`; None if there is none."""
        directive = self.last(key)
        found = self.value(directive, directive.words[-1], bounds) if directive else None
        if directive and id(directive) not in self._noted:
            self.note(directive, reason, option=option)
        return found

    def common(self, values: Sequence[T], directive: Directive, part: str) -> T:
        """The most common of the servers' values for an option that applies to all of them."""
        counts = Counter(values)
        if len(counts) > 1:
            self.note(directive, "most_common", part)
        return counts.most_common(1)[0][0]

    def persist(self, directive: Directive, first: str) -> None:
        """Turn on sticky sessions if clients return. `first` is how a client's first server is chosen."""
        self.note(directive, "sticky" if self.clients else "not_sticky")
        if self.clients:
            self.set({"strategy": {"name": "sticky_cookie", "first": first}, "recorded_sources": False})
            self.derived.hash = None
            self.derived.findings[:] = [
                found.model_copy(update={"reason": "sticky_hash", "status": "approximated"}) if found.reason in _HASHES else found
                for found in self.derived.findings
            ]

    @property
    def is_sticky(self) -> bool:
        """Whether `persist` has turned on sticky sessions."""
        return name_of(self.derived.options.get("strategy")) == "sticky_cookie"

    def limit_cookie_age(self, key: str, parse: Parser) -> None:
        """Read the lifetime of the sticky cookie, if there is one. 0 means that it does not expire."""
        if self.is_sticky and (age_ms := self.setting(key, Range(parse, 0, DAY_MS), "sessions.max_age_s")):
            self.set({"sessions.max_age_s": max(age_ms, 1) / 1000})

    def limit_connecting(self, name: str, bounds: Range, default: str) -> float | None:
        """Set and return the connect timeout, in milliseconds. `name` and `default` are written as in the file."""
        timeout_ms = self.setting(self._key(name.split()), bounds, "retries.connect_timeout_ms")
        if timeout_ms is None:
            self.assume(f"{name} {default}")
            timeout_ms = bounds.parse(default)
        self.set({"retries.connect_timeout_ms": max(timeout_ms, 1) if timeout_ms else None})
        return timeout_ms or None

    def reuse_connections(self, idle_timeout_ms: float | None, pool_size: int = MAX_POOL_SIZE, order: str = "lifo") -> None:
        """Call it once the number of balancers is set. The pool size is per server."""
        balancers = int(str(self.derived.options.get("balancers.count", 1)))
        self.assume("keep-alive timeout", "server_keep_alive")
        self.set(
            {
                "keep_alive.on": True,
                "keep_alive.idle_timeout_s": idle_timeout_ms / 1000 if idle_timeout_ms else None,
                "keep_alive.pool_size": min(pool_size, MAX_POOL_SIZE, MAX_POOLED_PER_SERVER // balancers),
                "keep_alive.reuse": order,
            }
        )

    def finish(self, ignored: Callable[[str], str]) -> Derived:
        """Report every remaining directive with the reason that `ignored` gives for its key."""
        if self.derived.options.get("health.on") and not self.derived.options.get("health.connect_only"):
            self.assume("health endpoint", "health_endpoint")
        for directive in self.directives:
            if id(directive) not in self._noted:
                self.note(directive, ignored(self._key(directive.words)))
        return self.derived


def integer(word: str) -> float | None:
    """A whole number that is not negative."""
    return int(word) if re.fullmatch("[0-9]{1,12}", word) else None


def counts(low: float = 0, high: float = MAX_COUNT) -> Range:
    """The range of a whole number."""
    return Range(integer, low, high)


def accepted(bounds: Range, least: float = 1, most: float = inf) -> Range:
    """`bounds` for a value that the product itself rejects outside of these limits. Such a value is unreadable, and not clamped."""

    def parse(word: str) -> float | None:
        value = bounds.parse(word)
        return value if value is not None and least <= value <= most else None

    return bounds._replace(parse=parse)


def either(value: float | None, default: float) -> float:
    """`value`, which may be 0, unless it is missing."""
    return default if value is None else value


def assignments(words: Iterable[str]) -> dict[str, str]:
    """Parameters of the form `name=value` or `name`, by name."""
    return {name: value for name, _, value in (word.partition("=") for word in words)}


def name_of(strategy: JsonValue) -> str:
    """The name of a strategy."""
    return str(strategy.get("name")) if isinstance(strategy, dict) else ""


def first_choice(strategy: JsonValue) -> str:
    """The rule of sticky sessions that is closest to `strategy`."""
    name = name_of(strategy)
    return "round_robin" if "round_robin" in name else "least_connections" if "least" in name else "random"


def failures(conditions: Iterable[str], meanings: Mapping[str, Sequence[str]]) -> list[JsonValue]:
    """The values of retries.retry_on for a product's retry conditions."""
    meant = {failure for condition in conditions for failure in meanings.get(condition, ())}
    return [failure for failure in ("timeout", "crashed", "refused", "rejected") if failure in meant]


def statuses(conditions: Iterable[str], meanings: Mapping[str, Sequence[str]]) -> list[JsonValue]:
    """The values of retries.statuses for the same conditions, whose meanings include statuses as text."""
    meant = {failure for condition in conditions for failure in meanings.get(condition, ())}
    return [status for status in STATUSES if str(status) in meant]


def retried(retries: Retries) -> set[str]:
    """The failures and statuses that are retried, in the terms of those meanings."""
    return {*retries.retry_on, *map(str, retries.statuses)}


def nested(options: Mapping[str, JsonValue]) -> Json:
    """Options by dotted path as a tree."""
    tree: Json = {}
    for path, value in options.items():
        group, _, name = path.partition(".")
        inner = tree.get(group)
        tree[group] = nested({**(inner if isinstance(inner, dict) else {}), name: value}) if name else value
    return tree
