"""After random edits in "Test a config", a reload, a link and the patch all have what is on the screen."""

from base64 import b64encode
from random import Random

import pytest
from playwright.sync_api import expect

from tests.front.editor_page import SYNTAX_ERROR, EditorPage, compute_result, drop
from tests.proof import proof_seeds, soak_seeds
from tests.studies.edit.patch_downloads import COMMENTS, apply_patch, ask_patch, read_plain

KEEP_ANSWERING = """(result) => setInterval(() => {
  for (const request of asked.filter(({ kind, isOpen }) => isOpen && ["open", "edit"].includes(kind))) {
    if (request.kind === "edit") request.reply({ result });
    request.finish();
  }
}, 5)"""
IS_TESTED = """(files) => {
  const latest = asked.findLast(({ kind }) => ["open", "edit"].includes(kind));
  const sorted = (texts) => JSON.stringify(Object.entries(texts).sort());
  return latest?.kind === "edit" && !latest.isOpen && sorted(latest.body.files) === sorted(files);
}"""
FIELDS = {
    "Traffic:": ["rate_per_s", "service_ms", "workers"],
    "SLO:": ["below_ms"],
    "Startup and shutdown": ["propagation_s", "startup_s", "on_sigterm"],
}


class User:
    """Edits at random. `disk` has the bytes of each file that was ever brought, and `encodings` their encodings."""

    def __init__(self, page, site, seed):
        self.page, self.site, self.rng = page, site, Random(seed)
        self.editor = EditorPage(page, site)
        self.disk, self.encodings = {}, {}

    def begin(self):
        self.add_file()
        if self.rng.random() < 0.5:
            self.editor.answer("open", error=SYNTAX_ERROR)
            self.type()
        self.keep_answering()

    def keep_answering(self):
        expect(self.editor.text).to_be_visible()
        self.page.evaluate(KEEP_ANSWERING, compute_result() | {"application": {"inputs": [], "text": ""}})

    def add_file(self):
        path, encoding = f"{len(self.disk)}.conf", self.rng.choice(list(COMMENTS))
        ends = self.rng.choice([["\n"], ["\r\n"], ["\n", "\r\n"]])
        mark = self.rng.choice(["", "\ufeff"]) if encoding.startswith("utf") else ""
        text = mark + "".join(f"line {number}; # {COMMENTS[encoding]}{self.rng.choice(ends)}" for number in range(5))
        self.disk[path], self.encodings[path] = text.encode(encoding), encoding
        drop(self.page, {path: self.disk[path]})
        expect(self.page.get_by_role("tab", name=path)).to_be_visible()

    def add_edited_file(self):
        path, line = self.editor.text.get_attribute("aria-label"), f"again {self.rng.random()};"
        drop(self.page, {path: f"{line}\r\nline 1;\r\n"})
        expect(self.editor.text).to_contain_text(line)

    def type(self):
        lines, path = self.page.locator(".cm-line"), self.editor.text.get_attribute("aria-label")
        lines.nth(self.rng.randrange(lines.count())).click()
        self.page.keyboard.press(self.rng.choice(["Home", "End", "Shift+Home"]))
        self.page.keyboard.insert_text(self.rng.choice([";", "\n", f"\nnew; # {COMMENTS[self.encodings[path]]}"]))

    def press(self):
        buttons = self.page.locator(".config-foot button, .config-files button.icon")
        if buttons.count():
            buttons.nth(self.rng.randrange(buttons.count())).click()

    def change_conditions(self):
        chip = self.rng.choice(list(FIELDS))
        self.page.get_by_role("button", name=chip).click()
        field = self.page.locator(f"[name={(name := self.rng.choice(FIELDS[chip]))}]")
        field.select_option("exit") if name == "on_sigterm" else field.fill(str(self.rng.randint(1, 99)))
        self.editor.press("Update")

    def reload(self):
        before = self.read_tested()
        self.page.reload()
        self.keep_answering()
        assert self.read_tested() == before

    def read_screen(self):
        screen = {}
        tabs = self.page.locator(".config-file-tabs [role=tab]").all()
        for tab in self.rng.sample(tabs, len(tabs)):
            tab.click()
            expect(self.editor.text).to_have_attribute("aria-label", path := tab.get_attribute("title"))
            screen[path] = "\n".join(self.page.locator(".cm-line").all_text_contents())
        return screen

    def read_tested(self):
        """The text on the screen, with all else that decides its verdict."""
        screen = self.read_screen()
        self.page.wait_for_function(IS_TESTED, arg=screen)
        return screen, self.page.evaluate('asked.findLast(({ kind }) => kind === "open").body')

    def check_patch(self, scratch):
        screen = self.read_screen()
        self.editor.press("Download patch")
        body = self.editor.answer("patch", is_finished=False)
        patch = ask_patch(body["brought"], body["files"])
        reply = {"patch": {"name": "a.patch", "content": b64encode(patch).decode()}}
        if patch:
            with self.page.expect_download() as download:
                self.editor.answer("patch", reply)
            patch = download.value.path().read_bytes()
        else:
            self.editor.answer("patch", reply)
        patched = apply_patch(patch, self.disk, scratch)
        assert {path: read_plain(patched[path], self.encodings[path]) for path in screen} == screen
        assert all(patched[path] == self.disk[path] for path in self.disk.keys() - screen.keys())

    def check_link(self):
        before = self.read_tested()
        self.editor.press("Share")
        expect(self.page.get_by_role("button", name="Copy link")).to_be_enabled()
        fragment = self.page.get_by_label("Link", exact=True).input_value().partition("#")[2]
        self.page.goto("about:blank")
        self.editor = EditorPage(self.page, self.site, f"#{fragment}")
        self.keep_answering()
        assert self.read_tested() == before


@pytest.mark.parametrize("tried", [*proof_seeds(4, pieces=4), *soak_seeds(60, pieces=60)])
def test_a_reload_the_patch_and_a_link_have_what_is_on_the_screen(page, site, tried, tmp_path):
    (seed,) = tried
    user = User(page, site, seed)
    user.begin()
    steps = [user.type, user.press, user.change_conditions, user.add_file, user.add_edited_file, user.reload]
    for step in user.rng.choices(steps, [5, 5, 2, 1, 1, 1], k=12):
        user.read_tested()
        step()
    user.reload()
    user.check_patch(tmp_path)
    user.check_link()
