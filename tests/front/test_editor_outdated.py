"""Every result in the editor belongs to the input that produced it, and looks outdated as soon as the page has another."""

import pytest
from playwright.sync_api import expect

from tests.front.editor_notes import make_note
from tests.front.editor_page import FILES, LOG, EditorPage, compute_result, drop

pytestmark = pytest.mark.proof

MARKS = {"marks": {"grey": {"sites/shop.conf": [7]}}}
RESULTS = [".stress-verdict-text", ".edit-table", ".edit-cell", ".config-note"]
BUSY = {"message": "Busy.", "field": "", "status": 503}


@pytest.fixture
def editor(page, site):
    return EditorPage(page, site)


def start(editor, *notes):
    editor.start(FILES, MARKS, {"notes": list(notes)})
    expect(editor.page.get_by_role("note")).to_be_visible()


def list_dimmed(page):
    """Right after the next frame, without waiting for more."""
    page.evaluate("() => new Promise(requestAnimationFrame)")
    return [name for name in RESULTS if page.locator(f"{name}[data-outdated]").count()]


def type_comment(editor):
    editor.append("# one")


def change_slo(editor):
    editor.page.get_by_role("button", name="SLO:").click()
    editor.page.locator("[name=below_ms]").fill("250")
    editor.page.keyboard.press("Enter")


def add_log(editor):
    drop(editor.page, {"access.log": LOG})
    expect(editor.page.get_by_role("tab", name="access.log")).to_be_visible()


@pytest.mark.parametrize("change", [type_comment, change_slo, add_log])
def test_a_change_dims_all_results_before_any_reply(page, editor, change):
    start(editor, make_note())
    assert list_dimmed(page) == []
    change(editor)
    assert list_dimmed(page) == RESULTS
    expect(page.get_by_role("button", name="Find a fix")).to_be_disabled()
    expect(page.get_by_role("button", name="Apply")).to_be_disabled()
    expect(page.locator(".config-chip [data-outdated]")).to_have_count(0 if change is type_comment else 2)
    if change is not type_comment:
        editor.answer("open")
    editor.answer("edit", {"result": compute_result()}, is_finished=False)
    assert list_dimmed(page) == [".config-note"]
    expect(page.locator(".config-legend")).to_be_hidden()
    editor.answer("edit", MARKS, {"notes": [make_note()]})
    assert list_dimmed(page) == []
    expect(page.locator(".config-legend")).to_be_visible()


def test_without_a_connection_the_results_follow_the_text_and_buttons_say_why_they_fail(page, editor):
    start(editor, make_note())
    page.evaluate("isLost.value = true")
    assert list_dimmed(page) == []
    page.locator(".cm-line.is-grey").click()
    page.keyboard.insert_text("x")
    assert list_dimmed(page) == RESULTS
    expect(page.locator(".cm-line.is-grey")).to_have_count(0)
    expect(page.locator(".edit-status.is-stopped")).to_contain_text("no connection")
    for name in ("Download patch", "Compare strategies"):
        editor.press(name)
        expect(page.locator(".config-notices")).to_contain_text("could not be reached")
        editor.press("Close")
    editor.text.press("Backspace")
    assert list_dimmed(page) == []


def test_the_notice_and_the_search_for_a_remedy_follow_the_connection(page, editor):
    start(editor, make_note(remedy=None, is_pending=True))
    searching, notice = page.locator(".config-note .quiet-text"), page.locator(".config-notices .note")
    expect(searching).to_be_visible()
    page.evaluate("isLost.value = true")
    expect(searching).to_have_count(0)
    editor.press("Compare strategies")
    expect(notice).to_be_visible()
    page.evaluate("isLost.value = false")
    expect(notice).to_have_count(0)
    expect(searching).to_be_visible()


def test_a_remedy_is_searched_only_for_the_selected_cell_and_a_failed_search_says_so(page, editor):
    start(editor, *(make_note(test, remedy=None, is_pending=True) for test in ("crash", "errors")))
    cells = page.locator(".edit-table td button")
    cells.nth(1).click()
    editor.answer("note", is_finished=False)
    cells.nth(0).click()
    page.wait_for_function("() => !asked.some(({ kind, isOpen }) => kind === 'note' && isOpen)")
    cells.nth(2).click()
    assert editor.answer("note", error=BUSY)["test"] == "errors"
    expect(page.get_by_role("note")).to_contain_text("Busy.")
    editor.press("Try again")
    assert editor.answer("note", {"note": make_note("errors")})["test"] == "errors"
    expect(page.get_by_role("button", name="Apply")).to_be_enabled()


def test_a_note_that_gets_its_remedy_is_scrolled_into_view_whole(page, editor):
    page.set_viewport_size({"width": 1280, "height": 800})
    place = {"file": "shop.conf", "line": 26}
    editor.start({"shop.conf": "a;\n" * 60}, {"notes": [make_note(**place, remedy=None, is_pending=True)]})
    remedy = {"lines": ["b;"] * 6, "outcome": "Gives 2 %.", "files": {}}
    editor.answer("note", {"note": make_note(**place, remedy=remedy)})
    expect(page.get_by_role("button", name="Apply")).to_be_in_viewport(ratio=1)
