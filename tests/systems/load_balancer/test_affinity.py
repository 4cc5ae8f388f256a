"""Sessions that end, against theory, and the servers' caches, against an independent LRU replay."""

import math
from collections import Counter
from functools import lru_cache

import pytest

from simulator.engine.clock import MS, S
from tests.systems.load_balancer.twins import balancer, do, live, requests

pytestmark = pytest.mark.slow

CLIENTS = {
    "arrivals": {"law": "poisson", "rate_per_s": 8000},
    "service": {"law": "deterministic", "mean_ms": 0.1},
    "servers": [{"count": 1}],
    "sources": {"population": 1600},
}
COOKIES = {"strategy": {"name": "sticky_cookie", "first": "random"}}
CONNECTIONS = {"strategy": {"name": "random"}, "balancers": {"kind": {"name": "layer_4"}}}


def share_of_the_new_server(options, sessions):
    """In the fifth second after a second server was added."""
    run = balancer(CLIENTS | options | {"sessions": sessions}, 10 * S)
    do(run, 3 * S, "add_server")
    run.advance(10 * S)
    servers = Counter(row["server"] for row in requests(run) if 7 * S <= row["sent"] < 8 * S)
    return servers[1] / servers.total()


@pytest.mark.soak_except(
    "sessions0-0-cookies",
    "sessions1-0-connections",
    "sessions2-0.5-cookies",
    "sessions3-0.1967346701436833-connections",
)
@pytest.mark.parametrize("affinity", [COOKIES, CONNECTIONS], ids=["cookies", "connections"])
@pytest.mark.parametrize(
    ("sessions", "expected"),
    [({}, 0), ({"max_age_s": 9}, 0), ({"max_age_s": 4}, 0.5), ({"mean_s": 9}, 0.5 * (1 - math.exp(-4.5 / 9)))],
)
def test_a_new_server_gets_only_the_clients_whose_session_has_ended(affinity, sessions, expected):
    assert share_of_the_new_server(affinity, sessions) == pytest.approx(expected, rel=0.15)


def test_a_closed_connection_leaves_the_connection_table():
    appliance = {"balancers": {"kind": {"name": "hardware", "table": 100}}, "sources": {"population": 100}}
    run = balancer(CLIENTS | appliance | {"sessions": {"max_age_s": 0.2}})
    run.advance(3 * S)
    front = run.keyframe()["balancers"][0]
    assert (front["entries"], front["dropped"]) == (100, 0) and front["made"] > 1000


def cached(strategy, capacity=50, **options):
    return {
        "arrivals": {"law": "poisson", "rate_per_s": 500},
        "service": {"law": "deterministic", "mean_ms": 1},
        "servers": [{"count": 4}],
        "sources": {"population": 600, "skew": 0.7},
        "strategy": {"name": strategy},
        "server_cache": {"on": True, "capacity": capacity, "miss_ms": 4},
    } | options


@pytest.mark.soak_except("random-1", "random-1000", "ring_hash-7", "bounded_ring_hash-50")
@pytest.mark.parametrize("capacity", [1, 7, 50, 1000])
@pytest.mark.parametrize("strategy", ["random", "ring_hash", "bounded_ring_hash"])
def test_every_hit_and_miss_is_that_of_pythons_lru_cache(strategy, capacity):
    """With retries, and with a restart that empties one cache."""
    run = balancer(cached(strategy, capacity, retries={"retries": 1, "try_timeout_ms": 6}), 10 * S)
    do(run, 4 * S, "crash", "server-1")
    do(run, 5 * S, "restart", "server-1")
    run.advance(10 * S)
    rows, caches, hits = requests(run) + live(run), {}, 0
    admitted = [row for row in rows if row["at_server"] >= 0 and not (row["server"] == 1 and 4 * S < row["at_server"] <= 5 * S)]
    for row in sorted(admitted, key=lambda row: row["at_server"]):
        cache = caches.setdefault((row["server"], row["server"] == 1 and row["at_server"] > 5 * S), lru_cache(capacity)(lambda key: key))
        before = cache.cache_info().hits
        cache(row["source"])
        is_hit = cache.cache_info().hits > before
        hits += is_hit
        if row["start"] >= 0 and row["depart"] != 4 * S:
            assert row["depart"] - row["start"] == (MS if is_hit else 5 * MS), row
    assert any(row["attempt"] for row in admitted)
    assert run.summary()["server_cache_hit_ratio"] == hits / len(admitted)


def test_hashing_multiplies_the_cache_by_the_number_of_servers():
    """With equally popular keys, the hit ratio of LRU is the share of the keys that fit."""
    ratios = {}
    for strategy in ("random", "source_hash"):
        run = balancer(cached(strategy, sources={"population": 600}), 60 * S, warm_up_ns=5 * S)
        run.advance(60 * S)
        ratios[strategy] = run.summary()["server_cache_hit_ratio"]
    assert ratios == pytest.approx({"random": 50 / 600, "source_hash": 4 * 50 / 600}, rel=0.06)
