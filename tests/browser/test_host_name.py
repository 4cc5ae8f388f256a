"""A shared installation under a host name, which the browser maps to loopback, gives links that others can open."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from tests.conftest import PATIENCE_MS
from tests.deployment import HOST
from tests.front.hands import choose_from
from tests.stack import Stack
from tests.suite.browser import ARGUMENTS
from tests.tools import chromium

pytestmark = [pytest.mark.soak, pytest.mark.stack]  # a second server and browser; tests/front/test_sharing.py has each step

START = """async () => {
  const headers = { "Content-Type": "application/json", "X-CSRFToken": document.cookie.match(/csrftoken=(\\w+)/)[1] };
  const body = JSON.stringify({ scenario: "raft-first-election" });
  return (await (await fetch("/api/runs/", { method: "POST", headers, body })).json()).url;
}"""


@pytest.fixture(scope="module")
def open_page(browser, launch_browser, tmp_path_factory):
    """open_page() -> the page of a new visitor. `browser` skips the tests if there is no Chromium."""
    stack = Stack(tmp_path_factory.mktemp("named"), ALLOWED_HOSTS=f"127.0.0.1,{HOST}", DISTVIZ_WORKERS="1").start()
    rules = ["--no-proxy-server", f"--host-resolver-rules=MAP {HOST} 127.0.0.1"]
    mapped = launch_browser(executable_path=chromium.find(), args=[*ARGUMENTS, *rules])

    def new():
        page = mapped.new_page(base_url=f"http://{HOST}:{stack.port}", viewport={"width": 1440, "height": 900}, reduced_motion="reduce")
        page.set_default_timeout(PATIENCE_MS)
        return page

    yield new
    mapped.close()
    stack.stop()


def test_a_shared_link_has_the_host_name_and_can_be_revoked(open_page):
    owner, reader = open_page(), open_page()
    owner.goto("/runs/")
    owner.goto(owner.evaluate(START))
    assert reader.goto(owner.url).status == 404
    choose_from(owner, "Share", "Share a link to this moment")
    revoke = owner.get_by_role("button", name="Make it private again")
    expect(revoke).to_be_visible()
    link = re.search(r"http://\S+", owner.get_by_text("can now view the run").inner_text())[0]  # plain HTTP has no clipboard
    assert urlsplit(link).hostname == HOST and reader.goto(link).status == 200
    with owner.expect_response(lambda response: response.request.method == "PATCH"):
        revoke.click()
    assert reader.reload().status == 404
