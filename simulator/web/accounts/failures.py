"""Rate limits for failed sign-ins, against password guessing. Successful sign-ins are never counted.

Each counter has a rate in DISTVIZ_THROTTLES:

    login-account   one account from one address, so an attacker elsewhere cannot lock the user out
    login-anywhere  one account from all addresses
    login-address   all accounts from one address, which a whole class may share

A browser in which the user has signed in before has its own counter, so guessing cannot lock it out. Counters are shared through Redis.
While Redis is down, each web server counts in memory.
"""

import logging
import time
from collections.abc import Iterable
from dataclasses import dataclass
from hashlib import sha256
from threading import BoundedSemaphore
from typing import NamedTuple

from django.conf import settings
from django.core.cache import cache
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import get_random_string
from redis.exceptions import RedisError

from simulator.runs.announce import connection
from simulator.web.throttling import asker, network

KNOWN = "known-browser"
KNOWN_S = 365 * 24 * 3600

IN_PROGRESS = BoundedSemaphore(8)
"""Held during an attempt. One in progress counts as a failure, so a class that signs in at once would otherwise lock out its address."""

log = logging.getLogger(__name__)


class Count(NamedTuple):
    """A fixed-window counter that allows `times` failures. The window ends in `left_s` seconds."""

    key: str
    times: int
    left_s: int


@dataclass(frozen=True, slots=True)
class Attempt:
    """One sign-in attempt. It counts as a failure until it succeeds, so that concurrent attempts cannot exceed the limit."""

    username: str
    counts: tuple[Count, ...]

    @property
    def wait_s(self) -> int:
        """Count the attempt. Returns the remaining lockout in seconds, or 0."""
        found = zip(self.counts, _add(self.counts, 1), strict=True)
        return max((count.left_s for count, failures in found if failures > count.times), default=0)

    def succeed(self, response: HttpResponse) -> None:
        """Uncount the attempt, and mark the browser as known."""
        _add(self.counts, -1)
        remember(self.username, response)


def attempt(request: HttpRequest, username: str) -> Attempt:
    """The attempt of `request` to sign in as `username`."""
    account, address = _short(username.casefold()), network(asker(request))
    known = str(request.get_signed_cookie(KNOWN, "", salt=KNOWN, max_age=KNOWN_S))
    if known.startswith(f"{account}:"):
        counted = {"login-account": known}
    else:
        counted = {"login-account": f"{account}:{address}", "login-anywhere": account, "login-address": address}
    return Attempt(username, tuple(_count(scope, key) for scope, key in counted.items() if scope in settings.DISTVIZ_THROTTLES))


def remember(username: str, response: HttpResponse) -> None:
    """Set the cookie that marks a browser as known for this user."""
    known = f"{_short(username.casefold())}:{get_random_string(16)}"
    response.set_signed_cookie(
        KNOWN, known, salt=KNOWN, max_age=KNOWN_S, httponly=True, secure=settings.SESSION_COOKIE_SECURE, samesite="Lax"
    )


def _count(scope: str, key: str) -> Count:
    times, seconds = settings.DISTVIZ_THROTTLES[scope]
    number, gone_s = divmod(int(time.time()), seconds)
    return Count(f"distviz:{scope}:{_short(key)}:{number}", times, seconds - gone_s)


def _short(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:32]


def _add(counts: Iterable[Count], change: int) -> list[int]:
    """Add `change` to all counters, and return their new values."""
    try:
        with connection().pipeline() as pipeline:
            for count in counts:
                pipeline.incrby(count.key, change)
                pipeline.expire(count.key, count.left_s)
            return pipeline.execute()[::2]
    except RedisError as error:
        log.warning("failed sign-ins are counted only in this process: %s", error)
    for count in counts:
        cache.add(count.key, 0, count.left_s)
    return [cache.incr(count.key, change) for count in counts]
