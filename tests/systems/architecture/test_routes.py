"""Routes of balancers, gateways and queues, against the laws of random splitting."""

import pytest

from tests.systems.architecture.diagrams import answered, at_rate, built, clients, constant, go, link, service
from tests.systems.architecture.observed import is_binomial

pytestmark = pytest.mark.slow


def proxy(kind, *routes, **more):
    return {"kind": kind, "name": "front", "routes": list(routes), **more}


def endpoints(name, *names):
    """A service whose n-th endpoint takes n * 10 ms."""
    return {
        "kind": "service",
        "name": name,
        "endpoints": [
            {"name": endpoint, "steps": [{"do": "pause", "time": constant(10 * number)}]} for number, endpoint in enumerate(names, 1)
        ],
    }


@pytest.mark.parametrize("kind", ["balancer", "gateway", "queue"])
def test_calls_are_split_by_weight(kind):
    front = proxy(kind, {"target": "a", "weight": 6}, {"target": "off", "weight": 0}, {"target": "b", "weight": 3}, {"target": "c"})
    run = go(built({"parts": [clients(500), front, *map(service, ("a", "b", "c", "off"))]}, keep=False), 10)
    counts = [answered(run, name) for name in ("a", "b", "c", "off")]
    assert sum(counts) == answered(run, "front") > 4000
    assert all(is_binomial(count, sum(counts), share) for count, share in zip(counts, (0.6, 0.3, 0.1, 0), strict=True))


def test_split_poisson_traffic_makes_two_mm1_queues():
    parts = [
        clients(400),
        proxy("balancer", {"target": "a", "weight": 3}, {"target": "b"}, work=constant(0.0001)),
        service("a", at_rate(600)),
        service("b", at_rate(250)),
    ]
    summary = go(built({"parts": parts}, seconds=200, keep=False), 200).summary()
    assert summary["latency_ms"]["mean"] == pytest.approx(1000 * (0.75 / (600 - 300) + 0.25 / (250 - 100)), rel=0.04)


def test_each_route_keeps_round_robin_among_its_instances():
    parts = [clients(300), proxy("balancer", {"target": "a"}, {"target": "b"}), service("a", instances=3), service("b", instances=2)]
    responses = go(built({"parts": parts}, keep=False), 5).state.nodes["responses"]
    for counts in (responses[2:5], responses[5:7]):
        assert counts.min() > 100 and counts.max() - counts.min() <= 1


@pytest.mark.parametrize("kind", ["balancer", "gateway"])
@pytest.mark.parametrize(
    ("named", "served_by", "latency_ms"),
    [
        ("/pay", "payments", 20),
        ("refund", "payments", 30),
        ("/help", "payments", 10),
        ("search", "web", 20),
        ("", "web", 10),
        ("/unknown", "web", 10),
    ],
)
def test_path_selects_the_route_and_the_endpoint(kind, named, served_by, latency_ms):
    front = proxy(
        kind,
        {"target": "payments", "path": "/pay", "endpoint": "charge"},
        {"target": "payments", "path": "refund"},
        {"target": "payments", "path": "/help"},
        {"target": "web"},
    )
    parts = [
        clients(20, asks=[{"part": "edge", "endpoint": named}]),
        {"kind": "gateway", "name": "edge", "target": "front"},
        front,
        endpoints("payments", "status", "charge", "refund"),
        endpoints("web", "home", "search"),
    ]
    run = go(built({"parts": parts}), 2)
    assert answered(run, served_by) == answered(run, "edge") > 20
    assert run.summary()["latency_ms"]["mean"] == pytest.approx(latency_ms + 0.1, abs=0.01)
    assert run.summary()["requests"][0]["name"] == f"edge.{named or 'home'}"


def test_routes_of_one_path_share_only_its_calls():
    front = proxy("balancer", {"target": "old", "path": "/cart", "weight": 9}, {"target": "canary", "path": "/cart"}, {"target": "web"})
    asks = [{"part": "front", "endpoint": "/cart"}, {"part": "front"}]
    run = go(built({"parts": [clients(500, asks=asks), front, *map(service, ("old", "canary", "web"))]}, keep=False), 10)
    cart, other = (request["ok"] for request in run.summary()["requests"])
    assert answered(run, "web") == other and is_binomial(answered(run, "canary"), cart, 0.1)


def test_target_that_is_known_to_be_down_is_skipped_until_it_returns():
    parts = [
        clients(500),
        proxy("balancer", {"target": "a", "weight": 4}, {"target": "b", "weight": 3}, {"target": "c"}),
        *map(service, "abc"),
    ]
    run = go(built({"parts": parts}, keep=False), 0.5, (0, "crash", "a-0"))
    failed, before = run.summary()["operations"]["fail"], [answered(run, name) for name in "abc"]
    go(run, 6)
    a, b, c = (answered(run, name) - earlier for name, earlier in zip("abc", before, strict=True))
    assert run.summary()["operations"]["fail"] == failed > 80
    assert a == 0 and is_binomial(b, b + c, 0.75)
    go(run, 8, (6, "restart", "a-0"))
    assert answered(run, "a") > before[0] + 300


def test_calls_fail_when_all_targets_are_down():
    parts = [clients(100), proxy("balancer", {"target": "a"}, {"target": "b"}), *map(service, "ab")]
    operations = go(built({"parts": parts}), 2, (0, "crash", "a-0"), (0, "crash", "b-0")).summary()["operations"]
    assert operations["ok"] == 0 and operations["fail"] > 150


@pytest.mark.parametrize("kind", ["balancer", "queue"])
def test_retry_draws_its_route_again(kind):
    """One of two targets always fails, so three attempts all fail with probability 1/8."""
    front = proxy(kind, {"target": "good"}, {"target": "bad"}, **({"tries": 3} if kind == "queue" else {}))
    run = go(
        built(
            {
                "parts": [clients(400), front, service("good"), service("bad", errors=1.0)],
                "links": [link("front", "bad", tries=3, backoff_ms=0)],
            },
            keep=False,
        ),
        10,
    )
    summary = run.summary()
    failed = summary["queues"][0]["dead_letters"] if kind == "queue" else summary["operations"]["fail"]
    assert is_binomial(failed, failed + answered(run, "good"), 1 / 8)


def test_parallel_step_gives_each_queue_a_copy():
    fan_out = {"do": "together", "branches": [[{"do": "call", "part": f"{name} queue"}] for name in "ab"]}
    parts = [
        clients(100),
        {"kind": "service", "name": "app", "endpoints": [{"steps": [fan_out]}]},
        *map(service, "ab"),
        *({"kind": "queue", "name": f"{name} queue", "target": name} for name in "ab"),
    ]
    run = go(built({"parts": parts}), 3, (2, "rate", "", {"factor": 0}))
    assert answered(run, "a") == answered(run, "b") == answered(run, "app") > 150
