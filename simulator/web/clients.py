"""Ties the jobs of a request to its client: they end when it disconnects."""

from asgiref.typing import ASGI3Application, ASGIReceiveCallable, ASGIReceiveEvent, ASGISendCallable, WWWScope

from simulator.runs.jobs.web_jobs import Client, serving
from simulator.web.throttling import scope_address


class Clients:
    """ASGI middleware that watches for disconnects. Django receives them, but does not interrupt a running view."""

    def __init__(self, application: ASGI3Application) -> None:
        self.application = application

    async def __call__(self, scope: WWWScope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
        """Serve a request."""
        with serving(Client(scope_address(scope))) as client:

            async def watched() -> ASGIReceiveEvent:
                message = await receive()
                if message["type"] in ("http.disconnect", "websocket.disconnect"):
                    client.leave()
                return message

            await self.application(scope, watched, send)
