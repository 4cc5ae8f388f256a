"""A balancer in an architecture behaves like the load balancer system, and no component loses or duplicates calls."""

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.engine.rows import CUT, DELIVERED, LOST
from simulator.parts.balancing.strategies import strategies
from simulator.systems.architecture.kernel.enums import Outcome
from simulator.systems.architecture.tracing.call_messages import RESPONSE
from simulator.systems.architecture.tracing.segment_writer import CALL
from tests.systems.architecture.diagrams import ROUGH, built, chain, clients, go, service, shop
from tests.systems.load_balancer.twins import balancer, requests

pytestmark = pytest.mark.proof

RATE, SERVERS, WORK = 400.0, 5, {"law": "exponential", "mean_ms": 10.0}
MICROSECOND = {"law": "deterministic", "mean_ms": 0.001}


@pytest.mark.soak_except("bounded_ring_hash", "peak_ewma", "join_idle_queue")
@pytest.mark.parametrize("strategy", strategies())
def test_balancer_component_matches_the_load_balancer_system(strategy):
    """Each request reaches the same instance at the same time, and leaves it at the same time."""
    delay = {"law": "constant", "delay_ms": 0.001}
    alone = balancer(
        {
            "arrivals": {"law": "poisson", "rate_per_s": RATE},
            "service": WORK,
            "servers": [{"count": SERVERS}],
            "strategy": {"name": strategy},
            "sources": {"population": 100, "skew": 0.0},
            "client_delay": delay,
        },
        5 * S,
    )
    alone.advance(5 * S)
    served = sorted((row["server"], row["at_server"], row["depart"]) for row in requests(alone))
    run = built(
        {
            "parts": [
                clients(RATE, people=100),
                {"kind": "balancer", "target": "app", "strategy": {"name": strategy}, "work": MICROSECOND, "cores": 1000},
                service("app", WORK, instances=SERVERS),
            ],
            "links": chain(["clients", "balancer", "app"]),
        },
        seconds=5,
    )
    run.recording.at_most = None
    assert len(served) > 1500
    assert served_by(go(run, 5), "app-0") == served


def served_by(run, first):
    """(instance, arrival, departure) of the requests that the instances from `first` on have served, in order for each instance."""
    messages, found = run.tables()["messages"], []
    for server in range(SERVERS):
        node = run.cluster.nodes[first].index + server
        came = messages["arrive_ns"][(messages["kind"] == CALL) & (messages["dst"] == node)]
        left = messages["sent_ns"][(messages["kind"] == RESPONSE) & (messages["src"] == node)]
        found += [(server, *times) for times in zip(sorted(came.tolist()), sorted(left.tolist()), strict=False)]
    return found


def test_every_delivered_call_is_completed_or_in_progress():
    """Under any faults. Requests of clients and deliveries of queues have no incoming message, so these components are excluded."""
    run, came = built(shop(nemesis=ROUGH), 3, 30), 0
    others = [node.index for node in run.cluster.ordered if node.role not in ("customers", "mails")]
    for until in range(1, 31):
        messages = go(run, until).tables()["messages"]
        came += np.bincount(messages["dst"][(messages["kind"] == CALL) & (messages["fate"] == DELIVERED)], minlength=len(run.state.nodes))
        tasks = run.state.tasks
        calls = tasks[(tasks["id"] >= 0) & (tasks["frame_id"] == tasks["id"])]
        there = calls[(calls["arrived"] >= 0) & (calls["outcome"] == Outcome.OPEN)]
        still = np.bincount(there["node"], minlength=len(came))
        assert (came - run.state.nodes["responses"] - still)[others].tolist() == [0] * len(others)
    assert came[others].sum() > 3000


def test_in_flight_equals_sent_minus_delivered():
    """At 100/s, a call and its response take 50 ms each: 10 messages are in flight."""
    config = {
        "parts": [clients(100), service("app", MICROSECOND, cores=1000)],
        "links": [{"source": "clients", "target": "app", "timeout_ms": None, "delay": {"law": "constant", "delay_ms": 50}}],
    }
    run = go(built(config, seconds=20), 20)
    totals, samples = run.keyframe()["totals"], run.tables()["samples"]
    assert totals["sent"] == samples["sent"].sum() and totals["delivered"] == samples["delivered"].sum()
    assert totals["sent"] - totals["delivered"] == samples["in_flight"][-1]
    assert samples["in_flight"].mean() == pytest.approx(10, rel=0.1)


def test_totals_count_delivered_and_dropped_messages():
    run = built(shop(nemesis=ROUGH | {"faults": ["lose", "isolate"], "rate_per_s": 10}), 1, 20)
    run.recording.at_most = None
    fates, totals = go(run, 20).tables()["messages"]["fate"].tolist(), run.summary()["messages"]
    assert [totals[name] for name in ("sent", "delivered", "lost", "cut")] == [len(fates), *map(fates.count, (DELIVERED, LOST, CUT))]
    assert totals["lost"] and totals["cut"]
