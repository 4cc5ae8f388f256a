"""The drafts that a release's "Test a config" stored in the browser are listed and load whole."""

import pytest

from tests.front.site import serving
from tests.released.compare import differences
from tests.released.conftest import copies

STORE = """async ([{ indexedDB: { name, version, stores }, sessionStorage: session }, logs]) => {
  const request = indexedDB.open(name, version);
  request.onupgradeneeded = () => {
    for (const [storeName, values] of Object.entries(stores)) {
      const store = request.result.createObjectStore(storeName);
      for (const [key, value] of Object.entries(values))
        store.put(value.File ? new File([logs[key].text], logs[key].name) : value, key);
    }
  };
  await new Promise((resolve, reject) => Object.assign(request, { onsuccess: resolve, onerror: reject }));
  request.result.close();
  Object.assign(sessionStorage, session);
}"""
READ = """async () => {
  const store = new (await import("/static/distviz/editor/draft_store.js")).DraftStore();
  const describe = async ({ log, ...draft }) => ({ ...draft, log: log && { name: log.name, text: await log.text() } });
  const restored = await describe(await store.restore());
  const drafts = {};
  for (const { id } of await store.list()) drafts[id] = await describe(await store.load(id));
  return { restored, drafts };
}"""
FIELDS = ("base", "files", "conditions", "isBaseRead")


@pytest.fixture
def blank_page(page):
    with serving() as site:
        page.goto(f"{site}/tests/front/charts/blank.html")
        yield page
        page.context.close()  # the server waits for its open connections


@copies(since="cbe23456", quick=[])
def test_drafts_load_with_their_files_conditions_and_log(release, blank_page):
    storage = release.document("browser/editor-drafts")
    stores = storage["indexedDB"]["stores"]
    files = {key: log["File"] for key, log in stores["logs"].items()}
    logs = {key: {"name": file["name"], "text": (release.folder / file["content"]).read_text("utf-8")} for key, file in files.items()}
    drafts = {
        id: {field: record[field] for field in FIELDS} | {"log": logs.get(record["logId"])} for id, record in stores["drafts"].items()
    }
    assert (len(drafts), len(logs)) == (2, 1)

    blank_page.evaluate(STORE, [storage, logs])
    expected = {"restored": drafts[storage["sessionStorage"]["distviz.editor.draft"]], "drafts": drafts}
    assert differences(expected, blank_page.evaluate(READ), verbatim=True) == []
