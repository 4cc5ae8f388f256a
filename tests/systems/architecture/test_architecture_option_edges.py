"""Each protective feature and each preset against the fault that it targets, and options at ties and extreme values.

Arrivals are evenly spaced and times constant, so every expected figure follows from the options by arithmetic. Gateways, outboxes,
reserved concurrency and threats have such tests in their own files.
"""

import pytest

from simulator.systems.architecture.presets import PRESETS
from tests.systems.architecture.deterministic import app, call, db, pause, users
from tests.systems.architecture.diagrams import built, constant, go, link

pytestmark = pytest.mark.slow

HOUR_MS = 3_600_000


def work(ms):
    return {"do": "work", "time": constant(ms)}


def function(*steps, **more):
    return {"kind": "function", "name": "app", "steps": steps, **more}


def cache(**more):
    return {"kind": "cache", "target": "db", **more}


def queue(**more):
    return {"kind": "queue", "target": "app", **more}


def gateway(**more):
    return {"kind": "gateway", "target": "app", **more}


def run(seconds, parts, *actions, links=(), **options):
    """The figures of a run as a flat dictionary. Clients have no timeout unless `links` gives them one."""
    first = next(part.get("name", part["kind"]) for part in parts if part["kind"] != "clients")
    links = {(each["source"], each["target"]): each for each in (link("clients", first), *links)}
    config = {"parts": parts, "links": list(links.values()), **options}
    summary = go(built(config, seconds=int(seconds) + 1, keep=False), seconds, *actions).summary()
    return {
        **summary["operations"],
        **{row["key"]: row["value"] for row in summary["metrics"]},
        "served": summary["served"],
        "stable": summary["stable"],
        "violations": len(summary["breaches"]),
        "max_ms": (summary["latency_ms"] or {}).get("max"),
        **{f"{part['name']}.{key}": value for part in summary["parts"] for key, value in part.items()},
        **{f"{part['name']}.calls": part["answered"] + part["failed"] for part in summary["parts"]},
    }


def order(saga):
    """A payment that succeeds and a shipment that fails, in one saga."""
    payment = {
        "kind": "service",
        "name": "payment",
        "endpoints": [{"name": "charge", "deed": "paid"}, {"name": "refund", "undoes": "paid"}],
    }
    steps = (
        [{"do": "saga", "steps": [{"part": "payment", "undo": "refund"}, {"part": "shipping"}]}]
        if saga
        else [call("payment"), call("shipping")]
    )
    return run(
        20.5,
        [users(1), app(*steps), payment, app(name="shipping", errors=1.0, deed="shipped")],
        agreements=[{"deeds": ["paid", "shipped"]}],
    )


# name: (a run, given the options; the options with the protection, {} if it is the default; those without; {figure: (with, without)})
PROTECTIONS = {
    "link timeout, a dependency hangs": (
        lambda **o: run(20.05, [users(10), app(call("db")), db()], (10.05, "pause", "db-0"), **o),
        {},
        {"links": [link("app", "db")]},
        {"fail": (90, 0), "open": (10, 100)},
    ),
    "retry, a crash is not detected": (
        lambda **o: run(
            20.5, [users(1), app(instances=2)], (0, "crash", "app-0"), links=[link("clients", "app", **o)], detection_ms=HOUR_MS
        ),
        {"tries": 2},
        {},
        {"fail": (0, 10)},
    ),
    "detection, one of two instances crashes": (
        lambda **o: run(20.005, [users(100), app(instances=2)], (10.005, "crash", "app-0"), **o),
        {},
        {"detection_ms": HOUR_MS},
        {"fail": (25, 500)},
    ),
    "zones, one of two fails": (
        lambda **o: run(20.005, [users(100), app(instances=2, **o)], (10.005, "zone_fails", "", {"zone": 2}), zones={"count": 2}),
        {},
        {"zone": 2},
        {"fail": (25, 1000)},
    ),
    "failover, the leader crashes": (
        lambda **o: run(30.05, [users(10), db(**o)], (5.05, "crash", "db-0")),
        {"instances": 2},
        {},
        {"fail": (100, 250)},
    ),
    "replica reads, the leader crashes": (
        lambda **o: run(30.005, [users(100), db(instances=2, **o)], (5.005, "crash", "db-0")),
        {"reads": "any"},
        {},
        {"fail": (25, 1000)},
    ),
    "deadline, overload": (
        lambda **o: run(20.05, [users(10, **o), app(work(190))]),
        {"patience_ms": 1000},
        {},
        {"open": (10, 95), "stable": (True, False)},
    ),
    "backlog, overload": (
        lambda **o: run(20.05, [users(10), app(work(190), threads=1, **o)]),
        {"backlog": 4},
        {},
        {"ok": (105, 105), "app.longest_queue": (4, 95), "stable": (True, False)},
    ),
    "memory, overload": (
        lambda **o: run(20.05, [users(10), app(work(190), **o)]),
        {"memory_mb": 5},
        {},
        {"ok": (105, 105), "app.longest_queue": (4, 95), "stable": (True, False)},
    ),
    "database connections, overload": (
        lambda **o: run(20.05, [users(10), db(190, cores=1, **o)]),
        {"connections": 5},
        {},
        {"ok": (105, 105), "db.longest_queue": (4, 95), "stable": (True, False)},
    ),
    "optional call, a dependency is down": (
        lambda **o: run(10.5, [users(1), app(call("db", **o)), db()], (0, "crash", "db-0")),
        {"needed": False},
        {},
        {"ok": (10, 0)},
    ),
    "cache bypass, the cache crashes": (
        lambda **o: run(20.05, [users(10), function(call("cache")), cache(**o), db()], (10.05, "crash", "cache-0")),
        {},
        {"passed_over": False},
        {"fail": (0, 100)},
    ),
    "single-flight, a hot key expires twice": (
        lambda **o: run(130, [users(100, things=1), cache(**o), db(195, cores=100)]),
        {"shared": True},
        {},
        {"db.calls": (3, 60)},
    ),
    "queue retries, the worker pauses": (
        lambda **o: run(20.5, [users(1), queue(**o), app()], (10.5, "pause", "app-0"), (13.2, "resume", "app-0")),
        {},
        {"tries": 1},
        {"queue_dead": (0, 2), "served": (True, False)},
    ),
    "event redelivery, a dependency is down for 30 s": (
        lambda **o: run(
            200.5,
            [users(1), queue(**o), function(call("db")), db()],
            (10.5, "crash", "db-0"),
            (40.4, "restart", "db-0"),
            links=[{"source": "queue", "target": "app", "backoff_ms": 1}],
        ),
        {"events": True},
        {},
        {"queue_dead": (0, 30), "queue_processed": (200, 170)},
    ),
    "idempotency, a retry after a timeout": (
        lambda **o: run(10.5, [users(1), app(pause(150), deed="paid", **o)], links=[link("clients", "app", timeout_ms=100, tries=2)]),
        {},
        {"remembers": False},
        {"violations": (0, 1)},
    ),
    "saga, the second step fails": (order, {"saga": True}, {"saga": False}, {"violations": (0, 1), "payment.calls": (40, 20)}),
    "gateway connections, the backend hangs": (
        lambda **o: run(10.005, [users(100), gateway(**o), app()], (0, "pause", "app-0"), links=[link("gateway", "app")]),
        {},
        {"connections": None},
        {"open": (512, 1000), "fail": (488, 0)},
    ),
    "header timeout, Slowloris": (
        lambda **o: run(
            200.5, [users(1), users(5, name="bots", stalls=True, hostile=True), gateway(**o), app()], links=[link("bots", "gateway")]
        ),
        {},
        {"header_s": 86_400},
        {"clients.failed": (0, 98)},
    ),
    "provisioned concurrency, a cold start": (
        lambda **o: run(10.5, [users(1), function(work(100), **o)]),
        {"provisioned": 1},
        {},
        {"max_ms": (100, 350)},
    ),
    "keep-alive, a call every 500 s": (
        lambda **o: run(2100, [users(0.002), function(work(100), **o)]),
        {},
        {"keep_alive_s": 0},
        {"app_cold": (0.25, 1)},
    ),
    "function timeout, a dependency hangs": (
        lambda **o: run(20.5, [users(1), function(call("db"), limit=5, **o), db()], (0, "pause", "db-0"), links=[link("app", "db")]),
        {"timeout_s": 3},
        {},
        {"app_refused": (0, 15), "open": (3, 5)},
    ),
    "waiting for an environment, a spike": (
        lambda **o: run(5, [users(1000), function(work(100), limit=1, **o)], (0.0105, "rate", "", {"factor": 0})),
        {"wait_s": 2},
        {},
        {"ok": (10, 1)},
    ),
}


@pytest.mark.parametrize("case", PROTECTIONS)
def test_a_protection_changes_the_outcome_of_its_fault(case):
    simulate, protected, unprotected, expected = PROTECTIONS[case]
    found = simulate(**protected), simulate(**unprotected)
    assert {name: (found[0][name], found[1][name]) for name in expected} == expected


# preset: (successes in a spike of 1,200 calls of 2 s each, seconds until a hanging call times out, keep-alive in seconds)
PRESET_OUTCOMES = {
    "aws_lambda": (1000, 3, 600),
    "google_functions": (500, 60, 900),
    "azure_functions": (1200, 300, 600),
    "azure_functions_queue": (1200, 300, 600),
}


@pytest.mark.parametrize("preset", PRESETS, ids=lambda preset: preset.key)
def test_preset_under_spike_hanging_call_and_idle_time(preset):
    """Google's 100 environments start five batches of calls within the 10 s that a call may be queued."""
    answered, timeout_s, keep_alive_s = PRESET_OUTCOMES[preset.key]
    spike = run(200, [users(10_000), function(pause(2000), **preset.config)], (0.12005, "rate", "", {"factor": 0}))
    assert (spike["ok"], spike["fail"]) == (answered, 1200 - answered)
    hangs = [
        run(1.25 + timeout_s + margin, [users(1), function(pause(HOUR_MS), **preset.config)], (1.1, "rate", "", {"factor": 0}))
        for margin in (-0.01, 0.01)
    ]
    assert [found["fail"] for found in hangs] == [0, 1]
    idle = [
        run(2.1 * gap_s, [users(1 / gap_s), function(**preset.config | {"aim_share": None})])
        for gap_s in (keep_alive_s - 1, keep_alive_s + 1)
    ]
    assert [found["app_cold"] for found in idle] == [0.5, 1]


def test_every_preset_has_expectations():
    assert set(PRESET_OUTCOMES) == {preset.key for preset in PRESETS}


def ten(*parts, links=(), **clients):
    """Ten requests, one a second."""
    return run(10.9, [users(1, **clients), *parts], links=links)


def retried(**more):
    return ten(app(errors=1.0), links=[link("clients", "app", **{"tries": 3, "backoff_ms": 0} | more)])


NS = 1e-6
EDGES = {
    "work just below the timeout": (lambda: ten(app(work(100 - NS)), links=[link("clients", "app", timeout_ms=100)]), {"ok": 10}),
    "work = timeout": (lambda: ten(app(work(100)), links=[link("clients", "app", timeout_ms=100)]), {"fail": 10, "app.answered": 10}),
    "work just below the deadline": (lambda: ten(app(work(100 - NS)), patience_ms=100), {"ok": 10}),
    "work = deadline": (lambda: ten(app(work(100)), patience_ms=100), {"fail": 10}),
    "work just below a function's timeout": (lambda: ten(function(work(100 - NS), timeout_s=0.1)), {"ok": 10, "app_cold": 0.1}),
    "work = a function's timeout": (lambda: ten(function(work(100), timeout_s=0.1)), {"fail": 10, "app_cold": 1}),
    "timeout = deadline": (
        lambda: ten(app(pause(200)), patience_ms=100, links=[link("clients", "app", timeout_ms=100, tries=3, backoff_ms=0)]),
        {"fail": 10, "app.calls": 10},
    ),
    "back-off beyond the deadline": (
        lambda: ten(app(errors=1.0), patience_ms=50, links=[link("clients", "app", tries=3, grpc_jitter=True)]),
        {"fail": 10, "retries": 0},
    ),
    "backlog 0, work just below the interval": (lambda: ten(app(work(1000 - NS), threads=1, backlog=0)), {"fail": 0}),
    "backlog 0, work = interval": (lambda: ten(app(work(1000), threads=1, backlog=0)), {"fail": 5}),
    "backlog 1, work = interval": (lambda: ten(app(work(1000), threads=1, backlog=1)), {"fail": 0, "max_ms": 1000}),
    "limit 1, work just below the interval": (lambda: ten(function(work(1000 - NS), limit=1, provisioned=1)), {"fail": 0}),
    "limit 1, work = interval": (lambda: ten(function(work(1000), limit=1, provisioned=1)), {"fail": 5}),
    "memory for one call": (lambda: ten(app(pause(1500), memory_mb=1)), {"fail": 5}),
    "memory for no call": (lambda: ten(app(memory_mb=1, call_mb=2)), {"fail": 10}),
    "tries 1": (lambda: retried(tries=1), {"retries": 0, "app.calls": 10}),
    "tries 100": (lambda: retried(tries=100), {"retries": 990, "app.calls": 1000}),
    "budget 1": (lambda: retried(budget=1), {"retries": 0}),
    "budget 2": (lambda: retried(budget=2), {"retries": 0}),
    "budget 3": (lambda: retried(budget=3), {"retries": 1}),
    "longest back-off 0": (lambda: retried(backoff_ms=HOUR_MS, backoff_most_ms=0), {"retries": 20}),
    "TTL = interval": (lambda: ten(cache(ttl_s=1), db(), things=1), {"hits": 0.5}),
    "TTL + fetch = interval": (lambda: ten(cache(ttl_s=0.999), db(), things=1), {"hits": 0}),
    "capacity 1": (lambda: ten(cache(capacity=1), db(), things=1), {"hits": 0.9}),
    "hit share 0": (lambda: ten(cache(hit_share=0), db(), things=1), {"db.calls": 10}),
    "hit share 1": (lambda: ten(cache(hit_share=1), db()), {"db.calls": 0}),
    "keep-alive = idle time": (lambda: ten(function(work(100), keep_alive_s=0.9)), {"app_cold": 0.1}),
    "keep-alive just below the idle time": (
        lambda: ten(function(work(100), keep_alive_s=0.899_999, start=constant(0.0001))),
        {"app_cold": 1},
    ),
    "rate = a gateway's limit": (lambda: ten(gateway(rate_per_s=1), app(), people=1), {"fail": 0}),
    "rate = a function's limit": (lambda: ten(function(rate_per_s=1)), {"fail": 0}),
    "one delivery at once": (
        lambda: ten(queue(at_once=1), app(pause(2000)), links=[link("queue", "app")]),
        {"queue_processed": 4, "queue_pending": 6},
    ),
    "call share 0": (lambda: ten(app(call("db", share=0)), db()), {"ok": 10, "db.calls": 0}),
    "an optional call that always fails": (
        lambda: ten(app(call("back", times=3, needed=False)), app(name="back", errors=1.0)),
        {"ok": 10, "back.calls": 30},
    ),
    "no branches": (lambda: ten(app({"do": "together", "branches": []})), {"ok": 10}),
    "an empty branch": (lambda: ten(app({"do": "together", "branches": [[], [work(5)]]})), {"ok": 10, "max_ms": 5}),
    "detection time 0": (lambda: run(10.9, [users(1), app(instances=2)], (0.5, "crash", "app-0"), detection_ms=0), {"fail": 0}),
    "failover time 0": (lambda: run(10.9, [users(1), db(instances=2, failover_s=0)], (0.9, "crash", "db-0")), {"fail": 0}),
    "a call after the deadline": (
        lambda: run(
            10.9,
            [users(1, patience_ms=20), function(work(50), call("db"), provisioned=1), db()],
            finishes_late_work=True,
            links=[link("app", "db", delay={"law": "constant", "delay_ms": 2})],
        ),
        {"app_busy": pytest.approx(10 * 0.05 / 10.9), "db.calls": 0},
    ),
}


@pytest.mark.parametrize("case", EDGES)
def test_edge_case_has_its_documented_outcome(case):
    simulate, expected = EDGES[case]
    found = simulate()
    assert {name: found[name] for name in expected} == expected
