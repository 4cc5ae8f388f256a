"""Sharing a run from the stage, and making it private again, each in one step."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage
from tests.front.hands import choose_from
from tests.front.site import told

pytestmark = pytest.mark.proof

CLIPBOARD = "() => navigator.clipboard.readText()"


@pytest.fixture
def stage():
    """A single run that opens paused."""
    return FakeStage([("", {"seconds": 4})])


@pytest.fixture
def asked(page, site, stage):
    """Open the stage of a private run at 1.5 s and return the list of requested changes."""
    changes = []

    def answer(request):
        if request.method != "PATCH":
            return stage._rest(request)
        changes.append((request.path, request.json()))
        return told({**stage.first[0], **request.json()})

    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    stage.open(page, site, t_ns=1_500_000_000)
    site.answer("/api/", answer)
    expect(page.get_by_role("button", name="Share", exact=True)).to_be_visible()
    return changes


def test_share_copies_timestamped_link_and_can_be_undone(page, site, stage, asked):
    choose_from(page, "Share", "Share a link to this moment")
    expect(page.get_by_text("Anyone with the link can now view this run. A link to this moment has been copied.")).to_be_visible()
    assert page.evaluate(CLIPBOARD) == f"{site}/runs/{stage.first[0]['id']}/?t=1.5"
    page.get_by_role("button", name="Make it private again").click()
    expect(page.get_by_text("Only you can see this run now.")).to_be_visible()
    url = f"/api/runs/{stage.first[0]['id']}/"
    assert asked == [(url, {"visibility": "unlisted"}), (url, {"visibility": "private"})]


def test_share_and_copy_shortcuts(page, asked):
    page.keyboard.press("y")
    expect(page.get_by_text("Currently only you can open it.")).to_be_visible()
    assert asked == []
    page.keyboard.press("Shift+Y")
    expect(page.get_by_text("Anyone with the link can now view this run.")).to_be_visible()
    assert len(asked) == 1


def test_share_dialog_has_embed_code(page, site, stage, asked):
    choose_from(page, "Share", "Embed or save as a file")
    code = page.get_by_role("textbox", name="Embed code").input_value()
    assert f'src="{site}/embed/runs/{stage.first[0]["id"]}/?t=1.5"' in code and 'title="Round robin with one slow server"' in code
    page.get_by_role("button", name="Share with anyone who has the link").click()
    expect(page.get_by_text("Anyone with the link can open it.")).to_be_visible()
    assert [change for _url, change in asked] == [{"visibility": "unlisted"}]


@pytest.mark.soak_except("True")
@pytest.mark.parametrize("sure", [True, False])
def test_loopback_server_offers_html_export(page, site, stage, sure):
    stage.open(page, site, t_ns=0, loopback=True)
    asked = []

    def answer(request):
        asked.append(request.path.rpartition("/")[2])
        if len(asked) == 1:
            return told({"error": "It has a log.", "field": "confirm"}, 409)
        return told({"error": "Too long.", "field": "run"}, 413)

    site.answer("/api/.*file.html", answer)
    choose_from(page, "Share", "Copy a link to this moment")
    expect(page.locator(".toast")).to_contain_text("link")
    choose_from(page, "Share", "Save as a file")
    expect(page.get_by_text("This server is only reachable from this computer")).to_be_visible()
    expect(page.get_by_role("textbox", name="Embed code")).to_have_count(0)
    page.once("dialog", lambda dialog: dialog.accept() if sure else dialog.dismiss())
    page.get_by_role("button", name="Save as a single HTML file").click()
    expect(page.get_by_role("alert").filter(has_text="Too long.")).to_have_count(int(sure))
    assert asked == ["file.html", "file.html?confirm=true"][: 1 + sure]
    page.troubles.clear()  # the server's error responses are expected


def test_read_only_stage_disables_actions(page, site, stage):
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
