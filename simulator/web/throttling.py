"""Rate limits, as token buckets in each process. DISTVIZ_THROTTLES["<scope>-<role>"] = (times, seconds); without a rate there is no limit.

A bucket holds `times` tokens and refills in `seconds`. A user has one for their account, and the visitors at an address share one.
A lecture hall may be behind that address, so with a rate "<scope>-address" each browser has its own bucket, and that rate limits their
sum. A client gains nothing by dropping its cookie, and at most the address's rate by rotating it.
"""

import re
import time
from collections.abc import Mapping
from ipaddress import IPv6Address, IPv6Network
from math import ceil
from threading import Lock
from typing import NamedTuple

from asgiref.typing import WWWScope
from django.conf import settings
from django.core.cache import cache
from django.http import HttpRequest
from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who

_lock = Lock()


class RateLimited(Mistake):
    """A request over its rate limit, which may be repeated in `wait_s` seconds."""

    def __init__(self, wait_s: int):
        super().__init__("", Phrase(N_("Too many requests: try again in {seconds} s."), seconds=wait_s), status=429)
        self.wait_s = wait_s


class Bucket(NamedTuple):
    """A token bucket. The cache holds its tokens and the time at which they were counted; a full bucket has no entry."""

    key: str
    times: int
    seconds: int

    def tokens(self, now: float) -> float:
        """The tokens at `now`."""
        tokens, counted = cache.get(self.key, (self.times, now))
        return float(min(self.times, tokens + max(0, now - counted) * self.times / self.seconds))


class Sender(NamedTuple):
    """The sender of a request. `browser` tells the visitors at one address apart; the client chooses it."""

    who: Who
    address: str
    browser: str = ""

    def wait_s(self, scope: str, count: bool = True) -> int:
        """The whole seconds until a request is allowed. If that is 0, `count` takes a token from each bucket."""
        buckets = self._buckets(scope)
        with _lock:
            now = time.time()
            levels = [(bucket, bucket.tokens(now)) for bucket in buckets]
            wait = max((ceil((1 - tokens) * bucket.seconds / bucket.times) for bucket, tokens in levels if tokens < 1), default=0)
            if count and not wait:
                for bucket, tokens in levels:
                    cache.set(bucket.key, (tokens - 1, now), bucket.seconds)
        return wait

    def throttle(self, scope: str, count: bool = True) -> None:
        """Like `wait_s`, but raises RateLimited.

        For a short code, count only the unknown ones. Over the limit a valid one is refused too, so that the response reveals nothing.
        """
        if wait := self.wait_s(scope, count):
            raise RateLimited(wait)

    def _buckets(self, scope: str) -> list[Bucket]:
        rates, own, shared = settings.DISTVIZ_THROTTLES, f"{scope}-{self.who.role}", f"{scope}-address"
        if self.who.signed_in:
            keys = {own: self.who.user.pk}
        elif shared in rates:
            keys = {own: f"{network(self.address)}-{self.browser}", shared: network(self.address)}
        else:
            keys = {own: network(self.address)}
        buckets = (Bucket(f"throttle-{name}-{key}", *rates.get(name, (0, 0))) for name, key in keys.items())
        return [bucket for bucket in buckets if bucket.times]


def sender(request: HttpRequest, who: Who) -> Sender:
    """The sender of an HTTP request. On a deployment visitors have no session, but every page gives them a CSRF cookie."""
    return Sender(who, asker(request), request.META.get("CSRF_COOKIE", ""))


def browser_of(cookies: Mapping[str, str]) -> str:
    """The `browser` of a socket: the same as for its page's requests. Empty without a well-formed CSRF cookie."""
    secret = cookies.get(settings.CSRF_COOKIE_NAME, "")
    return secret if re.fullmatch(r"[a-zA-Z0-9]{32}", secret) else ""


def network(address: str) -> str:
    """The rate-limit key of an address. For IPv6 it is the /64, since one client controls all of it."""
    try:
        found = IPv6Address(address)
    except ValueError:
        return address
    return str(found.ipv4_mapped or IPv6Network((found, 64), strict=False))


def address_of(peer: str, forwarded: str) -> str:
    """Who is counted: the peer, or behind our own proxy whom that names last in X-Forwarded-For."""
    named = forwarded.rsplit(",", 1)[-1].strip()
    return named if settings.DISTVIZ_BEHIND_PROXY and named else peer


def asker(request) -> str:
    """The address behind an HTTP request."""
    return address_of(request.META.get("REMOTE_ADDR", ""), request.META.get("HTTP_X_FORWARDED_FOR", ""))


def scope_address(scope: WWWScope) -> str:
    """The address behind an ASGI connection."""
    peer, _port = scope.get("client") or ("", 0)
    return address_of(peer, dict(scope["headers"]).get(b"x-forwarded-for", b"").decode("latin1"))
