"""Python, the terminal, REST and saved files give the same report, with and without random actions."""

import json
from html import unescape

import pytest

import distviz
from simulator.runs import service
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.scenarios.library import builtin_files, builtin_scenario
from simulator.standalone.stage.run_reports import TIMELINE
from tests.reports.random_branches import random_journal
from tests.terminal.screens import as_json, flat, piped, shown
from tests.web.conftest import client_of, no_broker, visitor, who_of  # noqa: F401
from tests.web.test_html_file import content_of


def stored(visitor, document: dict, journal=()) -> Run:  # noqa: F811
    run = service.create_run(document, who_of(visitor), None, None, [action.document() for action in journal])
    worker.execute(run.pk, "test")
    return Run.objects.get(pk=run.pk)


def assert_shown(report: dict, text: str) -> None:
    """The headline, then every finding in order."""
    text = flat(text)
    for sentence in (report["headline"], *(finding["title"] for finding in report["findings"])):
        assert flat(sentence) in text
        text = text.partition(flat(sentence))[2]


@pytest.mark.quick_rows("commit-one-transaction-True")
@pytest.mark.parametrize("acts", [False, True])
@pytest.mark.parametrize("key", builtin_files())
def test_every_interface_gives_the_same_report_of_a_run(visitor, tmp_path, key, acts):  # noqa: F811
    scenario = builtin_scenario(key)
    run = stored(visitor, scenario.document(), random_journal(scenario, 58) if acts else ())
    report = visitor.get(f"/api/runs/{run.pk}/report/").json()
    file = tmp_path / "run.json"
    file.write_bytes(visitor.get(f"/api/runs/{run.pk}/document.json").getvalue())
    in_python = distviz.simulate(file)
    assert json.loads(json.dumps(in_python.report.document())) == report and in_python.verdict == report["headline"]
    assert_shown(report, repr(in_python))
    assert_shown(report, shown("simulate", file))
    if in_python.summary["events"] < 30_000:  # each of these simulates it again
        assert as_json("simulate", file)["report"] == report
        assert_shown(report, piped("simulate", file))
        assert_shown(report, unescape(in_python._repr_html_().partition("<style>")[0]))
        assert [*content_of(in_python.html())["languages"]["en"]["page_data"]["reports"].values()] == [report]


@pytest.mark.quick_rows("paxos-flexible")
@pytest.mark.parametrize("key", ["paxos-flexible", "one-slow-server", "store-cut-consistent", "commit-crash-all-voted-yes"])
def test_every_interface_gives_the_same_report_of_a_comparison(visitor, key):  # noqa: F811
    scenario = builtin_scenario(key)
    comparison = service.create_comparison(scenario.document(), scenario.lanes("en"), who_of(visitor))
    assert visitor.get(f"/api/comparisons/{comparison.pk}/report/").status_code == 404
    for lane in comparison.runs.all():
        worker.execute(lane.pk, "test")
    report, in_python = visitor.get(f"/api/comparisons/{comparison.pk}/report/").json(), distviz.compare(key)
    assert json.loads(json.dumps(in_python.report.document())) == report == as_json("compare", key)["report"]
    assert_shown(report, repr(in_python))
    assert_shown(report, shown("compare", key))
    saved = content_of(visitor.get(f"/api/comparisons/{comparison.pk}/file.html").getvalue().decode())["languages"]
    assert saved["en"]["page_data"]["reports"][str(comparison.pk)] == report
    assert "。" in saved["zh-hans"]["page_data"]["reports"][str(comparison.pk)]["headline"]


def test_a_run_stored_without_a_timeline_gets_a_report(visitor):  # noqa: F811
    run = stored(visitor, builtin_scenario("paxos-minority").document())
    address = f"/api/runs/{run.pk}/report/"
    report, summary = visitor.get(address).json(), {name: value for name, value in run.summary.items() if name != TIMELINE}
    Run.objects.update(summary=summary)
    assert visitor.get(address).json() == report and Run.objects.get().summary == run.summary
    Run.objects.update(summary=summary, engine_version="6")
    of_totals = visitor.get(address).json()
    assert of_totals["tables"] == report["tables"] and "only this run's totals" in of_totals["warnings"][0]
    assert report["findings"][0]["kind"] == "outage" != of_totals["findings"][0]["kind"]
