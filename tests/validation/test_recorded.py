"""Replays stored measurements of real NGINX, HAProxy, Caddy, Traefik, etcd and Mosquitto. None of them has to be installed."""

from dataclasses import replace

import pytest

from tests.validation import compare, protocols, report, store
from tests.validation.cases import FAMILIES, SETUPS
from tests.validation.compare import Figure, Forecast

MEASUREMENTS = store.load()


@pytest.mark.proof
@pytest.mark.parametrize("name", ["a5-haproxy-tcpcheck", "a6-haproxy-maxconn-rr", "a9-nginx-one-server"])
def test_one_seed_matches_the_real_proxy(name):
    assert compare.replay(SETUPS[name], MEASUREMENTS, seeds=1).matches


@pytest.mark.proof
@pytest.mark.soak_except("a5-nginx", "traefik-crash-backoff")
@pytest.mark.parametrize(
    "name",
    [
        "a1-nginx-least",
        "a3-haproxy-two",
        "a4-haproxy",
        "a5-nginx",
        "n5-haproxy-timeout-queue",
        "n6-haproxy-static-rr",
        "caddy-weights",
        "traefik-crash-backoff",
        "f-nginx-errors-least",
        "f-caddy-errors",
        "f-haproxy-post",
        "h-haproxy-observe",
    ],
)
def test_the_published_row_is_current(name):
    row = report.replay_row(compare.replay(SETUPS[name], MEASUREMENTS))
    assert row in report.PAGE.read_text(encoding="utf-8").splitlines(), "Results have changed. Run: make validate RECORDED=1"


@pytest.mark.proof
@pytest.mark.soak_except(
    "a3-nginx-rr-strategy.name=round_robin",
    "a4-haproxy-redispatch-retries.target=same",
    "caddy-weights-strategy.name=smooth_weighted_round_robin",
    "f-traefik-checks-health.queued=false",
)
@pytest.mark.parametrize(
    ("name", "wrong_option"),
    [
        ("a3-nginx-rr", "strategy.name=round_robin"),
        ("a4-haproxy-redispatch", "retries.target=same"),
        ("a5-haproxy-tcpcheck", "health.connect_only=false"),
        ("a6-haproxy-maxconn-rr", "queue.on=false"),
        ("caddy-weights", "strategy.name=smooth_weighted_round_robin"),
        ("caddy-choose", "strategy.name=power_of_two"),
        ("traefik-weights", "strategy.name=smooth_weighted_round_robin"),
        ("f-nginx-unreachable", "retries.connect_timeout_ms=60000"),
        ("f-caddy-post", "retries.idempotent_only=false"),
        ("f-traefik-checks", "health.queued=false"),
        ("f-caddy-errors", "outliers.window_ms=null"),
    ],
)
def test_a_planted_wrong_option_is_a_miss(name, wrong_option):
    assert compare.replay(SETUPS[name], MEASUREMENTS, seeds=5).matches
    wrong = compare.replay(SETUPS[name], MEASUREMENTS, seeds=5, pairs=[wrong_option])
    assert not wrong.matches and report.replay_row(wrong).endswith("| **no** |")


@pytest.mark.proof
@pytest.mark.soak_except("n7-nginx-ip-hash", "n7-nginx-consistent-skewed", "n7-haproxy-uri-skewed", "n7-haproxy-consistent-skewed")
@pytest.mark.parametrize("name", [name for name in SETUPS if name.startswith("n7-")])
def test_hashing_gives_each_server_exactly_its_real_share(name):
    """At these loads, latency alone would not tell hashing from a random choice."""
    for pairs, exact in (([], True), (["strategy.name=random"], False)):
        answered_by = compare.replay(SETUPS[name], MEASUREMENTS, seeds=1, pairs=pairs).answered_by
        assert all(figure.simulated == figure.real for figure in answered_by) == exact


@pytest.mark.proof
def test_predictions_from_a_real_haproxy_log():
    family = next(family for family in FAMILIES if family.name == "b-haproxy")
    forecasts = list(compare.forecasts(family, MEASUREMENTS))
    assert [(forecast.matches, forecast.covered) for forecast in forecasts] == [(True, True)] * 4


@pytest.mark.proof
def test_raft_failover_matches_etcd_at_the_median():
    assert protocols.failover(MEASUREMENTS[store.ETCD]["failover_ms"], seeds=100)["p50"].matches


@pytest.mark.proof
def test_the_broker_queues_as_many_messages_as_mosquitto():
    assert [figure.matches for figure in protocols.backlog(MEASUREMENTS[store.MOSQUITTO]["delivered"]).values()] == [True] * 3


def test_a_changed_case_must_be_measured_again():
    with pytest.raises(compare.ObsoleteMeasurementError, match="make validate ONLY=a2-nginx-rr"):
        compare.replay(replace(SETUPS["a2-nginx-rr"], balance="least_conn"), MEASUREMENTS)


@pytest.mark.parametrize(
    ("runs", "simulated", "matches"),
    [
        ((100,), 109, True),
        ((100,), 111, False),
        ((100,), 89, False),
        ((70, 100, 130), 125, True),
        ((70, 100, 130), 131, False),
        ((0,), 0, True),
        ((0,), 1, False),
    ],
)
def test_a_figure_matches_within_ten_percent_or_the_real_spread(runs, simulated, matches):
    assert Figure(runs, simulated).matches == matches


@pytest.mark.parametrize(
    ("p99", "expected"),
    [
        (Figure((100,), 114, (90, 130)), (True, True, False)),
        (Figure((100,), 120, (105, 130)), (False, False, False)),
        (Figure((100,), 74, (50, 110)), (False, True, True)),
    ],
)
def test_the_worse_figure_decides_about_a_prediction(p99, expected):
    forecast = Forecast(SETUPS["b-nginx-least"], True, Figure((50,), 50, (45, 55)), p99, trusted=True)
    assert (forecast.matches, forecast.covered, forecast.wrongly_trusted) == expected
