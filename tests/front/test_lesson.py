"""Follow me, in the browser: what is asked before a class sees a run, and what a follower may do without disturbing anybody."""

import pytest
from playwright.sync_api import expect

from tests.browser.test_accessibility import barriers
from tests.front.fake_lesson import CODE, FakeLesson
from tests.front.synthetic import S
from tests.stack import wait_until

PHONE = {"width": 390, "height": 844}


@pytest.fixture
def lead(page, site):
    """lead(...) -> the FakeLesson whose stage has pressed "Follow me"."""

    def press(**options):
        fake = FakeLesson(**options)
        fake.open(page, site, t_ns=2 * S)
        expect(page.locator(".transport")).to_be_visible()
        fake.asked_for(do="watch")
        page.get_by_role("button", name="Follow me").click()
        return fake

    return press


@pytest.fixture
def follow(page, site):
    """The FakeLesson whose stage follows, and has heard of its teacher."""
    fake = FakeLesson(visibility="unlisted")
    fake.open(page, site, f"/runs/{fake.first[0]['id']}/?t=1&follow={CODE}", t_ns=S)
    expect(page.locator(".lesson-strip")).to_contain_text("You are following your teacher")
    stands_at(page, 5)
    return fake


def stands_at(page, at_s):
    expect(page.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", f"{at_s:.3f}")


def test_the_link_is_shown_large_and_the_run_can_be_read_by_it(page, lead):
    fake = lead()
    dialog = page.get_by_role("dialog", name="Follow me")
    expect(dialog.get_by_text("K7P 2QX")).to_be_visible()
    expect(dialog.get_by_role("img", name="The link as a QR code")).to_be_visible()
    assert fake.patched == ["unlisted"]
    shown = fake.asked_for(do="lead")[0]["shown"]
    assert (shown["t_ns"], shown["playing"], shown["tab"]) == (2 * S, False, "topology")


@pytest.mark.proof
def test_a_teacher_whose_server_nobody_else_can_reach_is_told(page, site):
    FakeLesson().open(page, site, t_ns=2 * S, loopback=True)
    page.get_by_role("button", name="Follow me").click()
    expect(page.get_by_role("dialog", name="Follow me")).to_contain_text("This address only works on this machine.")


@pytest.mark.proof
def test_a_run_that_is_readable_already_stays_as_it_is(page, lead):
    fake = lead(visibility="public")
    expect(page.get_by_role("dialog", name="Follow me")).to_be_visible()
    assert fake.patched == []


@pytest.mark.proof
@pytest.mark.parametrize("yes", [False, True])
def test_a_private_recording_is_shown_only_after_a_yes(page, lead, yes):
    page.once("dialog", lambda dialog: dialog.accept() if yes else dialog.dismiss())
    fake = lead(refusal="Sharing this reveals the requests of a private recording.")
    if yes:
        expect(page.get_by_role("dialog", name="Follow me")).to_be_visible()
    else:
        expect(page.get_by_role("button", name="Follow me")).not_to_have_attribute("aria-pressed", "true")
        assert [message for message in fake.heard if message["do"] == "lead"] == []
    page.troubles.clear()  # that the server said no at first


def test_the_end_offers_to_make_runs_and_their_branches_private_again(page, lead):
    fake = lead()
    page.get_by_role("dialog").get_by_role("button", name="Close").click()
    for key in "nnnc":
        page.keyboard.press(key)
    fake.until(lambda: [message for message in fake.heard if message["do"] == "lead" and message["shown"]["runs"] != [fake.first[0]["id"]]])
    expect(page.get_by_text("Crash server-0 at 2.00 s").first).to_be_visible()
    page.get_by_role("button", name="End the lesson").click()
    fake.asked_for(do="end", key="key")
    page.get_by_role("button", name="Make them private again").click()
    wait_until(lambda: fake.patched == ["unlisted", "private", "private"], what="both private")
    expect(page.locator(".lesson-strip")).to_have_count(0)


@pytest.mark.proof
def test_who_looks_at_a_node_still_follows_the_time(page, follow):
    page.get_by_role("application").focus()
    page.keyboard.press("n")
    page.get_by_role("tab", name="Charts").click()
    follow.tell(t_ns=7 * S)
    stands_at(page, 7)
    expect(page.get_by_role("tab", name="Charts")).to_have_attribute("aria-selected", "true")
    follow.tell(t_ns=7 * S, tab="log")
    expect(page.get_by_role("tab", name="Log", exact=True)).to_have_attribute("aria-selected", "true")


@pytest.mark.proof
@pytest.mark.parametrize("take", ["ArrowRight", "Space", "]"])
def test_who_takes_the_clock_is_on_their_own_until_one_button_leads_back(page, follow, take):
    page.get_by_role("application").focus()
    page.keyboard.press(take)
    strip = page.locator(".lesson-strip")
    expect(strip).to_contain_text("You are exploring on your own")
    follow.tell(t_ns=9 * S)
    page.reload()
    expect(strip).to_contain_text("You are exploring on your own")
    follow.asked_for(2, do="follow")
    follow.tell(t_ns=11 * S)
    page.get_by_role("button", name="Rejoin the teacher").click()
    stands_at(page, 11)


@pytest.mark.proof
def test_a_playing_stage_is_joined_where_it_is(page, follow):
    follow.tell(t_ns=8 * S, playing=True, speed=0.001)
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    expect(page.get_by_role("combobox", name="Speed")).to_have_value("0.001")
    assert 8 <= float(page.get_by_role("slider", name="Time").get_attribute("aria-valuenow")) < 8.2


@pytest.mark.proof
def test_what_is_wrong_is_said_and_the_end_leaves_the_stage_to_its_viewer(page, follow):
    strip = page.locator(".lesson-strip")
    said = {"away": "currently away", "silent": "resume automatically", "led": "You are following", "over": "You can now explore"}
    for state, words in said.items():
        follow.tell(state)
        expect(strip).to_contain_text(words)
        expect(page.get_by_role("status").filter(has_text=words)).to_have_count(1)
    strip.get_by_role("button", name="Close").click()
    expect(strip).to_have_count(0)


def test_the_strip_takes_a_line_of_a_phone(page, follow):
    page.set_viewport_size(PHONE)
    strip = page.locator(".lesson-strip")
    assert strip.bounding_box()["height"] <= 36
    page.get_by_role("button", name="Go to the start").click()
    expect(page.get_by_role("button", name="Rejoin the teacher")).to_be_visible()
    assert strip.bounding_box()["height"] <= 36
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]


@pytest.mark.proof
def test_nothing_that_leads_a_class_keeps_anybody_out(page, lead):
    lead()
    dialog = page.get_by_role("dialog", name="Follow me")
    expect(dialog).to_be_visible()
    assert list(barriers(page, {"include": [["dialog"]]})) == []
    dialog.get_by_role("button", name="Close").click()
    assert list(barriers(page, {"include": [[".lesson-strip"]]})) == []


@pytest.mark.proof
def test_nothing_that_follows_keeps_anybody_out(page, follow):
    page.get_by_role("button", name="Go to the start").click()
    expect(page.get_by_role("button", name="Rejoin the teacher")).to_be_visible()
    assert list(barriers(page, {"include": [[".lesson-strip"]]})) == []
