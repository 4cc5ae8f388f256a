"""A class on sockets: identical branches share their reads, a viewer gets what it needs first, and access is checked throughout."""

import asyncio
from dataclasses import replace
from functools import partial

import pytest
from channels.db import database_sync_to_async
from django.test import Client

from simulator.runs import Forbidden, access, plain_sql
from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.models import Comparison, Run, Scenario, State
from simulator.runs.runs import stream_queries, worker
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.runs.presentation import segment_payload
from simulator.runs.shelf import save_scenario
from simulator.web.socket import action_batches, actions, consumer, shared_state, subscription
from simulator.web.socket.messages import Message
from simulator.web.throttling import Sender
from tests.runs.stub_runs import payloads
from tests.web.browser import PATIENCE_S, Browser, announced, opened, story
from tests.web.conftest import DOCUMENT, who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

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
    parent = computed(create_run(SHORT, who_of(visitor), visibility="public"))
    at_ns = 76 * parent.window_ns
    first = guarded.branch(parent, at_ns, CRASH, who_of(visitor))
    reads, read = [], stream_queries.payloads_from
    monkeypatch.setattr(stream_queries, "payloads_from", lambda *key: reads.append(key) or read(*key))
    browsers = [Browser(opened(student())) for _ in range(3)]

    async def whole():
        branches = []
        for browser in browsers:
            assert (await browser.wire.connect(PATIENCE_S))[0]
            await browser.say(do="act", runs=[parent.pk], at_ns=at_ns, action=CRASH)
            branches += (await browser.hear_of("branch"))["runs"]
        expected = await database_sync_to_async(lambda: payloads(computed(first))[76:])()
        for browser, branch in zip(browsers, branches, strict=True):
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
    watched, other = (create_run(SHORT, who_of(visitor)) for _ in range(2))

    async def tell(browser):
        await browser.say(do="watch", run=watched.pk, v=2)
        assert (await browser.hear_of("run"))["run"]["state"] == "queued"
        for run in (other, watched):
            await database_sync_to_async(computed)(run)
        announced(watched, 1, State.QUEUED)
        await browser.numbers(1)
        return browser.payloads[0]

    assert story(visitor, tell) == segment_payload(other, 0)
    assert watched.holder(0) == other.pk


def test_a_backlog_of_actions_holds_back_all_but_the_needed_segments(visitor, run_of, monkeypatch):
    monkeypatch.setattr(action_batches.ActionBatches, "has_backlog", True)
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
        monkeypatch.setattr(action_batches.ActionBatches, "has_backlog", False)
        assert await browser.numbers(4) == [14, 15, 16, 17]

    story(visitor, tell)


def test_plain_sql_loads_what_the_orm_loads(visitor):
    scenario = save_scenario(SHORT, who_of(visitor))
    lanes = [{"title": title, "config": {}} for title in "ab"]
    computed(create_comparison(SHORT, lanes, who_of(visitor), scenario).runs.first())
    for model in (Run, Comparison, Scenario):
        rows = model.objects.order_by("pk")
        loaded = sorted(plain_sql.by_key(model, [row.pk for row in rows]), key=lambda row: row.pk)
        assert [{name: getattr(row, name) for name in rows.values()[0]} for row in loaded] == list(rows.values())


def test_reading_ahead_is_bounded_in_bytes(visitor, run_of, monkeypatch):
    run = run_of(who_of(visitor), 9, State.DONE)
    stored = {number: segment_payload(run, number) for number in range(9)}
    assert stream_queries.payloads_from(run.pk, 7) == {7: stored[7], 8: stored[8]}
    assert stream_queries.payloads_from(run.pk, 9) == {}
    for most, numbers in ((1, [2]), (len(stored[2]) + 1, [2, 3])):
        monkeypatch.setattr(stream_queries, "READ_AHEAD_BYTES", most)
        assert sorted(stream_queries.payloads_from(run.pk, 2)) == numbers


def at_once(parents: list[Run], asked: list[tuple[Who, str]]) -> list:
    """The runs or the error of each (user, server to crash)."""
    keys = tuple(run.pk for run in parents)

    async def one(who: Who, target: str) -> list[Run]:
        message = Message("act", keys, at_ns=parents[0].duration_ns // 2, action=CRASH | {"target": target})
        branch = partial(actions.act, message, Sender(who, ""), "en")
        made = await shared_state.live().actions.submit(keys, actions.key_of(message, who), branch)
        return [snapshot.run for snapshot in made]

    async def whole():
        return await asyncio.gather(*(one(*request) for request in asked), return_exceptions=True)

    return asyncio.run(whole())


@pytest.fixture
def copied(monkeypatch):
    """The users whose branches were copies."""
    users, copy = [], actions.copy_branches
    monkeypatch.setattr(actions, "copy_branches", lambda runs, who: users.append(who) or copy(runs, who))
    monkeypatch.setattr(action_batches, "MAX_BATCH_S", 10**6)
    return users


def test_simultaneous_actions_fail_separately(copied, monkeypatch):
    a, b, busy, last = (Who(None, name, True) for name in ("a", "b", "busy", "last"))
    parent = computed(create_run(SHORT, a, visibility="unlisted"))
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], concurrent_runs=1))
    create_run(SHORT, busy, seed=99)
    found = at_once(
        [parent], [(a, "server-1"), (b, "server-1"), (Who(), "server-1"), (last, "server-99"), (busy, "server-1"), (last, "server-1")]
    )
    assert (type(found[2]), found[3].field, found[4].status) == (Forbidden, "action.target", 429)
    leader = found[0][0].pk
    assert dict(parent.branches.values_list("session_key", "follows")) == {"a": None, "b": leader, "last": leader}
    assert copied == [Who(), busy, last]


def test_a_copied_branch_is_its_owners_and_otherwise_equals_a_checked_one(copied, django_user_model):
    teacher, *members = (Who(django_user_model.objects.create(username=name)) for name in "tab")
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "round_robin")]
    parents = [*map(computed, create_comparison(SHORT, lanes, teacher, visibility="public").runs.order_by("lane"))]
    leaders, checked, copies, _visitors = at_once(parents, [(who, "server-1") for who in (*members, teacher, Who(None, "visitor", True))])
    assert copied == [teacher], "a visitor has another budget"
    for leader in leaders:
        computed(leader)
    pairs = [*zip(checked, copies, strict=True), (checked[0].comparison, copies[0].comparison)]
    for pair in pairs:
        one, other = (type(row).objects.values().get(pk=row.pk) for row in pair)
        assert {name for name in one if one[name] != other[name]} - {"comparison_id", "trace_key"} == {
            "id",
            "created",
            "owner_id",
            "visibility",
        }
        assert (other["owner_id"], one["visibility"], other["visibility"]) == (teacher.user.pk, "private", "public")
    assert set(Comparison.objects.get(pk=copies[0].comparison_id).runs.filter(state="done")) == set(copies)
    assert set(copies[0].borrowed.values_list("holder", flat=True)) == {parents[0].pk, leaders[0].pk}


def test_a_users_finished_branch_is_not_copied_for_others(copied):
    a, b = Who(None, "a", True), Who(None, "b", True)
    parent = computed(create_run(SHORT, Who(None, "teacher", True), visibility="public"))
    computed(at_once([parent], [(a, "server-1")])[0][0])
    (own,), (strangers,) = at_once([parent], [(who, "server-1") for who in (a, b)])
    assert (own.state, strangers.state, strangers.follows_id, copied) == ("done", "queued", None, [])
