"""`distviz lesson`. These tests have no database, which the command must not need."""

import re

import pytest

from simulator.course import library
from simulator.terminal.management.commands.lesson import Command
from tests.lessons.fixture import CHAPTER, CHINESE, TEXT, write_lesson

pytestmark = pytest.mark.slow


@pytest.fixture
def lesson(capsys):
    """Runs the command, and returns its exit code and output."""

    def run(*words):
        try:
            Command().run_from_argv(["distviz", "lesson", *map(str, words)])
        except SystemExit as end:
            return end.code, "".join(capsys.readouterr())
        return 0, "".join(capsys.readouterr())

    return run


def test_copy_writes_both_languages_and_never_overwrites(lesson, tmp_path, monkeypatch):
    monkeypatch.setattr(library, "BUILTIN", write_lesson(tmp_path).parent)
    write_lesson(tmp_path, CHINESE, language="zh-hans")
    folder = tmp_path / "my" / "lessons"
    assert lesson("copy", "Load-Balancing", folder)[0] == 0
    english, chinese = sorted(folder.iterdir())
    assert (english.read_text(), chinese.read_text(encoding="utf-8")) == (TEXT, CHINESE)
    english.unlink()
    chinese.write_text("mine")
    assert lesson("copy", CHAPTER, folder)[0] == 1
    assert [path.read_text() for path in folder.iterdir()] == ["mine"]


def test_a_copied_translation_is_checked_without_the_original(lesson, tmp_path):
    assert lesson("copy", "cap", tmp_path)[0] == 0
    (tmp_path / "cap.en.md").unlink()
    code, output = lesson("check", tmp_path, "--step", "cap")
    assert (code, output) == (0, f"{tmp_path / 'cap.zh-hans.md'}: checked 1 figure, 1 claim and 0 questions in 2 runs.\n")


def test_check_reports_what_it_checked_and_compares_the_translation(lesson, tmp_path):
    path = write_lesson(tmp_path)
    assert lesson("check", tmp_path, path) == (0, f"{path}: checked 3 figures, 1 claim and 1 question in 8 runs.\n")
    write_lesson(tmp_path, CHINESE.replace("#overload", "#busy"), language="zh-hans")
    code, output = lesson("check", path)
    assert code == 1 and "has the key busy" in output


def test_check_reports_every_failing_step_and_misnamed_file(lesson, tmp_path):
    text = TEXT.replace("two steps", "{wrong}").replace("== rate", "== wrong").replace("Try it", "{wrong}")
    write_lesson(tmp_path, text)
    (tmp_path / "odd\x1b[2J.md").touch()
    code, output = lesson("check", tmp_path)
    assert re.findall(r"\.en\.md:(\d+): ", output) == [str(at) for at, line in enumerate(text.splitlines(), 1) if "wrong" in line]
    assert code == 1 and "Found 4 errors." in output and "\x1b" not in output


def test_show_prints_a_value_for_each_run_even_if_a_claim_fails(lesson, tmp_path):
    code, output = lesson("check", write_lesson(tmp_path, TEXT.replace("== rate", "> rate")), "--step", "one-server", "--show", "rate * 2")
    assert (code, output.splitlines()[1:]) == (0, ["  (With rate = 4.) 8", "  (With rate = 8.) 16"])


@pytest.mark.parametrize(
    ("words", "code", "message"),
    [
        ("copy load-balancng new", 1, "Did you mean load-balancing?"),
        ("copy load-balancing", 2, "CHAPTER DIR"),
        ("copy load-balancing mine/load-balancing.en.md", 1, "Not a directory"),
        ("check missing", 1, "missing: No such file"),
        ("check .", 1, "has no lesson files"),
        ("check mine --show rate", 2, "needs --step"),
        ("check mine --step other", 1, "Steps: one-server, overload, playground."),
        ("check mine --step overload --show 1/0", 1, "--show:1: "),
    ],
)
def test_invalid_input(lesson, tmp_path, monkeypatch, words, code, message):
    write_lesson(tmp_path / "mine")
    monkeypatch.chdir(tmp_path)
    found, output = lesson(*words.split())
    assert found == code and message in output


def test_check_looks_for_the_folder_of_custom_systems(lesson, tmp_path):
    code, output = lesson("check", write_lesson(tmp_path), "--systems", tmp_path / "absent")
    assert code == 1 and "absent" in output
