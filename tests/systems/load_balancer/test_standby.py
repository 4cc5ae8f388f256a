"""Idle backup servers and disabled servers are not capacity."""

import pytest

from simulator.engine.clock import S
from tests.studies.experiments import grid
from tests.systems.load_balancer.twins import balancer, do
from tests.systems.truth import scenario

PRIMARY = [{"count": 2, "slots": 2}]
STANDBY = [{"count": 1, "slots": 8, "backup": True}, {"count": 1, "slots": 8, "disabled": True}]


def options(servers: list[dict], rate_per_s: float = 200) -> dict:
    return {
        "arrivals": {"law": "deterministic", "rate_per_s": rate_per_s},
        "service": {"law": "deterministic", "mean_ms": 10},
        "servers": servers,
        "strategy": {"name": "round_robin"},
    }


def summary_of(config: dict) -> dict:
    run = balancer(config)
    run.advance(3 * S)
    return run.summary()


def test_idle_servers_change_neither_utilisation_nor_fairness_and_are_marked():
    plain, spare = summary_of(options(PRIMARY)), summary_of(options(PRIMARY + STANDBY))
    assert (spare["utilisation"], spare["fairness"]) == pytest.approx((plain["utilisation"], plain["fairness"]))
    assert [server.keys() - plain["servers"][0].keys() for server in spare["servers"]] == [set(), set(), {"backup"}, {"disabled"}]


def test_a_backup_counts_once_it_gets_requests():
    run = balancer(options(PRIMARY + STANDBY))
    for server in ("server-0", "server-1"):
        do(run, S, "crash", server)
    run.advance(3 * S)
    summary = run.summary()
    busy = sum(server["utilisation"] * slots for server, slots in zip(summary["servers"], (2, 2, 8, 8), strict=True))
    assert summary["servers"][2]["sent"] > 0 and summary["utilisation"] == pytest.approx(busy / 12)


def test_an_idle_backup_does_not_hide_an_overload():
    assert "105 % of the servers' capacity" in summary_of(options(PRIMARY + STANDBY, 420))["stability"]


@pytest.mark.parametrize("more", [{}, {"queue": {"on": True, "max_in_flight": 1000}}])
def test_an_experiment_has_the_utilisation_of_the_primary_servers(more):
    base = scenario(options(PRIMARY + STANDBY) | more, 5)
    _plan, (cell,) = grid(base, axes=[{"path": "arrivals.rate_per_s", "values": [200]}], seeds=2, warm_up_s=1)
    assert [record["utilisation"] for record in cell["records"]] == pytest.approx([0.5, 0.5], rel=0.01)
