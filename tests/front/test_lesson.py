""" "Follow me" in the browser: confirmation before a run is shared with a class, and what a follower can do without affecting others."""

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.front.fake_lesson import CODE, FakeLesson
from tests.front.hands import choose_from
from tests.front.synthetic import S
from tests.stack import wait_until

pytestmark = pytest.mark.slow

PHONE = {"width": 390, "height": 844}


@pytest.fixture
def lead(page, site):
    """lead(...) -> a FakeLesson on whose stage "Follow me" has been clicked."""
    page.emulate_media(reduced_motion="reduce")  # else it plays on after an action

    def press(**options):
        fake = FakeLesson(**options)
        fake.open(page, site, t_ns=2 * S)
        expect(page.locator(".transport")).to_be_visible()
        fake.asked_for(do="watch")
        choose_from(page, "Share", "Present to a class")
        return fake

    return press


@pytest.fixture
def follow(page, site):
    """A FakeLesson whose stage is a follower and has received the teacher's state."""
    fake = FakeLesson(visibility="unlisted")
    fake.open(page, site, f"/runs/{fake.first[0]['id']}/?t=1&follow={CODE}", t_ns=S)
    expect(page.locator(".lesson-strip")).to_contain_text("You are following your teacher")
    stands_at(page, 5)
    return fake


def stands_at(page, at_s):
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", f"{at_s:.3f}")


@pytest.mark.proof
def test_starting_a_lesson_shares_the_run_and_shows_its_code_accessibly(page, lead):
    fake = lead()
    dialog = page.get_by_role("dialog", name="Follow me")
    expect(dialog.get_by_text("K7P 2QX")).to_be_visible()
    expect(dialog.get_by_role("img", name="The link as a QR code")).to_be_visible()
    assert fake.patched == ["unlisted"]
    shown = fake.asked_for(do="lead")[0]["shown"]
    assert (shown["t_ns"], shown["playing"], shown["tab"]) == (2 * S, False, "topology")

    assert list(barriers(page, {"include": [["dialog"]]})) == []
    dialog.get_by_role("button", name="Close").click()
    assert list(barriers(page, {"include": [[".lesson-strip"]]})) == []


@pytest.mark.proof
def test_teacher_is_warned_about_loopback_address(page, site):
    FakeLesson().open(page, site, t_ns=2 * S, loopback=True)
    choose_from(page, "Share", "Present to a class")
    expect(page.get_by_role("dialog", name="Follow me")).to_contain_text("This address only works on this machine.")


@pytest.mark.proof
def test_public_run_keeps_its_visibility(page, lead):
    fake = lead(visibility="public")
    expect(page.get_by_role("dialog", name="Follow me")).to_be_visible()
    assert fake.patched == []


@pytest.mark.proof
@pytest.mark.soak_except("False")
@pytest.mark.parametrize("yes", [False, True])
def test_sharing_private_recording_needs_confirmation(page, lead, yes):
    page.once("dialog", lambda dialog: dialog.accept() if yes else dialog.dismiss())
    with page.expect_event("dialog"):  # or the listener would be left for the next test on this page
        fake = lead(refusal="Sharing this reveals the requests of a private recording.")
    if yes:
        expect(page.get_by_role("dialog", name="Follow me")).to_be_visible()
    else:
        expect(page.locator(".lesson-strip, dialog")).to_have_count(0)
        assert [message for message in fake.heard if message["do"] == "lead"] == []
    page.troubles.clear()  # the expected 409 before confirmation


@pytest.mark.proof
def test_ending_lesson_offers_to_make_runs_and_branches_private(page, lead):
    fake = lead()
    page.get_by_role("dialog").get_by_role("button", name="Close").click()
    for key in "nnnc":
        page.keyboard.press(key)
    fake.until(lambda: [message for message in fake.heard if message["do"] == "lead" and message["shown"]["runs"] != [fake.first[0]["id"]]])
    expect(page.get_by_text("Crash server-0 at 2.00 s").first).to_be_visible()
    page.get_by_role("button", name="End the presentation").click()
    fake.asked_for(do="end", key="key")
    page.get_by_role("button", name="Make them private again").click()
    wait_until(lambda: fake.patched == ["unlisted", "private", "private"], what="both private")
    expect(page.locator(".lesson-strip")).to_have_count(0)


@pytest.mark.proof
def test_follower_stays_synced_while_inspecting_and_joins_playback(page, follow):
    page.get_by_role("application").focus()
    page.keyboard.press("n")
    page.get_by_role("tab", name="Charts").click()
    follow.tell(t_ns=7 * S)
    stands_at(page, 7)
    expect(page.get_by_role("tab", name="Charts")).to_have_attribute("aria-selected", "true")
    follow.tell(t_ns=7 * S, tab="log")
    expect(page.get_by_role("tab", name="Log", exact=True)).to_have_attribute("aria-selected", "true")

    follow.tell(t_ns=8 * S, playing=True, speed=0.001)
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    expect(page.get_by_role("combobox", name="Speed")).to_have_value("0.001")
    assert 8 <= float(page.get_by_role("slider", name="Time").get_attribute("aria-valuenow")) < 8.2


@pytest.mark.proof
@pytest.mark.soak_except("ArrowRight")
@pytest.mark.parametrize("take", ["ArrowRight", "Space", "]"])
def test_playback_keys_detach_follower_until_rejoin(page, follow, take):
    page.get_by_role("application").focus()
    page.keyboard.press(take)
    strip = page.locator(".lesson-strip")
    expect(strip).to_contain_text("You are exploring on your own")
    assert list(barriers(page, {"include": [[".lesson-strip"]]})) == []
    follow.tell(t_ns=9 * S)
    page.reload()
    expect(strip).to_contain_text("You are exploring on your own")
    follow.asked_for(2, do="follow")
    follow.tell(t_ns=11 * S)
    page.get_by_role("button", name="Rejoin the teacher").click()
    stands_at(page, 11)


@pytest.mark.proof
def test_status_bar_announces_lesson_state_and_closes_at_the_end(page, follow):
    strip = page.locator(".lesson-strip")
    said = {"away": "currently away", "silent": "resume automatically", "led": "You are following", "over": "You can now explore"}
    for state, words in said.items():
        follow.tell(state)
        expect(strip).to_contain_text(words)
        expect(page.get_by_role("status").filter(has_text=words)).to_have_count(1)
    strip.get_by_role("button", name="Close").click()
    expect(strip).to_have_count(0)


def test_status_bar_is_one_line_on_mobile(page, follow):
    page.set_viewport_size(PHONE)
    strip = page.locator(".lesson-strip")
    assert strip.bounding_box()["height"] <= 36
    page.get_by_role("button", name="Go to the start").click()
    expect(page.get_by_role("button", name="Rejoin the teacher")).to_be_visible()
    assert strip.bounding_box()["height"] <= 36
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
