"""The NGINX directives that concern balancing, and what may be stored of each."""

import re
from collections.abc import Iterable

from simulator.importers.proxies import redaction
from simulator.importers.proxies.derivation import assignments
from simulator.importers.proxies.redaction import ADDRESS, OMITTED, UNREADABLE
from simulator.importers.proxies.selection import Words

MODULES = ("proxy", "fastcgi", "uwsgi", "scgi", "grpc", "memcached")
PASSES = {f"{module}_pass" for module in MODULES}
METHODS = ("least_conn", "ip_hash", "hash", "random", "least_time", "fair", "consistent_hash")
CONDITIONS = (
    "error",
    "timeout",
    "invalid_header",
    "invalid_response",
    "non_idempotent",
    "denied",
    "not_found",
    "off",
    "on",
    *(f"http_{status}" for status in (403, 404, 429, 500, 502, 503, 504)),
)
HASH_KEYS = {
    "$request_uri": "nginx_uri",
    "$uri": "nginx_path",
    "$document_uri": "nginx_path",
    "$remote_addr": "nginx_address",
    "$binary_remote_addr": "nginx_binary_address",
}
CLIENT_KEYS = ("$remote_addr", "$binary_remote_addr")
SHARED_KEYS = ("$server_name", "$server_port", "$server_addr", "$host", "$http_host", "$hostname", "all")
"""Keys of a limit that are the same for all requests to a site."""

PROCESS = ("worker_processes", "worker_connections", "accept_mutex", "multi_accept")
REUSE = ("*_http_version", "*_set_header", "*_keep_conn")
"""Read only for an upstream with `keepalive`, and of the headers only Connection."""
IGNORED = {
    "*_connect_timeout": "no_effect",
    "*_send_timeout": "minor",
    "*_cache": "cache",
    "*_ignore_client_abort": "minor",
    "*_intercept_errors": "minor",
    "*_request_buffering": "minor",
    "*_socket_keepalive": "reuse",
    "keepalive": "reuse",
    "keepalive_timeout": "reuse",
    "keepalive_requests": "reuse",
    "keepalive_time": "reuse",
    **dict.fromkeys(REUSE, "reuse"),
    "ntlm": "not_modelled",
    "accept_mutex": "minor",
    "multi_accept": "minor",
    "resolver": "minor",
    "resolver_timeout": "minor",
    "mirror": "not_modelled",
    "limit_rate": "minor",
    "balancer_by_lua_block": "not_modelled",
    "balancer_by_lua_file": "not_modelled",
    "state": "not_modelled",
    "check_http_send": "check_content",
    "check_http_expect_alive": "check_content",
    "check_keepalive_requests": "check_content",
    "error_page": "routing",
    "limit_req_zone": "no_effect",
    "limit_conn_zone": "no_effect",
    "limit_req": "no_effect",
    "limit_conn": "no_effect",
    "limit_req_dry_run": "no_effect",
    "limit_conn_dry_run": "no_effect",
    "listen": "no_effect",
    "*_timeout": "no_effect",
    "*_read_timeout": "no_effect",
}
ROUTE = {"*_read_timeout", "*_timeout", "*_next_upstream", "*_next_upstream_tries", "*_next_upstream_timeout", "health_check", *IGNORED} - {
    "listen",
    "limit_req_zone",
    "limit_conn_zone",
    "keepalive_timeout",
    "keepalive_requests",
    "keepalive_time",
    *REUSE,
}
"""What a location inherits. A star stands for the module of its `*_pass`."""

_NUMERIC = (
    "worker_connections",
    "keepalive_timeout",
    "*_http_version",
    "*_read_timeout",
    "*_timeout",
    "*_connect_timeout",
    "*_send_timeout",
    "*_next_upstream_tries",
    "*_next_upstream_timeout",
)
_SWITCHES = ("limit_req_dry_run", "limit_conn_dry_run", "accept_mutex", "multi_accept", "fastcgi_keep_conn")
_PARAMETERS = {
    "server": ("weight=", "max_conns=", "max_fails=", "fail_timeout=", "slow_start=", "backup", "down", "drain", "resolve"),
    "queue": ("timeout=",),
    "health_check": ("interval=", "fails=", "passes="),
    "limit_req": ("burst=", "delay=", "nodelay"),
    "check": ("interval=", "fall=", "rise=", "timeout="),
    "limit_req_zone": ("rate=",),
}


def key(words: Words) -> str:
    """Directives with the same key override each other."""
    module, _, rest = words[0].partition("_")
    return "method" if words[0] in METHODS else f"*_{rest}" if module in MODULES and rest else words[0]


def redacted(name: str, arguments: Words) -> list[str]:
    """A directive without anything that could be a secret or an address."""
    kind, first = key([name]), arguments[0] if arguments else ""
    if name == "server":
        return [name, ADDRESS, *_parameters(name, arguments[1:], mark_others=True)]
    if kind == "method":
        return _method(name, arguments)
    if kind in _NUMERIC:
        return [name, redaction.number(" ".join(arguments))]
    if name == "keepalive":
        return [name, redaction.number(first)]
    if kind == "*_set_header":
        value = "".join(arguments[1:2]).lower()
        return [name, "Connection", value if value in ("keep-alive", "close") else OMITTED if value else '""']
    if name == "worker_processes":
        return [name, "auto" if first.lower() == "auto" else redaction.number(first)]
    if kind == "*_next_upstream":
        return [name, *redaction.known(arguments or [""], CONDITIONS)]
    if name in _SWITCHES or first == "off":
        return [redaction.keyword(name), *redaction.known(arguments[:1], ("on", "off"))]
    if name.startswith("limit_") and name != "limit_rate":
        return _limit(name, arguments)
    if name in _PARAMETERS:
        size = [redaction.number(first)] if name == "queue" else ["type=tcp"] if name == "check" and _checks_by_tcp(arguments) else []
        return [name, *size, *_parameters(name, arguments)]
    return [redaction.keyword(name), *([OMITTED] if arguments else [])]


def redact_header(name: str, arguments: Words) -> list[str]:
    """The line that opens a server or a location."""
    if name == "server":
        return ["server_block"]
    return [name, "/" if arguments in (["/"], ["^~", "/"]) else OMITTED]


def list_supported(module: str, conditions: Iterable[str]) -> list[str]:
    """The retry conditions that the module accepts."""
    if module in ("fastcgi", "uwsgi", "scgi"):
        return [name for name in conditions if name not in ("http_502", "http_504")]
    return [name for name in conditions if module != "memcached" or not name.startswith("http_")]


def zone_of(arguments: Words) -> str:
    """The name of the zone that a limit defines or uses."""
    return assignments(arguments).get("zone", arguments[0] if arguments else "").partition(":")[0]


def _checks_by_tcp(arguments: Words) -> bool:
    return assignments(arguments).get("type", "tcp") == "tcp"


def _parameters(name: str, arguments: Words, mark_others: bool = False) -> list[str]:
    words = []
    for written, value in assignments(arguments).items():
        parameter = written.lower()
        if f"{parameter}=" in _PARAMETERS[name]:
            words.append(f"{parameter}={redaction.number(value)}")
        elif parameter in _PARAMETERS[name]:
            words.append(parameter)
        elif mark_others:
            words.append(f"{parameter}={OMITTED}" if parameter in ("route", "service") else UNREADABLE)
    return list(dict.fromkeys(words))


def _method(name: str, arguments: Words) -> list[str]:
    if name in ("hash", "consistent_hash"):
        variable = re.sub("[{}]", "", arguments[0]).lower() if arguments else ""
        return [name, variable if variable in HASH_KEYS else "$key", *redaction.known(arguments[1:], ("consistent",))]
    return [
        name,
        *redaction.known(
            arguments,
            ("two", "least_conn", "least_time=header", "least_time=last_byte", "header", "last_byte", "connect", "first_byte", "inflight"),
        ),
    ]


def _limit(name: str, arguments: Words) -> list[str]:
    """Zones keep their names, so that the lines to change fit the user's file."""
    zone = redaction.identifier(zone_of(arguments))
    if name == "limit_conn":
        return [name, zone, redaction.number(arguments[-1] if arguments else "")]
    if name == "limit_req":
        return [name, f"zone={zone}", *_parameters(name, arguments)]
    variable = next((word for word in arguments if "=" not in word), "")
    limited = variable if variable in (*CLIENT_KEYS, *SHARED_KEYS) else "$key" if "$" in variable else "all"
    size = redaction.number(assignments(arguments).get("zone", "").partition(":")[2])
    return [name, limited, f"zone={zone}:{size}", *(_parameters(name, arguments) if name in _PARAMETERS else [])]
