"""Refuses an upload that is over its sender's budget before any of it is read."""

from io import BytesIO
from typing import Any

from channels.db import database_sync_to_async
from django.conf import settings
from django.contrib.auth.middleware import AuthenticationMiddleware
from django.contrib.sessions.middleware import SessionMiddleware
from django.core.handlers.asgi import ASGIRequest
from django.db import DatabaseError
from django.utils import translation
from django.utils.translation import gettext_noop as N_
from rest_framework.response import Response

from simulator.runs import Forbidden, Mistake, Phrase, access
from simulator.web.accounts.access import TokenAccess
from simulator.web.api.errors import answer
from simulator.web.bodies import IMPORT_PATH, JSON_BYTES, UPLOAD_PATH, declared, refuse
from simulator.web.who import who_of

HEADS_BYTES = 64 * 1024
"""What a multipart body may hold beside its file."""


class UploadBudget:
    """ASGI middleware: asks who sends a large file. A small one is not worth the question."""

    def __init__(self, application: Any):
        self.application = application

    async def __call__(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        """Answer a request."""
        refusal = None
        if scope["path"].startswith((UPLOAD_PATH, IMPORT_PATH)) and declared(scope["headers"]) > JSON_BYTES:
            refusal = await database_sync_to_async(_refusal)(scope)
        if refusal:
            await refuse(receive, send, refusal.data, refusal.status_code)
        else:
            await self.application(scope, receive, send)


def check(who: access.Who, length: int) -> None:
    """Mistake where a body of `length` bytes holds more than `who` may upload."""
    most = who.budget.upload_bytes
    if length > most + HEADS_BYTES:
        raise Mistake("file", Phrase(N_("file must not exceed {most:,} bytes."), most=most), status=413)


def _refusal(scope: dict[str, Any]) -> Response | None:
    request = ASGIRequest(scope, BytesIO())
    try:
        for middleware in (SessionMiddleware, AuthenticationMiddleware):
            middleware(lambda _request: None).process_request(request)
        if known := TokenAccess().authenticate(request):
            request.user = known[0]
        who = who_of(request)
        if not settings.DISTVIZ_OPEN:
            access.needs_create(who)
        if scope["path"] != IMPORT_PATH:  # its recordings may be many times the size of the logs that they were read from
            check(who, declared(scope["headers"]))
    except (Mistake, Forbidden, DatabaseError) as error:
        with translation.override(translation.get_language_from_request(request)):
            return answer(error, {})
    return None
