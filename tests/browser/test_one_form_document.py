"""After random edits of a scenario's form, whatever is kept, downloaded, run or shared is what the screen shows."""

import json
import re
from random import Random
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Locator, Page, expect

import distviz
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin_index
from simulator.scenarios.mistake import Mistake
from simulator.stage.systems import first_config
from tests.browser.conftest import wait_until_done
from tests.browser.page_api import posted
from tests.browser.random_edits import edit_at_random, find_mismatches, read_screen
from tests.proof import single_seeds
from tests.web.work_samples import LANES

pytestmark = pytest.mark.proof

EDITS = 8
MAX_ATTEMPTS = 10
CURVE = {"law": "curve", "points": [[0, 20], [1, 60], [2, 30]]}
SYSTEMS = sorted(set(builtin_index().values()))
STARTS = {system: {"system": system} for system in SYSTEMS} | {
    "curve": {"system": "load_balancer", "config": {"arrivals": CURVE}},
    "lanes": {"system": "load_balancer", "compare": LANES, "compare_by_default": True},
}


def create_scenario(page: Page, start: str) -> dict:
    base = {"format": "distviz-scenario/1", "title": "Mine", "duration_s": 2, "config": first_config(STARTS[start]["system"])}
    page.goto("/accounts/login/")
    return posted(page, "/api/scenarios/", {"document": base | STARTS[start]})


def read_stored(page: Page, url: str) -> dict:
    return page.request.get(f"/api{urlsplit(url).path}").json()["document"]


def find_button(place: Page | Locator, name: str) -> Locator:
    return place.get_by_role("button", name=name, exact=True)


def download(page: Page) -> dict:
    with page.expect_download() as started:
        find_button(page, "Download JSON").dispatch_event("click")
    return json.loads(started.value.path().read_bytes())


def upload(page: Page, document: dict) -> None:
    file = {"name": "scenario.json", "mimeType": "application/json", "buffer": json.dumps(document).encode()}
    page.get_by_label("Upload JSON").set_input_files(file)
    page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))")


def edit_scenario(page: Page, rng: Random) -> dict:
    """Make random edits and a certain one, and return the download. An upload takes back each edit that is invalid."""
    valid = download(page)
    for _edit in range(EDITS):
        edit_at_random(page, rng)
        edited = download(page)
        try:
            parse(edited)
            valid = edited
        except Mistake:
            upload(page, valid)
    upload(page, valid | {"seed": valid["seed"] + 1})  # this also sorts the rows of actions, as saving does
    expect(page.locator("#field-seed")).to_have_value(str(valid["seed"] + 1))
    return parse(download(page)).document()


def wait_for_lanes(page: Page) -> list[dict]:
    page.wait_for_url(re.compile("/(runs|compare)/[0-9a-f-]{36}/"))
    done = wait_until_done(page, "/api" + urlsplit(page.url).path.replace("/compare/", "/comparisons/"))
    return done.get("runs", [done])


def run_form(page: Page) -> list[dict]:
    find_button(page.locator("#form"), "Run").click()
    return wait_for_lanes(page)


def list_digests(lanes: list[dict]) -> list[str]:
    return [lane["digest"] for lane in lanes]


@pytest.fixture(autouse=True)
def allow_refusals(page: Page):
    """The browser logs the server's response to each invalid edit."""
    yield
    page.troubles[:] = [trouble for trouble in page.troubles if "status of 400" not in trouble]


@pytest.mark.parametrize("seed", single_seeds(1, soak=3))
@pytest.mark.parametrize(
    "start", [pytest.param(start, marks=() if start in ("curve", "lanes", "raft") else pytest.mark.soak) for start in STARTS]
)
def test_every_way_out_of_the_form_has_the_document_on_the_screen(page: Page, start: str, seed: int) -> None:
    rng = Random(f"{start} {seed}")
    original = create_scenario(page, start)
    page.goto(original["url"])
    first_screen = read_screen(page)
    document = edit_scenario(page, rng)
    screen = read_screen(page)
    assert find_mismatches(screen, document) == {}
    page.reload()
    assert read_screen(page) == screen

    lanes = run_form(page)
    if start != "lanes":
        assert list_digests(lanes) == [distviz.simulate(document).digest]
    page.go_back()
    assert read_screen(page) == screen

    find_button(page, "Save as scenario…").click()
    with page.expect_navigation():
        find_button(page.get_by_role("dialog"), "Save").click()
    assert read_stored(page, page.url) == document | {"title": "Mine (my copy)"}
    assert read_screen(page) == screen
    assert list_digests(run_form(page)) == list_digests(lanes)

    page.goto(original["url"])
    assert read_screen(page) == first_screen
    assert read_stored(page, original["url"]) == original["document"]
    document = edit_scenario(page, rng)
    screen = read_screen(page)
    find_button(page, "Save").click()
    expect(find_button(page, "Save")).to_be_disabled()
    assert read_stored(page, original["url"]) == document
    page.reload()
    assert read_screen(page) == screen
    expect(page.locator(".draft-note")).to_have_count(0)


@pytest.mark.parametrize("seed", single_seeds(1, soak=3))
@pytest.mark.soak_except("load_balancer-1")
@pytest.mark.parametrize("start", ["load_balancer", "raft", "replicated_store", "replicated_log"])
def test_the_link_to_a_run_gives_its_reader_the_form_that_started_it(page: Page, start: str, seed: int) -> None:
    page.goto(create_scenario(page, start)["url"])
    edit_scenario(page, Random(f"link {start} {seed}"))
    screen = read_screen(page)
    [run] = run_form(page)
    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    assert page.request.patch(f"/api{run['url']}", data={"visibility": "unlisted"}, headers={"X-CSRFToken": token}).ok
    page.goto("/jsi18n/")
    page.context.clear_cookies()
    page.evaluate("sessionStorage.clear()")
    page.goto(run["url"])
    page.get_by_role("link", name="Configure").click()
    assert read_screen(page) == screen
    assert list_digests(run_form(page)) == [run["digest"]]


def edit_lanes(page: Page, rng: Random) -> dict[str, object]:
    """Edit a new comparison at random until it starts, and return the last screen."""
    for _attempt in range(MAX_ATTEMPTS):
        for _edit in range(2 * EDITS):
            edit_at_random(page, rng)
        screen = read_screen(page)
        page.reload()
        assert read_screen(page) == screen
        find_button(page, "Start the comparison").click()
        page.locator("#form [role=alert], .lane-canvas").first.wait_for()
        if "/new/" not in page.url:
            return screen
        find_button(page, "Discard the draft").click()
    raise AssertionError("no edit was valid")


@pytest.mark.parametrize("seed", single_seeds(1, soak=3))
@pytest.mark.soak_except("lanes-1")
@pytest.mark.parametrize("start", ["lanes", "raft", "replicated_store", "replicated_log"])
def test_lanes_are_run_saved_and_configured_again_as_the_screen_shows_them(page: Page, start: str, seed: int) -> None:
    original = create_scenario(page, start)
    page.goto(original["url"])
    edit_scenario(page, Random(f"shared {start} {seed}"))
    find_button(page, "Compare…").click()
    page.wait_for_url("**/compare/new/**")
    screen = edit_lanes(page, Random(f"lanes {start} {seed}"))
    lanes = wait_for_lanes(page)
    stage = page.url
    assert find_mismatches(screen, {"lanes": lanes, "seed": lanes[0]["seed"]}) == {}
    assert read_stored(page, original["url"]) == original["document"]

    page.go_back()
    with page.expect_navigation():
        find_button(page, "Save to the scenario").click()
    assert list_digests(run_form(page)) == list_digests(lanes)

    page.goto(stage)
    page.get_by_role("link", name="Configure").click()
    assert list_digests(run_form(page)) == list_digests(lanes)
