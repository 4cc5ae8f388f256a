"""The live figures of an architecture in the browser agree with a recount of its calls, with theory, and with the status line."""

import re

import pytest
from playwright.sync_api import expect

from simulator.scenarios import play
from simulator.scenarios.document import parse
from tests.front.readings import SHOW, readings
from tests.front.status_cases import CASES, scenario
from tests.front.status_line import Recorded, S, lines, load, older, recorded
from tests.systems.architecture.diagrams import chain, clients, constant, link, service
from tests.systems.architecture.figure_recount import Recount, builtin

pytestmark = pytest.mark.proof


def shop(**options) -> dict:
    """Checkouts need 400 writes a second from a database that can do 300. The catalogue is not affected."""
    checkout = service("checkout", constant(4), "orders_db", instances=3, cores=2, threads=16, backlog=50)
    parts = [
        clients(600, name="users", asks=[{"part": "catalogue"}, {"part": "checkout", "share": 2}], **options),
        service("catalogue", constant(1)),
        checkout,
        {"kind": "store", "name": "orders_db", "cores": 3, "read": constant(10)},
    ]
    return scenario("architecture", 8, {"parts": parts, "links": chain(["users", "checkout", "orders_db"])})


def subset(found: dict, expected: dict) -> dict:
    return {name: found[name] for name in expected}


@pytest.mark.soak_except("SYN flood", "cold starts")
@pytest.mark.parametrize(
    "document",
    [
        pytest.param(lambda: builtin("retry-storm", 20), id="retry storm"),
        pytest.param(lambda: builtin("half-open", 30), id="SYN flood"),
        pytest.param(lambda: builtin("stolen-passwords", 14, warm_up_s=13), id="credential stuffing in the warm-up"),
        pytest.param(lambda: builtin("cold-starts", 30), id="cold starts"),
        pytest.param(
            lambda: (
                (shop := builtin("hotel-search", 3))
                | {
                    "config": shop["config"]
                    | {
                        "finishes_late_work": True,
                        "parts": [shop["config"]["parts"][0] | {"patience_ms": 25}, *shop["config"]["parts"][1:]],
                    }
                }
            ),
            id="responses after the deadline",
        ),
    ],
)
def test_readings_match_a_recount_of_the_calls(page, site, document):
    document = document()
    recount, run = Recount(document), recorded(document)
    load(page, site, run)
    for now in readings(page, [run.run["duration_ns"] * step // 7 for step in range(1, 8)]):
        window = now["at_ns"] - now["window_ns"], now["at_ns"]
        goodput, expected = now["goodput"], recount.goodput(*window)
        assert subset(goodput, expected) == pytest.approx(expected)
        assert sum(reason["rate"] for reason in goodput["reasons"]) == pytest.approx(goodput["failed"])
        assert {
            reason["component"]: reason["rate"] for reason in goodput["reasons"] if reason["reason"] in ("throttled", "rejected", "dropped")
        } == pytest.approx(recount.refusals(*window))
        for found in now["links"]:
            expected = recount.traffic(found["source"], found["target"], *window)
            assert subset(found, expected) == pytest.approx(expected), (found, window)
        for name, found in now["components"].items():
            expected = recount.latency(name, *window) | ({} if found["kind"] == "clients" else recount.traffic(None, name, *window))
            expected.pop("retries", None)
            assert subset(found | {"mean_ms": (found["latency"] or {}).get("mean_ms")}, expected) == pytest.approx(expected), (name, window)
            if found["function"]:
                expected = recount.invocations(name, *window)
                assert subset(found["function"], expected) == pytest.approx(expected), (name, window)
            if found["exhausted"] and found["exhausted"]["resource"] != "cpu":
                held = [recount.holding(name, now["at_ns"], attack) for attack in (True, False)]
                assert [found["exhausted"]["attacker"], found["exhausted"]["users"]] == held


def test_bottleneck_is_the_saturated_resource_and_its_caller_is_blocked(page, site):
    load(page, site, recorded(shop()))
    (now,), (line,) = readings(page, [7 * S]), lines(page, [7 * S])
    bottleneck, checkout = now["bottleneck"], now["components"]["checkout"]
    assert (bottleneck["component"], bottleneck["saturated"], bottleneck["capacity"]) == ("orders_db", True, pytest.approx(300))
    assert bottleneck["demand"] == pytest.approx(checkout["rate"], rel=0.01) and checkout["rate"] == pytest.approx(400, rel=0.15)
    assert {name: found["blocked_on"] for name, found in now["components"].items() if found["blocked_on"]} == {"checkout": "orders_db"}
    assert (checkout["threads"], checkout["queue_limit"]) == ({"used": 48, "limit": 48}, 150)
    assert checkout["wait_ms"] == pytest.approx(1000 * checkout["queued"] / 300) and 140 <= checkout["queued"] <= 150
    latency = checkout["latency"]  # by Little's law, 48 threads at 300 calls a second are held for 160 ms each
    assert (latency["work_ms"], latency["downstream"][0]["ms"]) == pytest.approx((4, 156), rel=0.02)
    assert line["words"].partition(": ")[2] == (
        f"{round(100 * checkout['errors'])} % of checkout requests failed in the last 1 s. The bottleneck is orders_db: "
        f"demand {bottleneck['demand']:.0f} req/s, capacity 300 req/s; {checkout['queued']} requests are queued at checkout."
    )

    page.evaluate(SHOW, [7 * S, "checkout"])
    expect(page.locator(".breakdown dt")).to_have_text(["In its own queue", "Waiting for orders_db", "Own work"])
    expect(page.locator(".breakdown dd").nth(1)).to_have_text("156 ms")
    expect(page.locator(".breakdown p")).to_have_text("More instances will not help: the bottleneck is orders_db.")
    page.get_by_role("button", name="orders_db").click()
    assert page.evaluate("window.chosen") == "orders_db"
    page.evaluate(SHOW, [7 * S, "users"])
    expect(page.locator(".breakdown dt")).to_have_text(["Succeeded", "Rejected at checkout"])


def test_capacity_is_not_understated_when_deadlines_cancel_most_work(page, site):
    load(page, site, recorded(scenario("architecture", 8, {"parts": [clients(200, patience_ms=300), service("app", constant(10))]})))
    (now,) = readings(page, [7 * S])
    assert now["goodput"]["served"] < 50 and now["bottleneck"]["capacity"] == pytest.approx(100, rel=0.01)


def test_function_needs_its_rate_times_its_duration(page, site):
    load(page, site, recorded(CASES["function at its limit"][0]))
    rate = readings(page, [8 * S])[0]["components"]["resize"]["rate"]
    page.evaluate(SHOW, [8 * S, "resize"])
    section = page.get_by_role("region", name=f"What happens to its {rate} req/s")
    expect(section.locator("dd")).to_have_text(["25/s", "0/s", f"{rate - 25}/s"])
    expect(section.locator("p")).to_have_text(f"{rate} req/s × 200 ms need a concurrency of {-(-rate // 5)}; the limit is 5.")


def test_components_that_hang_do_not_look_healthy(page, site):
    load(page, site, recorded(CASES["hung database"][0]))
    before, paused, later = readings(page, [5 * S - 1, 5 * S, 8 * S])
    assert not any(found["stalled"] or found["instances"][0]["stalled"] for found in before["components"].values())
    assert subset(paused["components"]["db"]["instances"][0], {"state", "stalled"}) == {"state": "paused", "stalled": True}
    assert all(found["stalled"] for found in later["components"].values())
    assert (later["goodput"]["share"], later["components"]["app"]["blocked_on"]) == (0, "db")


def test_pool_deadlock_is_named(page, site):
    front, back = service("front", constant(1), "back", threads=2), service("back", constant(30), threads=4)
    front["endpoints"].append({"name": "callback"})
    back["endpoints"][0]["steps"].append({"do": "call", "part": "front", "endpoint": "callback"})
    links = [*chain(["clients", "front", "back"]), link("back", "front")]
    load(page, site, recorded(scenario("architecture", 8, {"parts": [clients(50), front, back], "links": links})))
    assert [readings(page, [7 * S])[0]["components"][name]["blocked_on"] for name in ("front", "back")] == ["back", "front"]
    assert re.match(r"Outage: .*\. There is a thread pool deadlock in front and back", lines(page, [7 * S])[0]["words"])


def test_a_segment_needs_no_other(page, site):
    run = recorded(shop())
    times = [50 * run.run["window_ns"] + offset_ns for offset_ns in (0, run.run["sample_ns"] + 1)]
    load(page, site, run)
    whole = readings(page, times)
    load(page, site, Recorded(run.run, [payload if number == 50 else b"" for number, payload in enumerate(run.payloads)]))
    assert readings(page, [*times, S]) == [*whole, None]


@pytest.mark.parametrize("name", ["database behind threads", "function at its limit"])
def test_older_runs_have_null_for_what_they_did_not_record(page, site, name):
    run = recorded(CASES[name][0])
    load(page, site, run)
    (new,) = readings(page, [8 * S])
    load(page, site, older(run))
    _start, old = readings(page, [0, 8 * S])
    assert [found["queued"] for found in old["components"].values()] == [found["queued"] for found in new["components"].values()]
    assert {found[key] for found in [*old["components"].values(), *old["links"]] for key in ("rate", "errors", "rejected")} == {None}
    assert {old["goodput"][key] for key in ("offered", "served", "failed", "share", "p99_ms")} == {None}


def test_threats_are_active_from_when_they_begin(page, site):
    document = builtin("stolen-tokens", 14)
    document["config"]["threats"]["stolen"]["at_s"] = 6
    document["config"]["threats"]["changed"] = {"source": "thieves", "target": "site", "share": 0.1}
    load(page, site, recorded(document))
    assert [[(threat["type"], threat["active"]) for threat in now["threats"]] for now in readings(page, [0, 5 * S, 7 * S])] == [
        [("tampering", False), ("stolen_tokens", False)],
        [("tampering", True), ("stolen_tokens", False)],
        [("tampering", True), ("stolen_tokens", True)],
    ]


@pytest.mark.soak_except("false-payments-expected0")
@pytest.mark.parametrize(
    ("key", "expected"),
    [
        ("false-payments", {("orders", "forgeries"): "forged", ("payment", "forgeries"): "changed", ("payment", "duplicates"): "twice"}),
        ("lying-replica", {("catalogue", "forged_reads"): "lying"}),
        ("stolen-tokens", {("thieves", "stolen_requests"): "stolen"}),
    ],
)
def test_harm_equals_the_results_of_a_run_that_ends_at_that_time(page, site, key, expected):
    load(page, site, recorded(builtin(key, 14)))
    metrics = {metric["key"]: metric["value"] for metric in play.simulate(parse(builtin(key, 10)))["metrics"]}
    start, later = (
        {(name, kind): count for name, found in now["components"].items() for kind, count in found["harm"].items() if count}
        for now in readings(page, [0, 10 * S])
    )
    assert (start, later) == ({}, {place: metrics[name] for place, name in expected.items()})


@pytest.mark.soak_except("errors-recent_p99_ms-p99 latency, last 1 s-50")
@pytest.mark.parametrize(
    ("name", "column", "title", "objective"),
    [("errors", "recent_p99_ms", "p99 latency, last 1 s", 50), ("function at its limit", "recent_goodput", "Goodput, last 1 s", None)],
)
def test_timeline_metric_equals_the_readings(page, site, name, column, title, objective):
    load(page, site, recorded(CASES[name][0] | {"objective": {"below_ms": 50}}))
    found = page.evaluate(
        """async (t_ns) => {
      const { courseOf } = await import("/static/distviz/trace/events.js");
      const { kernel, system, lanes: [{ store }] } = window.desk;
      const { name, title, read, objective } = kernel.keyMeasure(store, system);
      const course = courseOf(store, name);
      return [name, title, objective?.value ?? null, read({ t_ns }, store), course.values[course.t_ns.indexOf(t_ns)]];
    }""",
        8 * S,
    )
    assert found[:3] == [column, title, objective] and found[3] == pytest.approx(found[4])
