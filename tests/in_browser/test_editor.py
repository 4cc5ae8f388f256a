"""The editor of an exercise, as a reader uses it."""

import json
import re

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.in_browser.programs import KIT, PAGE, code, downloaded, echo_with, flags_of, fragment, in_process, results, run, write
from tests.lessons.exported import exported

pytestmark = pytest.mark.proof


def test_a_planted_bug_leads_to_its_counterexample_and_back_to_its_code(reader):
    digest, report = results(in_process(KIT["bugs/echo.py"], flags_of("build-echo"))[0])
    reader.context.grant_permissions(["clipboard-read", "clipboard-write"])
    reader.goto(PAGE)
    reader.get_by_role("button", name="Open in the editor").click()
    assert report["headline"] in run(reader)
    expect(reader.locator(".editor-next")).to_contain_text("Only seed 1 was tested")
    assert json.loads(downloaded(reader, "run.json"))["digest"] == digest
    assert list(barriers(reader)) == []
    reader.set_viewport_size({"width": 1440, "height": 900})  # that check ends at the width of a phone
    reader.goto(reader.get_by_role("link", name="See the counterexample").get_attribute("href"))
    expect(reader.locator("#stage")).to_contain_text("c2 received echo_ok")
    reader.wait_for_function("() => performance.getEntriesByName('first picture').length > 0")
    reader.keyboard.press("n")
    reader.keyboard.press("b")
    expect(reader.get_by_role("menu")).to_contain_text("This run is a recording")
    reader.keyboard.press("Escape")
    reader.get_by_role("tab", name="Results").click()
    expect(reader.locator("#view-results")).to_contain_text(report["headline"])
    reader.get_by_role("button", name="Share", exact=True).click()
    reader.get_by_role("menuitem", name="Share the program").click()
    reader.goto(reader.get_by_role("textbox", name="Link to the program").input_value())
    expect(reader.locator(".editor-origin")).to_contain_text("came with the link")
    assert downloaded(reader, "node.py") == KIT["bugs/echo.py"]
    reader.get_by_role("button", name="Share").click()
    expect(reader.locator(".editor-notice")).to_contain_text("has been copied")
    assert reader.evaluate("navigator.clipboard.readText()") == reader.url


def test_an_endless_loop_is_stopped_and_an_error_points_at_its_line(reader):
    reader.add_init_script(
        "{ const set = setTimeout; window.setTimeout = (call, ms) => ms === 180000 ? void (window.timeUp = call) : set(call, ms); }"
    )
    reader.goto(PAGE)
    write(reader, 'print("<b>looping</b>")\nwhile True: pass')
    stops = {"There is no verdict": reader.get_by_role("button", name="Stop").click, "limit of 180 s": lambda: reader.evaluate("timeUp()")}
    for words, stop in stops.items():
        code(reader).press("ControlOrMeta+Enter")
        expect(reader.get_by_role("group", name="Program output")).to_have_text("n0 <b>looping</b>")
        [sandboxed] = [worker for worker in reader.workers if worker.url.startswith("blob:null")]
        with sandboxed.expect_event("close"):
            stop()
        expect(reader.locator(".editor-failure")).to_contain_text(words)
    write(reader, echo_with("print(1); missing"))
    assert "ended early" in run(reader)
    expect(reader.locator(".editor-error")).to_contain_text("Line 5 NameError")
    expect(reader.locator(".editor-next")).to_contain_text("use node.log()")
    expect(reader.locator(".cm-line:has(.cm-lintRange-error)")).to_have_text("print(1); missing")
    reader.get_by_role("button", name='File "node.py", line 5').click()
    reader.keyboard.type("#")
    expect(code(reader)).to_contain_text("#print(1)")
    expect(reader.locator(".cm-lintRange-error")).to_have_count(0)
    expect(reader.locator(".editor-outcome[data-outdated]")).to_contain_text("changed since this test")


def test_a_link_neither_runs_nor_replaces_the_draft_unasked(reader):
    reader.goto(PAGE)
    assert downloaded(reader, "node.py") == KIT["starter.py"]
    write(reader, "mine = '中'")
    reader.goto(PAGE + fragment("theirs = 1", seed=7, test=99))
    expect(code(reader)).to_have_text("theirs = 1")
    write(reader, "edited = 1")
    reader.once("dialog", lambda dialog: dialog.dismiss())
    reader.get_by_role("button", name="Use as my code").click()
    reader.reload()
    expect(reader.get_by_label("Seed")).to_have_value("7")
    assert [url for url in reader.requests if "/lab/engine/" in url] == []
    other = reader.context.new_page()
    other.goto(PAGE)
    expect(code(other)).to_have_text("mine = '中'")
    reader.once("dialog", lambda dialog: dialog.accept())
    reader.get_by_role("button", name="Use as my code").click()
    expect(code(other)).to_have_text("theirs = 1")


def test_a_damaged_or_oversized_link_is_refused(reader):
    for bad in (fragment("x")[:-9], fragment("x" * 100_001), fragment("x", padding=" " * 10**7), fragment([]), fragment("x", seed="1")):
        reader.goto(PAGE + fragment("good"))
        expect(code(reader)).to_have_text("good")
        reader.goto(PAGE + bad)
        expect(reader.locator(".editor-notice")).to_contain_text("damaged or too long")


def test_the_keyboard_is_not_trapped(reader):
    reader.goto(PAGE)
    reader.get_by_role("button", name="Share").press("Tab")
    expect(code(reader)).to_be_focused()
    reader.keyboard.press("Tab")
    expect(reader.get_by_role("button", name="Run the test")).to_be_focused()
    for key in ("Shift+Tab", "Home", "Tab", "Escape", "Tab"):
        reader.keyboard.press(key)
    expect(reader.get_by_role("button", name="Run the test")).to_be_focused()
    assert downloaded(reader, "node.py") == "    " + KIT["starter.py"]


def test_only_the_last_recordings_are_kept_and_a_missing_one_is_explained(reader):
    reader.goto("run.html#run=maelstrom.0")
    expect(reader.get_by_role("alert")).to_contain_text("does not have the recording")
    kept = reader.evaluate("""async () => {
      const { keepRecording, programLink } = await import("../static/distviz/programs/recordings.js");
      for (const run of "abcdefg") await keepRecording({ run, exercise: "build-echo" });
      return Promise.all([..."abcdefg"].map(programLink));
    }""")
    assert [*map(bool, kept)] == [False] * 2 + [True] * 5


def test_a_page_without_an_editor_only_shows_linked_code(browser, tmp_path):
    with exported(tmp_path, []) as url, browser.new_context() as context:
        page, requests, source = context.new_page(), [], "print('<b>text</b>')\n"
        page.on("request", lambda request: requests.append(request.url))
        page.goto(f"{url}en/{PAGE}{fragment(source)}")
        expect(page.get_by_role("group", name="Python code")).to_have_text(source)
        assert downloaded(page, "node.py") == source
        assert not [url for url in requests if re.search("codemirror|engine|sandbox", url)]
