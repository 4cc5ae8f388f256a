"""Experiments on a scenario from a proxy configuration: default strategies, the current one as baseline, totals, and the report."""

import re

import pytest

from simulator.advice.changes import comparison_changes
from simulator.reports.units import estimate
from simulator.runs.experiments.creation import proposed_experiment
from simulator.scenarios.document import bare
from simulator.stage.proposed_lanes import TITLE_AT_MOST
from simulator.web.runs import comparison_lanes
from tests.web.conftest import who_of
from tests.web.proxy_files import ENVOY, HAPROXY, NGINX
from tests.web.proxy_uploads import CONFIG, created, experiment, file, with_log
from tests.web.test_experiments import steps  # noqa: F401  an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

WEIGHTED = NGINX.replace("10.0.0.1:80;", "10.0.0.1:80 weight=2;").replace("keepalive 16;", "server 10.0.0.9:80 backup;")
CURRENT, LEAST, RANDOM, IDEAL = (
    {"name": name} for name in ("smooth_weighted_round_robin", "weighted_least_connections", "random", "least_work_left")
)


def imported(client, config: str = NGINX) -> dict:
    return created(client.post(CONFIG, {"file": file(config)}))["document"]


def sweep(client, strategies: list[dict], *axes: dict) -> dict:
    body = {"document": imported(client), "seeds": 6, "axes": [{"path": "strategy", "values": strategies}, *axes]}
    return experiment(client, body)[0]


def loads(*rates: float) -> dict:
    return {"path": "arrivals.rate_per_s", "values": list(rates)}


@pytest.mark.parametrize("config", [NGINX, WEIGHTED, HAPROXY, ENVOY], ids=["nginx", "backup", "haproxy", "envoy"])
def test_the_defaults_are_the_current_strategy_and_those_of_the_product(visitor, config):
    document = imported(visitor, config)
    proposal = proposed_experiment(document, who_of(visitor))
    lanes = [lane["config"]["strategy"] for lane in document["compare"]]
    assert proposal["axes"] == proposal["sizing_axes"] == [{"path": "strategy", "values": lanes}]
    [of_a_run] = proposed_experiment(bare(document), who_of(visitor))["axes"]
    assert of_a_run["values"][0] == lanes[0] and 2 <= len(of_a_run["values"]) <= 5


@pytest.mark.proof
def test_the_headline_compares_with_the_current_strategy_at_the_scenarios_load(visitor):
    document = imported(visitor)
    document["config"]["arrivals"]["rate_per_s"] = 28
    for group in document["config"]["servers"]:
        group["slots"] = 1  # with the example's four workers, requests hardly queue
    axes = [{"path": "strategy", "values": [RANDOM, CURRENT, LEAST]}, loads(14, 28)]
    grid = experiment(visitor, {"document": document, "seeds": 6, "axes": axes})[0]
    assert "at the scenario's load, Weighted least connections beats the current strategy" in grid["answer"]["sentence"]
    assert grid["changes"][0]["title"] == "Weighted least connections"
    assert [[value.get("current", False) for value in axis["values"]] for axis in grid["axes"]] == [[False, True, False], [False, True]]


@pytest.mark.proof
@pytest.mark.parametrize(
    ("axes", "start"),
    [
        ([], "at the scenario's load, nothing beats the current strategy"),
        ([loads(10, 25)], "for 25 requests/s, nothing beats the current strategy"),
        ([{"path": "servers.0.count", "values": [5, 6]}], "for Servers = 5, nothing beats the current strategy"),
    ],
)
def test_the_headline_claims_only_what_was_tested(visitor, axes, start):
    assert sweep(visitor, [CURRENT, RANDOM], *axes)["answer"]["sentence"].startswith(f"With example traffic, {start}")


@pytest.mark.proof
def test_a_sizing_gives_totals_and_puts_exact_lines_first(visitor):
    body = {
        "document": imported(visitor, WEIGHTED),
        "kind": "sizing",
        "seeds": 5,
        "axes": [{"path": "strategy", "values": [IDEAL, LEAST]}],
        "sizing": {"servers": "servers.1.count", "low": 1, "high": 8, "below_ms": 900},
    }
    sizing, html = experiment(visitor, body)
    count = sizing["answer"]["sizes"][1]["servers"]
    assert sizing["answer"]["sizes"][1]["said"].endswith(f"the total is {count + 1} (now: 4).")
    assert all(cell["pool"] == {"group": 2, "total": cell["servers"] + 1, "today": 4} for cell in sizing["cells"])
    assert [choice["exact"] for choice in sizing["changes"]] == [True, False]
    assert sizing["changes"][0]["title"] == f"Weighted least connections, {count + 1} servers in total ({count} in group 2)"
    assert f">{count + 1} ({count} in group 2)</td>" in html and html.count("lines differ from the simulation") == 1


def test_a_lane_with_inexact_lines_never_precedes_an_exact_improvement():
    def lane(title: str, p99: float, exact: bool, stable: bool = True) -> tuple[str, dict]:
        return title, {"stable": stable, "latency_ms": {"p99": p99}, "changes": {"exact": exact, "edits": [{}]}}

    lanes = [lane("inexact", 1, False), lane("overloaded", 1, True, False), lane("slow", 9, True), lane("fast", 5, True)]
    assert [choice["title"] for choice in comparison_changes(lanes)] == ["fast", "slow", "inexact", "overloaded"]
    lanes[3][1]["changes"]["edits"] = []  # today's setup does not overtake an improvement
    assert [choice["title"] for choice in comparison_changes(lanes)] == ["inexact", "fast", "slow", "overloaded"]


def test_a_suggested_lane_title_is_shortened_to_fit_a_comparison(visitor):
    document = imported(visitor)
    document["compare"][0]["title"] = "hash " * 39
    assert len(comparison_lanes.proposed(document, {})[0]["title"]) == TITLE_AT_MOST


@pytest.mark.proof
def test_the_report_of_a_log_has_percentages_and_each_warning_once(visitor):
    key = with_log(visitor)["scenario"]
    grid, html = experiment(visitor, {"scenario": key, "seeds": 3, "axes": [{"path": "strategy", "values": [CURRENT, LEAST]}]})
    assert grid["answer"]["sentence"].startswith("At today's load, ")
    assert grid["recording"]["warnings"] and {html.count(warning) for warning in grid["warnings"]} == {1}
    assert estimate(grid["cells"][0]["utilisation"]["mean"], grid["cells"][0]["utilisation"]["half"], "share") in html
    assert not re.search(r"\de-\d", html.partition("<h2>Configurations")[2].partition("</table>")[0])
    assert "?confirm=true" in visitor.get(f"/api/experiments/{grid['id']}/report.html").json()["hint"]
