"""The directives of a Caddyfile: which words of each may be stored, and why the others are not simulated."""

import re
from collections.abc import Iterable

from simulator.importers.proxies import redaction
from simulator.importers.proxies.reasons import by_name
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.selection import Words
from simulator.scenarios.proxy_origin import Directive

HANDLERS = ("reverse_proxy", "php_fastcgi")
CONTAINERS = ("handle", "handle_path", "route")
OPEN = "{"
"""The last word of a stored directive that has a block."""
VARIABLE = "{$…}"
"""The stored name of a directive that is an environment variable without a default."""

HASHES = {"ip_hash": "nginx_address", "client_ip_hash": "nginx_address", "uri_hash": "nginx_uri", "header": None, "query": None}
"""The hashing policies, with the Mapping.hash that has the same key."""
POLICIES = ("random", "random_choose", "least_conn", "round_robin", "weighted_round_robin", "first", "cookie", *HASHES)
CHECK_SWITCHES = ("health_uri", "health_path", "health_port")
CHECK_TIMING = ("health_interval", "health_timeout", "health_passes", "health_fails")
_NUMERIC = (
    *CHECK_TIMING,
    "lb_retries",
    "lb_try_duration",
    "lb_try_interval",
    "fail_duration",
    "max_fails",
    "unhealthy_request_count",
    "unhealthy_latency",
    "response_header_timeout",
    "read_timeout",
    "dial_timeout",
    "max_age",
    "max_conns_per_host",
    "keepalive_idle_conns_per_host",
)

IN_HANDLER = by_name(
    check_content="health_upstream health_headers health_method health_request_body health_status health_body health_follow_redirects",
    no_effect="health_interval health_timeout health_passes health_fails max_fails unhealthy_status unhealthy_latency lb_try_interval "
    "lb_retry_match fallback max_age keepalive keepalive_idle_conns_per_host",
    not_modelled="handle_response replace_status forward_proxy_url network_proxy max_conns_per_host",
    not_imported="import",
    variable_line=VARIABLE,
    minor="header_up header_down method rewrite flush_interval request_buffers response_buffers buffer_requests buffer_responses "
    "max_buffer_size stream_buffer_size stream_timeout stream_close_delay trusted_proxies verbose_logs read_buffer write_buffer "
    "write_timeout max_response_header proxy_protocol expect_continue_timeout resolvers tls tls_client_auth tls_insecure_skip_verify "
    "tls_curves tls_trusted_ca_certs tls_server_name tls_renegotiation tls_except_ports tls_trust_pool versions compression "
    "local_address root split env index try_files resolve_root_symlink capture_stderr keepalive_interval "
    "keepalive_idle_conns dial_fallback_delay tls_timeout @matcher",
)
"""For a subdirective that the options were not derived from."""

IN_SITE = by_name(
    routing="handle handle_path route invoke @matcher redir rewrite uri method try_files respond file_server map metrics acme_server",
    rules="basic_auth basicauth forward_auth abort error request_body",
    not_modelled="rate_limit intercept timeouts",
    cache="cache",
    not_imported="import",
    minor="tls bind log log_append log_skip skip_log log_name encode header request_header root fs vars templates push tracing "
    "handle_errors copy_response copy_response_headers",
)

GLOBAL = by_name(
    not_modelled="layer4 write listener_wrappers",
    cache="cache",
    not_imported="import",
    minor="debug http_port https_port default_bind grace_period shutdown_delay default_sni fallback_sni order storage storage_check "
    "storage_clean_interval renew_interval ocsp_interval acme_ca acme_ca_root acme_dns acme_eab cert_issuer skip_install_trust email "
    "admin on_demand_tls local_certs key_type auto_https metrics ocsp_stapling cert_lifetime log preferred_chains persist_config dns "
    "tls_resolvers ech renewal_window_ratio pki events filesystem name packet_conn_wrappers read_body read_header idle "
    "keepalive_interval keepalive_idle keepalive_count max_header_size enable_full_duplex log_credentials protocols protocol "
    "strict_sni_host trusted_proxies trusted_proxies_strict trusted_proxies_unix client_ip_headers trace 0rtt " + VARIABLE,
)
"""Including the options within `servers` and its `timeouts`."""


def key(words: Words) -> str:
    """The name by which a stored directive is looked up."""
    return "server" if words[0] == "to" else "handler" if words[0] in HANDLERS else words[0]


def is_fastcgi(directives: Iterable[Directive]) -> bool:
    """Whether the handler talks FastCGI instead of HTTP."""
    return any(directive.words[0] == "php_fastcgi" or directive.words[:2] == ["transport", "fastcgi"] for directive in directives)


def name_of(name: str) -> str:
    """A directive's name as it may be stored. The names of matchers are the user's own."""
    if name.startswith("{$"):
        return VARIABLE
    return "@matcher" if name.startswith("@") else name if name in GLOBAL else redaction.keyword(name)


def redacted(name: str, arguments: Words) -> list[str]:
    """The words of a subdirective that may be stored."""
    if name in ("lb_policy", "fallback") and arguments:
        numbers = arguments[0] in ("random_choose", "weighted_round_robin")
        rest = [redaction.number(word) for word in arguments[1:]] if numbers else [OMITTED] * bool(arguments[1:])
        return [name, *redaction.known(arguments[:1], POLICIES), *rest]
    if name in ("transport", "dynamic"):
        return [name, *redaction.known(arguments[:1], ("http", "fastcgi", "a", "srv", "multi"))]
    if name in _NUMERIC or name == "keepalive":
        word = "".join(arguments[:1])
        return [name, word if word == "off" else redaction.number(word)]
    if name == "unhealthy_status":
        return [name, *(word if re.fullmatch("[1-5][0-9x]{2}", word) else redaction.UNREADABLE for word in arguments)]
    return [name_of(name), *[OMITTED] * bool(arguments)]
