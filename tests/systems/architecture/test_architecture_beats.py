"""Each beat of a built-in architecture holds at the time it is shown, and each comparison shows the effect that its scenario describes."""

import pytest

from simulator.engine.clock import S
from simulator.scenarios.document import with_config
from simulator.scenarios.play import prepare
from tests.builtin import builtin

pytestmark = pytest.mark.slow


class Moment:
    """A scenario at the time of a beat; `lately` gives a field's increase over the preceding interval."""

    def __init__(self, key, beat, span_s):
        document = builtin()[f"architecture-{key}"]
        at_ns, playing = document.story("en")[beat]["at_ns"], prepare(document, keep=False)
        self._frames = []
        for until_ns in (max(0, at_ns - round(span_s * S)), at_ns):
            playing.live(until_ns + 1)  # includes the actions at that instant
            self._frames.append({node["id"]: node for node in playing._simulation.keyframe()["nodes"]})
        self.summary, self.pools = playing._simulation.summary(), playing._simulation.state.connection_pools

    def now(self, name, field, frame=-1):
        """A field's value for an instance, or its sum over a component."""
        found = [node["fields"][field] for node in self._frames[frame].values() if name in (node["id"], node["role"])]
        assert found, name
        return sum(found)

    def lately(self, name, field):
        return self.now(name, field) - self.now(name, field, 0)

    def responses(self):
        """(successful, failed) of the first component that clients call."""
        name = next(part["name"] for part in self.summary["parts"] if part["kind"] != "clients")
        return self.lately(name, "answered"), self.lately(name, "failed")

    def violated(self):
        return {breach["property"] for breach in self.summary["breaches"]}


CLAIMS = {
    ("shop-checkout", 2, 1): lambda at: at.lately("payment-0", "answered") > 0 < at.lately("payment-1", "answered"),
    ("cache-flushed", 0, 1): lambda at: at.now("cache", "misses") > 3 * at.now("cache", "hits"),
    ("cache-flushed", 1, 0.6): lambda at: at.lately("cache", "misses") > 0.6 * 167 and at.now("products", "waiting") > 10,
    ("cache-flushed", 2, 1): lambda at: at.now("products", "waiting") < 3 and at.lately("cache", "hits") > 150,
    ("stampede", 0, 2): lambda at: at.lately("articles", "answered") == at.now("articles", "calls") == 0,
    ("stampede", 1, 1): lambda at: at.now("articles", "waiting") > 30,
    ("payment-failover", 1, 0.5): lambda at: at.now("ledger", "leads") == 0 < at.lately("payment", "failed") + at.now("payment", "calls"),
    ("payment-failover", 2, 1): lambda at: (at.now("ledger-0", "leads"), at.now("ledger", "leads")) == (False, 1),
    ("outbox", 1, 0.5): lambda at: at.lately("ledger", "answered") > 0 == at.responses()[0] < at.responses()[1],
    ("outbox", 2, 1): lambda at: "published" in at.violated(),
    ("outbox", 3, 0.5): lambda at: at.lately("ledger", "answered") == at.lately("events", "answered") == 0 < at.responses()[1],
    ("three-layers", 1, 0.9): lambda at: at.lately("stock", "failed") > 0 == at.lately("stock", "answered"),
    ("three-layers", 2, 0.9): lambda at: at.lately("database", "answered") > 0 == at.lately("stock", "failed"),
    ("out-or-up", 1, 1): lambda at: at.lately("shop-0", "failed") == 0 and at.lately("shop", "answered") > 500,
    ("out-or-up", 2, 1): lambda at: at.lately("shop-0", "answered") > 0,
    ("zone", 1, 1): lambda at: at.now("database", "leads") == 0,
    ("zone", 2, 1): lambda at: all(at.lately(f"shop-{number}", "answered") > 30 for number in range(3)),
    ("hidden-outage", 1, 1): lambda at: at.now("mails", "pending") > 80 and at.responses()[0] > 0 == at.responses()[1],
    ("hidden-outage", 2, 1): lambda at: at.now("mailer", "busy") == 1 and at.now("mails", "pending") > 500,
    ("retry-storm", 1, 1): lambda at: at.responses() == (0, 0) and at.summary["operations"]["fail"] > 0,
    ("retry-storm", 2, 1): lambda at: at.lately("checkout", "answered") > 70 and at.now("checkout", "waiting") > 1000,
    ("pool-deadlock", 0, 1): lambda at: at.now("orders", "taken") < 8 and at.lately("pricing", "answered") > 30,
    ("pool-deadlock", 1, 0.5): lambda at: at.now("orders", "taken") == 16 and at.lately("orders", "waiting") > 0,
    ("pool-deadlock", 2, 1): lambda at: at.responses() == (0, 0) and at.summary["bottleneck_details"]["resource"] == "deadlock",
    ("hotel-search", 1, 1): lambda at: at.now("geo-0", "slower") == 6,
    ("social-post", 1, 1): lambda at: at.now("mentions-0", "slower") == 20,
    ("cold-starts", 0, 3): lambda at: at.lately("thumbnails", "answered") > 2 * at.now("thumbnails", "environments") > 0,
    ("cold-starts", 1, 1): lambda at: at.lately("thumbnails", "environments") == 2 < at.lately("thumbnails", "refused"),
    ("cold-starts", 2, 1): lambda at: at.now("thumbnails", "idle") > 0.85 * at.now("thumbnails", "environments") > 20,
    ("account-limit", 0, 1): lambda at: 12 < at.now("orders", "busy") + at.now("pictures", "busy") < 28,
    ("account-limit", 2, 1): lambda at: at.now("orders", "busy") + at.now("pictures", "busy") > 95 and at.lately("orders", "refused") > 10,
    ("functions-or-servers", 0, 1): lambda at: at.now("reports", "environments") in (1, 2),
    ("functions-or-servers", 1, 1): lambda at: at.lately("reports", "environments") > 5 and 10 <= at.now("reports", "environments") <= 14,
    ("functions-or-servers", 2, 1): lambda at: at.now("reports", "idle") > 10,
    ("slow-headers", 1, 2): lambda at: at.lately("gateway", "taken") > 4,
    ("slow-headers", 2, 0.3): lambda at: at.now("gateway", "taken") == 60 and at.lately("gateway", "failed") > 0,
    ("half-open", 1, 1): lambda at: at.lately("front_door", "taken") > 10,
    ("half-open", 2, 1): lambda at: at.now("front_door", "taken") == 256 and at.lately("site", "answered") == 0,
    ("stolen-passwords", 1, 0.5): lambda at: at.lately("login", "failed") > 400,
    ("stolen-passwords", 2, 1): lambda at: at.now("login", "waiting") < 10,
    ("false-payments", 1, 1): lambda at: "once" in at.violated(),
    ("autoscaling", 0, 10): lambda at: at.summary["parts"][2]["instances"] == 2 and 0.6 < at.summary["parts"][2]["utilisation"] < 0.72,
    ("autoscaling", 1, 1): lambda at: at.summary["parts"][2]["instances"] == 3 and at.now("shop-2", "answered") == 0,
    ("autoscaling", 2, 4): lambda at: at.summary["parts"][2]["instances"] == 4 and at.lately("shop-3", "answered") > 0 < at.responses()[1],
    ("autoscaling", 3, 5): lambda at: at.summary["parts"][2]["instances"] == 5 and at.responses()[1] == 0,
    ("max-connections", 0, 1): lambda at: at.pools["opened"].sum() == 80 and at.pools["busy"].sum() < 5,
    ("max-connections", 1, 1): lambda at: (
        (at.summary["parts"][2]["instances"], at.summary["operations"]["fail"], at.now("shop-4", "answered")) == (8, 0, 0)
    ),
    ("max-connections", 2, 4): lambda at: (
        at.pools["opened"][:8].tolist() == [20] * 5 + [0] * 3
        and at.responses()[1] / sum(at.responses()) == pytest.approx(3 / 8, abs=0.02)
        and at.summary["parts"][3]["utilisation"] < 0.05
        and at.summary["bottleneck_details"]["resource"] == "max_connections"
    ),
    ("rolling-deploy", 0, 1): lambda at: at.summary["parts"][2]["instances"] == 5 and at.now("shop-4", "answered") == 0,
    ("rolling-deploy", 1, 1): lambda at: 0.18 < at.responses()[1] / sum(at.responses()) < 0.22,
    ("rolling-deploy", 2, 2): lambda at: at.responses()[0] > 0 == at.responses()[1],
    ("circuit-breaker", 0, 0.2): lambda at: at.now("shop", "taken") == 20,
    ("circuit-breaker", 1, 1): lambda at: at.now("shop", "taken") < 5 and at.responses()[0] > 70 and at.responses()[1] == 0,
    ("circuit-breaker", 2, 1): lambda at: at.lately("recommendations", "answered") > 70,
    ("bug-to-find", 1, 1): lambda at: at.summary["metrics"][0]["value"] > 0,
}
"""Keyed by (scenario, beat, seconds before the beat that the claim covers)."""


@pytest.mark.parametrize("claim", CLAIMS, ids=lambda claim: f"{claim[0]}-{claim[1]}")
def test_beat_claim_holds_at_its_time(claim):
    assert CLAIMS[claim](Moment(*claim))


def lanes(key):
    document = builtin()[f"architecture-{key}"]
    found = []
    for lane in document.story("en")[-1]["turn"]["compare"]:
        playing = prepare(with_config(document, lane["config"]), keep=False)
        playing.live(document.duration_ns)
        found.append(playing.summary())
    return found


def metric(summary, key):
    return next(row["value"] for row in summary["metrics"] if row["key"] == key)


def queries(summary):
    return summary["parts"][-1]["answered"]


COMPARISONS = {
    "retry-storm": lambda without, budget: not without["stable"] and budget["stable"],
    "pool-deadlock": lambda small, large, apart: not small["stable"] and not large["stable"] and apart["served"],
    "out-or-up": lambda small, large, _least: 1.8 < small["latency_ms"]["p50"] / large["latency_ms"]["p50"] < 3.2,
    "functions-or-servers": lambda functions, servers: 2.5 < metric(servers, "cost_per_h") / metric(functions, "cost_per_h") < 3.5,
    "account-limit": lambda shared, reserved: 600 < metric(shared, "orders_refused") < 900 and metric(reserved, "orders_refused") == 0,
    "half-open": lambda table, cookies: not table["served"] and cookies["served"],
    "autoscaling": lambda high, low: (
        high["operations"]["fail"] > 2 * low["operations"]["fail"] and metric(high, "cost_per_h") < metric(low, "cost_per_h")
    ),
    "max-connections": lambda large, small: large["operations"]["fail"] > 2000 and small["operations"]["fail"] == 0,
    "stampede": lambda evicted, coalesced, expiring, stale: (
        10 * queries(coalesced) < queries(evicted) <= queries(stale) < queries(evicted) + 10 < queries(expiring) / 2
    ),
    "rolling-deploy": lambda abrupt, sleeps: 130 < abrupt["operations"]["fail"] < 190 and sleeps["operations"]["fail"] == 0,
    "circuit-breaker": lambda breaker, timeout: 20 * breaker["operations"]["fail"] < timeout["operations"]["fail"],
    "three-layers": lambda each, lowest: metric(each, "retries") > 10 * metric(lowest, "retries"),
}


@pytest.mark.proof_rows("out-or-up", "autoscaling", "max-connections", "stampede")
@pytest.mark.parametrize("key", COMPARISONS)
def test_comparison_shows_the_described_effect(key):
    assert COMPARISONS[key](*lanes(key))
