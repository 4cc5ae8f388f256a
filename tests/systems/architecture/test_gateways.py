"""Gateways reject as many requests as theory predicts, and as NGINX does."""

import pytest

from tests.systems.architecture.diagrams import answered, at_rate, built, chain, clients, constant, go, link, service

pytestmark = pytest.mark.slow


def attacked(good_per_s, bad_per_s, hold_s, **gateway):
    parts = [
        clients(good_per_s, name="users"),
        clients(bad_per_s, name="attackers", stalls=True, hostile=True),
        {"kind": "gateway", "target": "site", "header_s": hold_s, **gateway},
        service("site", constant(100), cores=1000),
    ]
    for part in parts[:2]:
        part["asks"] = [{"part": "gateway"}]
    return {"parts": parts, "links": [link("users", "gateway"), link("attackers", "gateway"), link("gateway", "site")]}


def refused_share(run):
    users = run.summary()["requests"][0]
    return users["failed"] / (users["ok"] + users["failed"])


@pytest.mark.proof_rows("1024-100-0.8375")
@pytest.mark.parametrize(("table", "bad_per_s", "refused"), [(1024, 100, 0.8375), (256, 20, 0.7970), (1024, 20, 0.1906)])
def test_syn_flood_rejection_rate_matches_erlang_b(table, bad_per_s, refused):
    config = attacked(5, bad_per_s, 63, connections=table, work=constant(0.001))
    assert refused_share(go(built(config, seconds=4000, keep=False, warm_up_s=400), 4000)) == pytest.approx(refused, rel=0.02)
    assert refused_share(go(built(attacked(5, bad_per_s, 63, connections=table, cookies=True), seconds=400, keep=False), 400)) == 0


@pytest.mark.soak
def test_seven_attempts_get_most_requests_through_a_syn_flood():
    """1 - 0.8375^7 assumes independent attempts. Slots are freed in waves, 63 s after they were taken, so backoffs span a whole wave."""
    config = attacked(0.5, 100, 63, connections=1024, work=constant(0.001))
    config["links"][0] |= {"tries": 7, "backoff_ms": 63_000, "backoff_most_ms": 63_000}
    assert 1 - refused_share(go(built(config, seconds=20_000, keep=False, warm_up_s=400), 20_000)) == pytest.approx(0.711, rel=0.02)


@pytest.mark.proof
def test_slowloris_exhausts_connections():
    config = attacked(20, 10, 60, connections=512, work=constant(0.001))
    assert refused_share(go(built(config, seconds=4000, keep=False, warm_up_s=400), 4000)) == pytest.approx(0.1579, rel=0.03)


@pytest.mark.proof
@pytest.mark.parametrize(
    ("limit", "served"),
    [
        ({"burst": 5, "delay": 0}, [0, 100, 200, 300, 400, 500]),
        ({"burst": 5, "delay": None}, [0] * 6),
        ({"burst": 8, "delay": 3}, [0, 0, 0, 0, 100, 200, 300, 400, 500]),
    ],
)
def test_rate_limit_delays_or_rejects_like_nginx(limit, served):
    """Rate 10 a second, twenty requests at once."""
    crowd = clients(20, people=1, asks=[{"part": "gateway"}])
    crowd["arrivals"] = {"law": "deterministic", "rate_per_s": 1_000_000}
    config = {
        "parts": [
            crowd,
            {"kind": "gateway", "target": "site", "connections": None, "rate_per_s": 10, "work": constant(0.0001), **limit},
            service("site"),
        ],
        "links": chain(["clients", "gateway", "site"]),
    }
    run = go(built(config, seconds=2), 2, (0.000_020_5, "rate", "", {"factor": 0.0}))  # after twenty requests
    calls = run.tables()["messages"]
    answers = [
        round(at / 1e6) for at, kind, src in zip(calls["arrive_ns"], calls["kind"], calls["src"], strict=True) if kind == 1 and src == 2
    ]
    assert sorted(answers) == served


def guarded(users, attackers, site, seconds, **gateway):
    """A finished run with users and attackers, each given as (rate, options)."""
    asks = [{"part": "gateway"}]
    parts = [
        clients(users[0], name="users", asks=asks, **users[1]),
        clients(attackers[0], name="attackers", hostile=True, asks=asks, **attackers[1]),
        {"kind": "gateway", "target": "site", "connections": None, "work": constant(0.001), **gateway},
        site,
    ]
    links = [link("users", "gateway", delay={"law": "constant", "delay_ms": 10}), link("attackers", "gateway"), link("gateway", "site")]
    return go(built({"parts": parts, "links": links}, seconds=seconds, keep=False), seconds)


NOBODY, BUCKET = (0.001, {}), {"rate_per_s": 2, "burst": 4, "delay": None}
FIFTY_PLACES = service("site", at_rate(100), threads=1, backlog=49)


@pytest.mark.proof
@pytest.mark.parametrize(("limit", "attackers", "served"), [({}, 20, 0.095), (BUCKET, 20, 0.998), (BUCKET, 0, 0.095)])
def test_per_address_rate_limit_stops_a_flood_unless_addresses_are_unique(limit, attackers, served):
    run = guarded((50, {"people": 50}), (1000, {"people": attackers}), FIFTY_PLACES, 600, **limit)
    assert 1 - refused_share(run) == pytest.approx(served, abs=0.005)


def test_without_a_burst_every_second_request_is_refused_at_twice_the_rate():
    steady = {"people": 1, "arrivals": {"law": "deterministic", "rate_per_s": 20}}
    assert refused_share(guarded((20, steady), NOBODY, service("site"), 20, rate_per_s=10)) == pytest.approx(0.5, abs=0.005)


@pytest.mark.proof
def test_per_account_rate_limit_stops_guessing_but_locks_out_the_owner():
    run = guarded((1, {"people": 10, "things": 10, "skew": 0}), (200, {"things": 1}), service("site"), 1000, account_rate_per_s=1, burst=3)
    assert run.summary()["requests"][1]["ok"] == pytest.approx(1000, rel=0.02)
    assert refused_share(run) == pytest.approx(0.1, abs=0.03)


@pytest.mark.parametrize(("resets", "counts", "flooded"), [(False, False, False), (True, False, True), (True, True, False)])
def test_rapid_reset_bypasses_stream_limit_unless_cancelled_streams_count(resets, counts, flooded):
    site = service("site", constant(1), threads=1, backlog=500)
    run = guarded((50, {"people": 50}), (10_000, {"people": 1, "resets": resets}), site, 10, streams=128, counts_cancelled=counts)
    assert refused_share(run) == (pytest.approx(0.9, abs=0.05) if flooded else 0)


def test_shedding_at_double_load_settles_midway_between_threshold_and_limit():
    """Half of the requests are shed at 75 of 100 connections, so that is how many a request finds in use."""
    run = guarded((200, {}), NOBODY, service("site", constant(10)), 200, connections=100, sheds_from=0.5)
    assert run.summary()["latency_ms"]["p50"] == pytest.approx(20 + 750, rel=0.03)


@pytest.mark.parametrize(("people", "mean_ms"), [(0, 20 + 20 + 3), (1, 20)])
def test_handshake_costs_a_round_trip_and_cpu_once_per_connection(people, mean_ms):
    run = guarded((10, {"people": people}), NOBODY, service("site"), 100, handshake_ms=3)
    assert run.summary()["requests"][0]["latency_ms"]["mean"] == pytest.approx(mean_ms, abs=0.05)
    assert run.cells["unaccounted"] == 0


def test_authentication_adds_latency_and_rejects_anonymous_clients():
    run = guarded((10, {}), (100, {"anonymous": True}), service("site"), 20, authentication_ms=2)
    users, attackers = run.summary()["requests"]
    assert (users["failed"], attackers["ok"], users["latency_ms"]["mean"]) == (0, 0, pytest.approx(22, abs=0.05))
    assert answered(run, "site") == pytest.approx(users["ok"], abs=2)
