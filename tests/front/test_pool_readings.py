"""The live figures of connection pools, and what the status line, the breakdown and the waterfall say about them."""

import pytest
from playwright.sync_api import expect

from tests.front.readings import SHOW, readings
from tests.front.status_cases import scenario
from tests.front.status_line import S, lines, load, recorded
from tests.systems.architecture.diagrams import clients, constant, link, service

pytestmark = pytest.mark.proof

WATERFALL = """async () => {
  const { html, render } = await import("/static/distviz/lib/html.js");
  const { Waterfall } = await import("/static/distviz/systems/architecture/waterfall.js");
  const { store } = window.desk.lanes[0];
  const { id, invoked_ns, completed_ns } = store.segment(store.shownAt(4e9)).tables.operations.find(({ outcome }) => outcome === "ok");
  render(html`<${Waterfall} store=${store} request=${id} from_ns=${invoked_ns} until_ns=${completed_ns} />`, document.body);
}"""


def shop(rate_per_s, instances=1, connections=None, patience=None, **pool):
    """An instance has 3 connections, which carry 30 queries a second."""
    parts = [
        clients(rate_per_s, **patience or {}),
        service("orders", constant(1), "db", instances=instances),
        {"kind": "store", "name": "db", "cores": 64, "read": constant(100), "connections": connections},
    ]
    return scenario("architecture", 6, {"parts": parts, "links": [link("clients", "orders"), link("orders", "db", pool_size=3, **pool)]})


def test_full_pool_is_the_bottleneck(page, site):
    load(page, site, recorded(shop(60)))
    (now,), (line,) = readings(page, [5 * S]), lines(page, [5 * S])
    bottleneck, orders, (_, pooled) = (
        now["bottleneck"],
        now["components"]["orders"],
        sorted(now["links"], key=lambda found: found["source"]),
    )
    pool = pooled["pool"]
    assert (pool["size"], pool["open"], pool["used"], pool["starved"], pool["utilisation"]) == (3, 3, 3, 0, 1)
    assert pool["queued"] == orders["queued_for_connection"] == pytest.approx(now["components"]["clients"]["pending"] - 3, abs=1)
    assert (bottleneck["component"], bottleneck["resource"], bottleneck["target"]) == ("orders", "connection_pool", "db")
    assert (bottleneck["capacity"], bottleneck["demand"]) == pytest.approx((30, orders["rate"]), abs=1)
    assert "The bottleneck is the connection pool from orders to db: demand " in line["words"]
    waited_ms = orders["latency"]["mean_ms"] - 101
    assert (orders["latency"]["pools"][0]["ms"], pool["wait_ms"]) == pytest.approx((waited_ms, waited_ms), rel=0.2)
    page.evaluate(WATERFALL)
    expect(page.locator(".waterfall")).to_contain_text(" on average for a connection to db. That wait is part of the bar of orders.")
    page.evaluate(SHOW, [5 * S, "orders"])
    expect(page.locator(".breakdown dt")).to_have_text(["In its own queue", "Queued for a connection to db", "Waiting for db", "Own work"])


def test_database_without_connections_for_half_of_the_instances(page, site):
    load(page, site, recorded(shop(40, 4, 6, pool_timeout_ms=200)))
    (now,), (line,) = readings(page, [5 * S]), lines(page, [5 * S])
    (pool,) = [found["pool"] for found in now["links"] if found["pool"]]
    assert (pool["size"], pool["open"], pool["starved"], pool["timeouts"]) == (12, 6, 2, now["goodput"]["failed"])
    assert now["components"]["db"]["connections"] == {"open": 6, "limit": 6, "wanted": 12}
    assert [(reason["reason"], reason["component"]) for reason in now["goodput"]["reasons"]] == [("pool_timeout", "db")]
    assert "db is out of connections: the pools want 12, and max_connections is 6" in line["words"]


def test_calls_for_abandoned_requests_are_no_errors_without_deadline_propagation(page, site):
    load(page, site, recorded(shop(60, patience={"patience_ms": 300, "propagates_deadline": False})))
    (now,) = readings(page, [5 * S])
    assert {found["source"]: found["errors"] for found in now["links"]} == {"clients": 1, "orders": 0}
