"""Decides whether a request comes from the one user of a single-user installation, who needs no cookie."""

from collections.abc import Mapping
from ipaddress import ip_address
from urllib.parse import urlsplit

from django.conf import settings
from django.http.request import split_domain_port

PROXY_HEADERS = ("forwarded", "x-forwarded", "x-original-", "via", "x-real-ip", "x-client-ip", "true-client-ip", "cf-connecting-ip")
"""Prefixes of the names of headers that reverse proxies and tunnels add."""


def enabled() -> bool:
    """Whether single-user mode is on. A setting that admits other machines turns it off."""
    if not (settings.DISTVIZ_OPEN and settings.DISTVIZ_SINGLE_USER) or settings.DISTVIZ_BEHIND_PROXY:
        return False
    origins = (urlsplit(origin).hostname or "" for origin in settings.CSRF_TRUSTED_ORIGINS)
    return all(map(is_loopback, (*settings.ALLOWED_HOSTS, *origins)))


def is_local(peer: str, headers: Mapping[str, str]) -> bool:
    """Whether a request from the address `peer` is the local user's. The names of `headers` are looked up in lower case."""
    if not enabled() or not is_loopback(peer):
        return False
    if not is_loopback(split_domain_port(headers.get("host", ""))[0]):  # DNS rebinding
        return False
    if any(name.lower().startswith(PROXY_HEADERS) for name in headers):
        return False
    if headers.get("authorization", "").lower().startswith("bearer "):  # a token acts for its account only
        return False
    # As with a SameSite=Lax cookie: another site may link to a page, but not load one with the user's rights.
    return headers.get("sec-fetch-site") != "cross-site" or headers.get("sec-fetch-dest") == "document"


def is_loopback(host: str) -> bool:
    """Whether a host name or an IP address refers to this machine only."""
    host = host.lower().strip("[]")
    if host == "localhost" or host.endswith(".localhost"):
        return True
    try:
        address = ip_address(host)
    except ValueError:
        return False
    return (getattr(address, "ipv4_mapped", None) or address).is_loopback
