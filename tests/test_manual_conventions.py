"""The manual spells commands in one way, and keeps option tables in the reference."""

import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.lint

ROOT = Path(__file__).resolve().parent.parent
TEMPLATES = {"docs/validation.md": "tests/validation/template.md"}
"""Pages that a program writes from a handwritten template."""


def pages() -> dict[str, str]:
    paths = [file.relative_to(ROOT).as_posix() for file in (*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"))]
    return {path: (ROOT / TEMPLATES.get(path, path)).read_text(encoding="utf-8") for path in sorted(paths)}


def test_commands_are_spelled_distviz():
    """The file may be named, but only one page shows how to run it."""
    command = re.compile(r"python3? manage\.py|manage\.py [a-z]")
    assert [path for path, text in pages().items() if path != "CHANGELOG.md" for _use in command.findall(text)] == [
        "docs/reference/commands.md"
    ]


def test_system_pages_have_no_option_tables():
    systems = {path: text for path, text in pages().items() if path.startswith("docs/systems/")}
    assert systems and [path for path, text in systems.items() if "<!-- generated: options" in text] == []
