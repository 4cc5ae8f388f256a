"""Sharing what is on the stage: one step there, one step back."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage
from tests.front.site import told

CLIPBOARD = "() => navigator.clipboard.readText()"


@pytest.fixture
def stage():
    """One Run, paused where it is opened."""
    return FakeStage([("", {"seconds": 4})])


@pytest.fixture
def asked(page, site, stage):
    """Opens the stage of a private Run at 1.5 s; the changes that are asked for."""
    changes = []

    def answer(request):
        if request.method != "PATCH":
            return stage._rest(request)
        changes.append((request.path, request.json()))
        return told({**stage.first[0], **request.json()})

    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    stage.open(page, site, t_ns=1_500_000_000)
    site.answer("/api/", answer)
    expect(page.get_by_role("button", name="Share this", exact=True)).to_be_visible()
    return changes


def test_a_click_shares_the_moment_and_another_takes_it_back(page, site, stage, asked):
    page.get_by_role("button", name="Share this", exact=True).click()
    expect(page.get_by_text("Anyone with the link can now view this run. A link to this moment has been copied.")).to_be_visible()
    assert page.evaluate(CLIPBOARD) == f"{site}/runs/{stage.first[0]['id']}/?t=1.5"
    page.get_by_role("button", name="Make it private again").click()
    expect(page.get_by_text("Only you can see this run now.")).to_be_visible()
    url = f"/api/runs/{stage.first[0]['id']}/"
    assert asked == [(url, {"visibility": "unlisted"}), (url, {"visibility": "private"})]


def test_the_keys_share_and_copy(page, asked):
    page.keyboard.press("y")
    expect(page.get_by_text("Currently only you can open it.")).to_be_visible()
    assert asked == []
    page.keyboard.press("Shift+Y")
    expect(page.get_by_text("Anyone with the link can now view this run.")).to_be_visible()
    assert len(asked) == 1


def test_the_dialog_has_the_html_of_a_frame(page, site, stage, asked):
    page.get_by_role("button", name="More ways to share").click()
    code = page.get_by_role("textbox", name="Embed code").input_value()
    assert f'src="{site}/embed/runs/{stage.first[0]["id"]}/?t=1.5"' in code and 'title="Round robin with one slow server"' in code
    page.get_by_role("button", name="Share with anyone who has the link").click()
    expect(page.get_by_text("Anyone with the link can open it.")).to_be_visible()
    assert [change for _url, change in asked] == [{"visibility": "unlisted"}]


@pytest.mark.proof
@pytest.mark.parametrize("sure", [True, False])
def test_where_only_this_computer_reaches_the_server_a_file_is_offered(page, site, stage, sure):
    stage.open(page, site, t_ns=0, loopback=True)
    asked = []

    def answer(request):
        asked.append(request.path.rpartition("/")[2])
        if len(asked) == 1:
            return told({"error": "It has a log.", "field": "confirm"}, 409)
        return told({"error": "Too long.", "field": "run"}, 413)

    site.answer("/api/.*file.html", answer)
    page.get_by_role("button", name="Share this", exact=True).click()
    expect(page.get_by_text("This server is only reachable from this computer")).to_be_visible()
    expect(page.get_by_role("textbox", name="Embed code")).to_have_count(0)
    page.once("dialog", lambda dialog: dialog.accept() if sure else dialog.dismiss())
    page.get_by_role("button", name="Save as a single HTML file").click()
    expect(page.get_by_role("alert").filter(has_text="Too long.")).to_have_count(int(sure))
    assert asked == ["file.html", "file.html?confirm=true"][:1 + sure]
    page.troubles.clear()  # that the server said no


def test_a_stage_that_only_shows_takes_no_action_and_offers_none(page, site, stage):
    stage.open(page, site, t_ns=1_500_000_000, read_only=True, original="/runs/elsewhere/")
    canvas = page.get_by_role("application").first
    canvas.dblclick(position={"x": 200, "y": 300})
    canvas.click(button="right", position={"x": 200, "y": 300})
    for key in ("n", "c", "b", "p", "h", "u", "Enter", "Shift+Y"):
        canvas.press(key)
    expect(page.locator(".menu, .toast, dialog")).to_have_count(0)
    expect(page.get_by_role("button", name="Actions…")).to_have_count(0)
    page.keyboard.press("?")
    help_ = page.get_by_role("dialog", name="Help")
    expect(help_.get_by_text("Play or pause")).to_be_visible()
    expect(help_.get_by_text("Double-click")).to_have_count(0)
    page.keyboard.press("Escape")
    link = page.get_by_role("link", name="Open in distviz")
    link.dispatch_event("pointerdown")
    expect(link).to_have_attribute("href", f"{site}/runs/elsewhere/?t=1.5")
    assert not [message for message in stage.heard if message["do"] == "act"]
