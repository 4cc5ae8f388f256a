"""The page of a stress test on the running product. See also tests/front/test_stress_states.py."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, StorageState, expect

from tests.browser.accessibility import barriers
from tests.browser.conftest import wait_until_done
from tests.browser.layout import DETECTOR, WIDTH, faults
from tests.browser.page_api import posted
from tests.conftest import PATIENCE_MS
from tests.stack import Stack

pytestmark = pytest.mark.proof

API = "/api/stress-tests/"
POOL = {"servers": 4, "rate_per_s": 28, "service_ms": 100, "proxy": "nginx"}
REQUEST = {"pool": POOL, "tests": ["none", "slow", "errors"], "seeds": 2, "fault_s": 10}
DIAGRAM_REQUEST = {"scenario": "architecture-three-layers", "tests": ["slow"], "seeds": 2, "fault_s": 5}

Work = tuple[StorageState, str]


@pytest.fixture(scope="module")
def work(browser: Browser, stack: Stack) -> Work:
    """The cookies of a visitor, and the id of their finished stress test of a pool."""
    with browser.new_context(base_url=stack.url) as context:
        page = context.new_page()
        page.goto("/accounts/login/")
        key = finish(page, REQUEST)
        return context.storage_state(), key


@pytest.fixture
def owner(browser: Browser, stack: Stack, work: Work, request: pytest.FixtureRequest) -> Iterator[Page]:
    """A page of that visitor, in the language of the parameter, if there is one. The test fails if its console shows an error."""
    locale = getattr(request, "param", "en")
    size = {"width": 1440, "height": 900}
    with browser.new_context(base_url=stack.url, storage_state=work[0], locale=locale, viewport=size, reduced_motion="reduce") as context:
        context.add_init_script(DETECTOR)
        context.set_default_timeout(PATIENCE_MS)
        page, errors = context.new_page(), []
        page.on("pageerror", lambda error: errors.append(error.message))
        page.on("console", lambda message: message.type == "error" and errors.append(message.text))
        yield page
    assert errors == []


def finish(page: Page, body: dict) -> str:
    """The id of a new stress test, once it is done."""
    key = posted(page, API, body)["id"]
    wait_until_done(page, f"{API}{key}/")
    return key


def visit(page: Page, key: str) -> None:
    page.goto(f"/experiments/{key}/")
    expect(page.locator(".stress-chart svg")).to_be_visible()


def find_button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def test_a_shared_link_shows_the_same_cell_and_its_downloads(owner: Page, page: Page, work: Work) -> None:
    key = work[1]
    visit(owner, key)
    owner.locator('[data-cell="random/slow"]').click()
    assert page.request.get(owner.url).status == 404
    find_button(owner, "Share").click()
    find_button(owner, "Share by link").click()
    expect(find_button(owner, "Copy link")).to_be_focused()
    page.goto(owner.url)
    expect(page.locator(".stress-place")).to_have_text("Random · Slow")
    assert page.locator(".stress-cell").all_inner_texts() == owner.locator(".stress-cell").all_inner_texts()
    find_button(page, "Share").click()
    files = {}
    for title in ["JSON", "CSV", "Report (HTML)"]:
        with page.expect_download() as download:
            find_button(page, title).click()
        files[title] = Path(download.value.path()).read_text(encoding="utf-8")
    assert json.loads(files["JSON"]) == page.request.get(f"{API}{key}/").json()["stress"]
    assert "Least connections" in files["CSV"]
    assert "<table" in files["Report (HTML)"]


@pytest.mark.soak_except("pool-en")
@pytest.mark.parametrize(("name", "owner"), [("pool", "en"), ("pool", "zh-CN"), ("diagram", "en")], indirect=["owner"])
def test_page_has_no_accessibility_violations_and_no_clipped_text(owner: Page, work: Work, name: str) -> None:
    visit(owner, work[1] if name == "pool" else finish(owner, DIAGRAM_REQUEST))
    owner.locator(".stress-notes summary").click()
    assert [*faults(owner), *barriers(owner)] == []
    assert owner.evaluate(WIDTH) == 390


@pytest.mark.soak
def test_dialogs_have_no_accessibility_violations_and_return_the_focus(owner: Page, work: Work) -> None:
    visit(owner, work[1])
    found = []
    for name in ["SLO:", "Edit faults", "Configure", "Share"]:
        opener = owner.locator(".stress-head").get_by_role("button", name=name)
        opener.click()
        expect(owner.get_by_role("dialog")).to_be_visible()
        found += [*faults(owner, name), *barriers(owner, {"include": [["dialog[open]"]]})]
        owner.keyboard.press("Escape")
        expect(opener).to_be_focused()
    assert found == []
