"""The text side of "Test a config": what it sends, what it marks, and how an edit is undone."""

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.front.editor_notes import REMEDIED, make_note
from tests.front.editor_page import FILES, LOG, MAIN, SYNTAX_ERROR, EditorPage, compute_result, drop, paste
from tests.studies.edit.comparing import SHOP

pytestmark = pytest.mark.proof


@pytest.fixture
def editor(page, site):
    return EditorPage(page, site)


def test_pasted_text_is_the_original_and_edits_follow(page, editor):
    paste(page, SHOP)
    assert editor.answer("open") == {"files": {"nginx.conf": SHOP}, "log": None, "conditions": {}}
    editor.answer_edit({"marks": {"grey": {"nginx.conf": [7]}}})
    expect(page.locator(".cm-line.is-grey")).to_have_text("listen 80;")
    editor.append("gzip on;\n")
    assert editor.answer_edit() == {"nginx.conf": SHOP + "gzip on;\n"}
    expect(page.locator(".cm-line.is-changed")).to_have_text("gzip on;")
    expect(page.get_by_role("tab", name="nginx.conf changed")).to_be_visible()
    editor.press("Use as the original")
    assert editor.answer("open")["files"] == {"nginx.conf": SHOP + "gzip on;\n"}
    expect(page.locator(".cm-line.is-changed")).to_have_count(0)


def test_the_text_is_sent_as_it_is_shown(editor):
    editor.start({"a.conf": "\ufeff" + SHOP.replace("\n", "\r\n")})
    editor.append("gzip on;\n")
    assert editor.answer_edit() == {"a.conf": SHOP + "gzip on;\n"}


@pytest.mark.parametrize("way", ["type", "insert_text"])
def test_replacing_all_text_does_not_violate_the_content_security_policy(page, editor, way):
    editor.start({"a.conf": SHOP})
    for text in ("upstream a {\n}", "# b\nc;"):
        editor.text.press("Control+a")
        getattr(page.keyboard, way)(text)
        expect(page.locator(".cm-line.is-changed").first).to_be_visible()
        expect(page.locator(".cm-line")).to_have_text(text.split("\n"))
    assert page.troubles == []


def test_the_first_readable_text_is_the_original(page, editor):
    paste(page, "a;\nb")
    editor.answer("open", error=SYNTAX_ERROR)
    expect(page.locator(".cm-line.is-error")).to_have_text("b")
    editor.append(";")
    assert editor.answer("open")["files"] == {"nginx.conf": "a;\nb;"}


@pytest.mark.soak_except("error1")
@pytest.mark.parametrize("error", [None, {"message": "Busy.", "field": "", "status": 503}])
def test_typing_before_the_first_answer_keeps_the_original(page, editor, error):
    paste(page, SHOP)
    editor.append("gzip on;")
    editor.answer("open", error=error)
    if error:
        editor.append("\n")
        assert editor.answer("open")["files"] == {"nginx.conf": SHOP}
    assert "gzip on;" in editor.answer_edit()["nginx.conf"]
    expect(page.locator(".cm-line.is-changed").first).to_have_text("gzip on;")


def test_a_syntax_error_waits_for_a_pause_and_dims_the_table(page, editor):
    page.clock.install()
    page.reload()
    expect(page.locator(".config-start")).to_be_visible()
    editor.start()
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 60"))
    editor.append("x")
    page.clock.run_for(100)
    editor.answer("edit", error=SYNTAX_ERROR)
    page.clock.run_for(100)
    expect(page.locator(".is-error")).to_have_count(0)
    page.clock.resume()
    expect(page.locator(".cm-line.is-error")).to_have_text("gzip on;")
    expect(page.locator(".edit-table[data-outdated] table")).to_be_visible()
    editor.append(";")
    editor.answer_edit()
    expect(page.locator(".is-error, .edit-table[data-outdated]")).to_have_count(0)


@pytest.mark.soak_except("keys")
@pytest.mark.parametrize("undo", ["button", "keys"])
def test_apply_changes_two_files_in_one_step(page, editor, undo):
    editor.start(FILES, {"notes": [make_note()]})
    expect(page.get_by_role("tab", name="sites/shop.conf")).to_have_attribute("aria-selected", "true")
    expect(page.get_by_role("note")).to_contain_text("<b>Crash</b>")
    editor.press("Apply")
    assert editor.answer_edit() == REMEDIED
    editor.press("Undo") if undo == "button" else page.keyboard.press("Control+z")
    assert editor.answer_edit() == FILES
    page.keyboard.press("Control+Shift+z")
    assert editor.answer_edit() == REMEDIED
    editor.press("Revert")
    assert editor.answer_edit() == FILES


def test_an_outdated_remedy_does_not_overwrite_typing(page, editor):
    editor.start(FILES, {"notes": [make_note()]})
    apply = page.get_by_role("button", name="Apply")
    expect(apply).to_be_enabled()
    editor.append("# mine")
    expect(apply).to_be_disabled()
    apply.click(force=True)
    assert editor.answer_edit()["sites/shop.conf"] == SHOP + "# mine"


@pytest.mark.soak_except("2-End")
@pytest.mark.parametrize(("line", "key"), [(2, "End"), (3, "Home"), (1, "End")])
def test_typing_beside_a_note_changes_nothing_else(page, editor, line, key):
    lines = ["a;", "b;", "c;", "d;"]
    editor.start({"shop.conf": "\n".join(lines)}, {"notes": [make_note(file="shop.conf", line=2)]})
    expect(page.get_by_role("note")).to_be_visible()
    page.locator(".cm-line").nth(line - 1).click()
    page.keyboard.press(key)
    page.keyboard.type("#")
    lines[line - 1] = lines[line - 1] + "#" if key == "End" else "#" + lines[line - 1]
    assert editor.answer_edit()["shop.conf"] == "\n".join(lines)


def test_a_note_above_the_cursor_does_not_move_it(page, editor):
    editor.start({"shop.conf": SHOP + "\n" * 6})
    page.set_viewport_size({"width": 1280, "height": 620})
    editor.append("# here" + "\n" * 20)
    line = page.locator(".cm-line", has_text="# here")
    line.click()
    page.locator(".cm-scroller").evaluate("(scroller) => (scroller.scrollTop = 40)")
    top = line.bounding_box()["y"]
    editor.answer_edit({"notes": [make_note(file="shop.conf")]})
    expect(page.get_by_role("note")).to_be_attached()
    assert line.bounding_box()["y"] == pytest.approx(top, abs=2)


def test_a_selected_cell_gets_its_note_and_the_keyboard_reaches_apply(page, editor):
    place = {"file": "nginx.conf", "line": 1}
    editor.start(FILES, {"notes": [make_note(), make_note("none", **place, remedy=None, is_pending=True)]})
    page.locator(".edit-table td button").first.press("Enter")
    assert editor.answer("note", {"note": make_note("none", **place)})["test"] == "none"
    expect(page.locator(".cm-line.is-noted")).to_have_text("include sites/shop.conf;")
    page.locator(".config-to-note").press("Enter")
    expect(page.get_by_role("button", name="Apply")).to_be_focused()


def test_a_fix_edits_the_text_and_its_outcome_stays_until_the_next_edit(page, editor):
    editor.start()
    editor.press("Find a fix")
    editor.answer("fix", {"fix": {"files": REMEDIED, "headline": "Two changes", "detail": ""}})
    assert editor.answer_edit() == REMEDIED
    expect(page.get_by_text("Two changes")).to_be_visible()
    editor.press("Undo")
    assert editor.answer_edit() == FILES
    expect(page.get_by_text("Two changes")).to_have_count(0)


def test_the_patch_is_downloaded_without_a_question(page, editor):
    editor.start()
    editor.append("# one\n")
    with page.expect_download() as download:
        editor.press("Download patch")
        assert editor.answer("patch", {"patch": {"name": "a.patch", "content": "K+k="}})["files"]["nginx.conf"] == MAIN + "# one\n"
    assert download.value.path().read_bytes() == b"+\xe9"


def test_chips_set_conditions_and_a_log_leaves_only_the_workers(page, editor):
    editor.start()
    page.get_by_role("button", name="SLO:").click()
    page.locator("[name=percent]").fill("99,9")
    page.locator("[name=below_ms]").fill("250")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Traffic:").click()
    page.locator("[name=rate_per_s]").fill("40")
    page.locator("[name=workers]").fill("2")
    page.keyboard.press("Enter")
    objective, traffic = {"percentile": 0.999, "below_ms": 250, "failure_share": 0.001}, {"rate_per_s": 40, "workers": 2}
    assert editor.answer("open")["conditions"] == {"objective": objective, "traffic": traffic}
    drop(page, {"access.log": LOG})
    refused = editor.answer("open", error={"message": "No durations.", "field": "log", "status": 400})
    assert (refused["log"]["name"], refused["conditions"]["traffic"]) == ("access.log", {"workers": 2})
    again = editor.answer("open")
    assert (again["log"], again["conditions"]["traffic"]) == (None, traffic)
    editor.press("Show why")
    expect(page.get_by_role("tabpanel")).to_contain_text("No durations.")


def test_a_later_file_joins_both_versions_and_a_known_one_is_an_edit(page, editor):
    editor.start()
    drop(page, {"extra.conf": "gzip off;", "shop.conf": REMEDIED["sites/shop.conf"]})
    assert editor.answer("open")["files"] == FILES | {"extra.conf": "gzip off;"}
    assert editor.answer_edit() == FILES | {"extra.conf": "gzip off;", "sites/shop.conf": REMEDIED["sites/shop.conf"]}


def test_text_pasted_beside_the_editor_replaces_nothing_unless_it_is_a_log(page, editor):
    editor.start()
    paste(page, "a word")
    expect(page.locator(".config-notices .note")).to_be_visible()
    paste(page, LOG.decode())
    assert editor.answer("open")["log"]["name"] == "access.log"
    assert editor.answer_edit() == FILES


def test_arrows_switch_files_and_escape_lets_tab_leave(page, editor):
    editor.start()
    page.get_by_role("tab", name="nginx.conf").press("ArrowRight")
    expect(editor.text).to_contain_text("upstream shop")
    editor.append("a")
    page.keyboard.press("Tab")
    expect(editor.text).to_be_focused()
    page.keyboard.press("Escape")
    page.keyboard.press("Tab")
    expect(editor.text).not_to_be_focused()


def test_a_phone_has_two_tabs_and_the_second_shows_the_verdict(page, editor):
    page.set_viewport_size({"width": 390, "height": 844})
    editor.start(FILES, {"result": compute_result() | {"is_regression": True}})
    expect(page.locator(".edit-table")).to_be_hidden()
    page.get_by_role("tab", name="Results worse").click()
    expect(page.locator(".edit-table")).to_be_visible()
    expect(editor.text).to_be_hidden()
    assert page.evaluate("document.documentElement.scrollWidth") == 390


def test_no_barriers(page, editor):
    editor.start(FILES, {"marks": {"grey": {"sites/shop.conf": [7]}}}, {"notes": [make_note()]})
    expect(page.get_by_role("note")).to_be_visible()
    editor.append("gzip on; # small")
    assert list(barriers(page, {"exclude": [".edit-results"]})) == []


def test_a_typo_is_underlined_and_explained(page, editor):
    paste(page, SHOP)
    editor.answer("open")
    editor.answer_edit({"marks": {"grey": {}, "typos": {"nginx.conf": [{"line": 7, "message": "<b>lisen</b>"}]}}})
    expect(page.locator(".cm-line.is-typo")).to_have_text("listen 80;")
    expect(page.locator(".config-typo")).to_have_text("<b>lisen</b>")
