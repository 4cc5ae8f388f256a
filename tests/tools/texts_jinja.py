"""Finds the texts for translation in the Jinja templates of reports."""

from pathlib import Path

from jinja2 import Environment
from jinja2.ext import extract_from_ast


def jinja_texts(path: Path) -> list[tuple[str, str | None, int]]:
    """(text, None, line) of every `_("...")`."""
    calls = extract_from_ast(Environment().parse(path.read_text(encoding="utf-8")), ("_",))
    return [(text, None, line) for line, _function, text in calls if isinstance(text, str)]
