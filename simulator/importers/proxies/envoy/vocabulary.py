"""The Envoy fields that concern balancing. A directive is a dotted path and a value, of which only keywords and numbers are stored."""

import re
from collections.abc import Iterator

from simulator.importers.proxies import redaction
from simulator.importers.proxies.methods import METHODS
from simulator.importers.proxies.redaction import OMITTED, UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.tree import Value

POLICIES = (
    "ROUND_ROBIN",
    "LEAST_REQUEST",
    "RING_HASH",
    "RANDOM",
    "MAGLEV",
    "CLUSTER_PROVIDED",
    "LOAD_BALANCING_POLICY_CONFIG",
    "CLIENT_SIDE_WEIGHTED_ROUND_ROBIN",
)
CONDITIONS = (
    "5xx",
    "gateway-error",
    "reset",
    "reset-before-request",
    "connect-failure",
    "envoy-ratelimited",
    "retriable-4xx",
    "refused-stream",
    "retriable-status-codes",
    "retriable-headers",
    "http3-post-connect-failure",
    "cancelled",
    "deadline-exceeded",
    "internal",
    "resource-exhausted",
    "unavailable",
)
LB_CONFIGS = ("round_robin_lb_config", "least_request_lb_config", "ring_hash_lb_config", "maglev_lb_config", "load_balancing_policy")
CLUSTER = (
    "lb_policy",
    "connect_timeout",
    "health_checks",
    "outlier_detection",
    "circuit_breakers",
    "common_lb_config",
    "lb_subset_config",
    "max_requests_per_connection",
    "close_connections_on_host_health_failure",
    "ignore_health_on_host_removal",
    "preconnect_policy",
    *LB_CONFIGS[:-1],
)
ROUTE = (
    "timeout",
    "idle_timeout",
    "max_stream_duration",
    "retry_policy",
    "hedge_policy",
    "request_mirror_policies",
    "rate_limits",
    "priority",
    "metadata_match",
    "max_connect_attempts",
)
UNRELATED = re.compile(
    # names, statistics and logs
    r"@type|name|\w*stat_(?:name|prefix)|stats_\w+|track_\w+|lrs_\w+|access_log\w*|tracing|decorator|metadata|virtual_clusters|admin|node|"
    r"version_info|last_updated|hostname|locality|traffic_direction|validate_clusters|application_log_config|bootstrap_extensions|"
    # addresses, TLS and the encoding of messages
    r"address|additional_addresses|domains|dns_\w+|typed_dns_\w+|respect_dns_ttl|use_tcp_\w+|transport_socket\w*|tls_context|socket_options|"
    r"upstream_(?:bind_config|connection_options|http_protocol_options)|listener_filters|filter_chain_match|per_\w+_buffer_limit_bytes|"
    r"codec_type|http_protocol_options|protocol_selection|upgrade_configs|use_websocket|wait_for_warm_on_init|cleanup_interval|"
    # the content of requests and responses
    r"\w+_headers_to_(?:add|remove)|\w*rewrite\w*|\w*request_id\w*|server_\w+|use_remote_address|xff_\w+|skip_xff_append|append_x_\w+|"
    r"internal_address_config|normalize_path|merge_slashes|path_with_\w+|strip_\w+|\w+_client_cert_details|local_reply_config|cors|"
    r"include_\w*attempt_count\w*|add_user_agent|via|headers_with_underscores_action"
)
"""Fields that are known not to affect traffic."""
IDLE_TIMEOUT = "common_http_protocol_options.idle_timeout"
COOKIE_TTL = "session_state.typed_config.cookie.ttl"
LISTS = ("health_checks", "thresholds", "per_host_thresholds", "retry_host_predicate", "hash_policy")
"""Repeated fields, of which one entry is simulated."""

_GROUPS = (
    "health_checks",
    "outlier_detection",
    "circuit_breakers",
    "thresholds",
    "per_host_thresholds",
    "retry_budget",
    "budget_percent",
    "common_lb_config",
    "healthy_panic_threshold",
    "consistent_hashing_lb_config",
    "slow_start_config",
    "aggression",
    "min_weight_percent",
    "active_request_bias",
    "retry_policy",
    "retry_back_off",
    "token_bucket",
    "max_stream_duration",
    *LB_CONFIGS,
)
_IGNORED = (
    (r"max_requests_per_connection|preconnect_policy|http2|common_http_protocol_options\..*", "reuse"),
    (r"health_checks\.(?:http|grpc|tcp|custom)_health_check", "check_content"),
    (r"lb\..*|hash_policy|.*max_retries|session_state\..*|timeout", "no_effect"),
    (r"max_stream_duration\.grpc_\w+", "minor"),
    (
        r"health_checks\..+|idle_timeout|.*runtime_key|.*track_remaining|.*_jitter|close_connections.*|ignore_health.*|.*update_merge.*",
        "minor",
    ),
    (r"weighted_clusters", "routing"),
    (r"retry_policy\.retriable_status_codes|.*local_origin.*|.*gateway_failure", "no_effect"),
)


def key(words: Words) -> str:
    """The path, with the options of all load balancing policies under `lb`."""
    head, dot, rest = words[0].partition(".")
    return f"lb.{rest}" if dot and head in LB_CONFIGS else "lb_policy" if head == "load_balancing_policy" else words[0]


def ignored(path: str) -> str:
    """The reason for a field that sets no option."""
    return next((reason for pattern, reason in _IGNORED if re.fullmatch(pattern, path)), "not_modelled")


def flattened(path: str, value: Value) -> Iterator[tuple[list[str], int]]:
    """The redacted directives of a field, with their lines."""
    name = path.rpartition(".")[2]
    if name in LISTS and name in _GROUPS:
        entries = [entry for entry in value.listed() if entry.at("priority").text.upper() in ("", "DEFAULT", "0")]
        yield from (([path, OMITTED], entry.line) for entry in entries[1:2])
        value = entries[0] if entries else Value(value.line)
    if name not in _GROUPS or value.text or path.count(".") > 4:
        yield [path, _text(name, value)], value.line
    elif not value.fields and name not in LISTS:
        yield [path, "{}"], value.line
    else:
        for inner, below in value.fields.items():
            if inner not in ("priority", "@type"):
                yield from flattened(f"{path}.{inner if re.fullmatch('[a-z][a-z0-9_]{1,45}', inner) else UNREADABLE}", below)


def _methods(matchers: list[Value]) -> str:
    """The methods that any of the header matchers accepts, if all of them test only the method."""
    accepted: set[str] = set()
    for matcher in matchers:
        exact = matcher.at("exact_match").text or matcher.at("string_match", "exact").text
        pattern = matcher.at("safe_regex_match", "regex").text or matcher.at("string_match", "safe_regex", "regex").text
        alternatives = re.fullmatch(r"\^?(?:\((?:\?:)?)?([A-Z|]+)\)?\$?", exact or pattern)
        if matcher.at("name").text != ":method" or alternatives is None:
            return OMITTED
        named = set(alternatives[1].split("|"))
        accepted |= set(METHODS) - named if matcher.at("invert_match").text.lower() == "true" else named
    return ",".join(method for method in METHODS if method in accepted) or OMITTED


def _text(name: str, value: Value) -> str:
    if name == "retry_on":
        return ",".join(redaction.known(filter(None, re.split(r"[,\s]+", value.text)), CONDITIONS))[:200] or UNREADABLE
    if name == "lb_policy":
        return value.text.upper() if value.text.upper() in POLICIES else UNREADABLE
    if name == "retry_host_predicate":
        is_previous = any("previous_hosts" in entry.at("name").text + entry.at("typed_config", "@type").text for entry in value.listed())
        return "previous_hosts" if is_previous else OMITTED
    if name == "retriable_status_codes":
        codes = dict.fromkeys(item.text for item in (value, *value.items) if re.fullmatch("[1-5][0-9]{2}", item.text))
        return ",".join(sorted(codes, reverse=True)[:40][::-1]) or OMITTED
    if name == "retriable_request_headers":
        return _methods(value.listed())
    if name == "tcp_health_check":
        return OMITTED if "receive" in value.fields else "{}"
    if value.fields.keys() == {"value"}:  # the long form of a wrapper type
        value = value.at("value")
    if value.fields and value.fields.keys() <= {"seconds", "nanos"}:
        return redaction.number(f"{value.at('seconds').text or 0}.{value.at('nanos').text:0>9}s")
    if value.text.lower() in ("true", "false"):
        return value.text.lower()
    return redaction.number(re.sub(r"^\.", "0.", value.text)) if value.text else OMITTED
