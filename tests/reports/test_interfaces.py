"""Python, the terminal, REST and saved files give the same report, with and without random actions."""

import json
from html import unescape

import pytest

import distviz
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_comparison
from simulator.scenarios.library import builtin_files, builtin_scenario
from simulator.stage.run_reports import TIMELINE
from tests.reports.interfaces import assert_shown, check_piped_output, check_python_and_terminal, export_run, store_run
from tests.reports.random_branches import random_journal
from tests.terminal.screens import as_json, shown
from tests.web.conftest import client_of, no_broker, visitor, who_of  # noqa: F401
from tests.web.html_files import content_of

pytestmark = pytest.mark.slow


@pytest.mark.soak_except("commit-one-transaction-True")
@pytest.mark.parametrize("acts", [False, True])
@pytest.mark.parametrize("key", builtin_files())
def test_every_interface_gives_the_same_report_of_a_run(visitor, tmp_path, key, acts):  # noqa: F811
    """Each interface simulates the run itself. The proofs in test_every_scenario.py cover all systems, with a shared simulation."""
    scenario = builtin_scenario(key)
    run = store_run(visitor, scenario.document(), random_journal(scenario, 58) if acts else ())
    report, file = export_run(visitor, run, tmp_path)
    in_python = check_python_and_terminal(report, file)
    if in_python.summary["events"] < 30_000:  # each of these simulates it again
        check_piped_output(report, file)
        assert_shown(report, unescape(in_python._repr_html_().partition("<style>")[0]))
        assert [*content_of(in_python.html())["languages"]["en"]["page_data"]["reports"].values()] == [report]


@pytest.mark.soak_except("paxos-flexible")
@pytest.mark.parametrize("key", ["paxos-flexible", "one-slow-server", "store-cut-consistent", "commit-crash-all-voted-yes"])
def test_every_interface_gives_the_same_report_of_a_comparison(visitor, key):  # noqa: F811
    scenario = builtin_scenario(key)
    comparison = create_comparison(scenario.document(), scenario.lanes("en"), who_of(visitor))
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
    run = store_run(visitor, builtin_scenario("paxos-minority").document())
    address = f"/api/runs/{run.pk}/report/"
    report, summary = visitor.get(address).json(), {name: value for name, value in run.summary.items() if name != TIMELINE}
    Run.objects.update(summary=summary)
    assert visitor.get(address).json() == report and Run.objects.get().summary == run.summary
    Run.objects.update(summary=summary, engine_version="6")
    of_totals = visitor.get(address).json()
    assert of_totals["tables"] == report["tables"] and "only this run's totals" in of_totals["warnings"][0]
    assert report["findings"][0]["chart"]["kind"] == "line" != of_totals["findings"][0]["chart"]["kind"]
