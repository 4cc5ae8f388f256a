"""A program has no network, no stored work and no effect on the next one. Every request goes to the site's own file server."""

import json
from http.server import SimpleHTTPRequestHandler

import pytest

from tests.in_browser import firefox
from tests.in_browser.programs import PAGE, echo_with

pytestmark = pytest.mark.proof

PROBE = """self.onmessage = async ({ data: url }) => {
  const settled = (target) => new Promise((done, failed) => Object.assign(target, { onmessage: done, onsuccess: done, onerror: failed }));
  const nested = new Blob([`fetch("${url}nested", { mode: "no-cors" }).finally(() => postMessage(0)).catch(() => {})`]);
  const attempts = {
    fetch: () => fetch(url + "fetch", { mode: "no-cors" }),
    xhr() { const request = new XMLHttpRequest(); request.open("GET", url + "xhr", false); request.send(); },
    script: () => importScripts(url + "script"),
    module: () => import(url + "module"),
    socket: () => settled(new WebSocket(url.replace("http", "ws") + "socket")),
    events: () => settled(new EventSource(url + "events")),
    font: () => new FontFace("probe", `url(${url}font)`).load(),
    nested: () => settled(new Worker(URL.createObjectURL(nested))),
  };
  const stores = { caches: () => caches.keys(), indexedDB: () => settled(indexedDB.open("distviz-programs")) };
  const opened = [];
  for (const [name, attempt] of Object.entries({ ...attempts, ...stores })) {
    try { await attempt(); if (name in stores) opened.push(name); } catch {}
  }
  postMessage({ is: "message", text: JSON.stringify(opened) });
};"""
FIRST_REPLY = """async ([source, message, isSandboxed]) => {
  const { spawnSandboxed } = await import(new URL("../static/distviz/programs/sandbox.js", location.href));
  const worker = isSandboxed ? spawnSandboxed(source) : new Worker(URL.createObjectURL(new Blob([source])));
  worker.postMessage(message);
  const reply = await new Promise((done) => (worker.onmessage = ({ data }) => data.is === "ready" || done(data)));
  worker.terminate();
  return reply.text ?? reply.detail;
}"""
OUTPUTS = """async (sources) => {
  const { Tester } = await import(new URL("../static/distviz/programs/tester.js", location.href));
  const [tester, outputs] = [new Tester("build-echo"), []];
  for (const source of sources) {
    const { report } = await tester.run({ source, seed: 1 }, "-w echo --node-count 1 --time-limit 1");
    outputs.push([report.outcome, ...tester.output.value.lines]);
  }
  tester.stop();
  return outputs;
}"""
INTRUDER = """
import builtins, js, os
def request():
    xhr = js.XMLHttpRequest.new()
    xhr.open("GET", URL, False)
    xhr.send()
for attempt in (request, lambda: js.indexedDB.open("distviz-programs"), lambda: js.localStorage, lambda: js.document):
    try:
        attempt()
        print("allowed")
    except Exception:
        print("refused")
js.left = builtins.left = 1
os.makedirs("/tmp/left", exist_ok=True)
"""
TRACES = 'import builtins, js, os\nprint(hasattr(js, "left"), hasattr(builtins, "left"), os.path.exists("/tmp/left"))\n'


@pytest.fixture
def probed(monkeypatch):
    """What follows `probe-` in the file server's request log."""
    names = set()
    monkeypatch.setattr(SimpleHTTPRequestHandler, "log_request", lambda handler, *_rest: names.update(handler.path.split("probe-")[1:]))
    return names


@pytest.fixture(scope="module", params=["chromium", pytest.param("firefox", marks=pytest.mark.soak)])
def evaluate(request, browser, site):
    """Calls a function on an exercise's page."""
    with firefox.opened() if request.param == "firefox" else browser.new_page() as page:
        page.goto(site + PAGE)
        yield page.evaluate


def test_the_sandbox_blocks_what_an_ordinary_worker_can_do(evaluate, site, probed):
    assert json.loads(evaluate(FIRST_REPLY, [PROBE, f"{site}probe-", True])) == []
    assert probed == set()
    assert json.loads(evaluate(FIRST_REPLY, [PROBE, f"{site}probe-", False])) == ["caches", "indexedDB"]
    assert probed == {"fetch", "xhr", "script", "module", "socket", "events", "font", "nested"}


def test_only_limited_messages_leave_the_sandbox(evaluate):
    for source in (
        'postMessage({ is: "message", text: "x".repeat(1_000_001) })',
        'postMessage({ is: "message", bytes: new Uint8Array(16_000_001) })',
        'for (let sent = 0; sent < 10_000; sent += 1) postMessage({ is: "missing", name: "numpy" }); postMessage({ is: "message" })',
    ):
        assert evaluate(FIRST_REPLY, [source, None, True]) == "sandbox limit exceeded"
    late_snapshot = 'for (const is of ["ready", "snapshot", "message"]) postMessage({ is, text: is })'
    assert evaluate(FIRST_REPLY, [late_snapshot, None, True]) == "message"


def test_python_reaches_neither_the_site_nor_the_next_program(evaluate, site, probed):
    later = TRACES + echo_with("pass")
    assert evaluate(OUTPUTS, [f"URL = '{site}probe-python'{INTRUDER}{later}", later]) == [
        ["yes", *["n0 refused"] * 4, "n0 True True True"],
        ["yes", "n0 False False False"],
    ]
    assert probed == set()
