"""The monitoring endpoints /healthz and /metrics.

They are served before all other middleware, so a probe needs neither TLS nor an allowed host name.
"""

import asyncio
import hmac
import json
from urllib.parse import parse_qs

from asgiref.typing import ASGI3Application, ASGIReceiveCallable, ASGISendCallable, ASGISendEvent, HTTPScope, WWWScope
from django.conf import settings
from prometheus_client import CONTENT_TYPE_LATEST, Counter

from simulator.web import health, metrics

JSON = "application/json"


class Operators:
    """ASGI middleware that serves both endpoints and counts the bytes sent by all others."""

    def __init__(self, application: ASGI3Application) -> None:
        self.application = application
        self.parts = health.probes()
        self.numbers = health.Probe(metrics.text, metrics.TIMEOUT_S)

    async def __call__(self, scope: WWWScope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
        """Serve a monitoring endpoint, or call the application."""
        if scope["type"] == "http" and scope["path"] in ("/healthz", "/metrics"):
            answer = self._health if scope["path"] == "/healthz" else self._metrics
            status, kind, body = await answer(scope) if scope["method"] in ("GET", "HEAD") else (405, JSON, b"{}")
            headers = [(b"content-type", kind.encode()), (b"content-length", b"%d" % len(body)), (b"cache-control", b"no-store")]
            await send({"type": "http.response.start", "status": status, "headers": headers, "trailers": False})
            await send({"type": "http.response.body", "body": b"" if scope["method"] == "HEAD" else body, "more_body": False})
        elif scope["type"] == "websocket":
            await self._counted_socket(scope, receive, send)
        else:
            await self.application(scope, receive, _counting(send, metrics.SENT.labels("http")))

    async def _health(self, scope: HTTPScope) -> tuple[int, str, bytes]:
        """The health of all dependencies, or of those named by ?part=. The status is 503 if any is down.

        The disk is always reported, but counts only if it is named: a site that is taken offline cannot be used to delete anything.
        """
        named = parse_qs(scope["query_string"].decode("latin-1")).get("part") or [name for name in self.parts if name != "disk"]
        unknown = [name for name in named if name not in self.parts]
        if unknown:
            return 400, JSON, json.dumps({"error": f"part must be one of {', '.join(self.parts)}."}).encode()
        reported = dict.fromkeys([*named, "disk"])
        answers = await asyncio.gather(*(self.parts[name].result() for name in reported))
        found = dict(zip(reported, map(bool, answers), strict=True))
        return 200 if all(found[name] for name in named) else 503, JSON, json.dumps(found).encode()

    async def _metrics(self, scope: HTTPScope) -> tuple[int, str, bytes]:
        """The metrics. They require the bearer token, except in open mode."""
        authorization, token = dict(scope["headers"]).get(b"authorization", b""), settings.DISTVIZ_METRICS_TOKEN
        if not settings.DISTVIZ_OPEN and not (token and hmac.compare_digest(authorization, f"Bearer {token}".encode())):
            return (401 if token else 404), JSON, b"{}"
        found = await self.numbers.result()
        return (503, JSON, b"{}") if found is None else (200, CONTENT_TYPE_LATEST, found)

    async def _counted_socket(self, scope: WWWScope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
        metrics.SOCKETS.inc()
        try:
            await self.application(scope, receive, _counting(send, metrics.SENT.labels("socket")))
        finally:
            metrics.SOCKETS.dec()


def _counting(send: ASGISendCallable, bytes_sent: Counter) -> ASGISendCallable:
    async def counted(message: ASGISendEvent) -> None:
        body = message.get("body") or message.get("bytes") or str(message.get("text") or "").encode()
        if body and isinstance(body, bytes):
            bytes_sent.inc(len(body))
        await send(message)

    return counted
