"""The JavaScript linter of `make lint`: which files it checks, and that it finds errors."""

import pytest

from tests.test_tidy import ours
from tests.tools.lint_js import checked_files, exempt_files, lint

pytestmark = pytest.mark.lint

EXEMPT = 218
"""Deleting an exempt file lowers this number. It never rises: new files are checked."""

PLANTED = {
    "(no-undef)": "export const title = documnet.title;",
    "(eqeqeq)": "export const same = (a, b) => a == b;",
    "(no-unused-vars)": 'import { t } from "./text.js";',
    "(no-dupe-keys)": "export const words = { idle: 1, idle: 2 };",
    "SyntaxError": "export const broken = ;",
}
CORRECT = "export const width = () => requestAnimationFrame(() => document.title === window.name);"


def test_the_exempt_files_exist_and_their_list_does_not_grow():
    files = exempt_files()
    assert [file for file in files if not file.is_file()] == [], "moved or deleted: update tests/lint_js.toml"
    assert len(files) == len(set(files)) == EXEMPT


def test_every_other_file_is_checked():
    assert set(checked_files()) == set(ours(".js", ".mjs")) - set(exempt_files())


def test_planted_errors_are_found_and_browser_globals_are_accepted(tmp_path):
    files = [tmp_path / f"{number}.js" for number in range(len(PLANTED) + 1)]
    for file, source in zip(files, [*PLANTED.values(), CORRECT], strict=True):
        file.write_text(source, encoding="utf-8")
    findings = lint(files)
    assert len(findings) == len(PLANTED), findings
    for file, rule, finding in zip(files, PLANTED, findings, strict=False):
        assert file.name in finding and rule in finding
