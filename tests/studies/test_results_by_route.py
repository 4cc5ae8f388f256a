"""A slow route neither sets the SLO for the rest nor disappears in their average."""

import json
from math import exp

import numpy as np
import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.engine.replication import Order
from simulator.python_api.stress_results import Stress
from simulator.scenarios.proxy_origin import Names, ProxyOrigin
from simulator.studies.fix.search.evidence import Evidence
from simulator.studies.fix.search.harm import find_harm
from simulator.studies.fix.tasks import SETUP, Task
from simulator.studies.stress.balancer.routes import add_up_route, list_class_limits_ns, plan_routes
from simulator.studies.stress.study import StressStudy
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.totals import count_totals
from tests.studies.fix_searches import find, lock_all_but
from tests.studies.stress_tables import compute, plan_details, pool
from tests.systems.load_balancer.faulty_runs import finish
from tests.systems.load_balancer.twins import Recording

KEY = "0" * 16
ROOMY = [{"count": 4, "slots": 20}]
EXPORTS = [{"method": "GET", "share": 199}, {"method": "GET", "route": 1, "share": 1, "demand": 40}]
"""One request in 200 takes 2 s on average."""


def plan_logged(given_ms=None):
    """98 % take 150 ms, a few 2 ms, and a few 30 s. Three requests of the busiest kind take a minute."""
    kinds = [0] * 980 + [1] * 5 + [2] * 15
    recording = Recording(range(1000), [(150, 2, 30_000)[kind] * MS for kind in kinds])
    recording.demand_ns[:3] = [60 * S] * 3
    recording.kind = np.array(kinds)
    classes = [
        {"kind": 2, "route": 1, "method": "POST"},
        {"kind": 1, "route": 1, "method": "GET"},
        {"kind": 0},
        {"kind": 7, "method": "PUT"},
    ]
    replay = {"arrivals": {"law": "recorded", "recording": KEY}, "service": {"law": "recorded"}}
    routes = plan_routes(Config.model_validate(replay | {"routes": [{}], "classes": classes}), {KEY: recording}, given_ms)
    return [(route["method"], route["late_ms"]) for route in routes]


def test_the_busiest_route_sets_the_default_limit_and_a_slow_one_has_its_own():
    assert plan_logged() == [("", 2000), ("POST", 500_000), ("GET", 2000), ("PUT", 2000)]


def test_a_given_threshold_applies_to_each_route_that_can_meet_it():
    assert plan_logged(300) == [("", 300), ("POST", 500_000), ("GET", 300), ("PUT", 300)]


@pytest.mark.slow
def test_classes_of_one_route_and_method_are_not_told_apart():
    assert "routes" not in plan_details(pool(classes=[{}, {"demand": 2}]))


@pytest.mark.slow
def test_the_counts_by_route_equal_a_recount_of_the_requests():
    options = pool(rate=60, servers=[{"count": 4, "slots": 2}], routes=[{"timeout_ms": 900}]).config | {
        "classes": [{"share": 9}, {"route": 1, "demand": 8}, {"route": 1, "share": 0.5}]
    }
    config, pause = Config.model_validate(options), Action(17 * S, "pause", "server-0", {})
    routes = [route | {"late_ms": late_ms} for route, late_ms in zip(plan_routes(config, {}, None), (100, 500), strict=True)]
    totals = count_totals(config, 1, Order(20 * S, 0, 12, (pause,), late_ns=100 * MS, class_late_ns=list_class_limits_ns(routes)))
    requests, harmed = finish(options, [pause], duration_ns=20 * S).requests, 0
    for route in routes:
        own = [row for row in requests if row["class"] in route["classes"]]
        failed = [row for row in own if row["outcome"] not in ("ok", "in_system")]
        ages_ns = [(row["done_ns"] if row["outcome"] == "ok" else 20 * S) - row["sent_ns"] for row in own if row not in failed]
        late = sum(age_ns > route["late_ms"] * MS for age_ns in ages_ns)
        counts = add_up_route(route, [totals])
        assert late > 10 and (counts["failed"], counts["harmed"]) == ([len(failed)], [len(failed) + late])
        harmed += len(failed) + late
    assert totals.latencies.count + totals.failed + totals.overdue - totals.timely == harmed


@pytest.fixture(scope="module")
def cut_off():
    """The timeout of the exports' route fails most of them."""
    return compute(pool(servers=ROOMY, routes=[{"timeout_ms": 1000}], classes=EXPORTS), "none")


@pytest.mark.slow
def test_a_route_that_misses_the_slo_fails_its_cell_although_the_total_meets_it(cut_off):
    cell = cut_off.result.rows[0].cells[0]
    main, exports = cell.routes
    assert cell.values["failed_or_late"].value < 0.005 and cell.state == "near" and cut_off.result.passed is False
    assert (main.state, main.late_ms, exports.state, exports.late_ms) == ("pass", 1000, "fail", 20_000)
    assert exports.values["failed_or_late"].value == pytest.approx(exp(-0.5), abs=0.12)
    assert str(exports.title) in str(cell.cause) and str(main.title) not in str(cell.cause)


@pytest.mark.slow
def test_a_slow_route_is_not_late_by_the_limit_of_the_others():
    cell = compute(pool(servers=ROOMY, routes=[{}], classes=[{"share": 19}, EXPORTS[1]]), "none").result.rows[0].cells[0]
    assert cell.state == "pass" and cell.values["failed_or_late"].value < 0.001


@pytest.mark.slow
def test_every_format_has_the_routes_under_the_users_names(cut_off):
    origin = ProxyOrigin.model_construct(
        product="nginx", directives=[], report=[], options={}, names=Names(pool="app", routes=["/", "/<b>"])
    )
    named = StressStudy(cut_off.document.model_copy(update={"proxy": origin}), cut_off.plan).conclude(cut_off.results)
    stress = Stress(None, named)
    assert [row.name for row in named.report.table("routes").rows] == ["GET /", "GET /<b>"]
    assert stress.summary["rows"][0]["cells"][0]["routes"][1]["title"] == "GET /<b>"
    assert list(stress.routes["state"])[:2] == ["pass", "fail"]
    assert "GET /&lt;b&gt;</th>" in stress.html() and "/<b>" not in stress.html()
    assert "<b>" not in json.dumps([cut_off.plan, list(cut_off.results.values())])


def find_route_harm(before, after):
    """Each is [counted, harmed, failed] of a route, beside one with 10,000 requests that gets better."""

    def measure(main, route):
        totals = {"counted": [main[0] + route[0]], "harmed": [main[1] + route[1]], "failed": main[2] + route[2]}
        return [totals | {"passes": False, "routes": [main, route]}]

    setup = {"objective": {"below_ms": 1000.0, "failure_share": 0.01}, "tests": [{"key": "errors", "role": "goal"}]}
    results = {
        Task("confirm", (), (0,)): measure([10_000, 900, 900], before),
        Task("confirm", ("a",), (0,)): measure([10_000, 0, 0], after),
    }
    harm = find_harm(Evidence({SETUP: setup} | results), "confirm", ("a",), 0)
    return harm and (harm.route, harm.kind)


def test_a_fix_may_not_harm_a_route_for_a_better_total():
    assert find_route_harm([646, 104, 104], [646, 199, 199]) == (1, "failed_or_late")
    assert find_route_harm([646, 104, 0], [646, 104, 104]) == (1, "failed")
    assert find_route_harm([646, 104, 104], [646, 110, 110]) is None


def test_a_handful_of_requests_does_not_reject_a_fix():
    assert find_route_harm([6, 0, 0], [6, 2, 2]) is None


@pytest.mark.slow
def test_a_search_counts_by_route():
    document = pool(rate=40, servers=ROOMY, routes=[{"timeout_ms": 1000}], classes=EXPORTS)
    result = find(document, "none", locks=lock_all_but("timeouts")).result
    cell = result.rows[0].cells[0]
    assert [route.state for route in cell.routes] == ["pass", "fail"] and cell.mark and result.passed is False
    assert result.report.table("routes")
