"""Responds with 507 if a request's body does not fit on the disk. Django writes it to a temporary file before any view or middleware."""

from io import BytesIO

from asgiref.sync import sync_to_async
from django.core.handlers.asgi import ASGIRequest
from django.utils import translation

from simulator.runs.disk import failures, space
from simulator.web.asgi_types import Application, Message, Receive, Scope, Send
from simulator.web.bodies import refuse


class FullDisk:
    """ASGI middleware for HTTP."""

    def __init__(self, application: Application) -> None:
        self.application = application

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve a request."""
        started, more_body = False, True

        async def receiving() -> Message:
            nonlocal more_body
            message = await receive()
            more_body = bool(message.get("more_body"))
            return message

        async def sending(message: Message) -> None:
            nonlocal started
            started = True
            await send(message)

        try:
            await self.application(scope, receiving, sending)
        except OSError as error:
            if started or not failures.is_disk_full(error):
                raise
            await sync_to_async(failures.report, thread_sensitive=False)(error)
            with translation.override(translation.get_language_from_request(ASGIRequest(scope, BytesIO()))):
                sentence = space.UNWRITABLE.say(translation.gettext)
            await refuse(receive if more_body else _nothing_left, send, {"error": sentence, "field": ""}, space.STATUS)


async def _nothing_left() -> Message:
    return {"type": "http.request"}
