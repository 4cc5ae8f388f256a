"""The faults and the kinds of ordinary traffic, and the requests of each."""

import random
from collections.abc import Callable, Iterator
from operator import attrgetter
from typing import Literal, NamedTuple

from tests.validation.patches.setups import Setup

FAULTS = ("crash", "unreachable", "hang", "slow", "errors")
REPEATS = 3
USERS = 200
WORK_SIGMA = 0.5
"""Of the lognormal service times."""
STREAM_S = 26
NOT_IDEMPOTENT = ("POST", "PATCH")

Kind = Literal["usual", "sse", "websocket", "upload", "long", "broken"]
"""usual: of the setup's mix. long: slow by design. broken: the server responds with 500."""


class Request(NamedTuple):
    at_s: float
    kind: Kind
    method: str
    path: str
    work_s: float
    user: int = 0


class Fault(NamedTuple):
    """Of the first server. next_after_s: if it is set, the other servers follow at this interval."""

    kind: str
    at_s: float = 5
    duration_s: float = 15
    next_after_s: float | None = None


class Surge(NamedTuple):
    """factor: of the usual load."""

    factor: float
    duration_s: float
    at_s: float = 10


class Case(NamedTuple):
    """list_added: the requests that are sent besides the usual ones."""

    duration_s: float = 30
    load: float = 1
    fault: Fault | None = None
    surge: Surge | None = None
    list_added: Callable[[Setup], list[Request]] | None = None


def draw_requests(setup: Setup, case: Case, seed: str) -> list[Request]:
    """In the order of their arrival."""
    rng = random.Random(seed)
    arrivals = list(_draw_arrivals(rng, setup.rate_per_s * case.load, 0, case.duration_s))
    if surge := case.surge:
        arrivals += _draw_arrivals(rng, setup.rate_per_s * (surge.factor - 1), surge.at_s, surge.at_s + surge.duration_s)
    requests = [_draw_usual(rng, setup, at_s) for at_s in arrivals]
    if case.list_added:
        requests += case.list_added(setup)
    return [request._replace(user=rng.randrange(USERS)) for request in sorted(requests, key=attrgetter("at_s"))]


def _draw_arrivals(rng: random.Random, rate_per_s: float, start_s: float, end_s: float) -> Iterator[float]:
    at_s = start_s
    while (at_s := at_s + rng.expovariate(rate_per_s)) < end_s:
        yield at_s


def _draw_usual(rng: random.Random, setup: Setup, at_s: float) -> Request:
    (endpoint,) = rng.choices(setup.mix, [endpoint.weight for endpoint in setup.mix])
    work_s = endpoint.mean_work_s * rng.lognormvariate(-(WORK_SIGMA**2) / 2, WORK_SIGMA)
    return Request(at_s, "usual", endpoint.method, endpoint.path, work_s)


def _list_streams(setup: Setup) -> list[Request]:
    kind, path = setup.stream
    return [Request(1 + number / 10, kind, "GET", path, STREAM_S) for number in range(40)]


def _list_uploads(setup: Setup) -> list[Request]:
    return [Request(2 + number, "upload", "POST", setup.upload, 0.1) for number in range(16)]


def _list_exports(setup: Setup) -> list[Request]:
    return [Request(2 + 4 * number, "long", "GET", setup.export, work_s) for number, work_s in enumerate(setup.exports_s)]


def _list_posts(setup: Setup) -> list[Request]:
    """They invite a retry: the server does the work, and then responds late or with an error."""
    slow = [Request(2 + 2.5 * number, "long", "POST", setup.post, 6) for number in range(5)]
    failing = [Request(3 + 2.5 * number, "broken", "POST", setup.post, 0.05) for number in range(10)]
    return slow + failing


def _list_steady_errors(setup: Setup) -> list[Request]:
    return [Request(1 + number / 2, "broken", "GET", setup.broken, 0.02) for number in range(56)]


def _list_burst_of_errors(setup: Setup) -> list[Request]:
    return [Request(5 + number / 200, "broken", "GET", setup.broken, 0.02) for number in range(24)]


CASES = {kind: Case(fault=Fault(kind)) for kind in FAULTS} | {
    "none": Case(),
    "burst": Case(surge=Surge(3, 2)),
    "streams": Case(list_added=_list_streams),
    "upload": Case(list_added=_list_uploads),
    "export": Case(duration_s=60, list_added=_list_exports),
    "posts": Case(list_added=_list_posts),
    "broken_url": Case(list_added=_list_steady_errors),
    "broken_burst": Case(list_added=_list_burst_of_errors),
    "dead_host": Case(duration_s=300, load=0.4, fault=Fault("unreachable", 0, 300)),
}
QUIET = Case(duration_s=120)
"""The traffic of a setup's log."""
