"""The workbench of an interactive site: draw, edit, break, and find it all in the address."""

import json
import re

import pytest
from playwright.sync_api import expect

from simulator.browser_engine.links import decoded
from tests.front.canvas import add, connect, drag, middle, part
from tests.in_browser.native import Worker
from tests.in_browser.stage import linked_id
from tests.in_browser.workbench import edited, setting, start
from tests.in_browser.worker_messages import digest

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("either_engine")]

RECORDED = "architecture-cold-starts"


def document(page):
    return decoded(linked_id(page)).document().document()


@pytest.mark.soak
def test_every_template_runs_with_the_native_digest(reader):
    start(reader)
    templates = reader.locator(".workbench-start li button")
    expect(templates).to_have_count(6)
    for index in range(6):
        run = edited(reader, templates.nth(index).click)
        assert digest(reader) == Worker().watch(run)[0]["digest"]
        reader.keyboard.press("Control+z")


def test_the_address_and_my_work_follow_edits_faults_and_the_layout(reader):
    listing = reader.context.new_page()
    listing.goto("work.html")
    start(reader)
    add(reader, "Clients", "Service")
    drawn = edited(reader, lambda: connect(reader, "users", "service"))
    reader.keyboard.press("Escape")
    longer = edited(reader, lambda: setting(reader, "Duration").fill("2.2"))
    time = reader.get_by_role("slider", name="Time")
    expect(time).to_have_attribute("aria-valuemax", "2.2")
    expect(reader.locator(".transport-time")).to_contain_text("/ 2.2")
    assert edited(reader, reader.go_back) == drawn
    expect(time).to_have_attribute("aria-valuemax", "2.1")
    expect(setting(reader, "Duration")).to_have_value("2.1")
    assert edited(reader, reader.go_forward) == longer

    part(reader, "service").click()
    crashed = edited(reader, reader.get_by_role("button", name="Crash service").click)
    listing.get_by_role("button", name="1 run, 1 branch").click()
    expect(listing.locator(".work-title")).to_have_text(["My system diagram"])
    with listing.expect_download() as saved:
        listing.get_by_role("button", name="Export all").click()
    assert [entry["link"] for entry in json.loads(saved.value.path().read_bytes())["runs"]] == [crashed, longer]
    listing.close()

    computed, before = digest(reader), document(reader)["positions"]["service"]
    reader.evaluate("heard.length = 0")
    x, y = middle(part(reader, "service"))
    edited(reader, lambda: drag(reader, (x, y), (x, y + 96)))
    reader.get_by_role("button", name="Rename the diagram").click()
    renamed = edited(reader, lambda: reader.get_by_role("textbox", name="Title").press_sequentially("商店 <b>\n"))
    assert digest(reader) == computed and not reader.evaluate("heard.some((message) => message.is === 'segment')")
    assert document(reader)["positions"]["service"][1] > before[1]

    reader.evaluate("sessionStorage.clear()")
    reader.reload()
    expect(reader.get_by_role("heading", level=1)).to_have_text("商店 <b>")
    expect(reader.locator("nav > a[aria-current]")).to_have_text("Draw")
    assert linked_id(reader) == renamed and digest(reader) == computed
    edited(reader, reader.get_by_role("button", name="Go to the parent run").click)
    reader.get_by_role("tab", name="Results").click()
    expect(reader.locator("#view-results")).to_contain_text(Worker().ask("GET", f"runs/{longer}/report/")["headline"])


def test_compare_skips_an_edit_whose_run_did_not_finish(reader):
    def instances(config):
        return next(component["instances"] for component in config["parts"] if component["name"] == "catalogue")

    start(reader)
    edited(reader, reader.get_by_role("button", name="Web shop").click)
    part(reader, "catalogue").click()
    edited(reader, lambda: setting(reader, "Instances").fill("5"))
    reader.get_by_role("tab", name="Results").click()
    expect(reader.locator("#view-results")).to_contain_text("By component")
    reader.get_by_role("tab", name="Topology").click()
    reader.evaluate("void (window.withholds = (message) => message.is === 'run')")
    edited(reader, lambda: setting(reader, "Instances").fill("6"))
    edited(reader, lambda: setting(reader, "Instances").fill("7"))
    comparison = edited(reader, reader.get_by_role("button", name="Compare", exact=True).click)
    assert [instances(run["config"]) for run in Worker().ask("GET", f"comparisons/{comparison}/")["runs"]] == [7, 5]


def test_a_run_that_is_too_large_or_too_slow_says_so(reader):
    start(reader)
    expect(reader.locator(".workbench-start")).to_contain_text(re.compile(r"up to [\d,]+ events"))
    edited(reader, reader.get_by_role("button", name="Web shop").click)
    expect(reader.get_by_role("group", name="Budget in the browser")).to_contain_text(re.compile(r"Estimate: [\d,]+ of [\d,]+ events"))
    setting(reader, "Duration").fill("2000")
    expect(reader.get_by_role("alert")).to_contain_text("Reduce the load or the duration")
    expect(reader.get_by_role("group", name="Budget in the browser")).to_contain_text("Exceeded")
    expect(reader.locator(".fault-hint")).to_have_count(0)
    with reader.expect_download() as saved:
        reader.get_by_role("alert").get_by_role("button", name="Download JSON").click()
    assert json.loads(saved.value.path().read_bytes())["duration_s"] == 2000
    reader.get_by_role("button", name="Share", exact=True).click()
    reader.get_by_role("menuitem", name="Copy a link").click()
    expect(reader.get_by_role("dialog")).to_contain_text("Your last edit is not running")
    reader.keyboard.press("Escape")
    reader.get_by_role("tab", name="Results").click()
    expect(reader.get_by_text("These results are from the diagram before it")).to_be_visible()
    reader.get_by_role("tab", name="Topology").click()
    reader.get_by_role("alert").get_by_role("button", name="Undo").click()
    expect(reader.get_by_role("alert")).to_have_count(0)

    digest(reader)
    time = reader.get_by_role("slider", name="Time")
    time.click()
    expect(time).not_to_have_attribute("aria-valuenow", "0.000")
    reader.evaluate("void (window.withholds = (message) => message.number > 0 || message.is === 'run')")
    edited(reader, lambda: setting(reader, "Seed").fill("2"))
    expect(reader.get_by_text("Showing the run from its start")).to_be_visible()
    expect(time).to_have_attribute("aria-valuenow", "0.000")


def test_a_recording_leads_to_the_editor_whose_json_can_be_imported_again(reader, tmp_path):
    reader.goto(f"scenario-{RECORDED}.html?t=0")
    link = reader.get_by_role("link", name="Edit the diagram")
    link.wait_for()
    assert [url for url in reader.requests if "/engine/" in url or "/workbench" in url] == []
    link.click()
    expect(reader.get_by_role("link", name="Needs an installed distviz")).to_have_attribute("href", "server.html")
    with reader.expect_download() as download:
        reader.get_by_role("button", name="Download JSON").click()
    config = document(reader)["config"]
    (tmp_path / "compose.yml").write_text("services: {}")
    reader.get_by_label("Import JSON").set_input_files(tmp_path / "compose.yml")
    expect(reader.get_by_role("dialog")).to_contain_text("need an installed distviz")
    reader.get_by_role("dialog").get_by_role("button", name="Close").click()
    (tmp_path / "own.json").write_text(json.dumps(json.loads(download.value.path().read_text()) | {"title": "Imported"}))
    reader.get_by_label("Import JSON").set_input_files(tmp_path / "own.json")
    expect(reader.get_by_role("heading", level=1)).to_have_text("Imported")
    assert [part["name"] for part in document(reader)["config"]["parts"]] == [part["name"] for part in config["parts"]]
