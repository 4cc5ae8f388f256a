"""The chart of an experiment in My work, compared with the experiment's own numbers."""

from html import unescape

import pytest

from simulator.rendering.series_colours import series_colours
from simulator.runs.my_work import chart
from simulator.runs.runs.creation import create_comparison
from simulator.web.my_work import entries
from tests.web.conftest import DOCUMENT, who_of
from tests.web.my_work import expanded, rows
from tests.web.repeats import repeated
from tests.web.test_experiments import AXES, SIZING, WANTED, finish, post, steps  # noqa: F401 (a fixture)
from tests.web.work_samples import LANES, PAXOS

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
STRATEGY_COLOURS = [colour[2:] for colour in series_colours(["random", "least_connections"])]


@pytest.fixture(autouse=True)
def no_time_limit(monkeypatch):
    monkeypatch.setattr(entries, "REPORTS_S", 1e9)


def experiment(client, document: dict, wanted: dict) -> dict:
    made = post(client, "/api/experiments/", {"document": document, **wanted})
    assert made.status_code == 201, made.content
    assert rows(client)[0].lead.chart is None
    finish(made.json()["id"])
    return client.get(f"/api/experiments/{made.json()['id']}/").json()


def assert_to_scale(lines: list[dict], estimates: list[dict]) -> None:
    end = max(found["mean"] + found["half"] for found in estimates)
    for line, found in zip(lines, estimates, strict=True):
        wanted = [100 * max(0, found["mean"] + side * found["half"]) / end for side in (-1, 0, 1)]
        assert line["positions"] == pytest.approx(wanted, abs=0.051)


def test_a_grid_shows_p99_and_no_value_for_an_unstable_configuration(visitor, monkeypatch):
    found = experiment(visitor, DOCUMENT, WANTED)
    cells, lines = sorted(found["cells"], key=lambda cell: cell["at"]), rows(visitor)[0].lead.chart["lines"]
    assert [line["label"] for line in lines[:3]] == ["Random · 100/s", "Random · 200/s", "Random · 900/s"]
    assert [(line["text"], line["positions"], line["has_failed"]) for line in lines[2::3]] == [("unstable", [], True)] * 2
    assert_to_scale([line for line in lines if line["positions"]], [cell["latency_ms"]["p99"] for cell in cells if cell["stable"]])
    assert [line["colour"] for line in lines[::3]] == STRATEGY_COLOURS
    assert f'cx="{lines[0]["positions"][1]}%"' in expanded(visitor) and lines[0]["text"] in unescape(expanded(visitor))

    monkeypatch.setattr(chart, "MAX_LINES", 5)
    small = chart.experiment_chart(found)
    assert [line["label"] for line in small["lines"]] == ["Random", "Least connections"] and "= 200/s" in small["caption"]
    assert_to_scale(small["lines"], [cell["latency_ms"]["p99"] for cell in cells[1::3]])


def test_the_error_rate_is_shown_where_requests_fail(visitor):
    actions = [{"at_ns": at_ns, "kind": kind, "target": "server-1"} for at_ns, kind in ((10**9, "crash"), (12 * 10**8, "restart"))]
    crashed = DOCUMENT | {"config": DOCUMENT["config"] | {"arrivals": {"law": "poisson", "rate_per_s": 200}}, "actions": actions}
    found = experiment(visitor, crashed, WANTED | {"axes": AXES[:1]})
    shown = rows(visitor)[0].lead.chart
    assert shown["caption"].startswith("Error rate by Strategy")
    assert not shown["lines"][0]["has_failed"], "without an SLO, the error limit is only a warning"
    assert_to_scale(shown["lines"], [cell["failure_share"] for cell in found["cells"]])


def test_a_protocol_shows_its_first_metric(visitor):
    found = experiment(
        visitor, PAXOS | {"system": "map_reduce", "duration_s": 60}, {"axes": [{"path": "workers", "values": [3, 5]}], "seeds": 3}
    )
    lines = rows(visitor)[0].lead.chart["lines"]
    assert [line["label"] for line in lines] == ["3", "5"]
    assert_to_scale(lines, [cell["metrics"][found["answer"]["measures"][0]] for cell in found["cells"]])


def test_a_sizing_shows_the_sizes_that_it_tried(visitor):
    found = experiment(visitor, DOCUMENT, SIZING | {"axes": []})
    lines = rows(visitor)[0].lead.chart["lines"]
    assert [line["label"] for line in lines] == [str(servers) for servers in sorted(cell["servers"] for cell in found["cells"])]


@pytest.mark.proof
def test_repeats_show_each_lane_in_its_colour(visitor):
    lanes = [LANES[1], {"title": "<i>Mine", "config": {"strategy": {"name": "least_connections"}}}]
    report = repeated(visitor, create_comparison(DOCUMENT | {"duration_s": 2}, lanes, who_of(visitor)))["report"]
    series = next(finding["chart"]["series"] for finding in report["findings"] if finding["chart"])
    lines = rows(visitor)[0].lead.chart["lines"]
    assert [(line["label"], line["colour"]) for line in lines] == [*zip(["Random", "<i>Mine"], STRATEGY_COLOURS, strict=True)]
    assert_to_scale(lines, [{"mean": mean, "half": high - mean} for mean, _low, high in (lane["values"] for lane in series)])
    assert "<i>Mine" not in expanded(visitor)


def test_the_axis_has_one_label_if_every_value_is_zero():
    zeros = {"title": "Latency", "unit": "ms", "series": [{"lane": 0, "values": [0, 0, 0]}]}
    shown = chart.repeats_chart({"lanes": [], "findings": [{"chart": zeros}]}, [None])
    assert (shown["ends"], shown["lines"][0]["positions"]) == (["0"], [0, 0, 0])
