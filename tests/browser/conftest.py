"""For the tests that play the product in a real browser: pages that report what went wrong in them."""

import re
import time
from pathlib import Path

import pytest
from playwright.sync_api import Error, Locator, Page, expect

from tests.browser.accessibility import VIEWS
from tests.conftest import PATIENCE_MS
from tests.kept_page import KeptPage, lent

TRACES = Path(__file__).resolve().parents[3] / "shared" / "traces"
AZURE = TRACES / "AzureLLMInferenceTrace_conv.csv.gz"
CONCEPT = "leader-election"

needs_azure = pytest.mark.skipif(not AZURE.exists(), reason=f"the real trace {AZURE.name} is not here")


@pytest.fixture(scope="session")
def kept(browser, product):
    """The page that all tests share, one after the other; paths in it are the product's own."""
    keeper = KeptPage(browser, f"{product.url}/jsi18n/", base_url=product.url, viewport={"width": 1440, "height": 900})
    yield keeper
    keeper.close()


@pytest.fixture
def page(request, kept, stack):
    """A page of the running product, of a visitor who has never been there; the test fails where its console had an error."""
    for page in lent(kept, request.session):
        page.set_default_timeout(PATIENCE_MS)
        page.emulate_media(reduced_motion="reduce")  # playback takes a whole core for as long as a test waits
        page.stack = stack
        yield page


@pytest.fixture
def autoplay(page):
    """For tests that watch playback."""
    page.emulate_media(reduced_motion="no-preference")


@pytest.fixture(params=[pytest.param([], id="no audit"), pytest.param(VIEWS, id="every view", marks=pytest.mark.soak)])
def views(request):
    """The views in which a journey audits the pages that it passes. Each takes seconds, so only the soak has them."""
    return request.param


@pytest.fixture
def staff(page):
    """The page, signed in with the password that the product told when it was new."""
    told, = [line for line in [*page.stack.past, *page.stack.lines] if "with the password" in line]
    page.goto("/accounts/login/?next=/admin/")
    page.get_by_label("Username").fill("admin")
    page.get_by_label("Password", exact=True).fill(re.search(r"with the password (\S+)", told).group(1))
    page.get_by_role("main").get_by_role("button", name="Sign in").click()
    page.wait_for_url("**/admin/")
    return page


@pytest.fixture(scope="session")
def site(tmp_path_factory):
    """The URL of a static export with one concept, in a subfolder of a plain file server."""
    from simulator.scenarios.course import library  # the benchmarks import this module without Django's settings
    from simulator.web.course.site import Site
    from tests.lessons.exported import served

    root = tmp_path_factory.mktemp("host")
    Site(root / "some" / "course").write([CONCEPT], library.page(CONCEPT).scenarios[:1], lambda done, total: None)
    with served(root) as url:
        yield f"{url}some/course/"


def run_button(page: Page, title: str) -> Locator:
    """Open the home page and return the Run button of a scenario, after pressing "All" of its system if that is needed."""
    page.goto("/")
    expect(page.locator(".player")).to_be_visible()  # from then on the stage comes in place of the home page
    button = page.get_by_label(f"Run: {title}", exact=True)
    if not button.is_visible():
        page.locator("details").filter(has=button).locator("summary").click()
    return button


def run_scenario(page: Page, title: str) -> str:
    """Press Run on the home page; the id of the Run whose stage opens."""
    run_button(page, title).click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    return run_id(page)


def run_id(page: Page) -> str:
    """The id in the address of a stage or a comparison."""
    return re.search("/(?:runs|compare)/([0-9a-f-]{36})/", page.url).group(1)


def wait_until_done(page: Page, path: str, patience_s: float = 300) -> dict:
    """The JSON at `path` (a Run or a Comparison) once everything in it has been computed."""
    began = time.monotonic()
    while (waited_s := time.monotonic() - began) < patience_s:
        try:
            found = page.request.get(path).json()
        except Error:
            page.wait_for_timeout(50)  # the server is away for a moment, in the tests that restart it
            continue
        states = {lane["state"] for lane in found.get("runs", [found])}
        if states == {"done"}:
            return found
        assert not states & {"failed", "cancelled", "budget"}, found
        page.wait_for_timeout(min(50 + 200 * waited_s, 500))  # each poll takes CPU time from the worker
    raise AssertionError(f"{path} was not done in time")


def seek(page: Page, at_s: float) -> None:
    """Drag the scrubber to `at_s` and wait until the cursor is there."""
    track = page.get_by_role("slider", name="Time")
    box = track.bounding_box()
    whole = float(track.get_attribute("aria-valuemax"))
    track.click(position={"x": box["width"] * at_s / whole, "y": box["height"] / 2})


def find_server(page: Page, lane: int = 0) -> tuple[str, dict]:
    """A server on the picture of a lane and its position there, found as a person does: click, read the inspector."""
    canvas = page.get_by_role("application").nth(lane)
    box = canvas.bounding_box()
    heading = page.get_by_role("complementary", name="Inspector").get_by_role("heading", level=2)
    for y in range(int(box["height"] * 0.5), int(box["height"]), 10):
        for x in range(int(box["width"] * 0.25), int(box["width"]), 30):
            canvas.click(position={"x": x, "y": y})
            name = heading.inner_text()
            if re.fullmatch(r"server-\d+", name):
                return name, {"x": x, "y": y}
    raise AssertionError("no server answered to a click")
