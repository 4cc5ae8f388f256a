"""Saving work in the browser asks for persistent storage, and never depends on the answer."""

import pytest

pytestmark = pytest.mark.slow

SCRIPT = """async ([module, name, values, browser]) => {
  const save = (await import(`/static/distviz/${module}`))[name];
  let requests = 0;
  const persist = async () => {
    requests += 1;
    if (browser === "rejects") throw new TypeError("blocked");
  };
  Object.defineProperties(navigator, {
    storage: { configurable: true, value: browser === "insecure" ? undefined : { persist } },
    userActivation: { configurable: true, value: { hasBeenActive: browser !== "untouched" } },
  });
  const clear = () => [localStorage, sessionStorage].forEach((storage) => storage.clear());
  clear();
  try {
    const results = [await save(...values), await save(...values)];
    return { requests, saved: localStorage.length === 1 && !results.includes(false) };
  } finally {
    clear();
    delete navigator.storage;
    delete navigator.userActivation;
  }
}"""
SAVES = {
    "progress": ("course/progress.js", "recordSolved", ["one"]),
    "program": ("programs/drafts.js", "saveDraft", ["echo", "Echo", {}]),
    "run": ("site/work_store.js", "saveEntry", [{"link": "one"}]),
}


@pytest.mark.parametrize("work", SAVES)
def test_saving_asks_once_and_only_after_an_interaction(page, site, work):
    page.goto(f"{site}/tests/front/charts/blank.html")
    for browser, requests in {"ordinary": 1, "rejects": 1, "insecure": 0, "untouched": 0}.items():
        assert page.evaluate(SCRIPT, [*SAVES[work], browser]) == {"requests": requests, "saved": True}, browser
