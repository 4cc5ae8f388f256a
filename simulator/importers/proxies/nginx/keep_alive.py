"""Derives the reuse of upstream connections from `keepalive`. Source: ngx_http_upstream_module, keepalive."""

from simulator.importers.proxies.derivation import DAY_MS, Parser, Range, Reader, accepted, counts
from simulator.importers.proxies.nginx.vocabulary import REUSE

IDLE_TIMEOUT_MS = 60_000


def derive_keep_alive(reader: Reader, milliseconds: Parser) -> None:
    """NGINX has one pool for all servers of an upstream, and the simulator one for each."""
    pool = reader.last("keepalive")
    size = reader.value(pool, pool.words[-1], accepted(counts())) if pool else None
    if pool is None and reader.all("upstream"):
        reader.assume("keepalive", "no_keepalive")
    if pool is None or not size:
        return
    module = next((directive.words[0].removesuffix("_pass") for directive in reader.all("*_pass")), "")
    if not _sends_keep_alive(reader, module):
        reader.note(pool, "closes_connections" if module == "proxy" else "reuse")
        return
    for key in REUSE:
        if directive := reader.last(key):
            reader.note(
                directive, "sets" if directive.words[-1] in ("1.1", "keep-alive", '""', "on") else "nearest", option="keep_alive.on"
            )
    reader.note(pool, "nearest", option="keep_alive.pool_size")
    timeout_ms = reader.setting("keepalive_timeout", Range(milliseconds, 1, DAY_MS), "keep_alive.idle_timeout_s")
    if timeout_ms is None:
        reader.assume("keepalive_timeout 60s")
    reader.reuse_connections(timeout_ms or IDLE_TIMEOUT_MS, -(-int(size) // max(1, len(reader.derived.servers))))


def _sends_keep_alive(reader: Reader, module: str) -> bool:
    """Before 1.29.7, NGINX sends HTTP/1.0 and `Connection: close` by default."""
    version, header, keeps = (next((directive.words[-1] for directive in reversed(reader.all(key))), "") for key in REUSE)
    if module == "proxy":
        return version == "1.1" and header not in ("", "close")
    return keeps == "on" or module == "memcached"
