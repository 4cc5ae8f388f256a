"""Sharing a run: as a single HTML file opened offline, and as an iframe on a third-party page."""

import re
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import seek
from tests.browser.shared_runs import shared_run
from tests.conftest import PATIENCE_MS
from tests.front.hands import choose_from

pytestmark = pytest.mark.proof

SCENARIO, BROKEN_S = "raft-figure-8-broken", 4.12
ACTING = re.compile(
    "^(Actions|Group actions|Heal|Compare|Undo|Share|Cancel|Go to the parent|Draw a network partition|Partition|Crash|Inject)"
)
NOBODY = "00000000-0000-4000-8000-000000000000"


@pytest.fixture
def quiet(browser):
    """quiet(**options) -> a page in a fresh browser context that records its errors."""
    contexts = []

    def new(**options):
        contexts.append(browser.new_context(viewport={"width": 1440, "height": 900}, reduced_motion="reduce", **options))
        page = contexts[-1].new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.troubles, page.asked = [], []
        page.on("console", lambda message: message.type in ("error", "warning") and page.troubles.append(message.text))
        page.on("pageerror", lambda error: page.troubles.append(str(error)))
        page.on("request", lambda request: page.asked.append(request.url))
        return page

    yield new
    for context in contexts:
        context.close()


@pytest.fixture
def elsewhere(tmp_path):
    """A directory, and the URL of a separate HTTP server that serves it."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=str(tmp_path)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield tmp_path, f"http://127.0.0.1:{server.server_address[1]}"
    server.shutdown()
    server.server_close()


def expect_read_only_stage(stage) -> None:
    """The page or frame shows the violation and offers no action."""
    expect(stage.locator("caption").filter(has_text="Nodes at").first).to_be_attached()
    assert [name for name in stage.get_by_role("button").all_inner_texts() if ACTING.match(name)] == []
    expect(stage.locator(".transport-now")).to_have_text(f"{BROKEN_S:.3f} s")


def leads_through_the_run(stage) -> None:
    """Open "Why?" and switch views."""
    stage.get_by_role("button", name="Why?", exact=True).first.click()
    expect(stage.get_by_role("heading", name="Why?")).to_be_visible()
    expect(stage.locator(".why-step.rule")).to_contain_text("violated the protocol at")
    stage.get_by_role("tab", name="Space-time").click()
    expect(stage.get_by_role("button", name="server-4, Server")).to_be_visible()


def test_exported_html_plays_offline(page, quiet, tmp_path):
    page.goto(f"/runs/{shared_run(page, SCENARIO)}/")
    choose_from(page, "Share", "Save as a file")
    with page.expect_download() as download:
        page.get_by_role("button", name="Save as a single HTML file").click()
    file = tmp_path / download.value.suggested_filename
    download.value.save_as(file)
    assert file.name.startswith("distviz-raft-figure-8-without-the-commit-rule-engine-")

    alone = quiet(offline=True)
    alone.goto(f"{file.as_uri()}#t={BROKEN_S}")
    expect_read_only_stage(alone)
    leads_through_the_run(alone)
    expect(alone.locator("a.term, a[href*='/learn/']")).to_have_count(0)  # a file has no course beside it
    seek(alone, 7)
    expect(alone.locator(".transport-now")).to_have_text(re.compile(r"^(6\.9|7\.0)"))
    alone.get_by_role("button", name="Play", exact=True).click()
    expect(alone.locator(".transport-now")).not_to_have_text(re.compile(r"^(6\.9|7\.0)"))
    alone.get_by_role("button", name="中文").click()
    expect(alone.get_by_role("tab", name="时空图")).to_be_visible()
    assert alone.troubles == []
    assert {url.partition(":")[0] for url in alone.asked} <= {"file", "blob", "data"}


def test_run_embeds_in_cross_origin_iframe(page, quiet, stack, elsewhere):
    run = shared_run(page, SCENARIO)
    folder, address = elsewhere
    for name, frames in (("blog", (f"embed/runs/{run}/?t={BROKEN_S}&speed=0.5", f"embed/runs/{NOBODY}/")), ("trap", (f"runs/{run}/",))):
        (folder / f"{name}.html").write_text(
            "<!doctype html><title>A blog</title><link rel=icon href=data:,>"
            + "".join(f'<iframe src="{stack.url}/{frame}" width="1300" height="700"></iframe>' for frame in frames),
            encoding="utf-8",
        )

    blog = quiet()
    blog.goto(f"{address}/blog.html")
    framed = blog.frame_locator("iframe >> nth=0")
    expect_read_only_stage(framed)
    expect(framed.get_by_role("combobox", name="Speed")).to_have_value("0.5")
    assert blog.context.cookies() == [], "whoever looks is asked for nothing"
    expect(blog.frame_locator("iframe >> nth=1").get_by_text("This run is private or no longer exists.")).to_be_visible()
    with blog.context.expect_page() as opened:
        framed.get_by_role("link", name="Open in distviz").click()
    assert opened.value.url.startswith(f"{stack.url}/runs/{run}/?t={BROKEN_S}")
    with blog.expect_console_message(lambda message: "frame-ancestors 'none'" in message.text):  # other pages cannot be framed
        blog.goto(f"{address}/trap.html")
