"""Derives load balancer options from NGINX's directives.

Defaults: ngx_http_upstream_module (server), ngx_http_proxy_module, ngx_stream_proxy_module and ngx_core_module of NGINX 1.22 to 1.29.
"""

import re
from collections.abc import Sequence

from simulator.importers.proxies.derivation import (
    DAY_MS,
    MAX_BALANCERS,
    MAX_RETRIES,
    RETRY_CONDITIONS,
    Derived,
    Json,
    Range,
    Reader,
    Server,
    accepted,
    assignments,
    counts,
    either,
    failures,
    first_choice,
    statuses,
)
from simulator.importers.proxies.nginx import outline, vocabulary
from simulator.importers.proxies.nginx.keep_alive import derive_keep_alive
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.scenarios.proxy_origin import Directive

ASSUMED_WORKERS = 4
WORKER_CONNECTIONS = 512
MAX_FAILS, FAIL_TIMEOUT_MS = 1, 10_000
MEANINGS = {
    "error": ("refused", "crashed"),
    "timeout": ("timeout",),
    "http_500": ("500",),
    "http_502": ("502",),
    "http_503": ("503", "rejected"),
    "http_504": ("504",),
    "on": ("refused",),
}

_UNITS_MS = {"ms": 1, "s": 1000, "": 1000, "m": 60_000, "h": 3_600_000, "d": DAY_MS, "w": 7 * DAY_MS, "M": 30 * DAY_MS, "y": 365 * DAY_MS}
_TIME = re.compile(r"([0-9]{1,12})(ms|[smhdwMy]|$) ?")


def milliseconds(word: str) -> float | None:
    """A time such as `1m30s`. A number without a unit means seconds."""
    if not word or _TIME.sub("", word):
        return None
    return sum(int(amount) * _UNITS_MS[unit] for amount, unit in _TIME.findall(word))


def _whole_seconds(word: str) -> float | None:
    """In milliseconds, for a time that NGINX does not accept with the unit ms."""
    return None if "ms" in word else milliseconds(word)


def _rate(word: str) -> float | None:
    found = re.fullmatch(r"([0-9]{1,12})(?:r/([sm]))?", word)
    return int(found[1]) / (60 if found[2] == "m" else 1) if found and int(found[1]) else None


_TIMES, _POSITIVE_TIMES = Range(milliseconds, 0, DAY_MS), Range(milliseconds, 1, DAY_MS)


def derive(directives: Sequence[Directive], clients: int) -> Derived:
    """The options, the servers and the report."""
    reader = Reader(outline.drop_outline(directives), vocabulary.key, clients)
    reader.derived.routes = outline.list_settings(directives)
    reader.skip(*reader.all("events", "server_block", "location", "upstream"))
    reader.note_all("selects", "*_pass")
    _strategy(reader)
    _servers(reader)
    balancers = _workers(reader)
    _retries(reader)
    _rate_limit(reader, balancers)
    _connection_limit(reader, balancers)
    _queue(reader)
    _health(reader)
    derive_keep_alive(reader, milliseconds)
    for key in ("*_cache", "mirror"):
        if (switch := reader.last(key)) and switch.words[-1] == "off":
            reader.note(switch, "off")
    return reader.finish(lambda key: vocabulary.IGNORED.get(key, "unknown"))


def strategy_of(words: Words) -> Json:
    """The strategy for a balancing method; no words mean round robin."""
    match list(words):
        case ["least_conn" | "fair", *_]:
            return {"name": "weighted_least_connections"}
        case ["random", *rest]:
            return {"name": "power_of_two", "choices": 2 if "two" in rest else 1}
        case ["ip_hash", *_]:
            return {"name": "nginx_hash", "method": "ip"}
        case ["hash" | "consistent_hash" as name, *rest]:
            return {"name": "nginx_hash", "method": "consistent" if "consistent" in rest or name != "hash" else "modulo"}
        case ["least_time", *_]:
            return {"name": "least_response_time"}
    return {"name": "smooth_weighted_round_robin"}


def _strategy(reader: Reader) -> None:
    method = reader.last("method")
    words = method.words if method else []
    strategy = strategy_of(words)
    reader.set({"strategy": strategy})
    reader.derived.strategy = " ".join(words) or "round robin"
    if method is None:
        reader.assume("round robin")
    elif words[0] in ("fair", "least_time", "consistent_hash") or any(word.startswith(("least_time=", UNREADABLE)) for word in words):
        reader.note(method, "nearest_strategy", strategy=str(strategy["name"]))
    elif words[0] in ("hash", "ip_hash"):
        reader.derived.hash = "nginx_ip_hash" if words[0] == "ip_hash" else vocabulary.HASH_KEYS.get("".join(words[1:2]))
        reader.note(method, "hash_of_log" if reader.derived.hash else "hash_of_sources")
    else:
        reader.note(method, "sets", option="strategy")
    if sticky := reader.last("sticky"):
        reader.persist(sticky, first_choice(strategy))


def _parameter(reader: Reader, directive: Directive, name: str, bounds: Range) -> float | None:
    word = assignments(directive.words[1:]).get(name)
    return None if word is None else reader.value(directive, word, bounds, f"{name}={word}")


def _servers(reader: Reader) -> None:
    directives = reader.all("server")
    servers = [_server(reader, directive) for directive in directives]
    max_fails, timeout = (servers[0].max_fails, servers[0].fail_timeout_ms) if servers else (MAX_FAILS, FAIL_TIMEOUT_MS)
    reader.set({"passive.on": True, "passive.max_fails": max_fails, "passive.fail_timeout_ms": timeout})
    reader.derived.servers = [
        server._replace(
            max_fails=None if server.max_fails == max_fails else server.max_fails,
            fail_timeout_ms=None if server.fail_timeout_ms == timeout else server.fail_timeout_ms,
        )
        for server in servers
    ]
    if not servers:
        reader.assume("server", "discovered")
    if not any("max_fails" in assignments(directive.words) for directive in directives):
        reader.assume("max_fails=1")
    if not any("fail_timeout" in assignments(directive.words) for directive in directives):
        reader.assume("fail_timeout=10s")
    windows = [_parameter(reader, directive, "slow_start", _TIMES) for directive in directives]
    if slow := [directive for directive, window in zip(directives, windows, strict=True) if window]:
        reader.set({"slow_start.window_ms": reader.common(windows, slow[0], "slow_start") or None, "slow_start.least_weight": 0.001})


def _server(reader: Reader, directive: Directive) -> Server:
    parameters = assignments(directive.words[2:])
    reader.note(directive, "server")
    for name, reason in ((UNREADABLE, "unknown"), ("route", "minor"), ("service", "host_name"), ("resolve", "host_name")):
        if name in parameters:
            reader.note(directive, reason, f"server … {name}")
    return Server(
        weight=either(_parameter(reader, directive, "weight", accepted(counts())), 1),
        backup="backup" in parameters,
        disabled="down" in parameters or "drain" in parameters,
        max_connections=int(_parameter(reader, directive, "max_conns", counts()) or 0) or None,
        max_fails=int(either(_parameter(reader, directive, "max_fails", counts()), MAX_FAILS)),
        fail_timeout_ms=either(_parameter(reader, directive, "fail_timeout", _TIMES._replace(parse=_whole_seconds)), FAIL_TIMEOUT_MS),
    )


def _workers(reader: Reader) -> int:
    """Sets and returns the number of balancers."""
    processes, zone, reuseport = reader.last("worker_processes"), reader.last("zone"), reader.last("listen")
    workers: float | None = 1
    if processes:
        word = processes.words[-1]
        workers = None if word in ("auto", UNREADABLE) else reader.value(processes, word, counts(1, MAX_BALANCERS))
        if zone or workers == 1:
            reader.note(processes, "shared_state" if zone else "sets", option="balancers.count")
        else:
            reader.note(processes, "own_state" if workers else "workers_unknown", count=ASSUMED_WORKERS)
    elif not zone:
        reader.assume("worker_processes 1", "default" if reader.all("events") else "workers_missing")
    if zone:
        reader.note(zone, "shared_state")
    count = 1 if zone else int(workers or ASSUMED_WORKERS)
    if count > 1:
        reader.set({"balancers.count": count, "balancers.placement": "at_random" if reuseport else "in_runs"})
        if reuseport:
            reader.note(reuseport, "sets", option="balancers.placement")
    if processes and workers is None:
        reader.note_all("per_worker", "worker_connections")
    elif connections := _worker_connections(reader):
        reader.set({"breakers.max_requests": int(connections // 2 * (workers or 1) // count)})  # one to the client, one to the server
    return count


def _worker_connections(reader: Reader) -> float | None:
    """None for a file without the `events` block, since the value is then unknown."""
    if reader.all("events") and not reader.all("worker_connections"):
        reader.assume(f"worker_connections {WORKER_CONNECTIONS}")
        return WORKER_CONNECTIONS
    return reader.setting("worker_connections", counts(2, 10**7), "breakers.max_requests", "connections")


def _retries(reader: Reader) -> None:
    stream = reader.last("stream")
    module = next((directive.words[0].removesuffix("_pass") for directive in reader.all("*_pass")), "proxy")
    is_stream = stream is not None or (bool(reader.all("*_timeout")) and not reader.all("location"))
    if stream:
        reader.note(stream, "per_connection")
    directive = reader.last("*_next_upstream")
    conditions = directive.words[1:] if directive else ["on"] if is_stream else ["error", "timeout"]
    if directive is None:
        reader.assume(f"{module}_next_upstream {' '.join(conditions)}")
    elif UNREADABLE in conditions:
        reader.note(directive, "unreadable")
        conditions = ["error", "timeout"]
    else:
        is_known = set(conditions) <= {*MEANINGS, "off", "non_idempotent"}
        reader.note(directive, "sets" if is_known else "other_conditions", option=RETRY_CONDITIONS)
    conditions = [] if "off" in conditions else conditions
    retry_on, retried_statuses = failures(conditions, MEANINGS), statuses(conditions, MEANINGS)
    reader.limit_connecting(f"{module}_connect_timeout", _POSITIVE_TIMES, "60s")
    tries = reader.setting("*_next_upstream_tries", counts(0, MAX_RETRIES + 1), "retries.retries")
    timeout = reader.setting("*_timeout" if is_stream else "*_read_timeout", _POSITIVE_TIMES, "retries.try_timeout_ms")
    if timeout is None:
        reader.assume("proxy_timeout 10m" if is_stream else f"{module}_read_timeout 60s")
    reader.set(
        {
            "retries.retries": 0 if not retry_on and not retried_statuses else int(tries) - 1 if tries else MAX_RETRIES,
            "retries.retry_on": retry_on,
            "retries.statuses": retried_statuses,
            "retries.idempotent_only": not is_stream and "non_idempotent" not in conditions,
            "retries.target": "untried",
            "retries.backoff_ms": 0,
            "retries.try_timeout_ms": timeout or (600_000 if is_stream else 60_000),
            "retries.within_ms": reader.setting("*_next_upstream_timeout", _TIMES, "retries.within_ms") or None,
        }
    )


def _limits(reader: Reader, name: str) -> list[tuple[Directive, Directive]]:
    """The limits that apply to all of the scenario's requests, each with its zone."""
    dry_run = reader.last(f"{name}_dry_run")
    if dry_run and dry_run.words[-1] == "on":
        reader.note(dry_run, "off")
        return []
    found = []
    for limit, zone in zip(reader.directives, [*reader.directives[1:], None], strict=False):
        if limit.words[0] != name:
            continue
        if zone is None or zone.words[0] != f"{name}_zone" or len(zone.words) < 3:
            reader.note(limit, "not_modelled")
        elif zone.words[1] in vocabulary.SHARED_KEYS or (zone.words[1] in vocabulary.CLIENT_KEYS and reader.clients == 1):
            found.append((limit, zone))
        else:
            reader.note(limit, "per_client")
            reader.skip(zone)
    return found


def _rate_limit(reader: Reader, balancers: int) -> None:
    """The strictest limit. Workers share a zone, whereas each simulated balancer has its own bucket."""
    rated = [
        (rate, limit, zone)
        for limit, zone in _limits(reader, "limit_req")
        if (rate := _parameter(reader, zone, "rate", Range(_rate, 0.001 * balancers, 10**7)))
    ]
    for position, (rate, limit, zone) in enumerate(sorted(rated, key=lambda entry: entry[0])):
        if position:
            reader.note(limit, "not_modelled")
            reader.skip(zone)
            continue
        burst = _parameter(reader, limit, "burst", accepted(counts())) or 0
        reader.note(zone, "sets", option="rate_limit.rate_per_s")
        reader.note(
            limit, "rate_delay" if burst and "nodelay" not in limit.words else "nearest" if balancers > 1 else "sets", option="rate_limit"
        )
        reader.set({"rate_limit.rate_per_s": rate / balancers, "rate_limit.burst": max(1, (burst + 1) / balancers)})


def _connection_limit(reader: Reader, balancers: int) -> None:
    for limit, zone in _limits(reader, "limit_conn"):
        if most := reader.value(limit, limit.words[-1], accepted(counts(), most=65_535)):
            reader.note(limit, "nearest" if balancers > 1 else "sets", option="breakers.max_requests")
            reader.skip(zone)
            before, share = reader.derived.options.get("breakers.max_requests"), max(1, int(most) // balancers)
            reader.set({"breakers.max_requests": min(before, share) if isinstance(before, int) else share})


def _queue(reader: Reader) -> None:
    """The queue of NGINX Plus."""
    if (queue := reader.last("queue")) and (limit := reader.value(queue, "".join(queue.words[1:2]), counts(1))):
        reader.note(queue, "sets", option="queue")
        reader.set(
            {
                "queue.on": True,
                "queue.limit": int(limit),
                "queue.timeout_ms": _parameter(reader, queue, "timeout", _POSITIVE_TIMES) or 60_000,
            }
        )


def _health(reader: Reader) -> None:
    """Active checks: `health_check` of NGINX Plus, and `check` of Tengine, whose times are in milliseconds."""
    thresholds = counts(1, 1000)
    if plus := reader.last("health_check"):
        reader.note(plus, "nearest", option="health")
        interval = _parameter(reader, plus, "interval", _POSITIVE_TIMES) or 5000
        reader.set(
            {
                "health.on": True,
                "health.fail_on_refusal": True,
                "health.interval_ms": interval,
                "health.timeout_ms": interval,
                "health.fall": int(_parameter(reader, plus, "fails", thresholds) or 1),
                "health.rise": int(_parameter(reader, plus, "passes", thresholds) or 1),
            }
        )
    if check := reader.last("check"):
        reader.note(check, "nearest", option="health")
        reader.set(
            {
                "health.on": True,
                "health.fail_on_refusal": True,
                "health.after_result": True,
                "health.connect_only": "type=tcp" in check.words,
                "health.interval_ms": _parameter(reader, check, "interval", counts(1, DAY_MS)) or 30_000,
                "health.timeout_ms": _parameter(reader, check, "timeout", counts(1, DAY_MS)) or 1000,
                "health.fall": int(_parameter(reader, check, "fall", thresholds) or 5),
                "health.rise": int(_parameter(reader, check, "rise", thresholds) or 2),
            }
        )
