"""What is on the canvas is what is kept: after random edits, in two tabs, and while the server is away."""

import json
import random
from itertools import combinations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.workbench import drop, edited, saved
from tests.front.canvas import add, middle, part
from tests.proof import proof_seeds, soak_seeds

pytestmark = pytest.mark.proof

KINDS = ("Clients", "Load balancer", "Service", "Cache", "Database", "Queue")
EDITS = ("add", "add", "connect", "connect", "connect", "disconnect", "move", "rename", "set", "delete", "undo")
READ_CANVAS = """() => ({
  title: document.querySelector("h1").textContent,
  cards: [...document.querySelectorAll("[data-part]")].map((card) => card.dataset.part).sort(),
  error: document.querySelector(".verdict-strip[role=alert] p")?.textContent ?? "",
})"""


def settle(page: Page, note: str = "saved") -> None:
    expect(page.locator(".trail-note")).to_have_text(note)
    expect(page.locator("[data-outdated] > .verdict-strip")).to_have_count(0)


def edit_at_random(page: Page, rng: random.Random) -> None:
    """One edit with the keyboard or the inspector. The editor may refuse it, as it does a second arrow between two cards."""
    cards, edit = page.evaluate(READ_CANVAS)["cards"], rng.choice(EDITS)
    if edit == "add" or len(cards) < 2:
        return add(page, rng.choice(KINDS))
    name, other = rng.sample(cards, 2)
    page.keyboard.press("Escape")
    if edit == "disconnect":
        return disconnect_any(page, rng.sample(cards, len(cards)))
    part(page, name).press("Enter")
    field = page.get_by_label("Instances", exact=True)
    if edit == "connect":
        page.keyboard.press("a")
        part(page, other).focus()
        page.keyboard.press("Enter")
    elif edit == "rename":
        page.keyboard.press("F2")
        page.keyboard.type(f"名 {rng.randrange(1000)}\n")
    elif edit == "set" and field.count():
        field.fill(rng.choice(("0", "2", "3", "4")))
    else:
        page.keyboard.press({"delete": "Delete", "undo": "Control+z"}.get(edit, "ArrowDown"))


def disconnect_any(page: Page, cards: list[str]) -> None:
    """Delete the first arrow that is found halfway between two cards."""
    centres = [middle(part(page, name)) for name in cards]
    for (x, y), (other_x, other_y) in combinations(centres, 2):
        page.mouse.click((x + other_x) / 2, (y + other_y) / 2)
        if "→" in page.locator(".workbench-inspector header").first.inner_text():
            return page.keyboard.press("Delete")


def read_screen(page: Page) -> dict:
    """The canvas, its download if it has no invalid value, and the digest of the run on the stage."""
    page.get_by_role("application").focus()
    page.keyboard.press("Escape")
    page.keyboard.press("Escape")
    button, document = page.get_by_role("button", name="Download JSON"), None
    if button.is_enabled():
        with page.expect_download() as download:
            button.click()
        document = json.loads(download.value.path().read_bytes())
        expect(page.locator("[data-part]")).to_have_count(len(document["config"]["parts"]))
    is_running = "/runs/" in page.url and not page.locator(".workbench.outdated").count()
    digest = wait_until_done(page, f"/api/runs/{run_id(page)}/")["digest"] if is_running else None
    return page.evaluate(READ_CANVAS) | {"document": document, "digest": digest}


def open_from_my_work(page: Page) -> None:
    page.goto("/runs/")
    page.get_by_role("link", name="Open: ").first.click()
    settle(page)


def share(page: Page) -> None:
    token = page.locator("input[name=csrfmiddlewaretoken]").first.input_value()
    assert page.request.patch(f"/api/runs/{run_id(page)}/", data={"visibility": "unlisted"}, headers={"X-CSRFToken": token}).ok


def start_shop(page: Page) -> dict:
    page.goto("/draw/")
    page.get_by_label("Duration").and_(page.locator("input")).fill("2")
    page.get_by_role("button", name="Web shop").click()
    page.wait_for_url("**/runs/**")
    return saved(page)


@pytest.mark.parametrize("tried", [*proof_seeds(3, first=2, pieces=3), *soak_seeds(40)])
def test_random_edits_come_back_by_every_way(page, browser, tried):
    for seed in tried:
        rng = random.Random(seed)
        if seed % 2:
            page.goto("/draw/")
            page.get_by_label("Duration").and_(page.locator("input")).fill("2")
        else:
            start_shop(page)
        for _step in range(12):
            edit_at_random(page, rng)
        add(page, "Queue")
        settle(page)
        screen = read_screen(page)
        assert "queue" in " ".join(screen["cards"])

        with browser.new_context(
            base_url=page.stack.url, storage_state={"cookies": page.context.cookies()}, reduced_motion="reduce"
        ) as fresh:
            other = fresh.new_page()
            other.goto(page.url)
            settle(other)
            assert read_screen(other) == screen, seed
            open_from_my_work(other)
            assert read_screen(other) == screen, seed
            if screen["digest"]:
                share(page)
                fresh.clear_cookies()
                other.goto(page.url)
                assert read_screen(other) == screen, seed
            if screen["document"]:
                other.goto("/draw/")
                drop(other, "diagram.json", json.dumps(screen["document"]))
                expect(other.locator("[data-part]")).to_have_count(len(screen["cards"]))
                settle(other)
                assert read_screen(other) == screen, seed


def test_an_unfinished_diagram_survives_a_restart_and_an_edit_meanwhile_is_saved_after_it(page):
    start_shop(page)
    add(page, "Queue")
    settle(page)
    page.stack.stop()
    try:
        part(page, "checkout").click()
        page.get_by_role("button", name="Increase: Instances").click()
        expect(page.locator(".trail-note")).to_have_text("not saved")
        expect(page.locator("#view-results")).to_have_attribute("data-outdated", "Outdated result:")
    finally:
        page.stack.start()
    settle(page)
    screen = read_screen(page)
    page.evaluate("sessionStorage.clear()")
    open_from_my_work(page)
    assert read_screen(page) == screen and "queue" in screen["cards"] and screen["digest"]
    page.troubles.clear()  # the requests that failed


def test_an_earlier_version_is_only_viewed_and_a_second_tab_must_choose(page):
    first = start_shop(page)
    page.evaluate("dispatchEvent(new Event('blur'))")  # which keeps the run
    edited(page, lambda: add(page, "Service"))
    add(page, "Queue")
    settle(page)
    screen, latest = read_screen(page), page.get_by_role("link", name="Open the latest version")
    page.go_back()
    expect(latest).to_be_visible()
    page.go_forward()
    settle(page)
    assert read_screen(page) == screen

    with page.context.new_page() as other:
        other.goto(f"/runs/{first['id']}/")
        expect(other.get_by_role("link", name="Open the latest version")).to_be_visible()
        expect(other.locator("[data-part]")).to_have_count(len(first["config"]["parts"]))
        add(other, "Cache")  # Playwright declines to replace the newer version
        expect(other.locator(".trail-note")).to_have_text("not saved")
        open_from_my_work(page)
        assert read_screen(page) == screen
        other.once("dialog", lambda dialog: dialog.accept())
        other.get_by_role("button", name="Try again").click()
        settle(other)
        open_from_my_work(page)
        assert read_screen(page) == read_screen(other) != screen


def test_the_effect_of_an_edit_covers_no_part_of_the_canvas(page):
    page.set_viewport_size({"width": 1280, "height": 800})
    start_shop(page)
    part(page, "checkout").click()
    edited(page, page.get_by_role("button", name="Increase: Instances").click)
    effect, canvas = page.get_by_role("group", name="Effect of the edit").bounding_box(), page.get_by_role("application").bounding_box()
    assert effect["y"] >= canvas["y"] + canvas["height"]


def test_a_diagram_is_saved_as_a_scenario(page):
    start_shop(page)
    page.get_by_role("button", name="Save as scenario…").click()
    page.get_by_role("dialog").get_by_role("button", name="Save", exact=True).click()
    page.wait_for_url("**/scenarios/*/")
