"""Servers that return errors, and what answers them: retries by status and method, passive checks, ejection and health checks."""

from collections import Counter

import pytest

from simulator.engine.clock import MS, S
from simulator.systems.load_balancer.config.presets import PRESETS
from simulator.systems.load_balancer.layout import ERROR, OK
from tests.systems.load_balancer.steady import STEADY, chosen
from tests.systems.load_balancer.twins import balancer, do, requests

pytestmark = pytest.mark.slow

BUSY = {"arrivals": {"law": "poisson", "rate_per_s": 350}, "service": {"law": "exponential", "mean_ms": 10}, "servers": [{"count": 5}]}
NGINX = next(preset.config for preset in PRESETS if preset.key == "nginx")


def failing(options, seconds=10, target="server-0", **params):
    """A finished run in which a server returns errors from the start."""
    run = balancer(STEADY | options, seconds * S)
    assert do(run, 0, "errors", target, **params) == ""
    run.advance(seconds * S)
    return run


def failed_share(run):
    summary = run.summary()
    return summary["failed"] / summary["sent"]


@pytest.mark.parametrize("when", ["at_once", "after_work"])
@pytest.mark.parametrize(("target", "expected"), [("server-0", 0.06), ("", 0.3)])
def test_the_given_share_fails(when, target, expected):
    run = failing({}, 100, target, share=0.3, when=when)
    assert failed_share(run) == pytest.approx(expected, rel=0.1)
    assert run.summary()["outcomes"]["error"] == run.summary()["failed"]


@pytest.mark.parametrize(("when", "latency_ns"), [("at_once", 0), ("after_work", MS)])
def test_an_error_costs_the_work_only_if_it_comes_after_it(when, latency_ns):
    errors = [row for row in requests(failing({}, when=when)) if row["outcome"] == ERROR]
    assert {(row["server"], row["done"] - row["sent"]) for row in errors} == {(0, latency_ns)}


def test_a_share_of_0_ends_the_errors_and_leaves_the_trace():
    run = balancer(STEADY)
    do(run, 0, "errors", "server-1", share=0.5, status=503)
    assert run.keyframe()["servers"][1].items() >= {"errors": 0.5, "status": 503}.items()
    do(run, S, "errors", share=0)
    run.advance(3 * S)
    assert {row["outcome"] for row in requests(run) if row["sent"] > S} == {OK}
    assert [row.get("errors") for row in run.tables()["changes"] if row["server"] == 1] == [0.5, None]
    assert "errors" not in run.keyframe()["servers"][1]


def test_a_server_that_is_added_shares_the_errors_of_all():
    run = balancer(STEADY)
    do(run, 0, "errors")
    do(run, S, "add_server")
    run.advance(3 * S)
    assert run.summary()["ok"] == 0 < run.summary()["servers"][5]["failed"]


def test_a_server_that_fails_at_once_attracts_load_aware_strategies():
    shares = {
        name: failed_share(failing(BUSY | {"strategy": {"name": name}})) for name in ("round_robin", "least_connections", "peak_ewma")
    }
    assert shares["round_robin"] == pytest.approx(0.2, abs=0.002)
    assert min(shares["least_connections"], shares["peak_ewma"]) > 0.3
    assert failed_share(failing(BUSY | {"strategy": {"name": "peak_ewma", "error_penalty_ms": 5000}})) < 0.01


def test_a_server_that_fails_at_once_reports_that_it_is_idle():
    assert failed_share(failing(BUSY | {"strategy": {"name": "join_idle_queue"}})) > 0.3


@pytest.mark.parametrize(("statuses", "expected"), [([], 0.5), ([500], 0.5), ([502, 503], 0.5**3)])
def test_only_the_listed_statuses_are_retried(statuses, expected):
    run = failing({"retries": {"retries": 2, "statuses": statuses}}, 100, "", share=0.5, status=503)
    assert failed_share(run) == pytest.approx(expected, rel=0.08)


@pytest.mark.parametrize(("idempotent_only", "failed", "repeated"), [(True, 0.05, 0), (False, 0, 0.05)])
def test_a_post_is_either_failed_or_repeated(idempotent_only, failed, repeated):
    retries = {"retries": 1, "statuses": [500], "target": "untried", "idempotent_only": idempotent_only}
    run = failing({"retries": retries, "non_idempotent_share": 0.25, "strategy": {"name": "random"}}, 100)
    assert failed_share(run) == pytest.approx(failed, rel=0.15)
    assert run.summary()["repeated_non_idempotent"] / run.summary()["sent"] == pytest.approx(repeated, rel=0.15)


def test_a_refused_post_is_retried_but_one_in_a_crash_is_not():
    retries = {"retries": 1, "target": "untried", "idempotent_only": True}
    slow = {"service": {"law": "deterministic", "mean_ms": 40}, "detection_ms": 60_000}
    run = balancer(STEADY | slow | {"retries": retries, "non_idempotent_share": 1})
    do(run, 1025 * MS, "crash", "server-0")
    run.advance(3 * S)
    assert +Counter(run.summary()["outcomes"]) == {"crashed": 1}
    assert run.summary()["repeated_non_idempotent"] == 0


@pytest.mark.parametrize(("share", "hedges"), [(0, True), (1, False)])
def test_a_post_is_not_hedged(share, hedges):
    run = balancer(STEADY | {"hedging": {"after_ms": 0.5}, "retries": {"idempotent_only": True}, "non_idempotent_share": share})
    run.advance(S)
    assert any(row["attempt"] for row in requests(run)) == hedges


@pytest.mark.parametrize(("statuses", "sent", "failed"), [([], 200, 200), ([500], 1, 0)])
def test_nginx_counts_a_status_towards_max_fails_only_if_it_retries_it(statuses, sent, failed):
    summary = failing(NGINX | {"retries": NGINX["retries"] | {"statuses": statuses}}).summary()
    assert (summary["servers"][0]["sent"], summary["failed"]) == (sent, failed)


@pytest.mark.parametrize(("statuses", "failed"), [([500, 503], 5), ([503], 200)])
def test_ejection_counts_the_listed_statuses(statuses, failed):
    assert failing({"outliers": {"on": True, "always_one": True, "statuses": statuses}}).summary()["failed"] == failed


@pytest.mark.parametrize(("window_ms", "is_ejected"), [(None, False), (200, False), (5000, True)])
def test_intermittent_errors_eject_only_within_a_window(window_ms, is_ejected):
    outliers = {"on": True, "always_one": True, "consecutive": 10, "success_rate": False, "window_ms": window_ms}
    assert (0 not in chosen(failing({"outliers": outliers}, share=0.3))) == is_ejected


@pytest.mark.parametrize(
    ("health", "is_out"), [({}, False), ({"sees_errors": True}, True), ({"sees_errors": True, "connect_only": True}, False)]
)
def test_a_health_check_sees_errors_only_if_it_is_told_to(health, is_out):
    assert (0 not in chosen(failing({"health": {"on": True} | health}))) == is_out


@pytest.mark.parametrize(("panic_share", "expected"), [(0, []), (0.5, [0, 1, 2, 3, 4])])
def test_a_check_of_a_shared_dependency_takes_out_every_server_unless_the_balancer_panics(panic_share, expected):
    assert chosen(failing({"health": {"on": True, "sees_errors": True}, "panic_share": panic_share}, target="")) == expected
