"""Diagrams that are overloaded or reject calls, each with the bottleneck that its verdict must name."""

from tests.systems.architecture.diagrams import at_rate, built, chain, clients, constant, go, link, service


def in_a_row(*parts, **each_link):
    return {"parts": list(parts), "links": chain([part.get("name", part["kind"]) for part in parts], **each_link)}


def summary(config, *actions, seconds=60):
    return go(built(config, seconds=seconds, keep=False), seconds, *actions).summary()


def store(rate_per_s, **more):
    return {"kind": "store", "name": "db", "cores": 1, "read": at_rate(rate_per_s), **more}


def queue(**more):
    return {"kind": "queue", "name": "jobs", "target": "worker", **more}


def function(name, *steps, **more):
    return {"kind": "function", "name": name, "steps": list(steps), "start": constant(1), **more}


def waits(ms):
    return {"do": "pause", "time": constant(ms)}


APP, CALL_DB = service("app", at_rate(1000), "db", threads=10, cores=4), {"do": "call", "part": "db"}
GATEWAY = {"kind": "gateway", "target": "app"}
OVERLOADS = {
    "store behind threads": (
        in_a_row(clients(100), APP, store(66)),
        "db",
        "cores",
        "app",
        "app, whose threads are blocked on downstream calls",
    ),
    "store behind two pools": (
        in_a_row(clients(100), service("web", None, "app", threads=50), APP, store(66)),
        "db",
        "cores",
        "web",
        "web",
    ),
    "only the leader reads": (in_a_row(clients(100), APP, store(66, instances=3)), "db", "cores", "app", "db is saturated"),
    "threads before an idle store": (
        in_a_row(clients(100), APP | {"threads": 1}, store(66, cores=8)),
        "app",
        "threads",
        "app",
        "its threads",
    ),
    "cores behind threads": (in_a_row(clients(100), service("app", at_rate(66), threads=10)), "app", "cores", "app", "queued there"),
    "the second of two": (in_a_row(clients(100), service("app", at_rate(80), "db"), store(50)), "db", "cores", "db", "queued there"),
    "worker behind a queue": (
        in_a_row(clients(50), queue(), service("worker", at_rate(25))),
        "worker",
        "cores",
        "jobs",
        "messages are queued",
    ),
    "store behind a worker": (in_a_row(clients(50), queue(), service("worker", None, "db"), store(25)), "db", "cores", "jobs", "messages"),
    "too few deliveries": (
        in_a_row(clients(50), queue(at_once=1), service("worker", at_rate(25), cores=8)),
        "jobs",
        "deliveries",
        "jobs",
        "concurrent deliveries",
    ),
    "throttled events": (
        in_a_row(clients(50), queue(events=True), function("worker", waits(200), limit=5)),
        "worker",
        "concurrency",
        "jobs",
        "messages are queued",
    ),
    "calls wait for a function": (
        in_a_row(clients(50), function("app", waits(200), limit=5, wait_s=600)),
        "app",
        "concurrency",
        "app",
        "concurrency limit",
    ),
    "delayed at a rate limit": (
        in_a_row(clients(100, people=1), GATEWAY | {"rate_per_s": 50, "burst": 100_000, "connections": None}, service("app")),
        "gateway",
        "rate_limit",
        "gateway",
        "is delaying",
    ),
    "single flight that times out": (
        {
            "parts": [clients(100, things=1), {"kind": "cache", "target": "db", "shared": True}, store(1, read=constant(1500), cores=4)],
            "links": [link("clients", "cache")],
        },
        "db",
        "slow",
        "cache",
        "db is too slow",
    ),
    "single flight that never ends": (
        in_a_row(clients(100, things=1), {"kind": "cache", "target": "db", "shared": True}, store(1, read=constant(100_000), cores=4)),
        "cache",
        "single_flight",
        "cache",
        "(single-flight) fetches",
    ),
    "slow scaling": (
        in_a_row(clients(50), function("app", waits(2000), burst=1, growth_per_s=0.1, wait_s=600)),
        "app",
        "scaling",
        "app",
        "cannot start execution environments",
    ),
}
REFUSALS = {
    "function at its limit": (in_a_row(clients(100), GATEWAY, function("app", waits(200), limit=5)), "app", "concurrency", "app"),
    "account at its limit": (in_a_row(clients(100), function("app", waits(200))) | {"functions_at_work": 5}, "app", "concurrency", "app"),
    "function waits for a store": (in_a_row(clients(100), function("app", CALL_DB, limit=20), store(50)), "db", "cores", "app"),
    "gateway waits for a service": (
        in_a_row(clients(100), GATEWAY | {"connections": 20}, service("app", at_rate(50))),
        "app",
        "cores",
        "gateway",
    ),
    "slow scaling": (in_a_row(clients(50), function("app", waits(900), burst=1, growth_per_s=0.1)), "app", "scaling", "app"),
    "memory": (in_a_row(clients(100), service("app", constant(200), cores=100, memory_mb=5)), "app", "memory", "app"),
    "streams": (
        in_a_row(clients(100, people=1), GATEWAY | {"streams": 2}, service("app", constant(100), cores=9)),
        "gateway",
        "streams",
        "gateway",
    ),
    "streams beside a rate": (
        in_a_row(
            clients(100, people=1),
            GATEWAY | {"streams": 2, "rate_per_s": 500, "burst": 500, "delay": None},
            service("app", constant(100), cores=9),
        ),
        "gateway",
        "streams",
        "gateway",
    ),
    "rate of a function": (in_a_row(clients(50), function("app", waits(10), rate_per_s=20)), "app", "rate_limit", "app"),
    "connections of a store": (in_a_row(clients(100), store(50, cores=16, connections=2)), "db", "connections", "db"),
    "rate limit": (
        in_a_row(clients(100, people=2), GATEWAY | {"rate_per_s": 10}, service("app", at_rate(1000))),
        "gateway",
        "rate_limit",
        "gateway",
    ),
}
