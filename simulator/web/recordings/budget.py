"""Rejects an upload that exceeds its sender's limit before the body is read."""

from collections.abc import Awaitable, Callable, Mapping
from io import BytesIO
from typing import TypedDict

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
from simulator.runs.disk.space import needs_space
from simulator.web.accounts.access import TokenAccess
from simulator.web.api.errors import answer
from simulator.web.bodies import IMPORT_PATH, JSON_BYTES, UPLOAD_PATH, declared, refuse
from simulator.web.who import who_of

MULTIPART_OVERHEAD_BYTES = 64 * 1024
"""The allowance for multipart headers and fields besides the file."""

Receive = Callable[[], Awaitable[Mapping[str, object]]]
Send = Callable[[Mapping[str, object]], Awaitable[None]]


class HttpScope(TypedDict):
    """The fields of an ASGI HTTP scope that this module reads."""

    path: str
    headers: list[tuple[bytes, bytes]]


class UploadBudget:
    """ASGI middleware that authenticates the sender of a large upload. Small uploads skip the check."""

    def __init__(self, application: Callable[[HttpScope, Receive, Send], Awaitable[None]]):
        self.application = application

    async def __call__(self, scope: HttpScope, receive: Receive, send: Send) -> None:
        """Handle a request."""
        refusal = None
        if scope["path"].startswith((UPLOAD_PATH, IMPORT_PATH)) and declared(scope["headers"]) > JSON_BYTES:
            refusal = await database_sync_to_async(_refusal)(scope)
        if refusal:
            await refuse(receive, send, refusal.data, refusal.status_code)
        else:
            await self.application(scope, receive, send)


def check(who: access.Who, length: int) -> None:
    """Raise Mistake if a body of `length` bytes exceeds the upload limit of `who`."""
    most = who.budget.upload_bytes
    if length > most + MULTIPART_OVERHEAD_BYTES:
        raise Mistake("file", Phrase(N_("file must not exceed {most:,} bytes."), most=most), status=413)


def _refusal(scope: HttpScope) -> Response | None:
    request = ASGIRequest(scope, BytesIO())
    try:
        for middleware in (SessionMiddleware, AuthenticationMiddleware):
            middleware(lambda _request: None).process_request(request)
        if known := TokenAccess().authenticate(request):
            request.user = known[0]
        who = who_of(request)
        if not settings.DISTVIZ_OPEN:
            access.needs_create(who)
        if scope["path"] != IMPORT_PATH:  # an export's recordings may be many times the size of their source logs
            check(who, declared(scope["headers"]))
        if scope["path"] in (UPLOAD_PATH, IMPORT_PATH):  # a preview stores nothing
            needs_space()
    except (Mistake, Forbidden, DatabaseError) as error:
        with translation.override(translation.get_language_from_request(request)):
            return answer(error, {"request": request})
    return None
