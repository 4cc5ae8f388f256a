"""The stage and its Results call the pool and the servers as the owner's file does, and an embed does not."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.forms import import_configuration
from tests.browser.page_api import posted

pytestmark = pytest.mark.proof

ID = re.compile(r"server-\d")
CRASH = {"at_ns": 10**9, "kind": "crash", "target": "server-1"}
NOTE_TEXTS = """() => {
  const fill = CanvasRenderingContext2D.prototype.fillText;
  globalThis.drawn = new Set();
  CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
    globalThis.drawn.add(text);
    return fill.call(this, text, ...place);
  };
}"""


def import_pool(page, hosts):
    """The scenario of a pool `zebra` with these servers, of which the second crashes."""
    servers = "".join(f"server {host};\n" for host in hosts)
    text = f"upstream zebra {{\n{servers}}}\nserver {{ location / {{ proxy_pass http://zebra; }} }}"
    document = page.request.get(f"/api/scenarios/{import_configuration(page, text.encode())}/").json()["document"]
    return document | {"duration_s": 10, "warm_up_s": 0, "actions": [CRASH]}


def read_page(page):
    """All its text, also that for screen readers and in tooltips, and what was drawn since the last call."""
    attributes = "[...document.querySelectorAll('*')].flatMap((one) => [one.title, one.ariaLabel, one.placeholder])"
    return page.evaluate(f"[document.querySelector('.stage').textContent, ...{attributes}, ...(globalThis.drawn ?? [])].join(' ')")


def open_stage(page, address):
    """Resolves once the picture has been drawn again with its texts noted."""
    page.goto(f"{address}?t=5")
    expect(page.locator(".stage canvas").first).to_be_visible()
    page.evaluate(NOTE_TEXTS)
    page.keyboard.press("ArrowRight")
    page.wait_for_function("() => globalThis.drawn.size > 0")


def test_the_owner_sees_names_on_the_stage_in_a_branch_and_in_results(page):
    hosts = ["api-a.internal:8080", "api-b.internal:8080", "api-c.internal:8080"]
    document = import_pool(page, hosts)
    document["proxy"]["names"]["servers"][2] = hosts[2] = "<img src=x>"
    run = posted(page, "/api/runs/", {"document": document})
    wait_until_done(page, f"/api/runs/{run['id']}/")
    open_stage(page, run["url"])
    expect(page.get_by_role("heading", level=1)).to_contain_text("zebra")
    expect(page.locator(".verdict-strip")).to_contain_text(hosts[1])
    assert set(hosts) <= set(page.evaluate("[...globalThis.drawn]")) and not ID.search(read_page(page))

    for _node in ("clients", "balancer", "first server"):
        page.keyboard.press("n")
    page.keyboard.press("Control+k")
    expect(page.get_by_role("option", name=f"Crash: {hosts[0]}")).to_be_visible()
    assert not ID.search(read_page(page))
    page.get_by_role("option", name=f"Crash: {hosts[0]}").click()
    expect(page.locator(".branch-chip")).to_contain_text(f"Crash {hosts[0]}")
    page.wait_for_url(lambda url: run["id"] not in url)
    assert wait_until_done(page, f"/api/runs/{run_id(page)}/")["journal"][0]["target"] == "server-0"
    for view, host in (("Log", hosts[1]), ("Results", hosts[2])):
        page.get_by_role("tab", name=view, exact=True).click()
        expect(page.get_by_role("tabpanel")).to_contain_text(host)
        assert not ID.search(read_page(page)), view

    token = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "csrftoken")
    assert page.request.patch(f"/api/runs/{run['id']}/", data={"visibility": "unlisted"}, headers={"X-CSRFToken": token}).ok
    open_stage(page, f"/embed{run['url']}")
    assert "server-1" in read_page(page) and not re.search("zebra|internal", page.content() + read_page(page))
