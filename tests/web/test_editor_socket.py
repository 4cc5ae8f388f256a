"""The editor's socket with real job processes: its conversation, its limits, who may use it, and that it stores no text."""

import asyncio
import json
import os
import signal
from dataclasses import replace

import pytest
from django.db import connection

from simulator.runs import access
from simulator.runs.editors import editor
from simulator.runs.jobs.pool import ProcessPool
from simulator.runs.jobs.process import JobProcess
from simulator.web.socket import active_accounts, consumer, uploads
from simulator.web.socket import editor as socket
from tests.studies.edit.comparing import SHOP, compare
from tests.web.browser import PATIENCE_S, opened
from tests.web.editor_visits import SMALL, visit

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

ENDLESS = {"tests": ["none"], "seeds": 100, "fault_s": 5000}
HASTY = SHOP.replace("read_timeout 10s", "read_timeout 50ms")


def converse(client, talk, **headers):
    async def whole():
        async with visit(client, **headers) as page:
            return await talk(page)

    return asyncio.run(whole())


@pytest.fixture(scope="module")
def spare():
    """The idle process that one test leaves to the next, because starting one takes seconds."""
    idle = []
    yield idle
    stop_all(idle)


def stop_all(idle):
    while idle:
        idle.pop().stop()


@pytest.fixture
def processes(monkeypatch, spare):
    """Those that the pool asks for. It has three places, of which a client may hold one."""
    started = []

    def start():
        process = spare.pop() if spare else None
        started.append(process if process and process.ready else JobProcess())
        return started[-1]

    monkeypatch.setattr(editor, "pool", ProcessPool(3, start, per_client=1))
    monkeypatch.setattr(editor, "PROCESSES_PER_CLIENT", 1)
    monkeypatch.setattr(editor, "GRACE_S", PATIENCE_S)
    yield started
    for holder in list(editor._holders):
        holder._thread.join()
    spare.extend(editor.pool._idle)


def test_an_edit_gets_the_numbers_of_a_direct_comparison_in_the_pages_language(visitor, processes):
    async def talk(page):
        await page.say(do="warm")
        assert await page.open(SHOP + "#" * socket.PART_BYTES) == {"id": 1, "done": True}
        await page.wire.send_to(bytes_data=b"[")
        await page.say(do="ask", id=2, kind="edit")
        assert (await page.hear_end(2))["error"]["field"] == "body"
        await page.send(3, "edit", HASTY)
        return await page.hear_result(3, "done")

    result, direct = converse(visitor, talk, **{"accept-language": "zh-hans"}), compare(SHOP, HASTY, **SMALL)
    shares = [(cell["share"]["value"], cell["before"]["value"], cell["change"]) for cell in result["rows"][0]["cells"]]
    assert shares == [(cell.share.value, cell.before.value, cell.change) for cell in direct.rows[0].cells]
    assert not result["headline"].isascii()
    assert len(processes) == 1


def test_long_work_is_cancelled_without_losing_the_process_which_then_serves_another_page(visitor, processes):
    async def talk(page):
        await page.open(conditions=ENDLESS)
        await page.send(2, "edit", HASTY)
        await page.hear_result(2, "table")
        assert await page.open() == {"id": 1, "done": True}
        assert {"id": 2, "done": True} not in page.told

    async def reload(page):
        await page.send(1, "edit")
        return await page.hear_end(1)

    converse(visitor, talk)
    assert converse(visitor, reload)["error"]["status"] == 409, "the former page's base is gone"
    assert len(processes) == 1


def test_an_idle_editor_gives_up_its_process_and_can_open_again(visitor, processes, monkeypatch):
    monkeypatch.setattr(editor, "IDLE_S", 0)

    async def talk(page):
        for _time in range(2):
            assert await page.open() == {"id": 1, "done": True}
            assert await page.hear() == {"is": "ended", "error": None}

    converse(visitor, talk)


def test_a_client_at_its_limit_takes_the_process_of_its_idle_page_but_not_of_a_working_one(visitor, processes, monkeypatch):
    async def talk(first):
        await first.open()
        async with visit(visitor) as second:
            await second.say(do="warm")
            assert await second.hear() == {"is": "ended", "error": None}, "warming displaces nobody"
            assert await second.open(conditions=ENDLESS) == {"id": 1, "done": True}
            assert await first.hear() == {"is": "ended", "error": None}
            await second.send(2, "edit", HASTY)
            await second.hear_result(2, "table")
            monkeypatch.setattr(editor, "WAIT_S", 0)
            assert (await first.open())["error"]["status"] == 503

    converse(visitor, talk)
    assert len(processes) == 1


def test_a_table_takes_the_process_of_a_search_but_a_search_does_not(visitor, processes, monkeypatch):
    async def talk(first):
        await first.open(HASTY, {"seeds": 20})
        await first.send(2, "edit", HASTY)
        await first.hear_end(2)
        await first.send(3, "fix")
        assert "progress" in (await first.hear())["reply"]
        async with visit(visitor) as second:
            with monkeypatch.context() as patch:
                patch.setattr(editor, "WAIT_S", 0.3)
                await second.send(1, "open", is_repeat=True)
                await second.send(2, "note")
                assert (await second.hear())["error"]["status"] == 503
            assert await second.open() == {"id": 1, "done": True}
            assert await first.hear_end(3) == {"is": "ended", "error": None}

    converse(visitor, talk)
    assert len(processes) == 1


def test_the_time_limit_and_a_kill_end_the_conversation_but_not_the_socket(visitor, processes, spare, settings):
    stop_all(spare)  # a warm process might finish within the limit

    async def talk(page):
        usual, settings.DISTVIZ_TASK_S = settings.DISTVIZ_TASK_S, 0.001
        late = await page.open()
        settings.DISTVIZ_TASK_S = usual
        assert await page.open() == {"id": 1, "done": True}
        os.kill(processes[-1].pid, signal.SIGKILL)
        return late, await page.open()

    assert [(heard["is"], heard["error"]["status"]) for heard in converse(visitor, talk)] == [("ended", 413), ("crashed", 500)]


def test_a_refused_open_drops_the_former_base(visitor, processes, settings):
    settings.DISTVIZ_THROTTLES = {"heavy-visitor": (1, 3600)}

    async def talk(page):
        await page.open()
        assert (await page.open(HASTY))["error"]["status"] == 429
        assert await page.hear() == {"is": "ended", "error": None}

    converse(visitor, talk)


def test_the_server_keeps_no_text(visitor, processes, spare, monkeypatch, tmp_path, capfd, caplog):
    stop_all(spare)  # the process must inherit this test's folder and output
    marker = "marker7f3a"
    text = SHOP.replace("shop", marker) + f"# {marker}\n"
    for name in ("DISTVIZ_VAR", "TMPDIR"):
        monkeypatch.setenv(name, str(tmp_path))

    async def talk(page):
        assert "error" in await page.open(text, log={"name": marker, "content": marker + "AA"})
        await page.open(text)
        await page.send(2, "edit", f"{text}{marker} {{")
        assert (await page.hear_end(2))["error"]["line"]
        await page.send(3, "edit", text.replace("10s", "50ms"))
        assert marker in json.dumps(await page.hear_result(3, "done"))

    converse(visitor, talk)  # these tests have no Redis, so that using it would have failed
    connection.ensure_connection()
    places = {
        "output": "".join(capfd.readouterr()) + caplog.text,
        "database": "".join(connection.connection.iterdump()),
        "disk": "".join(f"{path}{path.read_bytes()}" for path in tmp_path.rglob("*") if path.is_file()),
    }
    assert [place for place, content in places.items() if marker in content] == []


def test_a_log_above_the_budget_is_refused_before_it_reaches_a_process(visitor, processes, monkeypatch):
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], upload_bytes=access.MB))
    monkeypatch.setattr(uploads, "FILES_BYTES", 1000)
    error = converse(visitor, lambda page: page.open(log={"name": "a.log", "content": "AAAA" * 400_000}))["error"]
    assert (error["field"], error["status"], processes) == ("log", 413, [])


def test_a_visitor_of_a_deployment_gets_no_process(visitor, processes, settings):
    settings.DISTVIZ_OPEN = False

    async def talk(page):
        await page.say(do="warm")
        return await page.open()

    assert (converse(visitor, talk)["error"]["status"], processes) == (403, [])


def test_another_origin_is_refused(visitor):
    async def knock():
        return await opened(visitor, "http://testserver:81", "/ws/editor/").connect(PATIENCE_S)

    assert not asyncio.run(knock())[0]


def test_a_deactivated_account_is_disconnected(person, client_of, monkeypatch):
    monkeypatch.setattr(active_accounts, "INTERVAL_S", 0.01)
    user = person()

    async def talk(page):
        await type(user).objects.aupdate(is_active=False)
        return await page.hear()

    assert converse(client_of(user), talk)["code"] == consumer.SIGNED_OUT


@pytest.mark.parametrize("text", ["{", '{"do": "watch"}', '{"do": "ask", "id": -1}'])
def test_a_malformed_message_closes_the_socket(visitor, text):
    async def talk(page):
        await page.wire.send_to(text_data=text)
        return await page.hear()

    assert converse(visitor, talk)["code"] == socket.MALFORMED


def test_a_flood_closes_the_socket(visitor, monkeypatch):
    bucket = socket.Bucket(rate=0, burst=2)
    monkeypatch.setattr(socket, "Bucket", lambda: bucket)

    async def talk(page):
        for _time in range(3):
            await page.say(do="ping")
        return [await page.hear() for _time in range(3)]

    *pongs, last = converse(visitor, talk)
    assert (pongs, last["code"]) == ([{"is": "pong"}] * 2, consumer.FLOOD)
