"""The page "Test a config" on the test server. The test answers its requests, one by one."""

import re
from collections.abc import Mapping
from functools import cache

from django.template.loader import render_to_string
from playwright.sync_api import Page, expect

from tests.front import pages
from tests.front.site import Answer, Site
from tests.studies.edit.comparing import SHOP, compare, write_log

MAIN = "include sites/shop.conf;\ngzip on;\n"
FILES = {"nginx.conf": MAIN, "sites/shop.conf": SHOP}
LOG = write_log(50)
SYNTAX_ERROR = {"message": "No semicolon.", "field": "file", "status": 400, "file": "nginx.conf", "line": 2}

FIND = "(kind) => asked.findLast((request) => request.kind === kind && request.isOpen)"
ANSWER = f"""([kind, replies, error, isFinished]) => {{
  const request = ({FIND})(kind);
  replies.forEach((reply) => request.reply(reply));
  if (isFinished) request.finish(error);
  return request.body;
}}"""
BRING = """([name, files, text]) => {
  const data = new DataTransfer();
  for (const [path, bytes] of files) data.items.add(new File([new Uint8Array(bytes)], path));
  if (text) data.setData("text/plain", text);
  const options = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
  document.body.dispatchEvent(name === "drop" ? new DragEvent(name, options) : new ClipboardEvent(name, options));
}"""


@cache
def compute_result() -> dict[str, object]:
    """Of SHOP without an edit."""
    return dict(compare(SHOP, SHOP, tests=["none", "crash", "errors"]).document())


def drop(page: Page, files: Mapping[str, str | bytes]) -> None:
    contents = [[path, list(content.encode() if isinstance(content, str) else content)] for path, content in files.items()]
    page.evaluate(BRING, ["drop", contents, ""])


def paste(page: Page, text: str) -> None:
    page.evaluate(BRING, ["paste", [], text])


class EditorPage:
    """Opens the page, by default without a link."""

    def __init__(self, page: Page, site: Site, fragment: str = "") -> None:
        html = pages.unversioned(render_to_string("editor.html")).replace(' data-page="editor"', "")
        html = re.sub(r'<script src="/jsi18n/"></script>', '<script type="module" src="/tests/front/editor_stub.js"></script>', html)
        site.answer("/test/", lambda _: Answer(html))
        self.page, self.text, self.foot = page, page.locator(".cm-content"), page.locator(".config-foot")
        page.goto(f"{site}/test/{fragment}")
        expect(page.locator(".config-start, .config-columns")).to_be_visible()

    def answer(self, kind: str, *replies: object, error: object = None, is_finished: bool = True) -> dict:
        """Wait for an unfinished request of this kind, answer it, and return its body."""
        self.page.wait_for_function(f"(kind) => Boolean(globalThis.asked && ({FIND})(kind))", arg=kind)
        return self.page.evaluate(ANSWER, [kind, list(replies), error, is_finished])

    def answer_edit(self, *replies: object) -> dict[str, str]:
        """Reply with the result and `replies`, and return the files that were sent."""
        return self.answer("edit", {"result": compute_result()}, *replies)["files"]

    def start(self, files: Mapping[str, str | bytes] = FILES, *replies: object) -> dict:
        """Drop the files, and return the body of "open"."""
        drop(self.page, files)
        body = self.answer("open")
        self.answer_edit(*replies)
        return body

    def append(self, text: str) -> None:
        """Type at the end of the file that is shown, as one change."""
        self.text.press("Control+End")
        self.page.keyboard.insert_text(text)

    def press(self, name: str) -> None:
        self.page.get_by_role("button", name=name, exact=True).click()

    def wait_until_saved(self, text: str) -> None:
        self.page.evaluate(
            """async (text) => {
              const store = new (await import("/static/distviz/editor/draft_store.js")).DraftStore();
              for (let frame = 0; frame < 3000; frame += 1) {
                if (JSON.stringify(await store.list()).includes(text)) return;
                await new Promise(requestAnimationFrame);
              }
              throw new Error(`not saved: ${text}`);
            }""",
            text,
        )
