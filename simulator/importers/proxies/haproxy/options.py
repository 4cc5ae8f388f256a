"""Derives load balancer options from HAProxy's directives. Defaults: Configuration Manual of HAProxy 2.6 and 3.3, 4.2 and 5.2."""

import re
from collections.abc import Sequence

from simulator.importers.proxies.derivation import (
    DAY_MS,
    MAX_BALANCERS,
    MAX_COUNT,
    Derived,
    Json,
    Range,
    Reader,
    Server,
    accepted,
    counts,
    either,
    first_choice,
    name_of,
)
from simulator.importers.proxies.haproxy import versions, vocabulary
from simulator.importers.proxies.haproxy.observing import derive_observation
from simulator.importers.proxies.haproxy.retries import derive_retries
from simulator.importers.proxies.haproxy.values import POSITIVE_TIMES, TIMES, Member, enabled, milliseconds, number, shared, signed
from simulator.importers.proxies.redaction import NAME, UNREADABLE
from simulator.importers.proxies.selection import Words, check_server_count
from simulator.scenarios.proxy_origin import Directive

MAX_WEIGHT, MAX_DRAWS = 256, 16
PURGE_DELAY_MS = 5000
_HASHED = ("source", "uri", "url_param", "hdr", "hash", "rdp-cookie")
_OPPOSITES = {
    "no-check": "check",
    "no-backup": "backup",
    "enabled": "disabled",
    "no-ssl": "ssl",
    "no-check-ssl": "check-ssl",
    "no-agent-check": "agent-check",
}
_IGNORED_PARAMETERS = {
    **dict.fromkeys(("minconn", "maxqueue", "agent-check", "redir", "non-stick", "init-state"), "not_modelled"),
    **dict.fromkeys(("on-marked-down", "on-marked-up", "id", "hash-key", "strict-maxconn"), "minor"),
    **dict.fromkeys(("port", "addr", "healthcheck"), "check_content"),
    **dict.fromkeys(("pool-low-conn", "max-reuse"), "reuse"),
    "resolvers": "host_name",
    UNREADABLE: "unknown",
}


def derive(directives: Sequence[Directive], clients: int) -> Derived:
    """The options, the servers and the report."""
    reader = Reader(directives, vocabulary.key, clients)
    reader.skip(*reader.all("frontend", "backend", "listen"))
    for directive in reader.all("default_backend", "use_backend"):
        reader.note(directive, "selects" if directive.words[-1] == NAME else "routing")
    members = _members(reader)
    is_http = _mode(reader)
    version = _version(reader)
    _strategy(reader, version)
    _persistence(reader, members, is_http)
    _servers(reader, members)
    _order(reader)
    _health(reader, [member for member in members if member.is_checked])
    connect = reader.limit_connecting("timeout connect", TIMES, "0")
    derive_retries(reader, connect, is_http)
    derive_observation(reader, members)
    _limits(reader, connect)
    _aborts(reader, version, is_http)
    _keep_alive(reader, members, is_http)
    return reader.finish(lambda key: vocabulary.REPORTED.get(key, "unknown"))


def strategy_of(words: Words, consistent: bool = False) -> Json:
    """The strategy for a `balance` directive."""
    algorithm = "".join(words[1:2])
    if draws := re.fullmatch(r"random(?:\(([0-9]{1,6})\))?", algorithm):
        return {"name": "haproxy_random", "draws": min(max(int(draws[1] or 2), 1), MAX_DRAWS)}
    if algorithm in _HASHED:
        return {"name": "haproxy_hash", "consistent": consistent}
    if algorithm in ("first", "sticky"):
        return {"name": "first", "maxconn": MAX_COUNT}  # the servers' own limits decide
    return {"name": "haproxy_leastconn" if algorithm == "leastconn" else "smooth_weighted_round_robin"}


def server_count(words: Words) -> int:
    """How many servers a line defines."""
    return len(vocabulary.template_range("".join(words[2:3]))) if words[0] == "server-template" else 1


def _mode(reader: Reader) -> bool:
    mode = reader.last("mode")
    is_http = mode is not None and "http" in mode.words
    if mode is None:
        reader.assume("mode tcp", "per_connection")
    else:
        reader.note(mode, "per_request" if is_http else "per_connection")
    return is_http


def _version(reader: Reader) -> str:
    """The range of versions that the file shows, or nothing."""
    evidence = reader.last(versions.KEY)
    if evidence is None:
        return ""
    reader.note(evidence, "version", " ".join(evidence.words[1:-1]), version=evidence.words[-1])
    reader.skip(evidence)
    return evidence.words[-1]


def _strategy(reader: Reader, version: str) -> None:
    balance = reader.last("balance")
    default = "random(2)" if version in (versions.SINCE_3_3, versions.SINCE_3_4) else "roundrobin"
    words = balance.words if balance and len(balance.words) > 1 else ["balance", default]
    hash_type = reader.last("hash-type") if words[1] in _HASHED else None
    strategy = strategy_of(words, hash_type is not None and "consistent" in hash_type.words)
    if version == versions.SINCE_3_4:
        reader.derived.variants["haproxy_random"] = {"rate_breaks_ties": True}
    elif version not in (versions.BEFORE_2_1, versions.BEFORE_3_3) and strategy.get("draws", 1) != 1:
        reader.assume("balance random", "random_ties")
    reader.set({"strategy": strategy | reader.derived.variants.get(name_of(strategy), {})})
    reader.derived.strategy = " ".join(words)
    if balance is None:
        reader.assume(f"balance {default}", "default" if version else "version_default")
    elif words[1] == UNREADABLE:
        reader.note(balance, "unreadable")
    elif words[1] in _HASHED:
        _hashing(reader, balance, hash_type)
    elif words[1] == "sticky" or ("(" in words[1] and words[1] != f"random({strategy.get('draws')})"):
        reader.note(balance, "nearest_strategy", strategy=str(strategy["name"]))
    else:
        reader.note(balance, "sets", option="strategy")


def _hashing(reader: Reader, balance: Directive, hash_type: Directive | None) -> None:
    key = " ".join(word for word in balance.words[1:] if word != "path-only")
    reader.derived.hash = {"source": "haproxy_source", "uri": "haproxy_uri", "uri whole": "haproxy_uri_whole"}.get(key)
    reader.note(balance, "hash_of_log" if reader.derived.hash else "hash_of_sources")
    if hash_type is None:
        return
    is_exact = hash_type.words[2:] == [] or hash_type.words[1:] in (["map-based", "sdbm"], ["consistent", "sdbm", "avalanche"])
    reader.note(hash_type, "sets" if is_exact else "other_function", option="strategy.consistent")
    if "consistent" in hash_type.words and (factor := reader.setting("hash-balance-factor", counts(0, 10_000), "strategy", "nearest")):
        reader.set({"strategy": {"name": "bounded_ring_hash", "balance_factor": max(factor, 101)}})


def _persistence(reader: Reader, members: list[Member], is_http: bool) -> None:
    first = first_choice(reader.derived.options["strategy"])
    cookie = reader.last("cookie")
    if cookie and is_http and ("dynamic" in cookie.words or any("cookie" in member.parameters for member in members)):
        reader.persist(cookie, first)
        _cookie_age(reader, cookie)
    for directive in reader.all("stick"):
        reader.persist(directive, first)
    reader.note_all("minor", "stick-table")


def _cookie_age(reader: Reader, cookie: Directive) -> None:
    """Here, a number without a unit means seconds."""
    if not reader.is_sticky or "maxlife" not in cookie.words[:-1]:
        return
    word = cookie.words[cookie.words.index("maxlife") + 1]
    part = f"cookie … maxlife {word}"
    if age_ms := reader.value(cookie, f"{word}s" if word.isdecimal() else word, TIMES, part):
        reader.note(cookie, "sets", part, option="sessions.max_age_s")
        reader.set({"sessions.max_age_s": max(age_ms, 1) / 1000})


def _members(reader: Reader) -> list[Member]:
    members: list[Member] = []
    defaults: dict[str, str] = {}
    for directive in reader.directives:
        key = vocabulary.key(directive.words)
        if key not in ("server", "default-server"):
            continue
        reader.note(directive, "server" if key == "server" else "server_defaults")
        parameters = dict(defaults)
        for name, taken in vocabulary.parameters(directive.words):
            parameters.pop(_OPPOSITES.get(name, name), None)
            parameters[name] = "".join(taken[1:])
            if name in _IGNORED_PARAMETERS:
                reader.note(directive, _IGNORED_PARAMETERS[name], f"{key} … {' '.join(taken)}")
            elif name == "track":
                reader.note(directive, "nearest", f"{key} … track", option="health")
        if key == "default-server":
            defaults = parameters
            continue
        check_server_count(len(members) + server_count(directive.words))
        members += [Member(directive, parameters)] * server_count(directive.words)
        if directive.words[0] == "server-template":
            reader.note(directive, "template", "server-template")
    return members


def _servers(reader: Reader, members: list[Member]) -> None:
    any_checked = any(member.is_checked for member in members)
    for member in members:
        weight = either(number(reader, member, "weight", accepted(counts(), 0, MAX_WEIGHT)), 1)
        reader.derived.servers.append(
            Server(
                weight=weight or 1,
                backup="backup" in member.parameters,
                disabled="disabled" in member.parameters or weight == 0,
                max_connections=int(number(reader, member, "maxconn", counts()) or 0) or None,
                unchecked=any_checked and not member.is_checked,
            )
        )
    reader.set({"first_backup_only": not enabled(reader, "option allbackups", "first_backup_only")})
    if any("slowstart" in member.parameters for member in members):
        reader.set({"slow_start.window_ms": shared(reader, members, "slowstart", TIMES), "slow_start.least_weight": 0.001})
        reader.note(members[0].directive, "nearest", "slowstart", option="slow_start")


def _order(reader: Reader) -> None:
    """Use HAProxy's own order where it differs from smooth round robin. Its table has no slow start and no weights for backups."""
    options, servers = reader.derived.options, [server for server in reader.derived.servers if not server.disabled]
    active, backups = ({server.weight for server in servers if server.backup == backup} for backup in (False, True))
    fits = "slow_start.window_ms" not in options and (len(backups) <= 1 or options["first_backup_only"])
    if name_of(options["strategy"]) == "smooth_weighted_round_robin" and len(active) > 1 and fits:
        reader.set({"strategy": {"name": "haproxy_round_robin", "static": "static-rr" in reader.derived.strategy}})


def _health(reader: Reader, checked: list[Member]) -> None:
    reader.set({"health.connect_only": True, "health.fail_on_refusal": True, "health.after_result": True})
    if not checked:
        reader.assume("no-check")
        return
    kind = enabled(reader, "option check", "health.connect_only")
    expects = kind is not None and (kind.words[-1] != "tcp-check" or any("expect" in rule.words for rule in reader.all("tcp-check")))
    connect_only = [not expects and not _needs_response(member.parameters) for member in checked]
    interval = shared(reader, checked, "inter", POSITIVE_TIMES)
    reader.set(
        {
            "health.on": True,
            "health.connect_only": reader.common(connect_only, checked[0].directive, "check"),
            "health.interval_ms": interval,
            "health.timeout_ms": reader.setting("timeout check", TIMES, "health.timeout_ms") or interval,
            "health.rise": shared(reader, checked, "rise", accepted(counts(1, 1000))),
            "health.fall": shared(reader, checked, "fall", accepted(counts(1, 1000))),
            "health.fast_interval_ms": shared(reader, checked, "fastinter", POSITIVE_TIMES),
            "health.down_interval_ms": shared(reader, checked, "downinter", POSITIVE_TIMES),
        }
    )


def _needs_response(parameters: dict[str, str]) -> bool:
    """A check inherits TLS from its server unless it has its own address, and a hung server completes no handshake."""
    inherits_tls = "ssl" in parameters and not parameters.keys() & {"port", "addr", "no-check-ssl"}
    return inherits_tls or "check-ssl" in parameters or "healthcheck" in parameters


def _limits(reader: Reader, connect: float | None) -> None:
    """The global `maxconn` and the frontend's both apply."""
    limits = []
    for is_global in (True, False):
        found = [directive for directive in reader.all("maxconn") if (directive.scope == "process") == is_global]
        for earlier in found[:-1]:
            reader.note(earlier, "overridden", line=found[-1].line)
        if found and (limit := reader.value(found[-1], found[-1].words[-1], counts(0, MAX_COUNT))):
            reader.note(found[-1], "connections")
            limits.append(int(limit))
    timeout = reader.setting("timeout queue", TIMES, "queue.timeout_ms")
    if not timeout and connect and any(server.max_connections for server in reader.derived.servers):
        reader.assume("timeout queue = timeout connect")
    reader.set({"queue.on": True, "queue.timeout_ms": timeout or connect, "queue.max_in_flight": min(limits, default=None)})
    reader.note_all("shared_state", "nbthread")
    if (processes := reader.setting("nbproc", counts(1, MAX_BALANCERS), "balancers.count") or 1) > 1:
        reader.set({"balancers.count": int(processes), "balancers.placement": "at_random"})


def _aborts(reader: Reader, version: str, is_http: bool) -> None:
    """`option abortonclose` is the default of HTTP backends since 3.3. It matters only if requests can be queued."""
    if not any(server.max_connections for server in reader.derived.servers):
        return
    directive = reader.last("option abortonclose")
    if directive and directive.words[0] != "default":
        reader.note(directive, "frees_connection" if directive.words[0] == "option" else "holds_connection")
    elif is_http and version in (versions.SINCE_3_3, versions.SINCE_3_4):
        reader.assume("option abortonclose", "frees_connection")
    else:
        reader.assume("no option abortonclose", "holds_connection")


def _keep_alive(reader: Reader, members: list[Member], is_http: bool) -> None:
    """With `http-reuse safe`, a reset closes the client's connection instead of causing a 502, which is not simulated."""
    reuse = reader.last("http-reuse")
    closes = [reader.last(f"option {name}") for name in ("httpclose", "http-server-close", "forceclose")]
    is_shared = is_http and reuse is not None and reuse.words[-1] in ("always", "aggressive")
    if reuse is None or not members or not is_shared or any(option and option.words[0] == "option" for option in closes):
        for member in members:
            for name in sorted(member.parameters.keys() & {"pool-max-conn", "pool-purge-delay"}):
                reader.note(member.directive, "reuse", f"server … {name}")
        return
    sizes = [either(number(reader, member, "pool-max-conn", Range(signed, -1, MAX_COUNT)), -1) for member in members]
    delays = [either(number(reader, member, "pool-purge-delay", Range(milliseconds, 0, DAY_MS / 2)), PURGE_DELAY_MS) for member in members]
    size = reader.common(sizes, members[0].directive, "pool-max-conn")
    delay = reader.common(delays, members[0].directive, "pool-purge-delay")
    if size and delay:
        reader.note(reuse, "reuse_order")
        reader.assume(f"pool-purge-delay {delay:.0f}ms", "purged")
        reader.reuse_connections(max(2 * delay, 1), int(size) if size > 0 else MAX_COUNT, "fifo")
