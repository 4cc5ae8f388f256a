"""An interactive site keeps a diagram as it is drawn, also if its link cannot hold it."""

import json

import pytest
from playwright.sync_api import expect

from tests.front.canvas import add, connect, part
from tests.in_browser.work_files import FILL_STORAGE, downloaded, upload
from tests.in_browser.workbench import edited, setting, start

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("either_engine")]


def expect_saved(page, note="saved"):
    expect(page.locator(".trail").get_by_text(note, exact=True)).to_be_visible()


def export(page):
    page.goto("work.html")
    return json.loads(downloaded(page, "Export all"))


def list_names(diagram):
    return [component["name"] for component in diagram["document"]["config"]["parts"]]


def test_an_unfinished_diagram_survives_a_reload_and_goes_to_another_browser_and_a_server(reader, browser, stack):
    start(reader)
    add(reader, "Queue")
    expect_saved(reader)
    reader.evaluate("sessionStorage.clear()")
    reader.reload()
    expect(part(reader, "queue")).to_be_visible()
    never_run = export(reader)
    assert never_run["runs"] == [] and [list_names(diagram) for diagram in never_run["diagrams"]] == [["queue"]]

    reader.get_by_role("link", name="Open: My system").click()
    expect(part(reader, "queue")).to_be_visible()
    add(reader, "Clients", "Service")
    run = edited(reader, lambda: connect(reader, "users", "service"))
    expect_saved(reader)
    reader.evaluate("sessionStorage.clear()")
    reader.reload()
    expect(part(reader, "queue")).to_be_visible()
    work = export(reader)
    assert [(diagram["run"], list_names(diagram)) for diagram in work["diagrams"]] == [(run, ["queue", "users", "service"])]
    expect(reader.get_by_role("article")).to_have_count(1)

    reader.evaluate("localStorage.clear()")
    damaged = never_run["diagrams"][0] | {"document": {"title": "No components"}}
    for _attempt in range(2):
        upload(reader, work | {"diagrams": [*work["diagrams"], damaged]})
        expect(reader.get_by_role("article")).to_have_count(1)
        assert export(reader)["diagrams"] == work["diagrams"]
    reader.get_by_role("link", name="Open: My system").click()
    edited(reader, lambda: connect(reader, "queue", "service"))
    expect_saved(reader, "saved in the link")
    assert export(reader)["diagrams"] == []

    with browser.new_context(base_url=stack.url, viewport={"width": 1440, "height": 900}, reduced_motion="reduce") as context:
        visitor = context.new_page()
        for _attempt in range(2):
            visitor.goto("/runs/")
            expect(upload(visitor, work | {"diagrams": work["diagrams"] + never_run["diagrams"]})).to_contain_text("3 of 3")
        links = visitor.get_by_role("link", name="Open: My system")
        expect(links).to_have_count(2)
        for address in [link.get_attribute("href") for link in links.all()]:
            visitor.goto(address)
            expect(part(visitor, "queue")).to_be_visible()


def test_two_tabs_keep_both_versions(reader):
    start(reader)
    add(reader, "Queue")
    expect_saved(reader)
    other = reader.context.new_page()
    other.goto(reader.url)
    expect(part(other, "queue")).to_be_visible()
    for page, kind in ((reader, "Service"), (other, "Clients")):
        add(page, kind)
        expect_saved(page)
    assert sorted(map(list_names, export(reader)["diagrams"])) == [["queue", "service"], ["queue", "users"]]


def test_an_invalid_value_is_kept_and_full_storage_stops_no_run(reader):
    start(reader)
    edited(reader, reader.get_by_role("button", name="Web shop").click)
    setting(reader, "Duration").fill("-1")
    expect_saved(reader)
    reader.reload()
    expect(setting(reader, "Duration")).to_have_value("-1")
    reader.evaluate(FILL_STORAGE)
    setting(reader, "Duration").fill("-2")
    expect_saved(reader, "not saved")
    edited(reader, lambda: setting(reader, "Duration").fill("2.2"))
    expect_saved(reader, "saved in the link")
