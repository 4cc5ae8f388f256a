"""Architectures agree with theory: tandem queues, caches, retries, retry budgets and retry storms."""

import pytest

from simulator.engine.action import Action, ActionRefused
from simulator.judges.statistics import mean_interval
from tests.systems.architecture.diagrams import answered, at_rate, built, chain, clients, constant, go, link, service


def mean_ms(config, seconds, seeds=8):
    """The confidence interval of the mean latency over several seeds."""
    found = []
    for seed in range(1, seeds + 1):
        run = go(built(config, seed, seconds, keep=False, warm_up_s=seconds // 10), seconds)
        assert run.cells["unaccounted"] == 0, "every nanosecond of an answered request went on something"
        found.append(run.summary()["latency_ms"]["mean"])
    return mean_interval(found)


def behind_a_cache(rate_per_s, rates, hit_share):
    return {
        "parts": [
            clients(rate_per_s),
            {"kind": "cache", "target": "app", "cores": 1, "work": at_rate(rates[0]), "hit_share": hit_share},
            service("app", at_rate(rates[1]), "store"),
            {"kind": "store", "cores": 1, "read": at_rate(rates[2])},
        ],
        "links": chain(["clients", "cache", "app", "store"]),
    }


@pytest.mark.soak
@pytest.mark.parametrize(
    ("rate_per_s", "rates", "hit_share", "seconds", "theory"),
    [(800, (2000, 250, 300), 0.8, 400, 4.484), (800, (2000, 250, 300), 0.7, 2000, 35.83), (300, (1000, 400, 400), 0.0, 1000, 21.43)],
)
def test_tandem_queue_latency_matches_theory(rate_per_s, rates, hit_share, seconds, theory):
    found = mean_ms(behind_a_cache(rate_per_s, rates, hit_share), seconds)
    assert found.low < theory < found.high or found.mean == pytest.approx(theory, rel=0.03)


def layers(count, tries, errors):
    """Clients in front of a chain of services, the last of which has the given error rate."""
    names = ["clients", *[f"layer_{number}" for number in range(count)]]
    parts = [
        service(name, None, *names[place + 2 : place + 3], errors=errors if place == count - 1 else 0.0)
        for place, name in enumerate(names[1:])
    ]
    return {"parts": [clients(50), *parts], "links": chain(names, tries=tries, backoff_ms=1)}


@pytest.mark.quick_rows("1-3-0.5-1.75")
@pytest.mark.parametrize(("count", "tries", "errors", "calls"), [(1, 3, 0.5, 1.75), (1, 5, 0.2, 1.2496), (3, 3, 1.0, 27), (4, 3, 1.0, 81)])
def test_retries_multiply_from_layer_to_layer(count, tries, errors, calls):
    run = go(built(layers(count, tries, errors), seconds=120), 120)
    assert answered(run, f"layer_{count - 1}") / answered(run, "clients") == pytest.approx(calls, rel=0.02)


@pytest.mark.parametrize(("tokens", "retries"), [(10, 4), (20, 8)])
def test_retry_budget_stops_retries_at_half_its_tokens(tokens, retries):
    run = go(
        built(
            {"parts": [clients(10), service("dead", errors=1.0)], "links": [link("clients", "dead", tries=5, budget=tokens, backoff_ms=1)]}
        ),
        20,
    )
    assert run.summary()["metrics"][0]["value"] == retries


def after_a_stop(budget):
    """The success rate long after a service was paused for 20 s."""
    config = {
        "parts": [clients(70), service("one", at_rate(100))],
        "links": [link("clients", "one", tries=3, timeout_ms=500, backoff_ms=100, budget=budget)],
    }
    run = go(built(config, seconds=300), 200, (60, "pause", "one-0"), (80, "resume", "one-0"))
    before = run.summary()["operations"]["ok"]
    return (go(run, 300).summary()["operations"]["ok"] - before) / (100 * 70)


@pytest.mark.proof
def test_retry_storm_outlasts_its_cause_without_a_retry_budget():
    assert after_a_stop(budget=0) < 0.05
    assert after_a_stop(budget=10) > 0.95


@pytest.mark.proof
@pytest.mark.parametrize(("shared", "fetched"), [(False, 100), (True, 1)])
def test_cache_stampede_size_with_and_without_single_flight(shared, fetched):
    """500 requests a second during a 200 ms fetch."""
    config = {
        "parts": [
            clients(500, things=1),
            {"kind": "cache", "target": "origin", "ttl_s": None, "shared": shared, "work": constant(0.001)},
            service("origin", constant(200), cores=1000),
        ],
        "links": chain(["clients", "cache", "origin"]),
    }
    counts = []
    for seed in range(1, 9):
        run = go(built(config, seed, 6), 3)
        before = answered(run, "origin")
        counts.append(answered(go(run, 6, (3, "flush", "")), "origin") - before)
    assert sum(counts) / len(counts) == pytest.approx(fetched, rel=0.08)


def test_requeued_message_gets_a_fresh_random_draw():
    """Half of the consumed messages cause another one: two for each request, and no request loops forever."""
    consumer = {
        "kind": "service",
        "name": "consumer",
        "endpoints": [{"steps": [{"do": "work", "time": constant(1)}, {"do": "call", "part": "topic", "endpoint": "put", "share": 0.5}]}],
    }
    run = go(
        built(
            {
                "parts": [clients(50), {"kind": "queue", "name": "topic", "target": "consumer"}, consumer],
                "links": [link("clients", "topic")],
            },
            seconds=120,
        ),
        120,
    )
    assert answered(run, "consumer") / answered(run, "clients") == pytest.approx(2, rel=0.05)


@pytest.mark.proof
def test_zone_failure_stops_all_its_instances():
    config = {
        "parts": [clients(50), service("app", constant(1), "store", instances=3, cores=4), {"kind": "store", "instances": 3}],
        "links": chain(["clients", "app", "store"]),
        "zones": {"count": 3},
    }
    run = go(built(config, seconds=20), 10, (5, "zone_fails", "", {"zone": 2}))
    assert [node.id for node in run.cluster.ordered if node.state == "down"] == ["app-1", "store-1"]
    go(run, 20, (15, "zone_returns", "", {"zone": 2}))
    assert all(node.state == "up" for node in run.cluster.ordered)
    with pytest.raises(ActionRefused, match="does not apply to any instance in zone"):
        run.apply(Action(run.now_ns, "zone_returns", "", {"zone": 2}))


@pytest.mark.proof
@pytest.mark.parametrize(("passed_over", "failed"), [(True, 0), (False, 1000)])
def test_crashed_cache_is_bypassed_unless_bypass_is_disabled(passed_over, failed):
    config = {
        "parts": [
            clients(100),
            service("app", constant(1), "cache", cores=4),
            {"kind": "cache", "target": "store", "passed_over": passed_over},
            {"kind": "store"},
        ],
        "links": [],
    }
    run = go(built(config, seconds=20), 20, (10, "crash", "cache-0"))
    assert run.summary()["operations"]["fail"] == pytest.approx(failed, rel=0.1)


@pytest.mark.proof
def test_closed_loop_clients_obey_the_interactive_response_time_law():
    """The interactive response time law: throughput = clients / (think time + latency)."""
    clients_ = {"kind": "clients", "arrivals": {"law": "closed", "clients": 20, "think_ms": 100}}
    run = go(built({"parts": [clients_, service("app", at_rate(250))], "links": []}, seconds=200), 200)
    found = run.summary()
    assert found["throughput_per_s"] == pytest.approx(20 / (0.1 + found["latency_ms"]["mean"] / 1000), rel=0.01)
    with pytest.raises(ActionRefused, match="With closed-loop clients"):
        run.apply(Action(run.now_ns, "rate", "", {"factor": 2.0}))


@pytest.mark.proof
def test_rate_curve_is_followed_and_scaled():
    arrivals = {"law": "curve", "shape": "linear", "points": [[0, 100], [10, 300], [20, 0]]}
    run = built({"parts": [{"kind": "clients", "arrivals": arrivals}, service("app", constant(0.1))], "links": []}, seconds=20)
    counts = [go(run, until).summary()["operations"]["ok"] for until in (5, 10)]
    go(run, 20, (10, "rate", "", {"factor": 2.0}))
    assert [*counts, run.summary()["operations"]["ok"]] == pytest.approx([750, 2000, 5000], rel=0.07)


@pytest.mark.proof
@pytest.mark.parametrize(("hit_share", "stable"), [(0.67, False), (0.71, True)])
def test_service_is_unstable_below_hit_ratio_of_eleven_sixteenths(hit_share, stable):
    assert go(built(behind_a_cache(800, (2000, 250, 300), hit_share), seconds=300, keep=False), 300).summary()["stable"] == stable


@pytest.mark.parametrize(("failures", "successes"), [(6, 11), (20, 51)])
def test_retry_budget_refills_past_half_after_enough_successes(failures, successes):
    """One call a second."""
    config = {
        "parts": [clients(1, arrivals={"law": "deterministic", "rate_per_s": 1}), service("app")],
        "detection_ms": 0,
        "links": [link("clients", "app", budget=10)],
    }
    run = go(built(config, seconds=100, keep=False), failures + 0.5, (0.5, "crash", "app-0"), (failures + 0.5, "restart", "app-0"))
    assert [go(run, failures + count + 0.5).state.links["retry_tokens"][0] > 5 for count in (successes - 1, successes)] == [False, True]
