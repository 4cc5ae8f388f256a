"""New code has specific types and descriptive names."""

import ast
import re

import pytest

from tests.test_tidy import exempt, name, ours

pytestmark = pytest.mark.lint

MAX_ANY = 63
"""Uses of `Any` in the source that mypy checks: arbitrary user values, Numba's internals, and code that runs any study."""
ONE_AS_A_NAME = re.compile(r"\bfor one in\b|\blambda one\b|[(,] ?one: |\bone\.[a-z_]+\b(?! [a-z])|^\s*one = ", re.MULTILINE)


def checked_source() -> dict[str, str]:
    skipped = set(exempt())
    files = [file for file in ours(".py", ".pyi") if name(file).startswith(("simulator/", "distviz/")) and name(file) not in skipped]
    return {name(file): file.read_text(encoding="utf-8") for file in files}


def test_any_is_rare():
    source = checked_source()
    assert len(source) > 500
    nodes = (node for text in source.values() for node in ast.walk(ast.parse(text)))
    assert sum(isinstance(node, ast.Name) and node.id == "Any" for node in nodes) <= MAX_ANY


def test_one_is_not_a_name():
    assert ONE_AS_A_NAME.search("[one.key for one in nodes]") and not ONE_AS_A_NAME.search("The result for one key.")
    assert [file for file, text in checked_source().items() if ONE_AS_A_NAME.search(text)] == []
