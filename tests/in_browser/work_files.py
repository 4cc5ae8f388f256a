"""Exports and imports the work of an interactive site, and fills its storage."""

import json
from pathlib import Path

FILL_STORAGE = """() => {
  for (let size = 1 << 22, key = 0; size; key += 1) try { localStorage.setItem(key, "x".repeat(size)); } catch { size >>= 1; }
}"""


def upload(page, content, encoding="utf-8"):
    text = content if isinstance(content, str) else json.dumps(content, ensure_ascii=False)
    page.wait_for_load_state("networkidle")
    page.locator("[data-import]").set_input_files({"name": "work.json", "mimeType": "application/json", "buffer": text.encode(encoding)})
    return page.locator("ul.messages")


def downloaded(page, button):
    with page.expect_download() as download:
        page.get_by_role("button", name=button).click()
    return Path(download.value.path()).read_bytes()
