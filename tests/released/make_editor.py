"""Writes what "Test a config" leaves with its user: a link, and drafts in Chromium's IndexedDB."""

from playwright.sync_api import sync_playwright

from tests.front.site import serving
from tests.released.browser_modules import evaluate
from tests.released.make_configs import EDITS, FILES
from tests.suite.browser import ARGUMENTS
from tests.tools import chromium

CONDITIONS = {"objective": {"percentile": 0.99, "below_ms": 1000, "failure_share": 0.01}, "traffic": {"workers": 2}}
SAVE_AND_DUMP = """async ([drafts, files]) => {
  const { DraftStore } = await import("/static/distviz/editor/draft_store.js");
  const { adoptTexts } = await import("/static/distviz/editor/draft.js");
  for (const { log, ...draft } of drafts)
    await new DraftStore().save({ ...adoptTexts(draft), log: log && new File([files[log]], log.split("/").pop()) });

  const settle = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const describe = async (file) => {
    const text = await file.text();
    return { File: { name: file.name, content: Object.keys(files).find((path) => files[path] === text) } };
  };
  const [{ name, version }] = await indexedDB.databases();
  const database = await settle(indexedDB.open(name));
  const stores = {};
  for (const store of database.objectStoreNames) {
    const open = () => database.transaction(store).objectStore(store);
    stores[store] = {};
    for (const key of await settle(open().getAllKeys())) {
      const value = await settle(open().get(key));
      stores[store][key] = value instanceof File ? await describe(value) : value;
    }
  }
  return { indexedDB: { name, version, stores }, sessionStorage: { ...sessionStorage } };
}"""


def make_documents() -> dict[str, dict]:
    """By their path in the copy, without `.json`."""
    config = _describe_edit(EDITS["pools"])
    url = evaluate(
        ["editor/link", "editor/draft"], "return link.writeLink(draft.adoptTexts(given));", config, url="https://site.example/test/"
    )
    return {"browser/config-link": {"url": url, "config": config}, "browser/editor-drafts": _save_drafts()}


def _describe_edit(edit: dict) -> dict:
    name = edit["base"].rpartition("/")[2]
    return {"base": {name: FILES[edit["base"]]}, "files": {name: FILES[edit["proxy_config"]]}, "conditions": CONDITIONS}


def _save_drafts() -> dict:
    drafts = [_describe_edit(edit) | {"log": edit.get("log"), "isBaseRead": True} for edit in EDITS.values()]
    with serving() as site, sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=chromium.find(), args=ARGUMENTS).new_page()
        page.goto(f"{site}/tests/front/charts/blank.html")
        return page.evaluate(SAVE_AND_DUMP, [drafts, FILES])
