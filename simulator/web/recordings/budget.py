"""Rejects an upload that exceeds its sender's limit before the body is read, and any body that does not fit on the disk."""

from io import BytesIO

from asgiref.sync import sync_to_async
from asgiref.typing import ASGI3Application, ASGIReceiveCallable, ASGISendCallable, HTTPScope
from channels.db import database_sync_to_async
from django.conf import settings
from django.contrib.auth.middleware import AuthenticationMiddleware
from django.contrib.sessions.middleware import SessionMiddleware
from django.core.handlers.asgi import ASGIRequest
from django.db import DatabaseError
from django.utils import translation
from django.utils.translation import gettext_noop as N_

from simulator.runs import Forbidden, Mistake, Phrase, access
from simulator.runs.disk.failures import is_disk_full
from simulator.runs.disk.space import needs_space
from simulator.web.accounts.access import TokenAccess
from simulator.web.api.errors import answer
from simulator.web.bodies import IMPORT_PATH, JSON_BYTES, UPLOAD_PATH, Refused, declared
from simulator.web.who import who_of

MULTIPART_OVERHEAD_BYTES = 64 * 1024
"""The allowance for multipart headers and fields besides the file."""


class UploadBudget:
    """ASGI middleware below BodyLimit that authenticates the sender of a large upload. Small uploads skip the check."""

    def __init__(self, application: ASGI3Application):
        self.application = application

    async def __call__(self, scope: HTTPScope, receive: ASGIReceiveCallable, send: ASGISendCallable) -> None:
        """Handle a request, or raise Refused."""
        if scope["path"].startswith((UPLOAD_PATH, IMPORT_PATH)) and declared(scope["headers"]) > JSON_BYTES:
            await database_sync_to_async(_check_sender)(scope)
        try:
            await self.application(scope, receive, send)
        except OSError as error:  # Django writes the body to a temporary file before any view or middleware
            if not is_disk_full(error):
                raise
            raise await sync_to_async(_describe_refusal, thread_sensitive=False)(error, ASGIRequest(scope, BytesIO())) from error


def check(who: access.Who, length: int) -> None:
    """Raise Mistake if a body of `length` bytes exceeds the upload limit of `who`."""
    most = who.budget.upload_bytes
    if length > most + MULTIPART_OVERHEAD_BYTES:
        raise Mistake("file", Phrase(N_("file must not exceed {most:,} bytes."), most=most), status=413)


def _check_sender(scope: HTTPScope) -> None:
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
        raise _describe_refusal(error, request) from None


def _describe_refusal(error: Exception, request: ASGIRequest) -> Refused:
    with translation.override(translation.get_language_from_request(request)):
        response = answer(error, {"request": request})
    if response is None:  # a database error that is no outage
        raise error
    return Refused(response.data, response.status_code)
