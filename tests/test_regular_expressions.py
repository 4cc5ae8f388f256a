"""A group with a possessive quantifier must be atomic: `(?>ab)*+`, never `(?:ab)*+`.

Up to 3.11.4, and so on Debian 12, CPython keeps the characters that a failed repetition consumed (gh-100061, gh-106052).
A failed atomic group gives them back. `(?>(?:ab)*)` matches correctly too, but needs memory for every repetition.
"""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

pytestmark = pytest.mark.lint

ROOT = Path(__file__).resolve().parent.parent
POSSESSIVE = r"(?:[*+?]|\{[\d,]+\})\+"
TOKEN = re.compile(rf"\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|(?P<open>\((?:\?>)?)|(?P<close>\))(?P<possessive>{POSSESSIVE})?", re.DOTALL)


def faulty_groups(pattern: str) -> Iterator[str]:
    """The possessive groups that are not atomic, or that begin outside `pattern`."""
    starts = []
    for token in TOKEN.finditer(pattern):
        if token["open"]:
            starts.append(token.start())
        elif token["close"]:
            start = starts.pop() if starts else token.start()
            if token["possessive"] and not pattern.startswith("(?>", start):
                yield pattern[start : token.end()]


def literals(node: ast.AST) -> Iterator[str]:
    """The strings and bytes in the source. A field of an f-string becomes 0, which fits in a class and in a quantifier too."""
    if isinstance(node, ast.JoinedStr):
        yield "".join(part.value if isinstance(part, ast.Constant) else "0" for part in node.values)
    elif isinstance(node, ast.Constant):
        yield node.value.decode("latin-1") if isinstance(node.value, bytes) else str(node.value)
    else:
        for child in ast.iter_child_nodes(node):
            yield from literals(child)


def faults_in(source: str) -> list[str]:
    if not re.search(r"[*+?}]\+", source):  # most files need no parsing
        return []
    return [group for literal in literals(ast.parse(source)) for group in faulty_groups(literal)]


@pytest.mark.parametrize(
    ("source", "faults"),
    [
        (r'r"(?:ab?c)*+"', ["(?:ab?c)*+"]),
        (r'rb"(?>(ab)++[)(])?+"', ["(ab)++"]),
        (r'f"(?:{run}[^{stop}]){{0,{most}}}+"', ["(?:0[^0]){0,0}+"]),
        (r'"(?>" + part + ")?+"', [")?+"]),
        (r'r"(?>a(?:b|c))*+ [ab]*+ \)++ [)*+] (?:ab)+"', []),
    ],
)
def test_faulty_groups_are_found(source, faults):
    assert faults_in(source) == faults


def test_every_possessive_group_is_atomic():
    files = {file for folder in ("distviz", "simulator", "tests") for file in (ROOT / folder).rglob("*.py")} - {Path(__file__).resolve()}
    assert {str(file): faults for file in files if (faults := faults_in(file.read_text(encoding="utf-8")))} == {}
