"""Serverless functions start environments as the literature and the providers describe."""

import pytest

from simulator.systems.architecture.bottlenecks.usage import billed
from tests.systems.architecture.diagrams import built, chain, clients, constant, go

pytestmark = pytest.mark.slow


def function(rate_per_s, arrivals="poisson", **more):
    drawn = clients(rate_per_s)
    drawn["arrivals"]["law"] = arrivals
    return {"parts": [drawn, {"kind": "function", **more}], "links": chain(["clients", "function"])}


def exponential(mean_ms):
    return [{"do": "work", "time": {"law": "exponential", "mean_ms": mean_ms}}]


def metrics(run):
    return {row["key"].partition("_")[2]: row["value"] for row in run.summary()["metrics"] if row["key"].startswith("function_")}


@pytest.mark.proof
def test_cold_start_rate_matches_simfaas_and_theory():
    run = go(built(function(0.9, steps=exponential(1991), start=constant(253)), seconds=1_000_000, keep=False), 1_000_000)
    found = metrics(run)
    assert found["cold"] == pytest.approx(0.00137, rel=0.1)
    assert found["busy"] == pytest.approx(1.790, rel=0.02)
    assert found["idle"] == pytest.approx(5.91, rel=0.03)


@pytest.mark.proof
@pytest.mark.soak_except("1-5-latest-0.1518", "1-5-youngest-0.1436")
@pytest.mark.parametrize(
    ("rate_per_s", "keep_alive_s", "first", "cold"),
    [(1, 5, "youngest", 0.1436), (1, 5, "latest", 0.1518), (2, 3, "youngest", 0.1446), (2, 3, "latest", 0.1575)],
)
def test_environment_reuse_order_determines_cold_start_rate(rate_per_s, keep_alive_s, first, cold):
    config = function(rate_per_s, steps=exponential(1000), start=constant(0.0001), keep_alive_s=keep_alive_s, first=first)
    assert metrics(go(built(config, seconds=200_000, keep=False), 200_000))["cold"] == pytest.approx(cold, rel=0.02)


@pytest.mark.proof_rows("3000-1000-19020")
@pytest.mark.parametrize(("rate_per_s", "work_ms", "refused"), [(2000, 2000, 21_015), (1000, 1000, 0), (3000, 1000, 19_020)])
def test_load_step_is_throttled_until_environments_scale_up(rate_per_s, work_ms, refused):
    config = function(rate_per_s, "deterministic", steps=[{"do": "work", "time": constant(work_ms)}], start=constant(0.0001), limit=10_000)
    assert metrics(go(built(config, seconds=60, keep=False), 60))["refused"] == pytest.approx(refused, rel=0.01)


def test_low_concurrency_limit_keeps_throttling():
    config = function(1500, "deterministic", steps=[{"do": "work", "time": constant(2000)}], start=constant(0.0001))
    assert metrics(go(built(config, seconds=60, keep=False), 60))["refused"] == pytest.approx(60_000, rel=0.01)


@pytest.mark.parametrize(("use", "cheaper"), [(0.5, False), (0.7, True)])
def test_provisioned_concurrency_is_cheaper_above_60_percent_utilisation(use, cheaper):
    def cost_per_h(provisioned):
        config = function(10 * use, "deterministic", steps=[{"do": "work", "time": constant(1000)}], provisioned=provisioned)
        return {row["key"]: row["value"] for row in go(built(config, seconds=600, keep=False), 600).summary()["metrics"]}["cost_per_h"]

    assert cost_per_h(0) == pytest.approx(10 * use * 3600 * (0.5 * 0.0000166667 + 0.0000002), rel=0.01)
    assert (cost_per_h(10) < cost_per_h(0)) == cheaper


def working(ms):
    return [{"do": "work", "time": constant(ms)}]


def three_calls(monkeypatch, **more):
    """Calls of 1 s that arrive at 0.1, 0.2 and 0.3 s, run in plain Python until all have finished."""
    monkeypatch.setenv("DISTVIZ_BACKEND", "python")
    config = function(10, "deterministic", steps=working(1000), start=constant(0.0001), **more)
    return go(built(config, seconds=2, keep=False), 2, (0.35, "rate", "", {"factor": 0.0}))


@pytest.mark.parametrize(("concurrency", "environments", "busy_s"), [(1, 3, 3.0), (3, 1, 1.2)])
def test_environment_is_idle_once_its_last_call_has_finished(monkeypatch, concurrency, environments, busy_s):
    state = three_calls(monkeypatch, concurrency=concurrency).state
    assert (state.pools["busy"][0], state.pools["idle"][0]) == (0, environments)
    assert billed(state)[0, 0] == pytest.approx(busy_s, abs=0.01)


@pytest.mark.parametrize(("provisioned", "provisioned_s"), [(1, 1.2), (2, 2.2), (3, 3.0)])
def test_busy_time_is_billed_as_provisioned_up_to_the_provisioned_concurrency(monkeypatch, provisioned, provisioned_s):
    """At least one environment is busy for 1.2 s, at least two for 1 s, and all three for 0.8 s."""
    state = three_calls(monkeypatch, provisioned=provisioned).state
    assert billed(state)[:, 0].tolist() == pytest.approx([3.0, provisioned_s, 3], abs=0.01)


def test_burst_of_3000_calls_cold_starts_1000_and_throttles_2000():
    config = function(1_000_000, "deterministic", steps=working(100), start=constant(100), limit=10_000)
    run = go(built(config, seconds=1, keep=False), 1, (0.003_000_5, "rate", "", {"factor": 0.0}))  # after 3000 requests
    assert (run.state.pools["cold"][0], metrics(run)["refused"]) == (1000, 2000)


def test_1000_environments_exhaust_100_database_connections():
    config = function(1_000_000, "deterministic", steps=[{"do": "call", "part": "store"}], start=constant(100), limit=10_000)
    config["parts"].append({"kind": "store", "connections": 100, "read": constant(50), "cores": 100})
    run = go(built(config, seconds=1, keep=False), 1, (0.001_000_5, "rate", "", {"factor": 0.0}))
    assert run.summary()["outcomes"] == {"rejected": 900}


def test_calls_during_a_cold_start_queue_and_are_counted_separately():
    """One call every 100 ms and a 1 s cold start: the first call triggers it, nine more are queued, and one environment serves them all."""
    config = function(10, "deterministic", steps=working(50), start=constant(990), concurrency=20)
    run = go(built(config, seconds=20, keep=False), 20)
    pool = run.state.pools[0]
    assert (pool.cold, pool.waited, pool.environments) == (1, 9, 1)
    assert metrics(run)["waited"] == pytest.approx(9 / 200, rel=0.01)


@pytest.mark.parametrize(("concurrency", "environments"), [(1, 40), (10, 4), (40, 1)])
def test_busy_environments_match_load_and_concurrency(concurrency, environments):
    config = function(200, "deterministic", steps=working(200), start=constant(0.0001), concurrency=concurrency)
    found = metrics(go(built(config, seconds=100, keep=False), 100))
    assert found["busy"] == pytest.approx(environments, rel=0.02)


def test_queued_calls_are_served_on_scale_up_or_throttled_after_max_wait():
    """Two long calls arrive each second, and one environment starts each second. Call k arrives at k / 2 and would be served at k - 1."""
    config = function(2, "deterministic", steps=working(100_000), start=constant(0.0001), burst=1, growth_per_s=1, wait_s=3.2)
    run = go(built(config, seconds=20, keep=False), 20)
    pool = run.state.pools[0]
    assert pool.cold == pytest.approx(20, abs=1) and pool.queued_calls == pytest.approx(2 * 3.2, abs=1)
    assert metrics(run)["refused"] == 40 - pool.cold - pool.queued_calls > 10


def test_function_timeout_aborts_the_call_and_destroys_its_environment():
    run = go(built(function(10, steps=exponential(1000), start=constant(0.0001), timeout_s=2), seconds=2000, keep=False), 2000)
    found, calls = metrics(run), run.state.pools["cold"][0] + run.state.pools["warm"][0]
    assert found["cut_off"] / calls == pytest.approx(0.1353, rel=0.05)  # e^-2
    assert found["busy"] == pytest.approx(10 * 0.8647, rel=0.03)
    assert run.state.pools["cold"][0] >= found["cut_off"] > 0


@pytest.mark.parametrize("is_compiled", [False, True])
def test_timeout_of_a_background_task_counts_against_no_link(monkeypatch, is_compiled):
    """An interpreted kernel rejects a negative index; a compiled one would write outside the table."""
    if not is_compiled:
        monkeypatch.setenv("DISTVIZ_BACKEND", "python")
    config = function(1, "deterministic", steps=[{"do": "call", "part": "db", "wait": False}], start=constant(1), timeout_s=1)
    config["parts"].append({"kind": "store", "name": "db", "read": constant(5000), "cores": 100})
    run = go(built(config | {"links": chain(["clients", "function", "db"])}, seconds=5), 4.5)
    assert metrics(run)["cut_off"] == 3 and run.summary()["operations"]["ok"] == 4
    assert run.state.links["timeouts"].tolist() == [0, 0]


def test_slow_cold_start_counts_against_the_function_timeout():
    """A start aborted after 2 s is repeated: 3 s fit into a timeout of 5 s, and 12 s do not, unless a start may take 15 s."""

    def outcomes(start_ms, limit_s):
        config = function(1, "deterministic", steps=working(100), start=constant(start_ms), timeout_s=5, start_timeout_s=limit_s)
        summary = go(built(config, seconds=60, keep=False), 60).summary()
        return summary["operations"]["ok"] > 0, summary["outcomes"].get("timeout", 0) > 0

    assert (outcomes(3_000, 2), outcomes(12_000, 10), outcomes(12_000, 15)) == ((True, False), (False, True), (True, False))


def test_rate_limit_throttles_despite_idle_environments():
    config = function(2000, "deterministic", steps=working(1), start=constant(0.0001))
    config["parts"][1]["rate_per_s"] = 1000
    assert metrics(go(built(config, seconds=10, keep=False), 10))["refused"] == pytest.approx(9000, abs=2)


@pytest.mark.parametrize(("reserved", "cured"), [(None, False), (40, True)])
def test_reserved_concurrency_protects_from_account_limit_exhaustion(reserved, cured):
    parts = [
        clients(50, name="few", asks=[{"part": "small"}]),
        clients(200, name="many", asks=[{"part": "large"}]),
        {"kind": "function", "name": "small", "steps": working(200), "reserved": reserved},
        {"kind": "function", "name": "large", "steps": working(1000)},
    ]
    run = go(built({"parts": parts, "functions_at_work": 100}, seconds=60, keep=False), 60)
    small, large = run.state.pools["refused"].tolist()
    assert large > 60 * 80 and (small == 0 if cured else small > 60 * 50 / 4)
