"""The budgets for what editors upload: for each client and for the server, and that every way out gives its bytes back."""

import asyncio
from dataclasses import replace

import pytest

from simulator.runs import access
from simulator.runs.editors.editor import Editor
from simulator.web.socket import editor as socket
from simulator.web.socket import uploads
from tests.web.editor_visits import visit

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

PART = bytes(uploads.PART_BYTES)
CLIENT_PARTS, SERVER_PARTS = 4, 6


@pytest.fixture(autouse=True)
def small_budgets(monkeypatch):
    """No editor gets a process, so that accepted bodies stay queued."""
    monkeypatch.setitem(access.BUDGETS, "member", replace(access.BUDGETS["member"], upload_bytes=0))
    monkeypatch.setattr(uploads, "FILES_BYTES", CLIENT_PARTS * len(PART))
    monkeypatch.setattr(uploads, "SERVER_BYTES", SERVER_PARTS * len(PART))
    monkeypatch.setattr(Editor, "start", lambda _editor: None)
    yield
    assert uploads._by_client == {}


async def hold(page, parts):
    for _part in range(parts):
        await page.wire.send_to(bytes_data=PART)
    await page.say(do="ping")
    assert await page.hear() == {"is": "pong"}


async def upload(page, parts):
    """The status of the refusal, or None."""
    await hold(page, parts)
    await page.say(do="ask", id=1, kind="edit")
    await page.say(do="ping")
    heard = await page.hear()
    if "error" not in heard:
        return None
    await page.hear()
    return heard["error"]["status"]


async def close(page):
    await page.wire.disconnect()


async def send_nonsense(page):
    await page.wire.send_to(text_data="{")
    assert (await page.hear())["code"] == socket.MALFORMED


@pytest.mark.parametrize("is_asked", [False, True], ids=["unfinished", "queued"])
@pytest.mark.parametrize("leave", [close, send_nonsense])
def test_the_pages_of_an_account_share_a_budget_until_one_leaves(person, client_of, is_asked, leave):
    client = client_of(person())

    async def talk():
        async with visit(client) as first, visit(client) as second:
            await (upload if is_asked else hold)(first, 3)
            refused = await upload(second, 2)
            await leave(first)
            return refused, await upload(second, CLIENT_PARTS)

    assert asyncio.run(talk()) == (429, None)


def test_a_body_that_does_not_fit_is_dropped_at_once(person, client_of):
    client = client_of(person())

    async def talk():
        async with visit(client) as first, visit(client) as second:
            await hold(first, CLIENT_PARTS + 1)
            return await upload(second, CLIENT_PARTS), await upload(first, 0)

    assert asyncio.run(talk()) == (None, 413)


def test_a_full_server_refuses_large_bodies_but_not_an_ordinary_edit(person, client_of):
    clients = [client_of(person(name)) for name in ("ada", "bob", "eve")]

    async def talk():
        async with visit(clients[0]) as first, visit(clients[1]) as second, visit(clients[2]) as third:
            await hold(first, CLIENT_PARTS)
            await hold(second, SERVER_PARTS - CLIENT_PARTS)
            statuses = [await upload(third, 2), await upload(third, 1)]
            await close(first)
            return [*statuses, await upload(third, 2)]

    assert asyncio.run(talk()) == [503, None, None]
