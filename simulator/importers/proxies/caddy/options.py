"""Derives load balancer options from the directives of a reverse_proxy."""

from collections.abc import Sequence
from math import ceil

from simulator.importers.durations import duration_ms
from simulator.importers.proxies.caddy import retry_match, vocabulary
from simulator.importers.proxies.derivation import (
    MAX_COUNT,
    MAX_RETRIES,
    RETRY_CONDITIONS,
    Derived,
    Json,
    Range,
    Reader,
    Server,
    counts,
    failures,
    first_choice,
    statuses,
)
from simulator.importers.proxies.go_proxies import DURATIONS, MAX_WAIT_MS, active_checks, passive_checks, pool_connections
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.scenarios.proxy_origin import Directive
from simulator.systems.load_balancer.config.keep_alive import MAX_POOL_SIZE
from simulator.systems.load_balancer.config.resilience import STATUSES

TRY_INTERVAL_MS, DIAL_TIMEOUT_MS = 250, 3000
IDLE_TIMEOUT_MS, POOL_SIZE = 120_000, 32
_MAX_CHOICES = 16


def derive(directives: Sequence[Directive], clients: int) -> Derived:
    """The options, the servers and the report."""
    bare = [
        each.model_copy(update={"words": [word for word in each.words if word != vocabulary.OPEN] or each.words}) for each in directives
    ]
    reader = Reader(bare, vocabulary.key, clients)
    reader.note_all("selects", "handler")
    for directive in reader.all("transport"):
        if UNREADABLE in directive.words:
            reader.note(directive, "unknown")
        reader.skip(directive)
    _servers(reader, _strategy(reader))
    _retries(reader)
    _timeout(reader)
    _keep_alive(reader)
    _active_checks(reader)
    _passive_checks(reader)
    return reader.finish(lambda key: vocabulary.IN_HANDLER.get(key, "unknown"))


def strategy_of(policy: Words) -> Json:
    """The strategy for the arguments of lb_policy."""
    match list(policy):
        case ["round_robin", *_]:
            return {"name": "round_robin"}
        case ["weighted_round_robin", *_]:
            return {"name": "caddy_weighted_round_robin"}
        case ["least_conn", *_]:
            return {"name": "least_connections"}
        case ["random_choose", *rest]:
            choices = int(rest[0]) if rest and rest[0].isdecimal() else 2
            return {"name": "caddy_random_choose", "choices": min(max(choices, 2), _MAX_CHOICES)}
        case ["first", *_]:
            return {"name": "first", "maxconn": MAX_COUNT}
        case [name, *_] if name in vocabulary.HASHES:
            return {"name": "rendezvous"}
    return {"name": "random"}


def _strategy(reader: Reader) -> Directive | None:
    """Returns the directive with the policy for new clients: for a cookie, that is its fallback."""
    policy = reader.last("lb_policy")
    cookie = policy if policy and policy.words[1:2] == ["cookie"] else None
    reader.derived.strategy = " ".join(policy.words[: 3 if "random_choose" in policy.words else 2]) if policy else "lb_policy random"
    policy = reader.last("fallback") if cookie else policy
    words = policy.words[1:] if policy else []
    strategy = strategy_of(words)
    reader.set({"strategy": strategy})
    if policy is None:
        reader.assume("fallback random" if cookie else "lb_policy random")
    elif not words or words[0] == UNREADABLE:
        reader.note(policy, "unreadable")
    elif words[0] == "cookie":
        reader.note(policy, "nearest_strategy", strategy="random")
    elif words[0] in vocabulary.HASHES:
        reader.derived.hash = vocabulary.HASHES[words[0]]
        reader.note(policy, "other_hash" if reader.derived.hash else "hash_of_sources")
        if not cookie:
            reader.note_all("not_modelled", "fallback")
    elif words[0] == "random_choose":
        reader.note(policy, "caddy_sampling")
        if words[1:] != [str(strategy["choices"])]:
            reader.note(policy, "clamped" if words[-1].isdecimal() else "unreadable", value=str(strategy["choices"]))
    else:
        reader.note(policy, "sets", option="strategy")
    if cookie:
        reader.persist(cookie, first_choice(strategy))
        reader.limit_cookie_age("max_age", duration_ms)
    return policy


def _servers(reader: Reader, policy: Directive | None) -> None:
    directives = reader.all("server")
    for directive in directives:
        reader.note(directive, "server")
    reader.note_all("discovered", "dynamic")
    if not directives and not reader.all("dynamic"):
        reader.assume("to", "discovered")
    weights: list[float | None] = [1] * len(directives)
    if policy and policy.words[1:2] == ["weighted_round_robin"]:
        given = [reader.value(policy, word, counts()) for word in policy.words[2:]]
        if len(given) != len(directives):
            reader.note(policy, "weight_count")
        if any(given[: len(directives)]):
            weights = (given + [0] * len(directives))[: len(directives)]
    limit = _connection_limit(reader) if directives else None
    reader.derived.servers = [Server(weight or 1, disabled=weight == 0, max_connections=limit) for weight in weights]
    if not directives:
        reader.note_all("not_modelled", "unhealthy_request_count")


def _connection_limit(reader: Reader) -> int | None:
    """A server at unhealthy_request_count is skipped. At max_conns_per_host it is still chosen, which is closer to having no limit."""
    reader.note_all("still_chosen", "max_conns_per_host")
    limit = reader.setting("unhealthy_request_count", counts(), "servers.max_connections")
    return int(limit) if limit else None


def _retries(reader: Reader) -> None:
    """Each retry asks the policy again, so it may go to the server that has just failed."""
    reader.set({"retries.idempotent_only": True})
    count = reader.setting("lb_retries", counts(0, MAX_RETRIES), "retries.retries")
    duration = reader.setting("lb_try_duration", DURATIONS, "retries.within_ms")
    if not count and not duration:
        if not reader.all("lb_retries") and not reader.all("lb_try_duration"):
            reader.assume("lb_retries 0")
        return
    interval = reader.setting("lb_try_interval", Range(duration_ms, 0, MAX_WAIT_MS), "retries.wait_ms")
    if duration and not interval:
        interval = TRY_INTERVAL_MS
        reader.assume(f"lb_try_interval {TRY_INTERVAL_MS}ms")
    if not count and duration and interval and (needed := ceil(duration / interval)) > MAX_RETRIES:
        is_alone = len(reader.derived.servers) == 1  # its retries have to outlast an outage; with more servers, the first ones matter
        reader.note(reader.all("lb_try_duration")[-1], "fewer_retries" if is_alone else "first_retries", count=needed, most=MAX_RETRIES)
        interval = min(duration / MAX_RETRIES, MAX_WAIT_MS) if is_alone else interval
    _retry_conditions(reader)
    reader.set(
        {
            "retries.retries": int(count or MAX_RETRIES),
            "retries.backoff_ms": 0,
            "retries.wait_ms": interval or None,
            "retries.wait_always": True,
            "retries.within_ms": max(duration, 1) if duration else None,
        }
    )


def _retry_conditions(reader: Reader) -> None:
    """The rules replace the default one. If none of them is understood, the default is the best guess."""
    stored = [(directive, retry_match.stored_rules(directive.words)) for directive in reader.all(retry_match.NAME)]
    rules = [rule for _, own in stored for rule in own] or [retry_match.DEFAULT]
    of_gets, of_posts = ({failure for rule in rules if method in rule.methods for failure in rule.failures} for method in ("GET", "POST"))
    is_mixed = bool(of_posts) and of_posts != of_gets
    for directive, own in stored:
        reader.note(directive, "not_modelled" if not own else "mixed_methods" if is_mixed else "sets", option=RETRY_CONDITIONS)
    if not stored:
        reader.assume(" ".join(retry_match.DEFAULT.line()))
    retried = of_gets | of_posts
    reader.set(
        {
            "retries.retry_on": [*failures([*retried, "dial"], retry_match.MEANINGS | {"dial": ("refused",)}), "no_server", "overflow"],
            "retries.statuses": statuses(retried, retry_match.MEANINGS),
            "retries.idempotent_only": not of_posts,
        }
    )


def _timeout(reader: Reader) -> None:
    if reader.limit_connecting("dial_timeout", DURATIONS, f"{DIAL_TIMEOUT_MS // 1000}s") is None:  # 0 means the default too
        reader.set({"retries.connect_timeout_ms": DIAL_TIMEOUT_MS})
    limits = [reader.setting(name, DURATIONS, "retries.try_timeout_ms") for name in ("response_header_timeout", "read_timeout")]
    if any(limits):
        reader.set({"retries.try_timeout_ms": max(min(filter(None, limits)), 1)})
    elif limits == [None, None]:
        reader.assume("response_header_timeout 0")


def _keep_alive(reader: Reader) -> None:
    """FastCGI has a connection for each request."""
    directive = reader.last("keepalive")
    if directive and directive.words[-1] == "off":
        reader.note(directive, "off")
    elif not vocabulary.is_fastcgi(reader.directives):
        idle_timeout = reader.setting("keepalive", DURATIONS, "keep_alive.idle_timeout_s") or IDLE_TIMEOUT_MS
        pool_size = reader.setting("keepalive_idle_conns_per_host", counts(0, MAX_POOL_SIZE), "keep_alive.pool_size") or POOL_SIZE
        pool_connections(reader, idle_timeout, pool_size)


def _active_checks(reader: Reader) -> None:
    switches = reader.all(*vocabulary.CHECK_SWITCHES)
    is_dynamic = bool(reader.all("dynamic"))
    for directive in switches:
        reader.note(directive, "dynamic_unchecked" if is_dynamic else "sets", option="health.on")
    if not switches or is_dynamic:
        return
    for name, default in (("health_interval", "30s"), ("health_timeout", "5s")):
        if not reader.all(name):
            reader.assume(f"{name} {default}")
    is_summed = any(directive.words[-1] not in ("0", "1") for directive in reader.all("health_fails")[-1:])
    reader.set(
        active_checks(
            reader.setting("health_interval", DURATIONS, "health.interval_ms"),
            reader.setting("health_timeout", DURATIONS, "health.timeout_ms"),
            reader.setting("health_passes", counts(0, 1000), "health.rise"),
            reader.setting("health_fails", counts(0, 1000), "health.fall", "running_total" if is_summed else "sets"),
        )
    )


def _passive_checks(reader: Reader) -> None:
    if duration := reader.setting("fail_duration", DURATIONS, "outliers.base_ejection_ms", "ejection"):
        reader.set(passive_checks(reader.setting("max_fails", counts(), "outliers.consecutive") or 1, duration))
        for directive in reader.all("unhealthy_status"):
            reader.note(directive, "unreadable" if UNREADABLE in directive.words else "sets", option="outliers.statuses")
        codes = {word for directive in reader.all("unhealthy_status") for word in directive.words[1:]}
        reader.set(
            {
                "outliers.window_ms": max(duration, 1),
                "outliers.statuses": [status for status in STATUSES if codes & {str(status), "5xx"}],
            }
        )
        reader.note_all("not_modelled", "unhealthy_latency")
