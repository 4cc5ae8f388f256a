"""Reports the Envoy fields on a request's way that set no option. Whatever is not known to be harmless is listed."""

import re
from collections.abc import Collection, Iterator

from simulator.importers.proxies import redaction
from simulator.importers.proxies.envoy.vocabulary import UNRELATED
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.tree import Value
from simulator.scenarios.proxy_origin import Finding

_HARMLESS_FILTERS = re.compile(
    r"router|cors|gzip|(?:de)?compressor|grpc_(?:web|stats|json_transcoder|http1_bridge)|health_check|header_mutation|header_to_metadata|"
    r"http_connection_manager|tcp_proxy|upstream_codec"
)
_REASONS = (
    (r"match|require_tls|cluster_header", "routing"),
    (r"max_requests_per_connection|max_connection_duration|connection_pool_\w+", "reuse"),
    (
        r"\w*idle_timeout|request_headers_timeout|drain_\w+|delayed_close_timeout|max_request_headers_kb|\w+_protocol_options|"
        r"tcp_backlog_size|connection_balance_config|enable_reuse_port|\w+_window_size|connection_keepalive|max_headers_count",
        "minor",
    ),
    (
        r"request_timeout|max_stream_duration|max_grpc_timeout|max_concurrent_streams|typed_per_filter_config|health_check_config|filters|"
        r"overload_manager|layered_runtime|runtime|cluster_manager|cluster_type|original_dst_lb_config|internal_redirect_policy|"
        r"disabled|request_mirror_policies|runtime_fraction|http_filters|tunneling_config",
        "not_modelled",
    ),
)


def unread(value: Value, read: Collection[str]) -> Iterator[Finding]:
    """A row for each field of a mapping that is neither in `read` nor harmless."""
    for name, field in value.fields.items():
        if name not in read and not UNRELATED.fullmatch(name):
            reason = next((reason for pattern, reason in _REASONS if re.fullmatch(pattern, name)), "unknown")
            yield finding(_shown(name), reason, "", field.line)


def unread_filters(filters: Value, read: Collection[str]) -> Iterator[Finding]:
    """The same for a list of HTTP or network filters."""
    for entry in filters.listed():
        name = filter_name(entry)
        yield from unread(entry, ("typed_config", "config"))
        if name not in read and not is_harmless(entry):
            is_builtin = "envoy." in entry.at("name").text + entry.at("typed_config", "@type").text
            yield finding(f"filter {_shown(name) if is_builtin else redaction.NAME}", "not_modelled", "", entry.line)


def is_harmless(entry: Value) -> bool:
    """Whether a filter is known to pass ordinary requests on."""
    return bool(_HARMLESS_FILTERS.fullmatch(filter_name(entry)))


def filter_name(entry: Value) -> str:
    """The last part of a filter's name. Its type decides, since the name is free."""
    typed = re.findall(r"filters?\.(?:http|network)\.(\w+)", entry.at("typed_config", "@type").text)
    return str(typed[0]) if typed else entry.at("name").text.rpartition(".")[2]


def _shown(name: str) -> str:
    return name if re.fullmatch(r"(?:http[23]_)?[a-z][a-z_]{1,45}", name) else redaction.UNREADABLE
