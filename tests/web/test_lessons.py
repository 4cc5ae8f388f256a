"""The server side of "Follow me": who may lead or follow, and which messages each receives, including when either side or Redis fails."""

import asyncio
import functools
from contextlib import suppress

import pytest
from redis.exceptions import BusyLoadingError

from distviz.house import wait_for_port
from simulator.runs import announce
from simulator.runs.presentations import storage
from simulator.web.presentations import room
from tests.runs.conftest import valkey  # noqa: F401  a fixture
from tests.stack import wait_until
from tests.web.browser import PATIENCE_S, Browser, opened
from tests.web.lessons import SHOWN, Teacher

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("valkey")]


def class_of(*clients):
    """A decorator that opens a socket for each client and runs the function with their Browsers."""

    def decorate(story):
        @functools.wraps(story)
        async def whole():
            browsers = [Browser(opened(client)) for client in clients]
            for browser in browsers:
                assert (await browser.wire.connect(PATIENCE_S))[0]
            await story(*browsers)
            for browser in browsers:
                await browser.wire.disconnect()
            assert room._rooms() == {}

        asyncio.run(whole())

    return decorate


async def followed(browser, lesson: str) -> dict:
    """Follow a lesson and return the first message."""
    await browser.say(do="follow", lesson=lesson, tag="lesson")
    return await browser.hear()


def emptied() -> bool:
    """Try to flush a newly started Redis. False while it is still loading its data."""
    announce._silent_until = 0.0
    with suppress(BusyLoadingError):
        return announce.connection().flushall()
    return False


async def until(browser, state: str) -> dict:
    """The next lesson update with this state."""
    while (told := await browser.hear_of("lesson"))["state"] != state:
        pass
    return told


def test_a_follower_sees_what_the_teacher_shows_and_each_change(visitor, client_of):
    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        led = await teacher.show()
        assert len(led["lesson"]) == 6 and led["followers"] == 0
        told = await followed(follows, led["lesson"])
        assert told["state"] == "led" and told["shown"] == SHOWN and told["lesson"] == led["lesson"]
        assert (await teacher.show(playing=False, t_ns=5e9))["followers"] == 1
        assert (await follows.hear_of("lesson"))["shown"] == SHOWN | {"playing": False, "t_ns": 5e9}


def test_late_joiner_gets_current_state_and_its_age(visitor, client_of):
    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        await teacher.show()
        await teacher.show(again=True, t_ns=7e9)
        told = await followed(follows, teacher.lesson)
        assert told["shown"]["t_ns"] == 7e9 and 0 <= told["age_ms"] < 1000 * PATIENCE_S


def test_expected_clock_progress_is_not_broadcast(visitor, client_of):
    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(follows, teacher.lesson)
        for seconds in range(5, 10):
            await teacher.show(again=True, t_ns=seconds * 1e9)
        await teacher.show(tab="log")
        assert (await follows.hear_of("lesson"))["shown"]["tab"] == "log"


def test_code_ignores_case_and_separators(visitor, client_of):
    @class_of(visitor, client_of())
    async def story(leads, follows):
        lesson = (await Teacher(leads).show())["lesson"]
        assert (await followed(follows, f" {lesson[:3].lower()}-{lesson[3:]} "))["lesson"] == lesson


def test_only_the_teachers_own_session_leads(visitor, client_of):
    stranger = client_of()
    stranger.get("/recordings/")

    @class_of(visitor, stranger)
    async def story(leads, intrudes):
        teacher = Teacher(leads)
        await teacher.show()
        for key in (teacher.key, "", "0" * 64):
            told = await Teacher(intrudes, teacher.lesson, key).show(tab="log")
            assert told["is"] == "error" and told["tag"] == "lead"
            await intrudes.say(do="end", lesson=teacher.lesson, key=key)
            assert (await intrudes.hear())["is"] == "error"
        assert storage.find(teacher.lesson).shown["tab"] == "topology"


def test_leading_needs_sign_in_when_deployed(client_of, settings, db):
    settings.DISTVIZ_OPEN = False

    @class_of(client_of())
    async def story(leads):
        assert "Sign in" in (await Teacher(leads).show())["error"]


def test_lesson_survives_teacher_reload_and_disconnect(visitor, client_of):
    @class_of(visitor, client_of(), visitor)
    async def story(leads, follows, reloaded):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(follows, teacher.lesson)
        await leads.wire.disconnect()
        again = Teacher(reloaded, teacher.lesson, teacher.key, window="two")
        again.number = 7
        assert (await again.show(take=True, tab="log"))["followers"] == 1
        assert (await follows.hear_of("lesson"))["shown"]["tab"] == "log"


def test_one_window_leads_at_a_time(visitor):
    @class_of(visitor, visitor)
    async def story(first, second):
        teacher = Teacher(first)
        await teacher.show()
        other = Teacher(second, teacher.lesson, teacher.key, window="two")
        assert (await other.show())["field"] == "window"
        assert (await other.show(take=True))["is"] == "led"
        assert (await teacher.show())["field"] == "window"


def test_reconnected_follower_gets_current_state(visitor, client_of):
    @class_of(visitor, client_of(), client_of())
    async def story(leads, lost, back):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(lost, teacher.lesson)
        await lost.wire.disconnect()
        assert (await teacher.show(t_ns=9e9))["followers"] == 0
        assert (await followed(back, teacher.lesson))["shown"]["t_ns"] == 9e9


def test_lesson_end_is_broadcast_and_final(visitor, client_of):
    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(follows, teacher.lesson)
        await leads.say(do="end", lesson=teacher.lesson, key=teacher.key)
        assert await leads.hear_of("ended")
        told = await until(follows, "over")
        assert told["shown"] is None
        assert (await teacher.show())["field"] == "lesson"
        assert (await followed(follows, teacher.lesson))["state"] == "over"


def test_lesson_expires_when_teacher_is_gone(visitor, client_of, monkeypatch):
    monkeypatch.setattr(storage, "TTL_MS", 300)
    monkeypatch.setattr(room, "POLL_S", 0.05)
    monkeypatch.setattr(room, "MISSING_GRACE_S", 0.1)

    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(follows, teacher.lesson)
        await until(follows, "over")


def test_lesson_recovers_after_redis_restarts_empty(visitor, client_of, valkey, monkeypatch):  # noqa: F811
    monkeypatch.setattr(room, "POLL_S", 0.05)

    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(follows, teacher.lesson)
        await asyncio.to_thread(valkey.kill_group)
        await until(follows, "silent")
        assert "not responding" in (await teacher.show(tab="log"))["error"]
        valkey.start()
        await asyncio.to_thread(wait_for_port, valkey.about["port"])
        await asyncio.to_thread(wait_until, emptied)
        assert (await teacher.show(tab="log"))["is"] == "led"
        while (await until(follows, "led"))["shown"]["tab"] != "log":
            pass  # the state that Redis had on disk may have been read before the flush


def test_follower_limit_is_enforced(visitor, client_of, monkeypatch):
    monkeypatch.setattr(storage, "MAX_FOLLOWERS", 1)

    @class_of(visitor, client_of(), client_of())
    async def story(leads, first, second):
        lesson = (await Teacher(leads).show())["lesson"]
        assert (await followed(first, lesson))["is"] == "lesson"
        assert "the limit is 1" in (await followed(second, lesson))["error"]
        await first.say(do="leave")
        await first.say(do="ping")
        await first.hear_of("pong")
        assert (await followed(second, lesson))["is"] == "lesson"


@pytest.mark.proof
def test_a_class_of_forty_reads_each_change_once(visitor, client_of, monkeypatch):
    looks = []
    original = storage.find
    monkeypatch.setattr(storage, "find", lambda code: looks.append(code) or original(code))

    @class_of(visitor, *[client_of() for _ in range(40)])
    async def story(leads, *follow):
        teacher = Teacher(leads)
        await teacher.show()
        for follower in follow:
            await followed(follower, teacher.lesson)
        looks.clear()
        assert (await teacher.show(tab="log"))["followers"] == 40
        for follower in follow:
            assert (await follower.hear_of("lesson"))["shown"]["tab"] == "log"
        assert len(looks) <= 4  # the teacher's read, the read for the update, and periodic polls


@pytest.mark.parametrize(
    ("changed", "field"),
    [
        ({"runs": []}, "shown.runs"),
        ({"runs": ["x"]}, "shown.runs.0"),
        ({"t_ns": -1}, "shown.t_ns"),
        ({"speed": "fast"}, "shown.speed"),
        ({"selection": {"node": {"deep": 1}}}, "shown.selection"),
        ({"tab": 3}, "shown.tab"),
        ({"more": 1}, "shown.more"),
    ],
)
def test_invalid_stage_state_is_rejected(visitor, changed, field):
    @class_of(visitor)
    async def story(leads):
        told = await Teacher(leads).show(**changed)
        assert told["is"] == "error" and told["field"].startswith(field), told


def test_valid_code_redirects_and_wrong_code_shows_form(visitor, client_of):
    lessons = []

    @class_of(visitor)
    async def story(leads):
        lessons.append((await Teacher(leads).show())["lesson"])

    (lesson,) = lessons
    client = client_of()
    assert client.get("/follow/", {"code": lesson.lower()}).url == f"/follow/{lesson}/"
    assert client.get(f"/follow/{lesson}/").url == f"/runs/{SHOWN['runs'][0]}/?t=4.210000&follow={lesson}"
    wrong = client.get("/follow/222222/")
    assert wrong.status_code == 404 and b'value="222222"' in wrong.content
    assert b"may have ended, or the code may be mistyped" in wrong.content
    assert client.get("/follow/").status_code == 200


def test_only_unknown_codes_count_against_the_limit_on_guesses(visitor, client_of, settings):
    settings.DISTVIZ_THROTTLES = {"code-visitor": (2, 3600), "code-address": (5, 3600)}
    lessons, guesser, follower = [], client_of(), client_of()
    guesser.cookies["csrftoken"], follower.cookies["csrftoken"] = "g" * 32, "h" * 32

    @class_of(visitor, guesser, guesser, follower)
    async def story(leads, guesses, reconnected, follows):
        lessons.append((await Teacher(leads).show())["lesson"])
        for code in ("222222", "222222", "222222", "333333"):  # a retry is no further guess
            assert (await followed(guesses, code))["field"] == "lesson"
        for code in ("444444", lessons[0]):
            assert "Too many requests" in (await followed(guesses, code))["error"]
        assert "Too many requests" in (await followed(reconnected, "444444"))["error"]
        assert (await followed(follows, lessons[0]))["is"] == "lesson"

    def status(code: str, browser: str) -> int:
        return client_of().get(f"/follow/{code}/", headers={"Cookie": f"csrftoken={browser * 32}"}).status_code

    assert [status(lessons[0], "a") for _ in range(6)] == [302] * 6
    assert [status("222222", browser) for browser in "abcdef"] == [404] * 5 + [429]
    refused = client_of().get(f"/follow/{lessons[0]}/")
    assert refused.status_code == 429 and int(refused["Retry-After"]) > 0 and f'value="{lessons[0]}"' in refused.text


@pytest.mark.proof
def test_lesson_works_across_web_servers(visitor, client_of):
    async def elsewhere(lesson, key):
        """What the teacher says through another server process: one with an event loop of its own, which shares no memory."""
        browser = Browser(opened(visitor))
        assert (await browser.wire.connect(PATIENCE_S))[0]
        teacher = Teacher(browser, lesson, key, window="two")
        teacher.number = 7
        told = await teacher.show(take=True, tab="log")
        await browser.wire.disconnect()
        return told["followers"]

    @class_of(visitor, client_of())
    async def story(leads, follows):
        teacher = Teacher(leads)
        await teacher.show()
        await followed(follows, teacher.lesson)
        assert await asyncio.to_thread(asyncio.run, elsewhere(teacher.lesson, teacher.key)) == 1
        assert (await follows.hear_of("lesson"))["shown"]["tab"] == "log"
