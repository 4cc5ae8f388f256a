"""In the running product, a learner imports the run of their program and submits it to a class."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.maelstrom.recorded_runs import digest_today, path_of

pytestmark = pytest.mark.proof


def test_a_run_is_imported_submitted_and_shown_as_unverified(page, views):
    page.goto("/runs/")
    page.get_by_label("Import a run").set_input_files({"name": "run.json", "mimeType": "application/json", "buffer": b"{}"})
    expect(page.get_by_text('format must be "distviz-run/1"')).to_be_visible()
    page.troubles.clear()  # the expected 400
    page.get_by_label("Import a run").set_input_files(path_of("lost_element"))
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    expect(page.get_by_text("Unverified recording")).to_be_visible()
    imported = wait_until_done(page, "/api" + re.search("/runs/[0-9a-f-]{36}/", page.url)[0])
    assert imported["digest"] == digest_today("lost_element")

    page.goto("/classes/new/")
    page.get_by_label("Title").fill("Spring")
    page.get_by_role("checkbox").first.check()
    page.get_by_role("button", name="Create link").click()
    page.wait_for_url(re.compile("/classes/[0-9a-f-]{36}/"))
    link = page.url
    page.get_by_text("See the class as a learner").click()
    page.get_by_label("Your name").fill("Ada")
    page.get_by_role("button", name="Join the class").click()
    page.wait_for_url("**/learn/")
    page.goto(link)
    page.get_by_text("See the class as a learner").click()
    page.get_by_role("button", name="Submit", exact=True).click()
    expect(page.get_by_role("row", name="broadcast.py")).to_contain_text(re.compile("Ada.*Invalid.*Unverified", re.DOTALL))
    page.reload()
    page.get_by_text("See the class as a learner").click()
    assert [*barriers(page, views=views)] == []
