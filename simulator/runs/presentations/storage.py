"""Lesson state, stored only in Redis. It expires ten minutes after the teacher's last update.

A lesson has a code that is short enough to read out, and a key that is needed to lead it. The key is derived from the code and the
teacher, who resends the state every few seconds, so a lesson survives the loss of all data in Redis.
"""

import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import wraps
from typing import ParamSpec, TypeVar
from uuid import NAMESPACE_URL, UUID, uuid5

import redis
from django.utils.crypto import constant_time_compare, get_random_string, salted_hmac

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who, needs_create
from simulator.runs.announce import announce, connection, failed, silent
from simulator.runs.presentations.messages import Lead, StoredStage

LETTERS = "23456789BCDFGHJKMNPQRTVWXZ"
"""No vowels, so that codes do not spell words, and no easily confused characters."""

CODE_LENGTH = 6
TTL_MS = 600_000
"""A lesson expires this long after the teacher's last update."""

MAX_FOLLOWERS = 2000
"""A hall of 1,000 students, whose lost connections are still counted for SEAT_S after they reconnect."""

SEAT_S = 30
"""A follower without a heartbeat for this long is no longer counted."""


P = ParamSpec("P")
T = TypeVar("T")


def fail_fast(function: Callable[P, T]) -> Callable[P, T]:
    """Circuit breaker for a function that uses Redis: it fails immediately after a recent failure."""

    @wraps(function)
    def guarded(*arguments: P.args, **named: P.kwargs) -> T:
        if silent():
            raise redis.ConnectionError("Redis was unreachable a moment ago")
        try:
            return function(*arguments, **named)
        except redis.RedisError:
            failed()
            raise

    return guarded


@dataclass(frozen=True, slots=True)
class Lesson:
    """A stored lesson. `shown` is None once it has ended. `age_ms` is the time since the teacher's last update."""

    number: int
    window: str
    shown: StoredStage | None
    age_ms: int


def normalized(code: str) -> str:
    """The canonical form of a typed code."""
    return "".join(sign for sign in code.upper() if sign.isalnum())


def topic(code: str) -> UUID:
    """The id under which updates of a lesson are announced, on the same stream as those of runs."""
    return uuid5(NAMESPACE_URL, f"distviz:lesson:{code}")


@fail_fast
def begin(update: Lead, who: Who) -> tuple[str, str]:
    """Start a lesson, and return its code and key."""
    needs_create(who)
    while True:
        code = get_random_string(CODE_LENGTH, LETTERS)
        if connection().set(_name(code), _record(update), nx=True, px=TTL_MS):
            return code, key_of(code, who)


@fail_fast
def lead(update: Lead, who: Who) -> int:
    """Store the teacher's update, and return the number of followers."""
    code = _authorized(update.lesson, update.key, who)
    before = find(code)
    if before and before.shown is None:
        raise Mistake("lesson", N_("This presentation has ended."), status=409)
    if before and before.window != update.window and not update.take:
        raise Mistake("window", N_("You are now leading this presentation from another window."), status=409)
    connection().set(_name(code), _record(update), px=TTL_MS)
    if before is None or before.number != update.number:
        announce(topic(code), update.number, "lesson")
    return followers(code)


@fail_fast
def end(code: str, key: str, who: Who) -> None:
    """End a lesson. A tombstone remains for a while, because earlier updates may still be in flight."""
    code = _authorized(code, key, who)
    connection().set(_name(code), json.dumps({"number": 0, "window": "", "shown": None}), px=TTL_MS)
    announce(topic(code), 0, "lesson")


@fail_fast
def find(code: str) -> Lesson | None:
    """The lesson with this code, or None if it does not exist or has expired."""
    with connection().pipeline() as pipeline:
        pipeline.get(_name(code))
        pipeline.pttl(_name(code))
        record, left_ms = pipeline.execute()
    return Lesson(**json.loads(record), age_ms=max(0, TTL_MS - left_ms)) if record else None


def get(code: str) -> Lesson:
    """The lesson with this code, which may have ended. Raises Mistake if there is none."""
    lesson = find(code)
    if lesson is None:
        raise Mistake("lesson", N_("No presentation has this code. It may have ended, or the code may be mistyped."), status=404)
    return lesson


@fail_fast
def mark_present(code: str, seats: Iterable[str]) -> int:
    """Mark these followers as present for SEAT_S, and return the number of followers."""
    now_s, _micros = connection().time()
    with connection().pipeline() as pipeline:
        pipeline.zadd(_seats(code), dict.fromkeys(seats, now_s + SEAT_S))
        pipeline.zremrangebyscore(_seats(code), "-inf", now_s)
        pipeline.expire(_seats(code), SEAT_S)
        pipeline.zcard(_seats(code))
        return int(pipeline.execute()[-1])


def join(code: str, seat: str) -> None:
    """Add a follower. Raises Mistake if the lesson is full."""
    if mark_present(code, [seat]) > MAX_FOLLOWERS:
        leave(code, seat)
        raise Mistake("seat", Phrase(N_("This presentation is full: the limit is {most} participants."), most=MAX_FOLLOWERS), status=429)


@fail_fast
def leave(code: str, seat: str) -> None:
    """Remove a follower."""
    connection().zrem(_seats(code), seat)


@fail_fast
def followers(code: str) -> int:
    """The number of followers on all web servers."""
    now_s, _micros = connection().time()
    return int(connection().zcount(_seats(code), now_s, "+inf"))


def key_of(code: str, who: Who) -> str:
    """The key that authorises `who` to lead the lesson with this code."""
    user = f"user {who.user.pk}" if who.signed_in else f"session {who.session_key}"
    return salted_hmac("distviz.lesson", f"{code} {user}", algorithm="sha256").hexdigest()


def _authorized(code: str, key: str, who: Who) -> str:
    """The canonical code. Raises Mistake if `key` does not authorise `who`."""
    code = normalized(code)
    if not constant_time_compare(key, key_of(code, who)):
        raise Mistake("key", N_("Another user is leading this presentation."), status=403)
    return code


def _record(update: Lead) -> str:
    return json.dumps({"number": update.number, "window": update.window, "shown": update.shown.model_dump(mode="json")})


def _name(code: str) -> str:
    return f"distviz:lesson:{code}"


def _seats(code: str) -> str:
    return f"distviz:lesson:{code}:seats"
