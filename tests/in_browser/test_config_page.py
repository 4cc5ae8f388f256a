"""The page "Test a config" on an interactive site: from the home page to a table, and on to a stress test."""

import re
from urllib.parse import unquote, urlsplit

import pytest
from playwright.sync_api import expect

from tests.front.editor_page import drop
from tests.in_browser.pyodide import bundle
from tests.studies.edit.comparing import SHOP, write_log
from tests.studies.edit.patch_downloads import apply_patch

pytestmark = pytest.mark.proof

COMPUTED_MS = 300_000
VERDICT = ".edit-verdict:not(.is-outdated)"
COUNT_STARTS = """
window.starts = [];
Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }); // so there is no assistant
window.Worker = class extends Worker {
  postMessage(message) {
    if (message.do === "start") starts.push([message.entry.split(".").at(-2), Boolean(message.snapshot)]);
    super.postMessage(message);
  }
};"""
WATCH_ASSISTANT = """
window.heard = [];
Object.defineProperties(navigator, { hardwareConcurrency: { value: 2 }, deviceMemory: { value: 8 } });
window.Worker = class extends Worker {
  constructor(...values) {
    super(...values);
    const kinds = (heard[heard.length] = []);
    this.addEventListener("message", ({ data }) => kinds.push(data.text ? JSON.parse(data.text).is : data.is));
  }
};"""
HAS_SNAPSHOT = """async () => {
  const cache = await caches.open((await caches.keys())[0]);
  return (await cache.keys()).some((request) => /snapshot.*editor/.test(request.url));
}"""


def add_line(page, after, line):
    page.locator(".cm-line", has_text=after).first.click()
    page.keyboard.press("End")
    page.keyboard.insert_text(f" {line}")


def test_manifests_get_their_reader_and_a_propagation_time_can_be_stated(reader):
    reader.goto("editor.html")
    reader.get_by_role("button", name="Kubernetes").click()
    expect(reader.locator(VERDICT)).to_contain_text("The rollout drops", timeout=COMPUTED_MS)
    expect(reader.locator(".edit-lanes")).to_be_visible()
    reader.get_by_role("button", name="Startup and shutdown").click()
    reader.get_by_label("Endpoint propagation").fill("20")
    reader.get_by_role("button", name="Update").click()
    expect(reader.locator(VERDICT)).to_contain_text("Stated: an endpoint propagation", timeout=COMPUTED_MS)


def test_the_patch_has_the_files_own_encoding(reader, tmp_path):
    content = f"# 商店\n{SHOP}".encode("gb18030")
    reader.goto("editor.html")
    expect(reader.locator(".config-start")).to_be_visible()
    drop(reader, {"shop.conf": content})
    add_line(reader, "商店", "上海")
    with reader.expect_download(timeout=COMPUTED_MS) as download:
        reader.get_by_role("button", name="Download patch").click()
    patched = apply_patch(download.value.path().read_bytes(), {"shop.conf": content}, tmp_path)
    assert patched == {"shop.conf": f"# 商店 上海\n{SHOP}".encode("gb18030")}


def test_a_dropped_file_and_log_get_a_verdict_and_are_sent_nowhere(reader, site_folder):
    sent, sockets = [], []
    reader.context.on("request", lambda request: sent.append(request))  # noqa: PLW0108 (Playwright sets an attribute on its handlers)
    reader.on("websocket", lambda socket: sockets.append(socket.url))
    reader.add_init_script(COUNT_STARTS)
    reader.goto("home.html")
    reader.locator(".player").wait_for()
    assert [url for url in reader.requests if "/engine/" in url] == []

    drop(reader, {"shop.conf": SHOP, "access.log": write_log()})
    expect(reader.locator(".engine-status")).to_be_visible()
    expect(reader.locator(VERDICT)).to_be_visible(timeout=COMPUTED_MS)
    expect(reader.get_by_role("link", name="Test a config")).to_have_attribute("aria-current", "true")
    add_line(reader, "proxy_pass", "proxy_next_upstream off;")
    expect(reader.locator(".edit-table [data-change=worse]").first).to_be_visible(timeout=COMPUTED_MS)
    assert reader.evaluate("starts") == [["editor", False]]

    while not reader.evaluate(HAS_SNAPSHOT):
        pass
    reader.reload()
    expect(reader.locator(".edit-table [data-change=worse]").first).to_be_visible(timeout=COMPUTED_MS)
    assert reader.evaluate("starts") == [["editor", True]], "the snapshot was unusable"

    fetched = [request for request in sent if not request.url.startswith(("blob:", "data:"))]
    assert {(request.method, request.post_data_buffer, urlsplit(request.url).query) for request in fetched} == {("GET", None, "")}
    paths = {unquote(urlsplit(request.url).path) for request in fetched}
    assert [path for path in paths if not (site_folder.parent / path.lstrip("/")).is_file()] == []
    assert sockets == []


@pytest.mark.usefixtures("either_engine")
def test_the_editor_replaces_a_running_engine_and_keeps_its_own_for_a_stress_test(reader):
    reader.add_init_script(COUNT_STARTS)
    reader.goto("home.html")
    reader.locator(".player").wait_for()
    reader.evaluate("async () => (await (await import('../static/distviz/lib/rest.js')).backend.local.engine()).start('load_balancer')")
    of_editor = [name for name in bundle() if "editor" in name]
    assert of_editor and not any(url.endswith(tuple(of_editor)) for url in reader.requests)

    drop(reader, {"shop.conf": SHOP})
    expect(reader.locator(VERDICT)).to_be_visible(timeout=COMPUTED_MS)
    reader.get_by_role("button", name="Compare strategies").click()
    expect(reader.locator(".stress-cell").first).to_be_visible(timeout=COMPUTED_MS)
    expect(reader).to_have_url(re.compile(r"/stress\.html#run="))
    assert [entry for entry, _is_restored in reader.evaluate("starts")] == ["browser_engine", "editor"]


@pytest.mark.usefixtures("either_engine")
def test_a_second_worker_computes_cells_once_the_first_table_is_done(reader):
    reader.add_init_script(WATCH_ASSISTANT)
    reader.goto("editor.html")
    reader.locator(".config-start").wait_for()
    drop(reader, {"shop.conf": SHOP})
    reader.wait_for_function("() => heard[1]?.includes('ready')", timeout=COMPUTED_MS)
    add_line(reader, "proxy_pass", "proxy_next_upstream off;")
    reader.wait_for_function("() => heard[1].includes('cells')", timeout=COMPUTED_MS)
    expect(reader.locator(".edit-table [data-change=worse]").first).to_be_visible(timeout=COMPUTED_MS)
    assert reader.evaluate("heard.map((kinds) => kinds.includes('failed'))") == [False, False]


@pytest.mark.usefixtures("either_engine")
def test_a_sample_waits_for_retry_after_a_failed_download(reader):
    reader.route("**/engine/editor-libraries.*", lambda route: route.fulfill(status=404))
    reader.goto("../zh-hans/editor.html")
    reader.get_by_role("button", name="Envoy").click()
    reader.locator(".cm-content").wait_for()
    expect(reader.locator(".engine-status[role=alert]")).to_contain_text("404", timeout=COMPUTED_MS)
    reader.errors.clear()

    reader.unroute("**/engine/editor-libraries.*")
    reader.locator(".engine-status").get_by_role("button", name="重试").click()
    expect(reader.locator(VERDICT)).to_contain_text(re.compile("[一-鿿]"), timeout=COMPUTED_MS)
    reader.errors.clear()
