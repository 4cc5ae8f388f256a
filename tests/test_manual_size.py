"""The manual stays short enough to finish, and spells commands in one way."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
MANUAL_WORDS, GUIDE_WORDS, README_LINES = 59_000, 1_500, 110
GENERATED = re.compile(r"<!-- generated.*?<!-- end generated -->", re.DOTALL)
TEMPLATES = {"docs/validation.md": "tests/validation/template.md"}
"""Pages that a program writes from a handwritten template."""


def pages() -> dict[str, str]:
    paths = [file.relative_to(ROOT).as_posix() for file in (*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"))]
    return {path: (ROOT / TEMPLATES.get(path, path)).read_text(encoding="utf-8") for path in sorted(paths)}


def handwritten_words(text: str) -> int:
    return len(GENERATED.sub("", text).split())


def test_only_words_outside_generated_blocks_count():
    block = "<!-- generated: options raft -->\n| a | b |\n<!-- end generated -->\n"
    assert handwritten_words(f"One two\n{block}three\n{block}") == 3


def test_the_manual_is_within_its_budget():
    assert sum(map(handwritten_words, pages().values())) <= MANUAL_WORDS


def test_no_guide_is_too_long():
    guides = {path: handwritten_words(text) for path, text in pages().items() if path.startswith("docs/guides/")}
    assert guides and {path: words for path, words in guides.items() if words > GUIDE_WORDS} == {}


def test_the_readme_is_short():
    assert len(pages()["README.md"].splitlines()) <= README_LINES


def test_commands_are_spelled_distviz():
    """The file may be named, but only one page shows how to run it."""
    command = re.compile(r"python3? manage\.py|manage\.py [a-z]")
    assert [path for path, text in pages().items() if path != "CHANGELOG.md" for _use in command.findall(text)] == [
        "docs/reference/commands.md"
    ]


def test_system_pages_have_no_option_tables():
    systems = {path: text for path, text in pages().items() if path.startswith("docs/systems/")}
    assert systems and [path for path, text in systems.items() if "<!-- generated: options" in text] == []
