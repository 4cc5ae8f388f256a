"""A retry asks for the same as the first attempt, so it cannot avoid a dependency that the request needs, or its work."""

from math import exp, sqrt

import pytest

from tests.systems.architecture.diagrams import at_rate, built, clients, go, link, service
from tests.systems.architecture.empirical import times

pytestmark = pytest.mark.slow

DATABASE = {"kind": "store", "name": "db"}
LOOK_ASIDE = {"kind": "cache", "name": "cache", "hit_share": 0.8}
QUERY = {"do": "call", "part": "db"}


def api(*steps):
    return {"kind": "service", "name": "api", "cores": 1000, "endpoints": [{"steps": list(steps)}]}


NEEDS = {
    "cache-aside": ([api(QUERY | {"cache": "cache"}), LOOK_ASIDE], 0.2),
    "repeated cache-aside": ([api(QUERY | {"cache": "cache", "times": 2}), LOOK_ASIDE], 1 - 0.8**2),
    "cache-aside for some": ([api(QUERY | {"cache": "cache", "share": 0.5}), LOOK_ASIDE], 0.1),
    "read-through": ([api({"do": "call", "part": "cache"}), LOOK_ASIDE | {"target": "db"}], 0.2),
    "two read-through caches": (
        [
            api({"do": "call", "part": "near"}),
            LOOK_ASIDE | {"name": "near", "hit_share": 0.5, "target": "cache"},
            LOOK_ASIDE | {"target": "db"},
        ],
        0.1,
    ),
    "share": ([api(QUERY | {"share": 0.3})], 0.3),
    "share in a branch": ([api({"do": "together", "branches": [[QUERY | {"share": 0.3}], [QUERY | {"share": 0.5}]]})], 0.65),
    "traced counts": ([api({"do": "work", "time": times(1, 1, 1, 1)}, QUERY | {"counts": "0 1 0 0"})], 0.25),
    "work": ([api({"do": "work", "time": at_rate(20)})], exp(-2)),
    "pause": ([api({"do": "pause", "time": at_rate(20)})], exp(-2)),
    "traced work": ([api({"do": "work", "time": times(1, 1, 1, 500)})], 0.25),
}
"""Components behind a front end, and the share of requests that need the dead database or more than the timeout of 100 ms."""


@pytest.mark.parametrize(("parts", "share"), NEEDS.values(), ids=NEEDS)
def test_retries_in_two_layers_do_not_lower_the_share_that_fails(parts, share):
    links = [link("clients", "front", tries=2, backoff_ms=0), link("front", "api", tries=3, backoff_ms=0, timeout_ms=100)]
    config = {"parts": [clients(100), service("front", None, "api"), *parts, DATABASE], "links": links}
    operations = go(built(config, seconds=30, keep=False), 30, (0, "crash", "db-0")).summary()["operations"]
    count = operations["ok"] + operations["fail"]
    assert abs(operations["fail"] / count - share) < 4 * sqrt(share * (1 - share) / count)
