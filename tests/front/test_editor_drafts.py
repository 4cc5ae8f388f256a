"""What "Test a config" takes in, keeps across a reload, and puts in a link."""

import gzip
from base64 import b64decode
from functools import reduce
from random import Random

import pytest
from playwright.sync_api import expect

from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.included_files import MAX_FILES
from simulator.importers.proxies.source import MAX_BYTES
from tests.front.blank_page import open_blank
from tests.front.editor_page import FILES, LOG, MAIN, EditorPage, drop
from tests.front.module_calls import ASK, evaluate_json
from tests.front.site import ROOT
from tests.studies.edit.comparing import SHOP

pytestmark = pytest.mark.proof

SAMPLES = ROOT / "static/distviz/editor/samples"
SORT = """async (given) => {
  const { sortFiles } = await import("/static/distviz/editor/intake.js");
  const { brought, log, problems } = await sortFiles(given.map(([path, bytes]) => ({ path, file: new Blob([new Uint8Array(bytes)]) })));
  return [Object.entries(brought).map(([path, { text }]) => [path, text]), log?.name ?? null, problems];
}"""


@pytest.fixture
def blank(page, site):
    open_blank(page, site)
    return page


def sort_files(page, files):
    return page.evaluate(SORT, [[path, list(content)] for path, content in files.items()])


@pytest.mark.parametrize(
    ("encoding", "comment"),
    [("utf-8", "café"), ("utf-16", "商店"), ("utf-16-le", "é"), ("utf-16-be", "é"), ("gb18030", "商店"), ("cp1252", "général")],
)
def test_a_file_is_decoded(blank, encoding, comment):
    text = f"# {comment}\r\n{SHOP}"
    assert sort_files(blank, {"a.conf": text.encode(encoding)}) == [[["a.conf", "\ufeff" * (encoding == "utf-16") + text]], None, []]


@pytest.mark.parametrize(("encoding", "text"), [("cp1252", "a; # café"), ("utf-8", "# \ufffd é\na;"), ("utf-8", "#" + "商" * 9000)])
def test_no_character_is_lost_at_the_end_of_a_file_or_of_its_head(blank, encoding, text):
    assert sort_files(blank, {"a.conf": text.encode(encoding)})[0] == [["a.conf", text]]


@pytest.mark.parametrize(
    ("count", "size", "taken"), [(MAX_FILES, 1, MAX_FILES), (MAX_FILES + 1, 1, 0), (1, MAX_BYTES, 1), (1, MAX_BYTES + 1, 0)]
)
def test_the_limits_are_the_importers(blank, count, size, taken):
    script = """async ([count, size]) => {
      const { sortFiles } = await import("/static/distviz/editor/intake.js");
      const file = new Blob(["#".repeat(size)]);
      const { brought } = await sortFiles(Array.from({ length: count }, (_, index) => ({ path: `${index}.conf`, file })));
      return Object.keys(brought).length;
    }"""
    assert blank.evaluate(script, [count, size]) == taken


def test_a_folder_gives_its_configuration_and_one_log(blank):
    folder = {
        "mime.types": b"types {}",
        "sites/shop.conf": SHOP.encode(),
        "nginx.conf": MAIN.encode(),
        "logs/error.log": LOG,
        "logs/access.log.1.gz": gzip.compress(LOG),
        "tls/site.key": b"secret",
        "tls/other": b"-----BEGIN RSA PRIVATE KEY-----\n",
        ".git/config": b"[core]",
        "README.md": b"# Ours",
        "logo.png": b"\x89PNG\r\n\x1a\n\0\0",
    }
    files, log, problems = sort_files(blank, {f"etc/{path}": content for path, content in folder.items()})
    assert ([path for path, _text in files], log) == (["nginx.conf", "sites/shop.conf", "mime.types"], "access.log.1.gz")
    assert "logo.png" in problems[0] and "error.log" in problems[1]


@pytest.mark.parametrize("path", ["", "today.txt"])
def test_a_log_is_recognised_by_its_content(blank, path):
    assert sort_files(blank, {path: LOG}) == [[], path or "access.log", []]


@pytest.mark.parametrize("files", [{"site.zip": b"PK"}, {"a.gz": b"\x1f\x8bbroken"}, {"a.key": b"secret"}, {"a.log": b""}])
def test_unusable_files_get_one_message(blank, files):
    texts, log, problems = sort_files(blank, files)
    assert (texts, log, len(problems)) == ([], None, 1)


@pytest.mark.parametrize(
    ("sample", "name", "product"),
    [
        ("haproxy.cfg", "haproxy.cfg", "haproxy"),
        ("envoy.yaml", "envoy.yaml", "envoy"),
        ("Caddyfile", "Caddyfile", "caddy"),
        ("traefik.yml", "dynamic.yml", "traefik"),
    ],
)
def test_a_pasted_sample_is_named_after_its_proxy(blank, sample, name, product):
    files = dict(sort_files(blank, {"": (SAMPLES / sample).read_bytes()})[0])
    assert (list(files), Version(files).read().product) == ([name], product)


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        ("a\nb\nc", {"lines": [], "gaps": [], "count": 0}),
        ("x\na\nb\ny", {"lines": [1, 4], "gaps": [], "count": 2}),
        ("a\nc", {"lines": [], "gaps": [2], "count": 1}),
    ],
)
def test_changed_lines(blank, after, expected):
    assert blank.evaluate(ASK, ["editor/differences.js", "compareLines", "a\nb\nc", after]) == expected


def test_many_similar_lines_are_compared_exactly(blank):
    before = "".join(f"location /{index} {{\n  timeout 30s;\n}}\n" for index in range(8000))
    changes = evaluate_json(blank, f"({ASK})", ["editor/differences.js", "compareLines", before, before.replace("30s", "10s")])
    assert changes == {"lines": list(range(2, 24_000, 3)), "gaps": [], "count": 8000}


def test_the_changes_of_random_texts_give_the_new_one(blank):
    rng = Random(1)
    pairs = [["".join(rng.choices("aab\n\n", k=rng.randrange(30))) for _ in range(2)] for _ in range(500)]
    script = """async (pairs) => {
      const { listChanges } = await import("/static/distviz/editor/differences.js");
      return pairs.map((pair) => listChanges(...pair));
    }"""
    for (text, after), changes in zip(pairs, evaluate_json(blank, script, pairs), strict=True):
        assert reduce(lambda done, change: done[: change["from"]] + change["insert"] + done[change["to"] :], changes[::-1], text) == after


def test_comments_are_removed_but_no_other_hash(blank):
    text = '# configuration file /a.conf:\n  # it\'s secret\nreturn 200 "a # b"; # secret\n\nrewrite ^ /a#b;#secret\n'
    kept = '# configuration file /a.conf:\nreturn 200 "a # b";\n\nrewrite ^ /a#b;\n'
    assert blank.evaluate(ASK, ["editor/texts.js", "removeComments", text]) == kept


def test_a_reload_keeps_the_edit_the_original_the_log_and_the_conditions(page, site):
    editor = EditorPage(page, site)
    drop(page, {"access.log": LOG})
    expect(page.locator(".config-welcome")).to_contain_text("access.log")
    editor.start()
    page.get_by_role("button", name="Traffic:").click()
    page.keyboard.type("3\n")
    editor.append("# mine")
    editor.wait_until_saved("# mine")
    page.reload()
    body = editor.answer("open")
    assert (body["files"], body["conditions"]) == (FILES, {"traffic": {"workers": 3}})
    assert gzip.decompress(b64decode(body["log"]["content"])) == LOG
    assert editor.answer_edit() == FILES | {"nginx.conf": MAIN + "# mine"}


def test_revert_can_be_undone_after_a_reload(page, site):
    editor = EditorPage(page, site)
    editor.start(FILES | {"access.log": LOG})
    editor.append("# mine")
    editor.press("Revert")
    editor.append("# later")
    editor.wait_until_saved("# later")
    page.reload()
    editor.answer("open")
    assert editor.answer_edit() == FILES | {"nginx.conf": MAIN + "# later"}
    page.locator(".cm-content").press("Control+z")
    assert editor.answer_edit() == FILES
    page.locator(".cm-content").press("Control+z")
    assert editor.answer_edit() == FILES | {"nginx.conf": MAIN + "# mine"}
    expect(page.get_by_role("tab", name="access.log")).to_be_visible()


def test_two_tabs_keep_their_own_edits(page, site):
    first = EditorPage(page, site)
    first.start()
    first.wait_until_saved("gzip")
    second = EditorPage(page.context.new_page(), site)
    edits = {"# first": first, "# second": second}
    for text, editor in edits.items():
        editor.append(text)
        editor.wait_until_saved(text)
    for text, editor in edits.items():
        editor.page.reload()
        editor.answer("open")
        assert editor.answer_edit()["nginx.conf"] == MAIN + text


def test_a_link_holds_what_was_shown_and_leaves_the_readers_draft(page, site):
    editor = EditorPage(page, site)
    editor.start({"nginx.conf": MAIN + "# secret\n", "access.log": LOG})
    editor.append("gzip off;")
    editor.press("Share")
    shown = page.locator(".config-shared")
    expect(shown).to_contain_text("secret")
    page.get_by_label("Leave out comments").check()
    expect(shown).not_to_contain_text("secret")
    expect(page.get_by_role("button", name="Copy link")).to_be_enabled()
    fragment = page.get_by_label("Link", exact=True).input_value().partition("#")[2]
    editor.wait_until_saved("gzip off;")
    page.goto("about:blank")
    reader = EditorPage(page, site, f"#{fragment}")
    assert reader.answer("open") == {"files": {"nginx.conf": MAIN}, "log": None, "conditions": {}}
    assert reader.answer_edit() == {"nginx.conf": MAIN + "gzip off;"}
    reader.press("Start over")
    reader.press("nginx.conf, access.log")
    expect(reader.text).to_contain_text("# secret")


def test_a_damaged_link_says_so(page, site):
    EditorPage(page, site, "#config=abc")
    expect(page.locator(".config-notices .note")).to_be_visible()
    expect(page.locator(".config-start")).to_be_visible()
