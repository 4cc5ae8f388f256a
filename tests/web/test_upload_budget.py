"""An upload that exceeds the sender's budget is rejected based on its Content-Length, before the body is read."""

import json

import pytest
from asgiref.sync import async_to_sync

from simulator.runs.access import BUDGETS
from simulator.web.accounts.models import Token
from simulator.web.bodies import BodyLimit
from simulator.web.recordings.budget import UploadBudget

pytestmark = pytest.mark.django_db


def answered(
    size: int,
    client=None,
    path: str = "/api/recordings/",
    language: str = "en",
    token: str = "",
    host: str = "localhost",
    field: str = "error",
) -> tuple[int, str]:
    """The status and one field of the response to an upload of `size` bytes; (200, "") if the request reaches the application."""
    said = []

    async def application(scope, receive, send):
        await send({"type": "http.response.start", "status": 200})
        await send({"type": "http.response.body", "body": b""})

    async def receive():
        return {"type": "http.disconnect"}

    async def send(message):
        said.append(message)

    cookies = client.cookies.output(header="", sep=";").encode() if client else b""
    headers = [(b"content-length", str(size).encode()), (b"cookie", cookies), (b"accept-language", language.encode())]
    headers += [(b"host", host.encode())]
    headers += [(b"authorization", f"Bearer {token}".encode())] if token else []
    scope = {"type": "http", "method": "POST", "path": path, "query_string": b"", "headers": headers}
    async_to_sync(BodyLimit(UploadBudget(application), 2**40))(scope, receive, send)
    return said[0]["status"], json.loads(said[1]["body"] or b'{"error": ""}')[field]


def test_member_upload_limit_exceeds_visitor_limit(person, client_of, visitor):
    size = BUDGETS["member"].upload_bytes
    member = client_of(person())
    assert answered(size, member) == (200, "")
    assert answered(size + 1_000_000, member) == (413, f"file must not exceed {size:,} bytes.")
    assert answered(size, visitor)[0] == answered(size)[0] == 413


def test_error_message_is_localized(visitor):
    assert "file" in (told := answered(200_000_000, visitor, language="zh-hans")[1]) and "must" not in told


def test_anonymous_upload_is_rejected_on_deployed_site(settings):
    settings.DISTVIZ_OPEN = False
    assert answered(5_000_000)[0] == 403


@pytest.mark.parametrize(("token", "status"), [("", 403), ("distviz_nobody", 401)])
@pytest.mark.parametrize(("host", "docs"), [("localhost", "http://localhost/api/docs/"), ("not-allowed.example", "/api/docs/")])
def test_a_refused_upload_says_how_to_authenticate(settings, token, status, host, docs):
    settings.DISTVIZ_OPEN = False
    refused_with, hint = answered(5_000_000, token=token, host=host, field="hint")
    assert refused_with == status and "Authorization: Bearer" in hint and f" {docs} " in hint


def test_token_upload_needs_write_scope_and_has_owner_limit(person, settings):
    settings.DISTVIZ_OPEN = False
    tokens = {scope: Token.objects.create(person(), name="upload", scope=scope)[1] for scope in ("read", "write")}
    size = BUDGETS["member"].upload_bytes
    assert answered(size, token=tokens["write"]) == (200, "") and answered(size + 1_000_000, token=tokens["write"])[0] == 413
    assert answered(size, token=tokens["read"])[0] == 403 and answered(size, token="distviz_nobody")[0] == 401


def test_other_paths_skip_the_upload_budget():
    assert answered(30_000_000, path="/admin/") == (200, "")


def test_upload_from_unidentified_sender_passes_through():
    assert answered(5_000_000) == (200, "")
