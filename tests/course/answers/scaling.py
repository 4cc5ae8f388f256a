"""What the runs show for the chapter "Scaling and overload"."""

from tests.course.traffic import near, queues, requests, samples, total


def horizontal_scaling(small, large):
    assert all(sum(queues(run, 24)) < 30 for run in (small, large))
    assert near(samples(small, "busy").mean() / 31, 0.83, 0.05) and sum(queues(large, 40)) > 100
    small_copes, large_copes = (sum(queues(run, 40)) < 60 for run in (small, large))
    return {"small": small_copes and not large_copes, "large": large_copes and not small_copes, "both": small_copes and large_copes}


def vertical_scaling(small, large):
    on_small, on_large = (requests(run).latency_ms(50) for run in (small, large))
    assert near(on_small, 360) and near(on_large, 160)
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
