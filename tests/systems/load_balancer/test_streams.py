"""Open streams, downloads and a broken URL, and the totals by which a stress test judges them."""

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.totals import count_totals
from tests.systems.load_balancer.faulty_runs import finish

pytestmark = pytest.mark.slow

POOL = {
    "arrivals": {"law": "poisson", "rate_per_s": 100},
    "service": {"law": "deterministic", "mean_ms": 1},
    "servers": [{"count": 4}],
    "strategy": {"name": "round_robin"},
}
STREAMS = {"start_s": 0, "length_s": 1, "rate_per_s": 40, "stream_s": 9}
BROKEN = {"start_s": 0, "length_s": 10, "rate_per_s": 20, "fails": True}


def total(options, *actions, late_ms=500):
    order = Order(20 * S, 0, 12, actions, {}, lambda: None, late_ns=late_ms * MS)
    return count_totals(Config.model_validate(POOL | options), 1, order)


def test_a_stream_holds_no_worker_and_outlasts_every_timeout():
    run = finish(POOL | {"attacks": [STREAMS], "timeout_ms": 300, "retries": {"try_timeout_ms": 200}}, duration_ns=12 * S)
    users, streams = run.summary["classes"]
    assert users["failed"] == 0 and users["latency_ms"]["max"] < 5
    assert streams["ok"] == streams["sent"] > 20 and streams["latency_ms"]["mean"] == pytest.approx(9000)


def test_streams_use_up_a_connection_limit_for_as_long_as_they_are_open():
    totals = total({"attacks": [STREAMS], "servers": [{"count": 4, "max_connections": 2}]})
    assert totals.failed / (totals.failed + totals.latencies.count) == pytest.approx(9 / 20, abs=0.03)


def test_a_broken_url_fails_on_every_server():
    run = finish(POOL | {"attacks": [BROKEN], "retries": {"retries": 2, "statuses": [500], "target": "untried"}}, duration_ns=11 * S)
    users, broken = run.summary["classes"]
    assert users["failed"] == 0 and broken["outcomes"]["error"] == broken["sent"] > 150
    assert len(run.attempts) == users["sent"] + 3 * broken["sent"]


@pytest.mark.parametrize("attack", [STREAMS, BROKEN])
def test_the_totals_leave_these_requests_out(attack):
    plain, totals = total({}), total({"attacks": [attack]})
    assert (totals.failed, totals.overdue, totals.unanswered) == (0, 0, 0)
    assert totals.latencies.within(500 * MS) == totals.latencies.count == plain.latencies.count


def test_a_download_outlasts_the_timeout_unless_its_server_hangs():
    options = {
        "service": {"law": "deterministic", "mean_ms": 50},
        "servers": [{"count": 4, "slots": 50}],
        "retries": {"try_timeout_ms": 20},
    }
    assert total(options).latencies.count == 0
    assert total(options | {"streamed_above_ms": 60}).latencies.count == 0
    assert total(options | {"streamed_above_ms": 20}).failed == 0
    hung = total(options | {"streamed_above_ms": 20}, Action(10 * S, "pause", "server-0", {}))
    assert hung.failed / hung.sent == pytest.approx(1 / 8, abs=0.01)


@pytest.mark.parametrize("fault", ["errors", "pause"])
def test_requests_that_are_not_repeated_are_counted_apart(fault):
    """Every other request succeeds in time on a second server, so these are all the harmed ones."""
    retries = {"retries": 1, "statuses": [500], "target": "untried", "idempotent_only": True, "try_timeout_ms": 100, "backoff_ms": 0}
    totals = total({"non_idempotent_share": 0.3, "retries": retries, "strategy": {"name": "random"}}, Action(0, fault, "server-0", {}))
    counted, harmed = totals.unrepeatable
    assert harmed == totals.failed
    assert counted / totals.sent == pytest.approx(0.3, abs=0.03) and harmed / counted == pytest.approx(1 / 4, abs=0.05)


def test_an_open_request_that_is_not_repeated_counts_once_it_is_late():
    options = {"non_idempotent_share": 1, "retries": {"retries": 1, "idempotent_only": True}}
    totals = total(options, Action(0, "pause", "server-0", {}))
    assert totals.unrepeatable == (totals.latencies.count + totals.overdue, totals.overdue) and totals.overdue > 400
