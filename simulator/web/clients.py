"""Ties the jobs of a request to its client: they end when it disconnects."""

from collections.abc import Awaitable, Callable, Mapping

from simulator.runs.jobs.web_jobs import Client, serving
from simulator.web.throttling import address_of

Message = Mapping[str, object]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
Application = Callable[[Message, Receive, Send], Awaitable[None]]


class Clients:
    """ASGI middleware that watches for disconnects. Django receives them, but does not interrupt a running view."""

    def __init__(self, application: Application) -> None:
        self.application = application

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        """Serve a request."""
        with serving(Client(_address(scope))) as client:

            async def watched() -> Message:
                message = await receive()
                if message["type"] in ("http.disconnect", "websocket.disconnect"):
                    client.leave()
                return message

            await self.application(scope, watched, send)


def _address(scope: Message) -> str:
    peer, headers = scope.get("client") or [""], scope["headers"]
    assert isinstance(peer, list | tuple) and isinstance(headers, list | tuple)
    return address_of(peer[0], dict(headers).get(b"x-forwarded-for", b"").decode("latin1"))
