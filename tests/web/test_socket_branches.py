"""A class on sockets: identical branches share their reads, a viewer gets what it needs first, and access is checked throughout."""

import asyncio
from functools import partial

import pytest
from channels.db import database_sync_to_async
from django.test import Client

from simulator.runs import Forbidden, plain_sql, service
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Run, Scenario, State
from simulator.runs.runs import stream_queries, worker
from simulator.web.socket import action_batches, actions, consumer, shared_state, subscription
from simulator.web.socket.messages import Message
from tests.web.browser import PATIENCE_S, Browser, announced, opened, story
from tests.web.conftest import DOCUMENT, who_of

pytestmark = pytest.mark.django_db(transaction=True)

SHORT = DOCUMENT | {"duration_s": 0.008}
CRASH = {"kind": "crash", "target": "server-1"}


def student() -> Client:
    client = Client()
    client.get("/")
    return client


def computed(run: Run) -> Run:
    worker.execute(run.pk, "task", alone=False)
    run.refresh_from_db()
    return run


async def received(browser: Browser, run: str, count: int) -> list[bytes]:
    for _ in range(count):
        await browser.say(do="ack", run=run, number=(await browser.numbers(1))[0])
    assert {str(key) for key, _number in browser.frames} == {run}
    return browser.payloads


def test_identical_branches_of_different_students_are_read_once(visitor, monkeypatch):
    parent = computed(service.create_run(SHORT, who_of(visitor), visibility="public"))
    at_ns = 76 * parent.window_ns
    first = computed(service.branch(parent, at_ns, CRASH, who_of(visitor)))
    expected = [service.segment_payload(first, number) for number in range(76, first.segment_count)]
    reads, read = [], stream_queries.payloads_from
    monkeypatch.setattr(stream_queries, "payloads_from", lambda *key: reads.append(key) or read(*key))
    browsers = [Browser(opened(student())) for _ in range(3)]

    async def whole():
        for browser in browsers:
            assert (await browser.wire.connect(PATIENCE_S))[0]
            await browser.say(do="act", runs=[parent.pk], at_ns=at_ns, action=CRASH)
            (branch,) = (await browser.hear_of("branch"))["runs"]
            await browser.say(do="watch", run=branch["id"], have=75, v=2)
            assert await received(browser, branch["id"], len(expected)) == expected
        await browsers[0].say(do="watch", run=branch["id"])
        assert (await browsers[0].hear_of("error"))["field"] == "run", "a cached segment of another student's run"
        for browser in browsers:
            await browser.wire.disconnect()

    asyncio.run(whole())
    assert reads == [(first.pk, 76)]


def test_a_viewer_with_gaps_gets_what_it_needs_first_and_nothing_twice(visitor, run_of):
    run = run_of(who_of(visitor), 9, State.DONE)

    async def tell(browser):
        await browser.say(do="watch", run=run.pk, have=1, also=[4, 5, 6, 99], need=7)
        assert await browser.numbers(4) == [7, 8, 2, 3]
        await browser.say(do="ack", run=run.pk, number=3)
        assert await browser.quiet()
        for wrong, field in (({"also": 3}, "also"), ({"also": [1, -1]}, "also.1"), ({"need": "7"}, "need")):
            await browser.say(do="watch", run=run.pk, **wrong)
            assert (await browser.hear_of("error"))["field"] == field

    story(visitor, tell)


@pytest.mark.parametrize("state", [State.RUNNING, State.DONE])
@pytest.mark.parametrize("change", [{"visibility": "private"}, None], ids=["made private", "deleted"])
def test_revoking_access_ends_a_stream_of_cached_segments(visitor, run_of, monkeypatch, state, change):
    run = run_of(who_of(visitor), 9, state, "public")
    row = Run.objects.filter(pk=run.pk)

    async def tell(browser):
        await browser.say(do="watch", run=run.pk)
        assert await browser.numbers(4) == [0, 1, 2, 3]
        await database_sync_to_async(lambda: row.update(**change) if change else row.delete())()
        monkeypatch.setattr(consumer, "LOOK_S", 1e-9)  # the last check is too old now
        await browser.say(do="ack", run=run.pk, number=3)
        assert (await browser.hear_of("error"))["field"] == "run"
        assert len(browser.frames) == 4

    monkeypatch.setattr(consumer.Socket, "look_after", lambda self: asyncio.Event().wait())
    story(student(), tell)


def test_a_viewer_follows_a_run_whose_segments_turn_out_to_be_stored_by_another(visitor, monkeypatch):
    monkeypatch.setattr(consumer, "LOOK_S", 10**6)
    monkeypatch.setattr(subscription, "PAUSE_S", 10**6)
    watched, other = (service.create_run(SHORT, who_of(visitor)) for _ in range(2))

    async def tell(browser):
        await browser.say(do="watch", run=watched.pk, v=2)
        assert (await browser.hear_of("run"))["run"]["state"] == "queued"
        for run in (other, watched):
            await database_sync_to_async(computed)(run)
        announced(watched, 1, State.QUEUED)
        await browser.numbers(1)
        return browser.payloads[0]

    assert story(visitor, tell) == service.segment_payload(other, 0)
    assert watched.holder(0) == other.pk


def test_a_backlog_of_actions_holds_back_all_but_the_needed_segments(visitor, run_of, monkeypatch):
    monkeypatch.setattr(shared_state, "BACKLOG", -1)
    monkeypatch.setattr(subscription, "HELD_BACK_S", 10**6)
    monkeypatch.setattr(consumer, "HELD_BACK_S", 0.01)
    run = run_of(who_of(visitor), 20, State.DONE)

    async def tell(browser):
        await browser.say(do="watch", run=run.pk)
        assert await browser.numbers(4) == [0, 1, 2, 3]
        await browser.say(do="ack", run=run.pk, number=3)
        await browser.say(do="need", run=run.pk, number=10)
        assert await browser.numbers(4) == [10, 11, 12, 13]
        await browser.say(do="ack", run=run.pk, number=13)
        assert await browser.quiet()
        monkeypatch.setattr(shared_state, "BACKLOG", 8)
        assert await browser.numbers(4) == [14, 15, 16, 17]

    story(visitor, tell)


def test_plain_sql_loads_what_the_orm_loads(visitor):
    scenario = service.save_scenario(SHORT, who_of(visitor))
    lanes = [{"title": title, "config": {}} for title in "ab"]
    computed(service.create_comparison(SHORT, lanes, who_of(visitor), scenario).runs.first())
    for model in (Run, Comparison, Scenario):
        rows = model.objects.order_by("pk")
        loaded = sorted(plain_sql.by_key(model, [row.pk for row in rows]), key=lambda row: row.pk)
        assert [{name: getattr(row, name) for name in rows.values()[0]} for row in loaded] == list(rows.values())


def test_reading_ahead_is_bounded_in_bytes(visitor, run_of, monkeypatch):
    run = run_of(who_of(visitor), 9, State.DONE)
    stored = {number: service.segment_payload(run, number) for number in range(9)}
    assert stream_queries.payloads_from(run.pk, 7) == {7: stored[7], 8: stored[8]}
    assert stream_queries.payloads_from(run.pk, 9) == {}
    for most, numbers in ((1, [2]), (len(stored[2]) + 1, [2, 3])):
        monkeypatch.setattr(stream_queries, "READ_AHEAD_BYTES", most)
        assert sorted(stream_queries.payloads_from(run.pk, 2)) == numbers


def test_simultaneous_actions_share_a_transaction_and_fail_separately(visitor, monkeypatch):
    parent = computed(service.create_run(SHORT, who_of(visitor), visibility="unlisted"))
    people = [who_of(student()), Who(), who_of(student()), who_of(student())]
    targets = ["server-1", "server-1", "server-99", "server-1"]
    sizes, store = [], action_batches._store
    monkeypatch.setattr(action_batches, "_store", lambda runs, batch: sizes.append(len(batch)) or store(runs, batch))
    monkeypatch.setattr(action_batches, "MAX_BATCH_S", 10**6)

    async def whole():
        batches = shared_state.live().actions
        messages = [Message("act", (parent.pk,), at_ns=0, action=CRASH | {"target": target}) for target in targets]
        asked = [partial(actions.act, message, who, "", "en") for message, who in zip(messages, people, strict=True)]
        return await asyncio.gather(*(batches.submit((parent.pk,), act) for act in asked), return_exceptions=True), batches.waiting

    ((first,), forbidden, mistake, (last,)), waiting = asyncio.run(whole())
    assert (sizes, waiting, type(forbidden), mistake.field) == ([4], 0, Forbidden, "action.target")
    stored = {run.pk: (run.session_key, run.follows_id) for run in parent.branches.all()}
    assert stored == {first.run.pk: (people[0].session_key, None), last.run.pk: (people[3].session_key, first.run.pk)}
