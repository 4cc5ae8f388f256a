"""An upload over its sender's budget is refused by its declared length, before any of it is read."""

import json

import pytest
from asgiref.sync import async_to_sync

from simulator.runs.access import BUDGETS
from simulator.web.accounts.models import Token
from simulator.web.recordings.budget import UploadBudget

pytestmark = pytest.mark.django_db


def answered(size: int, client=None, path: str = "/api/recordings/", language: str = "en", token: str = "") -> tuple[int, str]:
    """(status, sentence) that a person gets who is about to send so many bytes; (200, "") where the application is asked."""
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
    headers += [(b"authorization", f"Bearer {token}".encode())] if token else []
    scope = {"type": "http", "method": "POST", "path": path, "query_string": b"", "headers": headers}
    async_to_sync(UploadBudget(application))(scope, receive, send)
    return said[0]["status"], json.loads(said[1]["body"] or b'{"error": ""}')["error"]


def test_a_member_may_send_twice_as_much_as_a_visitor(person, client_of, visitor):
    size = BUDGETS["member"].upload_bytes
    member = client_of(person())
    assert answered(size, member) == (200, "")
    assert answered(size + 1_000_000, member) == (413, f"file must not exceed {size:,} bytes.")
    assert answered(size, visitor)[0] == answered(size)[0] == 413


def test_the_refusal_is_in_the_sender_s_language(visitor):
    assert "file" in (told := answered(200_000_000, visitor, language="zh-hans")[1]) and "must" not in told


def test_a_stranger_to_a_deployed_site_is_refused_whatever_it_is(settings):
    settings.DISTVIZ_OPEN = False
    assert answered(5_000_000)[0] == 403


def test_a_script_with_a_token_may_send_what_its_owner_may(person, settings):
    settings.DISTVIZ_OPEN = False
    tokens = {scope: Token.objects.create(person(), name="upload", scope=scope)[1] for scope in ("read", "write")}
    size = BUDGETS["member"].upload_bytes
    assert answered(size, token=tokens["write"]) == (200, "") and answered(size + 1_000_000, token=tokens["write"])[0] == 413
    assert answered(size, token=tokens["read"])[0] == 403 and answered(size, token="distviz_nobody")[0] == 401


def test_other_addresses_have_limits_of_their_own():
    assert answered(200_000_000, path="/admin/") == (200, "")


def test_an_upload_goes_on_where_the_sender_is_not_known_yet():
    assert answered(5_000_000) == (200, "")
