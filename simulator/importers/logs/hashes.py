"""Computes the hash that NGINX or HAProxy derives from a request's URI or client address when it selects a server.

Each value is the one before the modulo, the ring lookup or an avalanche step, so it does not depend on the servers.
"""

import posixpath
import re
import zlib
from collections.abc import Callable, Sequence
from functools import reduce
from ipaddress import ip_address
from operator import xor
from typing import Literal
from urllib.parse import unquote_to_bytes

import numpy as np

from simulator.scenarios.recordings.columns import Column

Hash = Literal[
    "nginx_uri",
    "nginx_path",
    "nginx_address",
    "nginx_binary_address",
    "nginx_ip_hash",
    "haproxy_uri",
    "haproxy_uri_whole",
    "haproxy_source",
]

CRC32, IP_HASH, HAPROXY = 1, 2, 3
"""The families of hash functions. A strategy uses only values of its own family."""

_REQUEST_LINE = re.compile(r"(?:[A-Z][A-Z_-]* +)?(.*?)(?: HTTP/[\d.]+)?", re.S)
_ORIGIN = re.compile(rb"^[a-zA-Z][\w+.-]*://[^/?]*")
_NGINX_ESCAPE = re.compile(rb"\\x([0-9A-Fa-f]{2})")
_HAPROXY_ESCAPE = re.compile(rb"#([0-9A-F]{2})")
_SDBM_POWERS = np.concatenate(([1], np.cumprod(np.full(1 << 16, 65599, np.uint32), dtype=np.uint32))).astype(np.uint32)


def source_role(name: str) -> Literal["path", "client"]:
    """The Mapping field that names the column from which the hash `name` is computed."""
    return "path" if "uri" in name or "path" in name else "client"


def hashes(name: Hash, texts: Sequence[str]) -> Column:
    """The hash of each request line, URI or client address, as int64. The bits above the lowest 32 hold the function's family."""
    indices = {text: index for index, text in enumerate(dict.fromkeys(texts))}
    if name in _OF_TEXT:
        values = np.fromiter(map(_OF_TEXT[name], indices), np.uint32, len(indices))
    else:
        uris = [_uri(text, _HAPROXY_ESCAPE) for text in indices]
        values = _sdbm(uris if name == "haproxy_uri_whole" else [uri.partition(b"?")[0] for uri in uris])
    family = IP_HASH if name == "nginx_ip_hash" else CRC32 if name.startswith("nginx") else HAPROXY
    return (values.astype(np.int64) | family << 32)[np.fromiter(map(indices.__getitem__, texts), np.int64, len(texts))]


def _uri(text: str, escape: re.Pattern[bytes]) -> bytes:
    """The bytes of the URI as the client sent them, without the log's escapes."""
    found = _REQUEST_LINE.fullmatch(text)
    return escape.sub(lambda code: bytes([int(code[1], 16)]), (found[1] if found else text).encode("utf-8", "replace"))


def _request_uri(text: str) -> bytes:
    """NGINX's $request_uri."""
    return _ORIGIN.sub(b"", _uri(text, _NGINX_ESCAPE)) or b"/"


def _normalized_path(text: str) -> bytes:
    """NGINX's $uri: without the query, percent-decoded, with repeated slashes and dot segments resolved."""
    path = re.sub(rb"/+", b"/", unquote_to_bytes(re.split(rb"[?#]", _request_uri(text), maxsplit=1)[0]))
    resolved = posixpath.normpath(path)
    return resolved.rstrip(b"/") + b"/" if path.endswith((b"/", b"/.", b"/..")) else resolved


def _address(text: str, port_follows: bool = False) -> tuple[str, bytes]:
    """A client's address without its port, as text and in network byte order. The bytes are empty if it is not an IP address."""
    host = text.partition(",")[0].strip().rpartition(" ")[2]  # HAProxy's first column includes a syslog prefix
    if host.startswith("["):
        host = host[1:].partition("]")[0]
    shortened = host.rpartition(":")[0]
    for candidate in (shortened, host) if port_follows else (host, shortened):
        try:
            return candidate, ip_address(candidate).packed
        except ValueError:
            continue
    return host, b""


def _ip_hash(text: str) -> int:
    """NGINX's ip_hash, which uses the first three bytes of an IPv4 address and all of an IPv6 address.

    It is the remainder modulo 6271. The quotient is the last byte, so that another hash can tell the clients of a network apart.
    """
    packed = _address(text)[1] or bytes(4)
    of_network = reduce(lambda value, byte: (value * 113 + byte) % 6271, packed[:3] if len(packed) == 4 else packed, 89)
    return of_network + 6271 * packed[-1]


def _source(text: str) -> int:
    """HAProxy's `balance source`: the XOR of the address's 32-bit words."""
    packed = _address(text, port_follows=True)[1]
    return reduce(xor, (int.from_bytes(packed[at : at + 4], "big") for at in range(0, len(packed), 4)), 0)


def _sdbm(keys: list[bytes]) -> Column:
    """The sdbm hash of each key: a polynomial in 65599 whose coefficients are the bytes."""
    lengths = np.fromiter(map(len, keys), np.int64, len(keys))
    ends = np.cumsum(lengths)
    characters = np.frombuffer(b"".join(keys), np.uint8).astype(np.uint32)
    exponents = np.repeat(ends - 1, lengths) - np.arange(len(characters))
    sums = np.zeros(len(characters) + 1, np.uint32)
    np.cumsum(characters * _SDBM_POWERS[exponents % len(_SDBM_POWERS)], dtype=np.uint32, out=sums[1:])
    values: Column = sums[ends] - sums[ends - lengths]
    return values


_OF_TEXT: dict[str, Callable[[str], int]] = {
    "nginx_uri": lambda text: zlib.crc32(_request_uri(text)),
    "nginx_path": lambda text: zlib.crc32(_normalized_path(text)),
    "nginx_address": lambda text: zlib.crc32(_address(text)[0].encode("utf-8", "replace")),
    "nginx_binary_address": lambda text: zlib.crc32(_address(text)[1]),
    "nginx_ip_hash": _ip_hash,
    "haproxy_source": _source,
}
