"""The README shows what its commands really print, and the accuracy and speed that were measured."""

import re
import shlex
import subprocess
import sys

import pytest

from tests.manual_pages import ROOT, TEXTS, is_excerpt, page

README = TEXTS[ROOT / "README.md"]
EXAMPLES = re.findall(r"```sh\n([^`]*)```\n\n```text\n([^`]*)```", README)
"""Each block of commands that its output follows. The last line is the command."""


@pytest.mark.parametrize(("shown", "matches"), [("a\n…\nd", True), ("a\nb\n…", True), ("a\nc\nd", False), ("…\nc\n…\nb\n…", False)])
def test_an_excerpt_keeps_the_order_and_marks_every_gap(shown, matches):
    assert is_excerpt(shown, "a\nb\nc\nd\n") == matches


@pytest.mark.proof_rows("fix")
@pytest.mark.slow
@pytest.mark.parametrize("command", ["stress", "fix"])
def test_the_shown_output_is_that_of_the_shown_command(command, monkeypatch):
    ((commands, shown),) = (example for example in EXAMPLES if f"distviz {command} " in example[0])
    (folder,) = re.findall(r"^cd (\S+)$", README, re.MULTILINE)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.delenv("COLUMNS", raising=False)
    arguments = [sys.executable, "-m", *shlex.split(commands.splitlines()[-1])]
    done = subprocess.run(arguments, cwd=ROOT / folder, capture_output=True, encoding="utf-8", check=False)
    assert is_excerpt(shown, done.stdout), done.stdout + done.stderr


def read_section(text: str, heading: str) -> str:
    return text.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]


def test_the_accuracy_is_that_of_held_out_cases():
    figure = re.compile(r"\d[\d,]* (?:of|to) [\d,]*\d")
    quoted = set(figure.findall(read_section(README, "Accuracy")))
    assert quoted and quoted <= set(figure.findall(read_section(page("validation.md"), "Held-out results")))


def test_each_speed_has_the_ratio_of_its_own_measurement():
    quoted = re.findall(r"([\d.]+ million)[^.\d]*(\d+) times", read_section(README, "Speed"))
    measured = re.findall(r"\| ([\d.]+ million) \| (\d+) \|", page("internals/benchmarks.md"))
    assert quoted and set(quoted) <= set(measured)
