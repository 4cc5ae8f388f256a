"""A configuration and its log lead from the import page to the editor, and on to a stress test, the lines to change and the stage."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.forms import choose, post
from tests.studies.edit.comparing import SHOP, write_log
from tests.web.proxy_files import SECRET, TWO_UPSTREAMS, access_log

pytestmark = pytest.mark.proof

TABLE_MS = 120_000
LONG_FOLDER = "sites-" + "é" * 60
"""Its paths do not fit a tar header."""


def wait_for_table(page):
    expect(page.locator(".edit-verdict:not(.is-outdated)")).to_be_visible(timeout=TABLE_MS)


def compare_strategies(page):
    """The stress test that the button opens. It is cancelled, since only its scenario matters here."""
    page.get_by_role("button", name="Compare strategies").click()
    page.wait_for_url(re.compile("/experiments/"), timeout=TABLE_MS)
    key = page.url.split("/")[4]
    post(page, f"/api/experiments/{key}/cancel/")
    return page.request.get(f"/api/stress-tests/{key}/").json()


def list_own(page, noun):
    return [row for row in page.request.get(f"/api/{noun}/?limit=200").json()["results"] if row["mine"]]


def test_configuration_and_log_to_changed_lines(page):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto("/recordings/")
    choose(page, "access.log", access_log())
    expect(page.get_by_label("Current number of servers")).to_have_attribute("placeholder", "4 (from the log)")
    with page.expect_response("**/preview/"):
        page.get_by_label("Workers per server").fill("1")
    choose(page, "nginx.conf", TWO_UPSTREAMS.encode())
    page.wait_for_url("**/test/")
    wait_for_table(page)
    expect(page.get_by_role("button", name="Compare strategies")).to_have_attribute("title", re.compile("private"))
    assert list_own(page, "recordings") == []

    config = compare_strategies(page)["document"]["config"]
    assert {group["slots"] for group in config["servers"]} == {1}
    assert config["arrivals"]["recording"] in [row["key"] for row in list_own(page, "recordings") if row["visibility"] == "private"]
    (saved,) = (row for row in list_own(page, "scenarios") if not row["text"])  # the other came with the log
    page.goto(saved["url"])
    page.locator(".import-report summary").click()
    expect(page.get_by_role("row", name=re.compile(r"proxy_read_timeout 7s.* used"))).to_be_visible()
    assert SECRET not in page.content()
    page.get_by_role("button", name="Compare…").click()
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    comparison = wait_until_done(page, f"/api/comparisons/{run_id(page)}/")

    page.get_by_role("tab", name="Results").click()
    expect(page.get_by_role("region", name="Prediction for the real system")).to_contain_text(re.compile(r"\d ms to \d"))
    expect(page.locator(".prediction-lane.logged dt")).to_have_text(["p50", "p99", "mean"])
    lefts = [name.bounding_box()["x"] for name in page.locator(".prediction-lane dt").all()]
    assert lefts[:3] == lefts[3:6], "the logged latencies line up with the prediction"
    changes = page.get_by_role("region", name="Lines to change in your NGINX configuration")
    expect(changes.get_by_role("button", pressed=True)).to_contain_text(comparison["changes"][0]["title"])
    expect(changes.locator("ins")).to_have_text([re.compile(r"^\s*least_conn;$")])
    changes.get_by_role("button", name="Copy the new lines").click()
    expect(changes.get_by_text("Copied.")).to_be_visible()
    assert page.evaluate("navigator.clipboard.readText()").strip() == "least_conn;"


@pytest.mark.soak
def test_an_edit_of_a_folder_opens_on_the_stage_with_its_log(page, tmp_path):
    (tmp_path / LONG_FOLDER).mkdir()
    (tmp_path / LONG_FOLDER / "shop.conf").write_text(SHOP)
    (tmp_path / "nginx.conf").write_text(f"events {{}}\nhttp {{ include {LONG_FOLDER}/*.conf; }}\n", encoding="utf-8")
    (tmp_path / "access.csv").write_bytes(write_log(1000))
    page.goto("/recordings/")
    page.get_by_label("Choose a folder").set_input_files(tmp_path)
    wait_for_table(page)
    page.get_by_role("tab", name="shop.conf").click()
    page.locator(".cm-line", has_text="upstream shop").click()
    page.keyboard.press("End")
    page.keyboard.insert_text(" least_conn;")
    expect(page.locator(".edit-cell")).to_contain_text("Edited", timeout=TABLE_MS)
    page.get_by_role("button", name="Open the stage").click()

    page.wait_for_url(re.compile(r"/compare/[0-9a-f-]{36}/\?t=\d"), timeout=TABLE_MS)
    runs = wait_until_done(page, f"/api/comparisons/{run_id(page)}/")["runs"]
    assert [run["lane_title"] for run in runs] == ["Original", "Edited"]
    page.goto("/runs/")
    expect(page.locator("main")).to_contain_text("access.csv")
