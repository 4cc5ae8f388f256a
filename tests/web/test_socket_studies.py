"""A study over the socket: it adds up to what REST returns for the same viewer, and nothing is put together twice."""

import asyncio
import json

import pytest
from channels.db import database_sync_to_async as in_thread

from simulator.runs import reader
from simulator.runs.models import Experiment, Recording
from simulator.runs.scheduling import task_queue
from simulator.runs.studies import chunks
from simulator.studies.stress.study import StressStudy
from simulator.web.socket import studies
from simulator.web.socket.changes import list_changes
from tests.studies.questions import single
from tests.study_socket import apply_changes
from tests.web import fixes
from tests.web.browser import Browser, announced, story
from tests.web.conftest import DOCUMENT, who_of
from tests.web.stress import POOL, SMALL, STRESS_TESTS, compute, fetch, post, start, take_step

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

QUESTION = {"document": single(60, duration_s=5), "question": "size", "component": "api"}


@pytest.fixture(autouse=True)
def only_announcements(monkeypatch):
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)
    monkeypatch.setattr(studies, "PAUSE_FACTOR", 0)
    monkeypatch.setattr(studies, "LOOK_S", 10**6)


async def watch(browser: Browser, study: dict) -> dict:
    await browser.say(do="watch_study", study=study["id"])
    return await browser.hear()


async def advance(study: dict) -> None:
    await in_thread(take_step)(study)
    row = await Experiment.objects.aget(pk=study["id"])
    announced(row, row.done, row.state)


def see_once(client, study: dict, **headers: str) -> dict:
    """What a new socket gets first."""
    message = story(client, lambda browser: watch(browser, study), **headers)
    return apply_changes(None, message["changes"]) if message["is"] == "study" else message


def without_document(study: dict) -> dict:
    return {name: value for name, value in study.items() if name != "document"}


def count_conclusions(monkeypatch) -> list[object]:
    calls, conclude = [], StressStudy.conclude
    monkeypatch.setattr(StressStudy, "conclude", lambda study, results: calls.append(study) or conclude(study, results))
    return calls


@pytest.mark.parametrize(
    ("route", "body"), [(STRESS_TESTS, {"pool": POOL, **SMALL}), ("/api/questions/", QUESTION)], ids=["stress", "question"]
)
def test_the_changes_add_up_to_what_rest_returns(visitor, route, body):
    started = post(visitor, route, body).json()

    async def follow(browser):
        seen = apply_changes(None, (await watch(browser, started))["changes"])
        while seen["state"] in ("queued", "running"):
            await advance(started)
            seen = apply_changes(seen, (await browser.hear())["changes"])
        return seen

    seen = story(visitor, follow)
    assert seen["state"] == "done" and seen == without_document(visitor.get(f"{route}{started['id']}/").json())


def test_a_search_for_a_fix_is_what_rest_returns(visitor):
    search = fixes.start(visitor, {"pool": POOL})
    assert take_step(search) and take_step(search)
    assert see_once(visitor, search)["fix"] == fixes.fetch(visitor, search)["fix"]


def test_a_finished_cell_is_sent_without_the_others(visitor, monkeypatch):
    monkeypatch.setattr(chunks, "choose_size", lambda _row: 1)
    test = start(visitor, {"pool": POOL})
    assert take_step(test) and take_step(test)

    async def follow(browser):
        await watch(browser, test)
        await advance(test)
        return (await browser.hear())["changes"]

    assert {tuple(path[:5]) for path, _value in story(visitor, follow) if "cells" in path} == {("stress", "rows", 0, "cells", 1)}


def test_a_lost_announcement_only_delays_the_end(visitor, monkeypatch):
    monkeypatch.setattr(studies, "LOOK_S", 0.01)
    test = start(visitor, {"pool": POOL})

    async def follow(browser):
        await watch(browser, test)
        await in_thread(post)(visitor, f"/api/experiments/{test['id']}/cancel/")
        return (await browser.hear())["changes"]

    assert [["state"], "cancelled"] in story(visitor, follow)


def test_the_end_does_not_wait_for_the_pause(visitor, monkeypatch):
    monkeypatch.setattr(studies, "PAUSE_FACTOR", 10**9)
    monkeypatch.setattr(studies, "LONGEST_PAUSE_S", 10**6)
    test = start(visitor, {"pool": POOL, "tests": ["errors"]})

    async def follow(browser):
        await watch(browser, test)
        while await in_thread(lambda: Experiment.objects.get().unfinished)():
            await advance(test)
        return (await browser.hear())["changes"]

    assert [["state"], "done"] in story(visitor, follow)


def test_a_stranger_gets_nothing_before_it_is_shared_or_after_that_is_undone(visitor, client_of, person):
    test, stranger = start(visitor, {"pool": POOL}), client_of(person())
    refusal = see_once(stranger, test)
    assert refusal["field"] == "study" and refusal == see_once(stranger, {"id": "00000000-0000-0000-0000-000000000000"})
    Experiment.objects.update(visibility="unlisted")

    async def follow(browser):
        first = await watch(browser, test)
        await Experiment.objects.aupdate(visibility="private")
        await advance(test)
        return apply_changes(None, first["changes"])["mine"], await browser.hear()

    assert story(stranger, follow) == (False, refusal)


def test_a_shared_link_hides_the_name_of_a_private_log(visitor, client_of, person, recording_of):
    recording = recording_of(who_of(visitor))
    Recording.objects.update(name="payroll.log")
    config = {"arrivals": {"law": "recorded", "recording": recording.key}}
    test = start(visitor, {"document": DOCUMENT | {"title": "Replay of payroll.log", "config": config}})
    Experiment.objects.update(visibility="unlisted")
    stranger = client_of(person())
    assert "payroll" in json.dumps(see_once(visitor, test)["stress"])
    seen = see_once(stranger, test)
    assert "payroll" not in json.dumps(seen) and seen == without_document(fetch(stranger, test))


def test_viewers_and_polls_share_a_table_until_it_or_the_language_changes(visitor, monkeypatch):
    test = compute(visitor, {"pool": POOL, "tests": ["errors"]})
    calls = count_conclusions(monkeypatch)
    assert see_once(visitor, test) == without_document(fetch(visitor, test)) and not calls
    chinese = see_once(visitor, test, **{"accept-language": "zh-hans"})
    assert chinese["report"]["headline"] != test["report"]["headline"] and len(calls) == 1


def test_other_studies_and_malformed_ids_are_refused(visitor):
    grid = post(visitor, "/api/experiments/", {"document": DOCUMENT, "axes": [{"path": "servers.0.count", "values": [3, 4]}], "seeds": 2})
    assert [see_once(visitor, study)["field"] for study in (grid.json(), {"id": 7})] == ["study", "study"]


def test_another_watch_replaces_the_first(visitor):
    first, second = start(visitor, {"pool": POOL}), start(visitor, {"pool": POOL})

    async def follow(browser):
        await watch(browser, first)
        await watch(browser, second)
        return [str(key) for key in reader._readers[asyncio.get_running_loop()].queues]

    assert story(visitor, follow) == [second["id"]]


@pytest.mark.parametrize(
    ("before", "after", "count"),
    [
        ({"a": [{"b": 1}, {"b": 2}], "c": None}, {"a": [{"b": 1}, {"b": 3}], "c": {"d": []}}, 2),
        ({"a": 1, "b": 2}, {"a": 1}, 1),
        ({"a": [1, 2, 3]}, {"a": [4, 5, 6]}, 1),
        ([{"a": 1}], [{"a": 1}, {"a": 2}], 1),
        ({"a": []}, {"a": []}, 0),
    ],
)
def test_changes_turn_one_value_into_the_other(before, after, count):
    changes = list_changes(before, after)
    assert len(changes) == count and apply_changes(json.loads(json.dumps(before)), changes) == after
