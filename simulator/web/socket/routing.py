"""The sockets' addresses, behind the same doors as the pages: host, origin, session."""

from urllib.parse import urlsplit

from channels.auth import AuthMiddlewareStack
from channels.security.websocket import WebsocketDenier
from django.conf import settings
from django.http.request import split_domain_port, validate_host
from django.utils.http import is_same_domain

from simulator.web.socket.consumer import socket
from simulator.web.socket.editor import editor_socket
from simulator.web.who import EMBED_SOCKET


class SameOrigin:
    """ASGI middleware: only a page of our own origin may open a socket, and only at its address.

    Channels' validator compares host names alone, so a page on another port of the same machine
    would pass with this site's cookies.
    """

    def __init__(self, applications: dict):
        self.applications = applications

    async def __call__(self, scope, receive, send):
        if scope["path"] in self.applications and welcome(dict(scope["headers"]), scope.get("scheme", "ws")):
            # The session is only read: its middleware need not look at every message that is sent.
            return await self.applications[scope["path"]]({**scope, "wire": send}, receive, send)
        return await WebsocketDenier()(scope, receive, send)


def welcome(headers: dict[bytes, bytes], scheme: str = "ws") -> bool:
    """Whether the Origin among `headers` is the Host asked for (one of ALLOWED_HOSTS), or trusted by the settings."""
    origin = headers.get(b"origin", b"").decode("latin1")
    host = headers.get(b"host", b"").decode("latin1").lower()
    if not validate_host(split_domain_port(host)[0], settings.ALLOWED_HOSTS):
        return False
    try:
        parts = urlsplit(origin)
    except ValueError:
        return False
    # Daphne does not report its own TLS, so https is never refused. A page from http may have been forged on the way.
    schemes = ("https",) if _uses_tls(headers, scheme) else ("http", "https")
    same = parts.scheme in schemes and parts.netloc.lower() == host
    return same or any(_covers(urlsplit(trusted), parts) for trusted in settings.CSRF_TRUSTED_ORIGINS)


def _uses_tls(headers: dict[bytes, bytes], scheme: str) -> bool:
    """Whether the site's pages are known to come over TLS: those of a deployment, or as the server or our own proxy reports."""
    forwarded = headers.get(b"x-forwarded-proto", b"").partition(b",")[0].strip() if settings.DISTVIZ_BEHIND_PROXY else b""
    return settings.SECURE_SSL_REDIRECT or scheme == "wss" or forwarded in (b"https", b"wss")


def _covers(trusted, origin) -> bool:
    """Whether an entry of CSRF_TRUSTED_ORIGINS, which may begin with a wildcard, holds for `origin`: as Django has it for forms."""
    return trusted.scheme == origin.scheme and is_same_domain(origin.netloc, trusted.netloc.removeprefix("*"))


websocket = SameOrigin({"/ws/": AuthMiddlewareStack(socket), EMBED_SOCKET: AuthMiddlewareStack(socket),
                        "/ws/editor/": AuthMiddlewareStack(editor_socket)})
