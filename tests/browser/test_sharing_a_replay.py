"""Sharing a scenario that replays a private recording needs a confirmation, whether it is saved as a copy or its visibility changes."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.proof

LOG = "time,work_ms\n" + "".join(f"{row / 10},{5 + row % 7}\n" for row in range(300))


@pytest.fixture
def replay(page):
    """The API path of the scenario of a new private recording; its page is open."""
    page.goto("/recordings/")
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    file = {"name": "payroll.csv", "mimeType": "text/csv", "buffer": LOG.encode()}
    assert page.request.post("/api/recordings/", multipart={"file": file}, headers={"X-CSRFToken": token}).ok
    [scenario] = [row for row in page.request.get("/api/scenarios/?system=load_balancer&limit=200").json()["results"] if row["mine"]]
    page.goto(scenario["url"])
    yield f"/api/scenarios/{scenario['key']}/"
    page.troubles[:] = [trouble for trouble in page.troubles if "409" not in trouble]  # the requests for the confirmation


def answer(page, accept, act):
    """Call `act`, and accept or dismiss the confirmation dialog that it opens."""
    with page.expect_event("dialog") as asked:
        page.once("dialog", lambda dialog: dialog.accept() if accept else dialog.dismiss())
        act()
    assert "private recordings: payroll" in asked.value.message


def test_visibility_change_needs_confirmation(page, replay):
    select = page.locator("#own-visibility")
    answer(page, False, lambda: select.select_option("unlisted"))
    expect(select).to_have_value("private")
    assert page.request.get(replay).json()["visibility"] == "private"
    with page.expect_response(re.compile("confirm=true")):
        answer(page, True, lambda: select.select_option("unlisted"))
    assert page.request.get(replay).json()["visibility"] == "unlisted"


def test_saving_a_shared_copy_needs_confirmation(page, replay):
    original = page.url
    page.get_by_role("button", name="Save as scenario…").click()
    page.locator("#save-visibility").select_option("unlisted")
    save = page.get_by_role("dialog").get_by_role("button", name="Save", exact=True)
    answer(page, False, save.click)
    expect(save).to_be_enabled()
    assert page.url == original
    answer(page, True, save.click)
    page.wait_for_url(lambda url: url != original)
    expect(page.locator("#own-visibility")).to_have_value("unlisted")
