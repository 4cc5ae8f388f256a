"""TTL jitter, stale-while-revalidate and caches that start warm, in read-through and look-aside caches."""

from itertools import pairwise
from math import exp

import numpy as np
import pytest

from tests.systems.architecture.cache_aside import lookups
from tests.systems.architecture.cache_aside import shop as reads_and_writes
from tests.systems.architecture.deterministic import app, call, db, users
from tests.systems.architecture.diagrams import answered, built, clients, constant, go
from tests.systems.architecture.empirical import service, summary, times
from tests.systems.architecture.observed import observed

pytestmark = pytest.mark.slow

both_patterns = pytest.mark.parametrize("aside", [False, True], ids=["read-through", "cache-aside"])


def shop(aside, senders, read_ms=0.001, **cache):
    step = call("db", cache="cache") if aside else call("cache")
    cache = {"kind": "cache", "target": "" if aside else "db", "work": constant(0.001), **cache}
    return {"parts": [senders, app(step), cache, db(read_ms, cores=1000)]}


def reads(found):
    """When the database was called, in seconds."""
    return sorted(row.sent_ns / 1e9 for row in found.calls if row.endpoint == "db.read")


@pytest.mark.proof
@pytest.mark.soak_except("False-0.2")
@pytest.mark.parametrize(("aside", "jitter"), [(False, 0.2), (True, 1.0)])
def test_jitter_spreads_lifetimes_evenly_around_the_ttl(aside, jitter):
    found = observed(shop(aside, users(1000, things=1), ttl_s=0.05, ttl_jitter=jitter), 20)
    lifetimes = np.diff(reads(found)) - 0.0005  # the next lookup comes half an interval later
    expected = [0.05 * (1 + jitter * (2 * share - 1)) for share in (0, 0.25, 0.5, 0.75, 1)]
    assert np.quantile(lifetimes, [0, 0.25, 0.5, 0.75, 1]) == pytest.approx(expected, abs=0.001 + 0.006 * jitter)


@pytest.mark.parametrize(("keys", "ratio"), [(1, (0.8, 1.25)), (200, (0, 0.4))])
def test_jitter_lowers_the_peak_only_if_many_keys_expire_together(keys, ratio):
    """The most queries in 0.2 s, after the first wave of misses."""

    def peak(jitter):
        run = built(shop(False, clients(2000, things=keys, skew=0), 50, ttl_s=4, ttl_jitter=jitter), keep=False)
        queries = np.array([answered(go(run, tick / 20), "db") for tick in range(30, 140)])
        return (queries[4:] - queries[:-4]).max()

    assert ratio[0] < peak(0.5) / peak(0) < ratio[1]


@both_patterns
def test_a_stale_entry_is_served_while_exactly_one_call_refreshes_it(aside):
    """The first 20 requests miss. The last fill is at 0.395 s, and each refresh begins with the first lookup after the TTL."""
    found = observed(shop(aside, users(100, things=1), 195, ttl_s=1, stale_s=5), 5)
    assert reads(found)[20:] == pytest.approx([1.4, 2.6, 3.8], abs=0.001) and lookups(found.run)[1] == 20
    assert found.run.cells.unaccounted == 0
    assert len(reads(observed(shop(aside, users(100, things=1), 195, ttl_s=1), 5))) == 80


@both_patterns
def test_an_entry_is_not_served_after_the_stale_period(aside):
    misses = [lookups(go(built(shop(aside, users(1, things=1), ttl_s=0.4, stale_s=stale_s)), 10.5))[1] for stale_s in (0.59, 0.61)]
    assert misses == [10, 1]


@both_patterns
def test_a_failed_refresh_is_repeated_by_the_next_hit_and_fails_no_request(aside):
    config = shop(aside, users(10, things=1), 1, ttl_s=0.95, stale_s=2) | {"detection_ms": 0}
    found = observed(config, 2.45, (0.5, "crash", "db-0"), (1.45, "restart", "db-0"))
    assert reads(found) == pytest.approx([0.1, 1.1, 1.2, 1.3, 1.4, 1.5], abs=0.001) and found.summary["operations"]["fail"] == 0
    assert observed(config, 4.05, (0.5, "crash", "db-0")).summary["operations"]["fail"] == 10


@both_patterns
def test_a_refresh_that_times_out_is_not_overlapped_by_another(aside):
    found = observed(shop(aside, users(10, things=1), 1, ttl_s=0.95, stale_s=9), 6, (0.5, "pause", "db-0"), (4.05, "resume", "db-0"))
    assert all(later - earlier > 0.99 for earlier, later in pairwise(reads(found))) and len(reads(found)) == 5


@both_patterns
@pytest.mark.parametrize("cache", [{"ttl_s": None}, {"hit_share": 0.5}], ids=str)
def test_without_entries_that_expire_the_options_change_nothing(aside, cache):
    digests = {
        go(built(shop(aside, clients(50), **cache, **more)), 1).summary()["digest"] for more in ({}, {"stale_s": 1, "ttl_jitter": 1})
    }
    assert len(digests) == 1


def test_a_refresh_that_is_lost_with_its_caller_blocks_others_only_until_the_entry_expires():
    config = shop(True, users(10, things=1), 50, ttl_s=0.9, stale_s=1)
    found = observed(config, 3.5, (1.12, "crash", "app-0"), (1.13, "restart", "app-0"))
    assert reads(found) == pytest.approx([0.1, 1.1, 2.1, 3.1], abs=0.001) and lookups(found.run)[1] == 2


@both_patterns
@pytest.mark.parametrize(
    "cache",
    [
        {"ttl_s": 20},
        {"ttl_s": 5, "ttl_jitter": 1.0},
        {"ttl_s": 10, "stale_s": 20},
        {"ttl_s": None, "capacity": 500},
        {"ttl_s": 10, "capacity": 1500, "instances": 2},
    ],
    ids=str,
)
def test_a_warm_cache_has_its_steady_hit_rate_from_the_start(aside, cache):
    """The first 4 s against 40 s of a cache that started empty long before."""
    senders = clients(1000, things=10_000, skew=0.7)
    hits, misses = lookups(go(built(shop(aside, senders, warm_lookups_per_s=1000, **cache), keep=False), 4))
    before = lookups(run := go(built(shop(aside, senders, **cache), 2, 100, keep=False), 60))
    steady_hits, steady_misses = np.subtract(lookups(go(run, 100)), before)
    assert hits / (hits + misses) == pytest.approx(steady_hits / (steady_hits + steady_misses), abs=0.025)


@pytest.mark.parametrize(("stale_s", "expected"), [(None, 0.5), (1, (2 - exp(-1)) / 2)])
def test_a_warm_cache_holds_the_keys_that_renewal_theory_predicts(stale_s, expected):
    """At one lookup of each key for each TTL."""
    run = built(shop(True, clients(1, things=50_000, skew=0), ttl_s=1, stale_s=stale_s, warm_lookups_per_s=50_000))
    assert (run.state.cache_entries["expires"] > 0).mean() == pytest.approx(expected, abs=0.01)


def test_a_warm_entry_that_a_write_does_not_invalidate_is_a_stale_read():
    config = reads_and_writes({"ttl_s": None, "forgets": False, "warm_lookups_per_s": 1}, users={"things": 5, "people": 5}, writes=0.25)
    run = go(built(config), 1)
    assert lookups(run)[1] == 0 and "stale value" in str(run.summary()["breaches"])


def test_a_flush_empties_a_warm_cache():
    run = go(built(shop(False, users(1, things=1), ttl_s=None, warm_lookups_per_s=1)), 5.9, (3.5, "flush", ""))
    assert lookups(run) == (4, 1) and answered(run, "db") == 1


@pytest.mark.parametrize(("hit_share", "cache_calls", "queries"), [(0, 100, 50), (1, 50, 0)])
def test_cache_aside_happens_only_in_the_samples_that_make_the_call(hit_share, cache_calls, queries):
    front = service("shop", call("db", cache="cache", counts="0 1 0 1", first_sample=1))
    parts = [{"kind": "cache", "work": constant(1), "hit_share": hit_share}, db() | {"read": times(900, 10, 30)}]
    found = summary(front, *parts, ask={"samples": 4})
    assert [part["answered"] for part in found["parts"][2:]] == [cache_calls, queries]
    assert found["latency_ms"]["mean"] == pytest.approx((cache_calls + 20 * queries) / 100)
