"""What the runs show for the chapter "Scaling and overload"."""

import numpy as np

from simulator.engine.clock import MS, S
from tests.course.traffic import metric, near, node, operations, queues, requests, samples, total, utilisation


def horizontal_scaling(small, large):
    assert all(sum(queues(run, 24)) < 30 for run in (small, large))
    assert near(samples(small, "busy").mean() / 31, 0.83, 0.05) and sum(queues(large, 40)) > 100
    small_copes, large_copes = (sum(queues(run, 40)) < 60 for run in (small, large))
    return {"small": small_copes and not large_copes, "large": large_copes and not small_copes, "both": small_copes and large_copes}


def vertical_scaling(small, large):
    on_small, on_large = (requests(run).latency_ms(50) for run in (small, large))
    assert near(requests(small).latency_ms(99), 1300) and near(requests(large).latency_ms(99), 300) and on_large < on_small / 2
    return {"small": on_small < 0.9 * on_large, "same": near(on_small, on_large), "large": on_large < 0.9 * on_small}


def overload(round_robin, least_connections):
    simple, smart = (sum(queues(run, 20)) for run in (round_robin, least_connections))
    assert all(backlog > 400 and near(backlog / 20, 30, 0.2) for backlog in (simple, smart))
    assert max(queues(least_connections, 20)) - min(queues(least_connections, 20)) <= 4
    return {"stable": smart < 60, "half": 60 <= smart <= simple / 2, "same": near(smart, simple, 0.15)}


def load_shedding(unbounded, limited):
    without, with_limit = requests(unbounded), requests(limited)
    assert len(without) == len(with_limit) == 4380 and near(len(without.ok), 1100) and near(len(with_limit.ok), 3700)
    assert near(sum(with_limit.outcome == "rejected"), 640) and len(without.during(25, 35).ok) < 0.1 * len(without.during(25, 35))
    ratio = len(with_limit.ok) / len(without.ok)
    return {"unbounded": ratio < 0.9, "limit": ratio > 1.1, "same": near(ratio, 1)}


def retry_storm(run):
    growth = samples(run, "queued")[-1] / samples(run, "queued")[0]
    assert near(growth, 3) and total(run, "ok") == 0 and near(len(requests(run)) / 15, 4 * 280)
    return {"drain": growth < 0.8, "level": near(growth, 1, 0.2), "grow": growth > 1.2}


def queueing(light, heavy):
    low, high = (requests(run, 0).latency_ms(99) for run in (light, heavy))
    assert (round(low, -2), round(high, -2)) == (700, 2100)
    return {"same": high < 1.5 * low, "double": near(high, 2 * low, 0.25), "more": high > 3 * low}


def flash_crowd(run):
    assert near(sum(queues(run, 40)), 1800) and near(requests(run, 40, 41).latency_ms(50), 10_000)
    took_s = next(t_s for t_s in range(40, 60) if sum(queues(run, t_s)) < 20) - 40
    assert took_s == 19
    return {"now": took_s <= 2, "nine": near(took_s, 9, 0.3), "twice": took_s > 15}


def backpressure(run):
    rate = len(requests(run, 22, 30)) / 8
    assert near(len(requests(run, 10, 20)) / 10, 160) and near(rate, 110, 0.05) and samples(run, "in_system").max() <= 200
    growth = (sum(queues(run, 30)) - sum(queues(run, 25))) / 5
    return {"grow": growth > 25, "fail": total(run, "failed") > 0, "slow": rate < 130 and growth < 5}


def graceful_degradation(run):
    normal, degraded = (
        np.median([row["completed_ns"] - row["invoked_ns"] for row in rows]) / MS for rows in (operations(run, 2, 9), operations(run, 12))
    )
    assert normal > 20 and degraded < 10
    assert node(run, "recommendations-0", 20)["answered"] == node(run, "recommendations-0", 12)["answered"]
    failed = total(run, "failed", 12)
    return {"errors": failed > 0, "slow": failed == 0 and degraded > 500, "fast": failed == 0 and degraded < normal}


def autoscaling(run):
    sent = requests(run)
    new = sent.ok.where(~np.isin(sent.ok.server, ["server-0", "server-1"]))
    assert set(new.server) == {"server-2", "server-3"} and near(len(sent.during(60, 105).failed) / len(sent.during(60, 105)), 0.5)
    assert len(run.summary["servers"]) > 4
    after_s = round((new.sent_ns.min() - run.pause_ns) / S)
    return {"fifteen": after_s == 15, "thirty": after_s == 30, "sum": after_s == 45}


def circuit_breaker(run):
    assert [metric(run.summary_at(t_ns), "breaker_openings") for t_ns in (run.pause_ns, run.until_ns)] == [1, 2]
    calls = node(run, "recommendations-0", 19)["waiting"] - node(run, "recommendations-0", 12)["waiting"]
    assert (node(run, "recommendations-0", 12)["waiting"], calls) == (29, 3) and total(run, "failed") == 0
    return {"none": calls == 0, "few": 0 < calls < 10, "many": calls >= 100}


def retry_budget(unlimited, limited):
    assert total(unlimited, "ok") == 0 and total(limited, "failed", 25, 40) > 10 * total(limited, "ok", 25, 40)
    assert total(limited, "failed", 45) == 0
    without, with_budget = (total(run, "ok", 50) > 0.9 * 280 * 5 for run in (unlimited, limited))
    return {"both": without and with_budget, "budget": with_budget and not without, "neither": not without and not with_budget}


def metastable_failure(run):
    before, after = (node(run, "checkout-0", t_s)["waiting"] for t_s in (16, 40))
    assert near(before, 1100) and near(after / before, 3) and near((after - before) / 24 + 100, 210)
    return {"once": total(run, "ok", 16, 20) > 0, "drained": total(run, "ok", 27) > 0, "never": total(run, "ok", 16, 60) == 0}


def cascading_failure(run):
    assert total(run, "failed", 0, 20) == 0 and set(requests(run, 26).server) == {f"server-{number}" for number in range(6, 10)}
    late = requests(run, 40)
    share = len(late.failed) / len(late)
    return {"none": share == 0, "third": near(share, 1 / 3, 0.5), "all": share == 1}


def caching(run):
    first, last = node(run, "cache-0", 13), node(run, "cache-0", 15)
    hits, misses = last["hits"] - first["hits"], last["misses"] - first["misses"]
    assert 0.85 < hits / (hits + misses) < 0.9 and near(utilisation(run, "products", 13, 15), 0.2) and total(run, "failed") == 0
    early, late = utilisation(run, "products", 15, 16), utilisation(run, "products", 18, 19)
    return {"copes": early < 0.8, "briefly": early > 0.9 and late < 0.7, "stays": late > 0.9}


def cache_eviction(lru, fifo):
    recent, oldest = (np.mean([server is None for server in requests(run, 2).server]) for run in (lru, fifo))
    assert near(recent, 0.66, 0.02) and near(oldest, 0.62, 0.02) and (1 - oldest) / (1 - recent) > 1.1
    lead = recent - oldest
    return {"slightly": 0.01 < lead < 0.1, "far": recent >= 2 * oldest, "same": abs(lead) <= 0.01, "fifo": lead < -0.01}


def cache_stampede(run):
    queries = node(run, "cache-0", 9)["misses"] - node(run, "cache-0", 8)["misses"]
    assert queries == 82 and node(run, "articles-0", 10)["busy"] > 0 == node(run, "articles-0", 10.4)["busy"]
    return {"one": queries == 1, "eighty": near(queries, 80), "all": queries > 300}


def dead_letter_queue(run):
    [queue] = run.summary_at(run.until_ns)["queues"]
    assert near(queue["dead_letters"], 670) and near(total(run, "ok", 10, 35), 1000)
    return {"wait": queue["dead_letters"] + queue["lost"] == 0, "dead": queue["dead_letters"] > 200, "lost": queue["lost"] > 0}


def pool_deadlock(run):
    assert node(run, "orders-0", 12)["taken"] == 16 and node(run, "pricing-0", 13)["state"] == "up"
    is_stuck, busiest = total(run, "ok") == 0, max(utilisation(run, name, 13, 20) for name in ("orders", "pricing"))
    return {"recovers": not is_stuck, "busy": is_stuck and busiest > 0.9, "idle": is_stuck and busiest < 0.01}
