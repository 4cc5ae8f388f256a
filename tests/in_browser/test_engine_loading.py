"""The engine's download, cache and failures in Chromium, and its results in Firefox."""

import json
from gzip import decompress

import pytest
from playwright.sync_api import expect

from tests.conftest import PATIENCE_MS
from tests.in_browser import firefox
from tests.in_browser.example_links import link_with
from tests.in_browser.exports import run_on
from tests.in_browser.native import Worker

pytestmark = pytest.mark.proof

RAFT = "scenario-raft-first-election.html?t=2"
BACKEND = '(await import(new URL("../static/distviz/lib/rest.js", location.href).href)).backend.local'
START = f"""async () => {{
  const engine = await {BACKEND}.engine();
  await engine.start("raft").catch(() => {{}});
  return engine.state.value.phase;
}}"""
DIGEST = f"""async (run) => {{
  const local = {BACKEND};
  return new Promise((resolve, reject) => {{
    local.listeners.add((message) => message.error ? reject(message.error) : message.run?.id === run && resolve(message.run.digest));
    local.send({{ do: "watch", run, have: -1 }}).catch(reject);
  }});
}}"""
RECORD_STARTS = """{
  window.restored = [];
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message, ...rest) {
    if (message.do === "start") window.restored.push(Boolean(message.snapshot));
    post.call(this, message, ...rest);
  };
}"""
CACHE = '(await caches.open("distviz-engine:/lab/engine/"))'
SNAPSHOT_KEY = f"""async () => {{
  for (const end = Date.now() + {PATIENCE_MS}; Date.now() < end; await new Promise(requestAnimationFrame)) {{
    const key = (await {CACHE}.keys()).find(({{ url }}) => url.includes("/snapshot."));
    if (key) return key.url;
  }}
  throw new Error("No snapshot was stored");
}}"""
DAMAGE = f"""async (url) => {{
  const kept = await {CACHE}.match(url);
  await {CACHE}.put(url, new Response(new Uint8Array(await kept.arrayBuffer()).fill(7, 5000, 5e6), kept));
}}"""


@pytest.fixture
def wasm(site_folder):
    return site_folder / "engine" / json.loads((site_folder / "engine/manifest.json").read_bytes())["wasm"]


def open_stage(page, url=RAFT):
    page.goto(url)
    page.wait_for_function("() => performance.getEntriesByName('first picture').length > 0")


def assert_native_digest(page):
    run = link_with(1)
    assert page.evaluate(DIGEST, run) == Worker().watch(run)[0]["digest"]


def downloads(page):
    return [url.rpartition("/")[2] for url in page.requests if "/engine/" in url and url.endswith(".bin")]


def assert_failure(page, sentence):
    assert page.evaluate(START) == "failed"
    expect(page.locator(".engine-notice").get_by_role("alert")).to_contain_text(sentence)


def test_firefox_branches_with_the_native_digest(site):
    with firefox.opened() as page:
        open_stage(page, site + RAFT)
        run = firefox.act(page, "crash server-1")
        assert page.evaluate(DIGEST, run) == Worker().watch(run)[0]["digest"]


@pytest.mark.soak
def test_firefox_gives_the_native_digest_from_a_snapshot(site):
    with firefox.opened() as page:
        page.add_init_script(RECORD_STARTS)
        open_stage(page, site + RAFT)
        assert page.evaluate(START) == "ready"
        assert page.evaluate("window.restored") == [False]
        page.evaluate(SNAPSHOT_KEY)

        run = run_on(Worker(), "load_balancer")  # needs NumPy and a compiled kernel
        open_stage(page, f"{site}run.html#run={run}")
        assert page.evaluate(DIGEST, run) == Worker().watch(run)[0]["digest"]
        assert page.evaluate("window.restored") == [True]


def test_later_pages_use_the_cache_and_replace_what_is_old_or_damaged(reader, wasm):
    reader.add_init_script(RECORD_STARTS)
    open_stage(reader)
    reader.evaluate(f"async () => {CACHE}.put('../engine/python.old.bin', new Response(''))")
    reader.evaluate("async () => (await caches.open('distviz-engine:/other/engine/')).put('/other/engine/a.bin', new Response(''))")
    assert reader.evaluate(START) == "ready"
    snapshot = reader.evaluate(SNAPSHOT_KEY)
    assert wasm.name in downloads(reader) and not any("numpy" in name for name in downloads(reader))
    is_kept = "async (url) => Boolean(await caches.match(url))"
    assert [reader.evaluate(is_kept, url) for url in ("../engine/python.old.bin", "/other/engine/a.bin")] == [False, True]

    reader.requests.clear()
    open_stage(reader)
    assert_native_digest(reader)
    assert (downloads(reader), reader.evaluate("restored")) == ([], [True])

    for url in (snapshot, f"../engine/{wasm.name}"):
        reader.evaluate(DAMAGE, url)
    open_stage(reader)
    assert reader.evaluate(START) == "ready"
    assert (downloads(reader), reader.evaluate("restored")) == ([wasm.name], [True, False])


@pytest.mark.usefixtures("either_engine")
def test_a_failed_download_is_explained_playback_goes_on_and_retry_works(reader, wasm):
    content, pattern = reader.request.get(f"../engine/{wasm.name}").body(), f"**/{wasm.name}"
    open_stage(reader)
    for respond, sentence in (
        (lambda route: route.fulfill(status=404), f"HTTP 404 for {wasm.name}"),
        (lambda route: route.abort(), "Check your connection"),
        (lambda route: route.fulfill(body=content[:20]), "incomplete or damaged"),
        (lambda route: route.fulfill(body=content[:-8] + bytes(8)), "incomplete or damaged"),
    ):
        reader.route(pattern, respond)
        assert_failure(reader, sentence)
        reader.unroute(pattern)
    reader.errors[:] = [error for error in reader.errors if "Failed to load resource" not in error]
    timeline = reader.locator(".transport").get_by_role("slider").first
    before = timeline.get_attribute("aria-valuetext")
    reader.get_by_role("button", name="Play", exact=True).click()
    expect(timeline).not_to_have_attribute("aria-valuetext", before)
    reader.get_by_role("button", name="Pause", exact=True).click()
    reader.route(pattern, lambda _route: None)  # the download waits until this route is removed
    reader.get_by_role("button", name="Retry").click()
    expect(reader.locator(".engine-notice").get_by_role("progressbar")).to_be_visible()
    reader.unroute(pattern)
    expect(reader.locator(".engine-notice")).to_be_empty()
    assert_native_digest(reader)


@pytest.mark.usefixtures("either_engine")
def test_the_engine_starts_without_storage_and_hashing_from_a_host_that_decompresses(reader, wasm):
    reader.add_init_script("""
        Object.defineProperty(window, "caches", { get() { throw new DOMException("", "SecurityError"); } });
        delete Crypto.prototype.subtle;""")
    for file in (wasm, *wasm.parent.glob("worker.*"), *wasm.parent.glob("distviz-raft.*")):
        content = decompress(reader.request.get(f"../engine/{file.name}").body())
        reader.route(f"**/{file.name}", lambda route, _request, content=content: route.fulfill(body=content))
    open_stage(reader)
    assert_native_digest(reader)


def test_a_worker_that_cannot_run_is_explained(reader):
    """Each worker is the real script after a line that breaks something that it needs."""
    reader.add_init_script("window.Blob = class extends Blob { constructor(parts, type) { super([window.fault ?? '', ...parts], type); } }")
    open_stage(reader)
    for fault, sentence in (
        ("throw new Error('boom');", "crashed: Uncaught Error: boom"),
        ("WebAssembly.compile = async () => new WebAssembly.Module(new Uint8Array(8));", "too old"),
        ("WebAssembly.instantiate = async () => { throw new RangeError('Cannot allocate Wasm memory'); };", "out of memory"),
        ("WebAssembly.Instance = function () { throw new WebAssembly.RuntimeError('unreachable'); };", "crashed: RuntimeError"),
    ):
        reader.evaluate("(fault) => { window.fault = fault; }", fault)
        assert_failure(reader, sentence)
    reader.evaluate("delete window.WebAssembly")
    assert_failure(reader, "needs WebAssembly")
    reader.locator(".engine-notice").get_by_role("button", name="Dismiss").click()
    expect(reader.locator(".engine-notice")).to_be_empty()
    reader.errors.clear()


def test_the_client_queues_stops_and_replaces_an_unusable_snapshot(reader):
    open_stage(reader)
    assert (
        reader.evaluate("""async () => {
      const { Engine } = await import("../static/distviz/engine/client.js");
      const log = [], size = { size: 1 };
      const manifest = { worker: "a", wasm: "a", archives: [], packages: { toy: ["a"] }, systems: { toy: ["toy"] }, files: { a: size } };
      const snapshot = async () => ({ blob: new Blob(), save: (blob) => log.push(`saved ${blob}`) });
      const files = { manifest: async () => manifest, read: async () => new Uint8Array(1), snapshot };
      const spawn = () => ({
        terminate: () => log.push("terminate"),
        async postMessage(message) {
          await log.push(message.do);
          const started = [{ is: "snapshot", blob: "early" }, { is: "ready" }, { is: "snapshot", blob: "late" }];
          if (message.do === "start") this.snapshot = message.snapshot;
          if (message.do === "import") for (const data of this.snapshot ? [{ is: "failed" }] : started) this.onmessage({ data });
        },
      });
      const engine = new Engine({ files, spawn });
      engine.send("dropped");
      const stopped = engine.start().catch((error) => error.name);
      engine.stop();
      log.push(await stopped, engine.state.value.phase);
      engine.send("queued");
      await Promise.all([engine.start("toy"), engine.start("toy")]);
      return log.join(", ");
    }""")
        == "AbortError, idle, start, install, import, terminate, start, install, import, saved early, receive"
    )


def test_python_starts_while_numpy_is_still_downloading(reader):
    reader.add_init_script(RECORD_STARTS)
    reader.route("**/engine/numpy.*", lambda _route: None)
    with reader.expect_request("**/engine/numpy.*"):
        reader.goto("draw.html")
    assert reader.evaluate("restored") == [False]
    reader.evaluate(SNAPSHOT_KEY)
    expect(reader.locator(".engine-notice")).to_contain_text("Loading the simulator")
