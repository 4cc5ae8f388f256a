"""Classifies the NGINX directives around a route that set no option. Whatever is not known to be harmless is reported."""

import re

from simulator.importers.proxies import redaction
from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED
from simulator.scenarios.proxy_origin import Finding

_READ_ELSEWHERE = re.compile(
    r"http|stream|events|server|location|upstream|include|listen|set|map|split_clients|geo|limit_(?:req|conn)_zone|\*_pass|\*_keep_conn|"
    + "|".join(vocabulary.PROCESS)
)
_HARMLESS = re.compile(
    # the process, logs and names
    r"user|pid|daemon|env|load_module|master_process|use|mail|pcre_jit|lock_file|thread_pool|timer_resolution|working_directory|"
    r"worker_(?:cpu_affinity|priority|rlimit_core|shutdown_timeout)|\w+_log|log_\w+|open_\w+|server_\w+|\S+_hash_(?:max|bucket)_size|"
    r"\w+_temp_path|limit_\w+_(?:status|log_level)|status_zone|(?:otel|opentracing|opentelemetry|vhost_traffic_status)\w*|"
    r"debug_(?:connection|points)|worker_aio_requests|(?:connection|request)_pool_size|"
    # the client's connection
    r"msie_(?:padding|refresh)|postpone_output|read_ahead|send_lowat|max_headers|early_hints|"
    r"ssl\w*|http[23]\w*|quic_\w+|tcp_no\w+|sendfile\w*|aio\w*|directio\w*|keepalive_\w+|lingering_\w+|reset_timedout_connection|"
    r"send_timeout|client_(?:body|header)_\w+|\w+_buffers|(?:set_)?real_ip_\w+|geoip\w+|"
    # the content of requests and responses
    r"max_ranges|if_modified_since|disable_symlinks|subrequest_output_buffer_size|"
    r"root|alias|index|autoindex\w*|types|default_type|charset\w*|etag|expires|(?:add|more)_\w+|(?:gzip|gunzip|brotli|zstd|sub_filter|ssi)\w*|"
    r"\w+_in_(?:headers|redirect)|ignore_invalid_headers|absolute_redirect|merge_slashes|chunked_transfer_encoding|error_page|"
    r"recursive_error_pages|auth_request_set|auth_basic_user_file|lua_\w+|js_(?:import|path|set|var)|"
    r"(?:init|init_worker|log|header_filter|body_filter)_by_lua\w*|"
    r"\*_(?:(?:set|hide|pass|ignore)_\w+|http_version|redirect|cookie_\w+|ssl\w*|\w*buffer\w*|\w*temp_\w+|param|index|split_path_info|"
    r"cache_\w+|no_cache|store\w*|bind|protocol|method|force_ranges)"
)
_REASONS = (
    (r"if|return|rewrite|break|try_files|internal|limit_except|valid_referers", "routing"),
    (r"allow|deny|satisfy|auth_basic|client_max_body_size|worker_rlimit_nofile|limit_rate_after|\*_\w+_rate|mirror_request_body", "minor"),
    (r"auth_\w+|modsecurity\w*|\w+_by_lua\w*|js_(?:access|content|filter|preread)|slice", "not_modelled"),
)


def is_read_elsewhere(key: str) -> bool:
    """Whether a directive sets up the process, a pool, a variable or a limit, or leads to one."""
    return bool(_READ_ELSEWHERE.fullmatch(key))


def unread(node: Node) -> Finding | None:
    """The report's row for a directive that `vocabulary.ROUTE` does not have; None if it cannot affect the traffic."""
    key = vocabulary.key([node.name])
    is_limited = node.name == "listen" and any(word.lower().startswith("backlog=") for word in node.arguments)
    if not is_limited and (is_read_elsewhere(key) or _HARMLESS.fullmatch(key)):
        return None
    reason = "minor" if is_limited else next((reason for pattern, reason in _REASONS if re.fullmatch(pattern, key)), "unknown")
    return finding(f"{redaction.keyword(node.name)} {OMITTED}", reason, node.label, node.line)
