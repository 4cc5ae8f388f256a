"""Finds the unknown directives and the unreadable values in all blocks of an NGINX configuration, whether or not they are simulated."""

from collections.abc import Iterator

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.unread import unread
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED, UNREADABLE, keyword
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.typos import Typo, find_wrong_words, has_unreadable, is_near_miss

_BLOCKS = ("http", "stream", "events", "server", "location", "if", "limit_except", "upstream")
"""The entries of other blocks, such as a map, are data."""
_COMMON_TEXT = """
    access_log error_log log_format log_not_found server_name server_tokens add_header add_trailer set_real_ip_from real_ip_header
    real_ip_recursive keepalive_timeout keepalive_requests keepalive_time tcp_nodelay tcp_nopush sendfile client_body_timeout
    client_body_buffer_size client_header_timeout client_header_buffer_size large_client_header_buffers gzip gzip_types gzip_vary
    gzip_proxied gzip_comp_level gzip_min_length ssl_certificate ssl_certificate_key ssl_protocols ssl_ciphers ssl_session_cache
    ssl_session_timeout ssl_session_tickets ssl_prefer_server_ciphers auth_basic auth_request *_set_header *_hide_header *_pass_header
    *_ignore_headers *_buffering *_request_buffering *_buffers *_buffer_size *_busy_buffers_size *_cache_path *_cache_key *_cache_valid
    *_cache_bypass *_cache_lock *_cache_use_stale *_cookie_domain *_cookie_path *_ssl_verify *_ssl_name *_ssl_server_name
"""
_COMMON = frozenset(_COMMON_TEXT.split())
"""Keys that unread.py knows only by a wildcard, which their misspellings match too."""


def list_typos(nodes: list[Node], is_pool: bool = False) -> Iterator[Typo]:
    """is_pool: they are in an upstream block, whose unknown directives are in its report."""
    for node in nodes:
        key = vocabulary.key([node.name])
        if is_pool or key in vocabulary.ROUTE or key in vocabulary.PROCESS:
            yield from _check_values(node)
        elif (found := unread(node)) and found.reason == "unknown":
            yield Typo(found, node.path, node.raw[0])
        elif is_near_miss(key, _COMMON):
            yield Typo(finding(f"{keyword(node.name)} {OMITTED}", "unknown", node.label, node.line), node.path, node.raw[0])
        if node.block and node.name in _BLOCKS:
            yield from list_typos(node.block, is_pool=node.name == "upstream")


def _check_values(node: Node) -> Iterator[Typo]:
    stored = vocabulary.redacted(node.name, node.arguments)
    if not has_unreadable(stored):
        return
    skipped = int(node.name in ("server", "limit_conn"))  # an address or a zone comes first
    head, shown = [node.name, *node.arguments[:skipped]], [node.name, *[OMITTED] * skipped]
    wrong = find_wrong_words(head, ([word] for word in node.arguments[skipped:]), _redact)
    is_unknown = node.name == "server" and _redact([*head, *wrong])[-1] == UNREADABLE
    if is_unknown:
        wrong = [word.partition("=")[0] for word in wrong]  # the value could be anything, such as a password
    found = finding(" ".join(stored), "unknown" if is_unknown else "unreadable", node.label, node.line)
    yield Typo(found, node.path, " ".join([*shown, *wrong]))


def _redact(words: Words) -> Words:
    return vocabulary.redacted(words[0], words[1:])
