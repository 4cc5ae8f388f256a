"""Writes what an interactive site leaves with its reader: links, browser storage and exported work."""

from tests.in_browser.native import Worker
from tests.released import make_inputs as inputs
from tests.released.browser_modules import evaluate

PROGRAM = {"source": "# 节点\nimport sys\n", "test": 0, "seed": 3, "flags": "--rate 5"}
CRASH = {"at_ns": 300_000_000, "kind": "crash", "target": "server-1"}
LANES = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("round_robin", "random")]
STRESS_REQUEST = {"tests": ["none", "errors"], "seeds": 2}
MODULES = ["site/work_store", "site/work_transfer", "programs/drafts", "programs/code_link", "course/progress"]
SAVE_AND_EXPORT = """
for (const [name, { fragment }] of Object.entries(given.links)) {
  const link = fragment.slice("#run=".length);
  work_store.saveEntry({ link, title: name, row: work_store.newRow(), site: work_store.sitePath(), touched: Date.now() });
}
drafts.saveDraft("build-lin-kv", "A draft", given.program);
progress.openProgress(null);
await progress.recordAnswer("basics/timeout", "booked");
await progress.finishScenario("raft-first-election");

let downloaded;
URL.createObjectURL = (blob) => (downloaded = blob);
URL.revokeObjectURL = () => {};
globalThis.document = { createElement: () => ({ click() {} }) };
work_transfer.exportWork();
return {
  "work": JSON.parse(await downloaded.text()),
  "local-storage": Object.fromEntries(Object.entries(localStorage)),
  "code-link": { url: await code_link.linkTo("concept-build-lin-kv.html", given.program), program: given.program },
};
"""


def make_documents() -> dict[str, dict]:
    """By their path in the copy, without `.json`."""
    links = {
        "built-in": _make_link({"scenario": "paxos-lost-disk"}),
        "branch": _make_link({"document": inputs.SYSTEMS["raft"], "seed": 21, "journal": [CRASH]}),
        "comparison": _make_link({"document": inputs.TRAFFIC, "seed": 22, "lanes": LANES}),
        "diagram": _make_link({"document": inputs.DIAGRAM, "seed": 23}),
    }
    documents = {"links": links, "stress-link": _make_stress_link()}
    documents |= evaluate(MODULES, SAVE_AND_EXPORT, {"links": links, "program": PROGRAM})
    return {f"browser/{name}": document for name, document in documents.items()}


def _make_link(body: dict) -> dict:
    link = Worker().ask("POST", "comparisons/" if "lanes" in body else "runs/", body)["id"]
    runs = [f"{link}.{lane}" for lane in range(len(body.get("lanes", ())))] or [link]
    return {"fragment": f"#run={link}", "digests": [Worker().watch(run)[0]["digest"] for run in runs]}


def _make_stress_link() -> dict:
    url = Worker().ask("POST", "stress-tests/", {"document": inputs.TRAFFIC} | STRESS_REQUEST)["url"]
    return {"fragment": url[url.index("#") :], "request": STRESS_REQUEST}
