"""Ties the jobs of a request to its client: they end when it disconnects."""

from simulator.runs.jobs.web_jobs import Client, serving
from simulator.web.asgi_types import Application, Message, Receive, Scope, Send
from simulator.web.throttling import address_of


class Clients:
    """ASGI middleware that watches for disconnects. Django receives them, but does not interrupt a running view."""

    def __init__(self, application: Application) -> None:
        self.application = application

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve a request."""
        with serving(Client(_address(scope))) as client:

            async def watched() -> Message:
                message = await receive()
                if message["type"] in ("http.disconnect", "websocket.disconnect"):
                    client.leave()
                return message

            await self.application(scope, watched, send)


def _address(scope: Scope) -> str:
    peer, headers = scope.get("client") or ("", 0), scope["headers"]
    return address_of(peer[0], dict(headers).get(b"x-forwarded-for", b"").decode("latin1"))
