"""Cache-aside and read replicas, against counts that follow from the pattern."""

import pytest

from simulator.systems.architecture.kernel.databases import VERSION_STRIDE
from tests.systems.architecture.cache_aside import lookups, shop
from tests.systems.architecture.diagrams import answered, built, constant, go
from tests.systems.architecture.observed import is_binomial

pytestmark = pytest.mark.slow


def drained(config, seconds, *actions):
    """A run whose load has stopped, so that no request is half done."""
    return go(built(config, keep=False), seconds + 2, *actions, (seconds, "rate", "", {"factor": 0}))


@pytest.mark.parametrize(("step", "per_request"), [({}, 1), ({"times": 4}, 4), ({"share": 0.5}, 0.5), ({"times": 4, "share": 0.5}, 2)])
def test_each_miss_costs_one_read_and_one_fill(step, per_request):
    run = drained(shop({"hit_share": 0.8}, step), 10)
    (hits, misses), summary = lookups(run), run.summary()
    assert answered(run, "db") == misses and answered(run, "cache") == hits + 2 * misses
    assert is_binomial(hits + misses, answered(run, "app") * step.get("times", 1), step.get("share", 1))
    assert is_binomial(hits, hits + misses, 0.8)
    assert summary["latency_ms"]["mean"] == pytest.approx(per_request * (0.1 + 0.2 * 1.1), rel=0.08)
    assert not any(part["failed"] for part in summary["parts"]) and run.cells.unaccounted == 0


def test_repetitions_hit_independently():
    """The slowest of some thousand requests has missed all four times, the median one twice."""
    latency = drained(shop({"hit_share": 0.5}, {"times": 4}, {"cores": 100}), 5).summary()["latency_ms"]
    assert (latency["p50"], latency["p99"]) == pytest.approx((0.4 + 2 * 1.1, 0.4 + 4 * 1.1), rel=0.03)


@pytest.mark.parametrize(
    ("cache", "expected"),
    [
        ({"capacity": 30, "ttl_s": None}, 0.3),
        ({"capacity": 10, "instances": 4, "ttl_s": None}, 0.4),
        ({"ttl_s": 0.5}, 2 / 3),
        ({"ttl_s": 0.5, "instances": 3}, 2 / 3),
    ],
)
def test_hit_rate_by_key_matches_theory(cache, expected):
    """With uniform keys, LRU hits capacity / keys. A TTL of T hits rT / (1 + rT), where r is the rate of one key."""
    hits, misses = lookups(drained(shop(cache, users={"things": 100, "skew": 0}), 40))
    assert hits / (hits + misses) == pytest.approx(expected, abs=0.015)


@pytest.mark.parametrize(("forgets", "expected"), [(True, 0.75), (False, 1.0)])
def test_write_invalidates_the_entry(forgets, expected):
    """A read hits if the previous access to its key was a read."""
    run = drained(shop({"ttl_s": None, "forgets": forgets}, users={"things": 50, "skew": 0, "people": 20}, writes=0.25), 30)
    hits, misses = lookups(run)
    assert hits / (hits + misses) == pytest.approx(expected, abs=0.02)
    assert forgets or "stale value" in str(run.summary()["breaches"])


def test_filled_entry_has_the_version_that_was_read():
    alone = shop({"ttl_s": None}, users={"things": 1, "people": 1}, writes=0.25)
    alone["parts"][0]["arrivals"] = {"law": "closed", "clients": 1, "think_ms": 2}
    run = go(built(alone), 3)
    while run.state.cache_entries["expires"][0, 0] < 0 or run.cells.in_system:
        run.advance(run.now_ns + 100_000)
    assert run.state.cache_entries["version"][0, 0] // VERSION_STRIDE == run.cells.version > 100 and not run.summary()["breaches"]


def test_database_takes_all_reads_and_becomes_the_bottleneck_when_the_cache_is_down():
    config = shop({"hit_share": 0.9}, db={"read": constant(12)})
    assert go(built(config), 10).summary()["served"]
    run = go(built(config), 2, (0, "crash", "cache-0"))
    assert run.summary()["operations"]["fail"] == 0 and answered(run, "db") == answered(run, "app") > 500
    summary = go(run, 10).summary()
    assert (summary["bottleneck"], summary["bottleneck_details"]["resource"], summary["served"]) == ("db", "cores", False)


def test_crashed_shard_loses_only_its_keys():
    run = drained(shop({"instances": 4, "hit_share": 1}, users={"things": 100, "skew": 0}), 5, (0, "crash", "cache-1"))
    assert run.summary()["operations"]["fail"] == 0 and is_binomial(answered(run, "db"), answered(run, "app"), 0.25)


def test_without_bypass_requests_fail_with_the_cache():
    summary = drained(shop({"passed_over": False}), 2, (0, "crash", "cache-0")).summary()
    assert summary["operations"]["ok"] == 0 and summary["bottleneck"] == "cache"


def test_failed_optional_read_fills_nothing():
    run = drained(shop(step={"needed": False}), 2, (0, "crash", "db-0"))
    assert lookups(run) == (0, answered(run, "cache")) and run.summary()["operations"]["fail"] == 0
    assert lookups(drained(shop(step={"needed": False}), 2))[0] > 100


def test_plain_call_is_only_a_lookup():
    run = drained(shop({"hit_share": 0.5}, {"part": "cache", "cache": ""}), 2)
    assert sum(lookups(run)) == answered(run, "app") > 500 and answered(run, "db") == run.summary()["operations"]["fail"] == 0


@pytest.mark.parametrize("reads", ["any", "leader"])
def test_read_replicas_share_the_misses(reads):
    run = drained(shop({"hit_share": 0.5}, db={"instances": 3, "reads": reads}, writes=0.2), 5)
    primary, *replicas = run.state.nodes["responses"][-3:].tolist()
    misses, writes = lookups(run)[1], run.summary()["requests"][1]["ok"]
    assert [primary - writes, *replicas] == pytest.approx([misses / 3] * 3 if reads == "any" else [misses, 0, 0], abs=1)


@pytest.mark.parametrize("cache", ["", "cache"])
@pytest.mark.parametrize(("written", "is_stale"), [("db", True), ("orders", False)])
def test_read_your_writes_concerns_only_the_database_that_was_written(cache, written, is_stale):
    replicas = {"instances": 3, "reads": "any", "lag": constant(500)}
    config = shop(step={"cache": cache}, db=replicas, users={"people": 5, "things": 1}, writes=0.3)
    config["parts"][1]["endpoints"][1]["steps"][0] |= {"part": written, "cache": ""}
    config["parts"].append({"kind": "store", "name": "orders", "write": constant(1)})
    assert list(drained(config, 3).cluster.telling.breaches) == (["reads_own_writes"] if is_stale else [])
