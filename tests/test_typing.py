"""New code has specific types and descriptive names."""

import re

import pytest

from tests.test_tidy import exempt, name, ours

pytestmark = pytest.mark.lint

MAX_ANY = 100
"""Occurrences of `Any` in the source that mypy checks, imports included. What is left are arbitrary user values and Numba's internals."""
ONE_AS_A_NAME = re.compile(r"\bfor one in\b|\blambda one\b|[(,] ?one: |\bone\.[a-z_]+\b(?! [a-z])|^\s*one = ", re.MULTILINE)


def checked_source() -> dict[str, str]:
    skipped = set(exempt())
    files = [file for file in ours(".py", ".pyi") if name(file).startswith(("simulator/", "distviz/")) and name(file) not in skipped]
    return {name(file): file.read_text(encoding="utf-8") for file in files}


def test_any_is_rare():
    source = checked_source()
    assert len(source) > 500
    assert sum(len(re.findall(r"\bAny\b", text)) for text in source.values()) <= MAX_ANY


def test_one_is_not_a_name():
    assert ONE_AS_A_NAME.search("[one.key for one in nodes]") and not ONE_AS_A_NAME.search("The result for one key.")
    assert [file for file, text in checked_source().items() if ONE_AS_A_NAME.search(text)] == []
