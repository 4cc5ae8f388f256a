"""A release's stress tests keep their tables and exports, and their cells can still be watched. Unfinished ones complete."""

import pytest

from tests.in_browser.native import Worker
from tests.released.asking import answer, download, post
from tests.released.compare import csv_columns, differences, table_differences
from tests.released.conftest import copies
from tests.released.release import LAST
from tests.released.stress_files import KINDS, POOLS_AND_ROLLOUT, STRESS_TEST, complete, list_addresses
from tests.released.verdicts import report_differences

pytestmark = pytest.mark.slow

SINCE = "94263520"


@copies(since=SINCE, proof=[])
def test_results_keep_their_cells_and_verdict(server):
    for name, address in list_addresses(server.release.kept, STRESS_TEST).items():
        before = server.release.document(f"{name}.stress")
        assert before["format"] == "distviz-stress/1" and before["passed"] is not None
        assert report_differences(before, server.client().get(f"{address}results.json").json()) == [], name


@copies(since=SINCE)
def test_rest_responses_keep_their_fields(server):
    for name, address in list_addresses(server.release.kept, STRESS_TEST).items():
        before, now = server.release.document(f"stress/{name}.response"), server.client().get(address).json()
        assert report_differences(before.pop("stress"), now["stress"]) == [], name
        colours = before.pop("colours")  # they depend on the custom strategies that are loaded
        assert report_differences(before, now) == [] and colours.keys() == now["colours"].keys(), name


@copies(since=SINCE)
def test_csv_files_keep_their_columns_and_numbers(server):
    for name, address in list_addresses(server.release.kept, STRESS_TEST).items():
        before = csv_columns((server.release.folder / "stress" / f"{name}.results.csv").read_bytes())
        now = csv_columns(download(server.client(), f"{address}results.csv"))
        texts = ("row_title", "test_title", "test_detail", "mark", "cause")
        assert table_differences(before, now, values=False) == [], name
        assert table_differences({column: cells for column, cells in before.items() if column not in texts}, now) == [], name


@copies(since=SINCE, quick=[], proof=[SINCE])
def test_every_stress_test_and_search_has_its_html_report(server):
    for kind in KINDS:
        for name, address in list_addresses(server.release.kept, kind).items():
            assert b"<table" in download(server.client(), f"{address}report.html?confirm=true"), (kind.field, name)


def check_stage(server, name: str) -> None:
    address, stored = list_addresses(server.release.kept, STRESS_TEST)[name], server.release.document(f"{name}.stress")
    row = stored["rows"][0]
    test = next(test for test, cell in zip(stored["tests"], row["cells"], strict=True) if cell["watch"])
    opened = post(server.client(), f"{address}watch/", {"row": row["key"], "test": test["key"]})
    assert answer(server.client(), opened["url"]) == "200 text/html", name


@copies(since="cbe23456", quick=[])
def test_a_cell_of_a_pool_and_of_a_rollout_opens_on_the_stage(server):
    for name in POOLS_AND_ROLLOUT:
        check_stage(server, name)


@copies(since=SINCE, quick=[], proof=[])
def test_a_cell_opens_on_the_stage(server):
    for name in server.release.kept[STRESS_TEST.listed]:
        check_stage(server, name)


@copies(since=SINCE, quick=[], proof=[LAST])
def test_an_unfinished_one_completes_with_the_results_of_the_release(server, tmp_path):
    now = complete(server, STRESS_TEST, tmp_path)
    assert now["report"] and now["passed"] is not None
    assert not server.same_engine or report_differences(server.release.document("stress/unfinished.results"), now) == []


@copies(since=SINCE)
def test_link_of_an_interactive_site_opens_with_its_request(release):
    link = release.document("browser/stress-link")
    opened = Worker().ask("GET", f"stress-tests/{link['fragment'].removeprefix('#run=').replace('&stress=', '.')}/")
    expected = link["request"] | {"tests": [{"key": key} for key in link["request"]["tests"]]}
    assert differences(expected, opened["stress"]["request"], verbatim=True) == []
