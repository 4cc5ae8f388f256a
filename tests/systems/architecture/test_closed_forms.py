"""Diagrams with seeded random parameters against the closed forms of queueing theory.

Each family returns a diagram and its theoretical figures, keyed by a name from `differential.figures` or a ratio of two such names.
"""

import random
from math import exp, factorial, log, prod, sqrt
from statistics import fmean, stdev

import pytest

from tests.proof import single_seeds
from tests.systems.architecture.diagrams import at_rate, chain, clients, constant, link, service
from tests.systems.architecture.differential import figures

pytestmark = pytest.mark.proof

RATE, RUNS, SECONDS = 100, 12, 100
STANDARD_ERRORS = 7  # Student's t with 11 degrees of freedom exceeds this once in 44,000 comparisons
BIAS = 0.005  # allowed for the empty start, calls in flight at the end, and Che's approximation
RESOLUTION = 0.2  # a comparison that would overlook a larger relative error fails


def in_a_row(*parts, **each_link):
    return {"parts": list(parts), "links": chain([part.get("name", part["kind"]) for part in parts], **each_link)}


def occupancy(load, servers, places):
    """The distribution of the number of calls in an M/M/c/K queue."""
    weights = [
        load**n / factorial(n) if n <= servers else load**servers / factorial(servers) * (load / servers) ** (n - servers)
        for n in range(places + 1)
    ]
    total = sum(weights)
    return [weight / total for weight in weights]


def mean_calls(distribution):
    return sum(n * share for n, share in enumerate(distribution))


def mm1(rng):
    """The response time is exponential."""
    rate = RATE / rng.uniform(0.2, 0.5)
    mean_ms = 1000 / (rate - RATE)
    return in_a_row(clients(RATE), service("app", at_rate(rate))), {
        "mean_ms": mean_ms,
        "p50_ms": mean_ms * log(2),
        "p99_ms": mean_ms * log(100),
        "app.utilisation": RATE / rate,
    }


def thread_pool(rng):
    """M/M/c, where the servers are threads that pause."""
    threads = rng.randint(2, 8)
    load = threads * rng.uniform(0.5, 0.7)
    app = {"kind": "service", "threads": threads, "endpoints": [{"steps": [{"do": "pause", "time": at_rate(RATE / load)}]}]}
    return in_a_row(clients(RATE), app), {"mean_ms": mean_calls(occupancy(load, threads, 300)) / RATE * 1000}


def mmck(rng):
    cores, spare, backlog = rng.randint(1, 4), rng.randint(0, 2), rng.randint(0, 3)
    load = cores * rng.uniform(0.9, 1.5)
    shares = occupancy(load, cores, cores + spare + backlog)
    app = service("app", at_rate(RATE / load), cores=cores, threads=cores + spare, backlog=backlog)
    return in_a_row(clients(RATE), app), {
        "failed/ok": shares[-1] / (1 - shares[-1]),
        "app.utilisation": load * (1 - shares[-1]) / cores,
        "mean_ms": mean_calls(shares) / (RATE * (1 - shares[-1])) * 1000,
    }


def erlang_b(rng):
    """The blocking probability depends on neither the service time distribution nor the kind of pool."""
    size = rng.randint(2, 10)
    load = size * rng.uniform(0.9, 1.5)
    time, lost = rng.choice([at_rate(RATE / load), constant(1000 * load / RATE)]), occupancy(load, size, size)[-1]
    pool = rng.choice(
        [
            {"kind": "store", "cores": size, "connections": size, "read": time},
            {"kind": "function", "limit": size, "provisioned": size, "steps": [{"do": "work", "time": time}]},
        ]
    )
    return in_a_row(clients(RATE), pool | {"name": "pool"}), {"failed/ok": lost / (1 - lost), "pool.utilisation": load * (1 - lost) / size}


def mg1(rng):
    """The Pollaczek-Khinchine formula, with two client groups and a delay in each direction."""
    busy, delay = rng.uniform(0.3, 0.6), {"law": "exponential", "minimum_ms": 1, "mean_ms": 2}
    law, scv = rng.choice(
        [({"law": "deterministic"}, 0), ({"law": "erlang", "stages": 3}, 1 / 3), ({"law": "hyperexponential", "scv": 2}, 2)]
    )
    work_ms = 1000 * busy / RATE
    parts = [clients(RATE / 2, name="left"), clients(RATE / 2, name="right"), service("app", law | {"mean_ms": work_ms})]
    return {"parts": parts, "links": [link(name, "app", delay=delay) for name in ("left", "right")]}, {
        "mean_ms": 6 + work_ms * (1 + busy * (1 + scv) / (2 * (1 - busy)))
    }


def jackson(rng):
    """Four M/M/c stations; each calls the next up to twice, with a probability for each call."""
    parts, visits, expected = [clients(RATE)], 1.0, {"mean_ms": 0.0}
    for number in range(4):
        cores, busy, times, share = rng.randint(1, 3), rng.uniform(0.3, 0.6), rng.randint(1, 2), rng.uniform(0.4, 0.8)
        parts.append(service(f"s{number}", at_rate(RATE * visits / (busy * cores)), cores=cores))
        if number < 3:
            parts[-1]["endpoints"][0]["steps"].append({"do": "call", "part": f"s{number + 1}", "times": times, "share": share})
        expected["mean_ms"] += mean_calls(occupancy(busy * cores, cores, 300)) / RATE * 1000
        expected |= {f"s{number}.utilisation": busy, f"s{number}.answered/ok": visits}
        visits *= times * share
    return in_a_row(*parts), expected


def round_robin(rng):
    """Each of n instances is an Erlang-n/M/1 queue."""
    instances, busy, root = rng.randint(2, 5), rng.uniform(0.4, 0.7), 0.5
    rate = RATE / instances / busy
    for _ in range(500):
        root = (RATE / (RATE + rate * (1 - root))) ** instances
    return in_a_row(clients(RATE), service("app", at_rate(rate), instances=instances)), {"mean_ms": 1000 / (rate * (1 - root))}


def machine_repairman(rng):
    users, think_s = rng.randint(3, 20), rng.uniform(0.05, 0.2)
    rate = users / think_s * rng.uniform(0.7, 1.3)
    busy = 1 - occupancy(rate * think_s, users, users)[-1]
    closed = {"kind": "clients", "arrivals": {"law": "closed", "clients": users, "think_ms": think_s * 1000}}
    return in_a_row(closed, service("app", at_rate(rate))), {"app.utilisation": busy, "mean_ms": (users / (rate * busy) - think_s) * 1000}


def fork_join(rng):
    """The mean of the longest of n exponential times is the n-th harmonic number."""
    count = rng.randint(2, 8)
    back = {"kind": "service", "name": "back", "endpoints": [{"steps": [{"do": "pause", "time": at_rate(100)}]}]}
    front = {"kind": "service", "endpoints": [{"steps": [{"do": "together", "branches": [[{"do": "call", "part": "back"}]] * count}]}]}
    return in_a_row(clients(RATE / 2), front, back), {
        "mean_ms": sum(10 / n for n in range(1, count + 1)),
        "p90_ms": -10 * log(1 - 0.9 ** (1 / count)),
    }


def layered_retries(rng):
    """An attempt at the last layer fails by an error of its own, or by its timeout, as all attempts of that request then do."""
    tries, errors, timeout_ms = [rng.randint(1, 2), 2, 2], rng.uniform(0.6, 0.7), rng.uniform(5, 10)
    back = {"kind": "service", "name": "back", "endpoints": [{"steps": [{"do": "pause", "time": at_rate(100)}], "errors": errors}]}
    config = in_a_row(clients(RATE / 2), service("front", None, "middle"), service("middle", None, "back"), back, backoff_ms=1)
    for each, count in zip(config["links"], tries, strict=True):
        each["tries"] = count
    config["links"][-1]["timeout_ms"] = timeout_ms
    late, attempts = exp(-timeout_ms / 10), prod(tries)
    ok = (1 - late) * (1 - errors**attempts)
    answered = ok + late * attempts * (1 - errors)
    return config, {"failed/ok": (1 - ok) / ok, "back.answered/ok": answered / ok}


def deadline(rng):
    """Work that is cancelled at the deadline takes min(work, deadline); work that is finished takes its mean."""
    patience_ms, finishes = rng.uniform(5, 15), rng.random() < 0.3
    late = exp(-patience_ms / 10)
    config = in_a_row(clients(RATE, patience_ms=patience_ms), service("app", at_rate(100), cores=100)) | {"finishes_late_work": finishes}
    return config, {"failed/ok": late / (1 - late), "app.utilisation": RATE * 0.01 * (1 if finishes else 1 - late) / 100}


def pooled_app(instances, time, **pool):
    config = in_a_row(
        clients(RATE), service("app", None, "db", instances=instances), {"kind": "store", "name": "db", "cores": 99, "read": time}
    )
    config["links"][-1] |= pool
    return config


def connection_pool(rng):
    """A random balancer splits Poisson arrivals, so the pool of each instance is an M/M/c queue."""
    instances, size = rng.randint(1, 3), rng.randint(1, 5)
    load = size * rng.uniform(0.4, 0.6)
    config = pooled_app(instances, at_rate(RATE / instances / load), pool_size=size)
    config["parts"].insert(1, {"kind": "balancer", "target": "app", "strategy": {"name": "random"}, "work": constant(0.001)})
    config["links"][:1] = chain(["clients", "balancer", "app"])
    return config, {"mean_ms": mean_calls(occupancy(load, size, 300)) / (RATE / instances) * 1000}


def acquisition_timeout(rng):
    """Barrer's formula for M/M/c+D, a queue in which nobody waits longer than a constant time."""
    size, timeout_s = rng.randint(1, 6), rng.uniform(0.01, 0.1)
    load = size * rng.uniform(1.15, 1.5)
    drain = size * RATE / load
    free, tail = 1 / occupancy(load, size - 1, size - 1)[-1], exp((RATE - drain) * timeout_s)
    lost = RATE / drain * tail / (free + RATE * ((tail - 1) / (RATE - drain) + tail / drain))
    config = pooled_app(1, at_rate(RATE / load), pool_size=size, pool_timeout_ms=1000 * timeout_s)
    return config, {"failed/ok": lost / (1 - lost), "db.utilisation": load * (1 - lost) / 99}


def processor_sharing(rng):
    """With short time slices, the mean is S / (1 - utilisation) for any distribution of the work."""
    busy, law = rng.uniform(0.4, 0.55), rng.choice([{"law": "deterministic"}, {"law": "hyperexponential", "scv": 4}])
    work_ms = 1000 * busy / RATE
    app = service("app", law | {"mean_ms": work_ms}, time_slice_ms=work_ms / 40)
    return in_a_row(clients(RATE), app), {"mean_ms": work_ms / (1 - busy), "app.utilisation": busy}


def dead_letters(rng):
    tries, errors = rng.randint(1, 4), rng.uniform(0.6, 0.8)
    config = in_a_row(clients(RATE), {"kind": "queue", "target": "app", "tries": tries}, service("app", errors=errors), backoff_ms=1)
    return config, {"queue.dead_letters/queue.accepted": errors**tries, "app.failed/queue.processed": errors / (1 - errors)}


def popularity(keys, skew):
    total = sum(rank**-skew for rank in range(1, keys + 1))
    return [rank**-skew / total for rank in range(1, keys + 1)]


def cached(keys, skew, **options):
    return in_a_row(clients(RATE, things=keys, skew=skew), {"kind": "cache", "target": "app", **options}, service("app"))


def lru(rng):
    """Che's approximation: a key stays for the time in which `capacity` different keys are requested."""
    keys, skew, capacity, stay = rng.randint(200, 400), rng.uniform(0.5, 1.1), rng.randint(30, 60), 1.0
    shares = popularity(keys, skew)
    for _ in range(100):
        stay *= capacity / sum(1 - exp(-share * stay) for share in shares)
    return cached(keys, skew, capacity=capacity, ttl_s=None), {"hit_share": sum(share * (1 - exp(-share * stay)) for share in shares)}


def ttl(rng):
    """Each miss is followed by the hits of one TTL."""
    keys, skew, ttl_s = rng.randint(20, 100), rng.uniform(0, 1.1), rng.uniform(0.1, 0.5)
    hits = sum(share * (1 - 1 / (1 + share * RATE * ttl_s)) for share in popularity(keys, skew))
    return cached(keys, skew, ttl_s=ttl_s), {"hit_share": hits}


def stale_while_revalidate(rng):
    """After each TTL, whatever its jitter, the next lookup fetches the key. It misses only if it comes after the stale period."""
    keys, skew, ttl_s, stale_s = rng.randint(20, 100), rng.uniform(0, 1.1), rng.uniform(0.1, 0.5), rng.uniform(0.1, 0.5)
    fetches = {share: share / (1 + share * RATE * ttl_s) for share in popularity(keys, skew)}
    misses = sum(fetches[share] * exp(-share * RATE * stale_s) for share in popularity(keys, skew))
    config = cached(keys, skew, ttl_s=ttl_s, stale_s=stale_s, ttl_jitter=rng.random(), warm_lookups_per_s=RATE)
    return config, {"hit_share": 1 - misses, "app.answered/ok": sum(fetches[share] for share in popularity(keys, skew))}


FAMILIES = (
    mm1,
    thread_pool,
    mmck,
    erlang_b,
    mg1,
    jackson,
    round_robin,
    machine_repairman,
    fork_join,
    layered_retries,
    deadline,
    dead_letters,
    lru,
    ttl,
    connection_pool,
    acquisition_timeout,
    processor_sharing,
    stale_while_revalidate,
)


@pytest.mark.soak_except(
    "erlang_b-1",
    "mg1-1",
    "jackson-1",
    "machine_repairman-1",
    "fork_join-1",
    "layered_retries-1",
    "deadline-1",
    "connection_pool-1",
    "processor_sharing-1",
)
@pytest.mark.parametrize("seed", single_seeds(1, soak=4))
@pytest.mark.parametrize("family", FAMILIES)
def test_a_diagram_agrees_with_its_closed_form(family, seed):
    config, expected = family(random.Random(f"{family.__name__} {seed}"))
    runs = [figures(config, seed * RUNS + run, SECONDS) for run in range(RUNS)]
    for name, theory in expected.items():
        above, _, below = name.partition("/")
        values = [run[above] / (run[below] if below else 1) for run in runs]
        margin = STANDARD_ERRORS * stdev(values) / sqrt(RUNS) + BIAS * theory
        assert abs(fmean(values) - theory) <= margin <= RESOLUTION * theory, name
