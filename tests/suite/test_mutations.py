"""The tools that draw mutations, and the list of those already drawn."""

from array import array
from itertools import islice

import pytest

from tests.tools.mutation_draw import batches, drawn
from tests.tools.mutation_sites import mutations
from tests.tools.mutations import ROOT, first_failure, listed, mutated


@pytest.mark.parametrize(
    ("file", "line", "forms"),
    [
        ("a.py", "return a < b or c", ["return a <= b or c", "return a < b and c"]),
        ("a.py", "return [a for a in b if a is not None]", ["return [a for a in b if a is None]"]),
        ("a.py", "return min(a, b) - 1", ["return min(a, b)", "return max(a, b) - 1"]),
        ("a.py", "a = b; c += a", ["a = b; c -= a"]),
        ("a.py", "return 'a or b'  # not this", []),
        (
            "a.js",
            "return !a && b !== 'c || d';",
            ["return !a && b === 'c || d';", "return !a || b !== 'c || d';", "return a && b !== 'c || d';"],
        ),
        ("a.js", "return html`<p> a < b </p>`; // a > b", []),
    ],
)
def test_operators_are_mutated_and_texts_are_not(file, line, forms):
    head = "def f(a, b, c):" if file.endswith(".py") else "function f(a, b) {"
    assert [form.strip() for form in mutations(file, f"{head}\n    {line}\n", 2)] == forms


def test_a_line_that_runs_at_import_is_not_mutated():
    assert mutations("a.py", "LIMIT = max(1, 2)\n", 1) == []


def test_a_seed_draws_the_same_executed_lines_with_their_tests():
    executed = {"early": (1.0, {"tests/suite/changes.py": array("H", range(1, 60))}), "other": (2.0, {"gone.py": array("H", [1])})}
    first, again = (list(islice(drawn(executed, 1), 2)) for _ in range(2))
    assert first == again and [tests for _mutation, tests in first] == [{"early": 1.0}] * 2
    assert all(mutation.before != mutation.after for mutation, _tests in first)


def test_batches_hold_every_test_once_and_begin_with_cheap_ones():
    tests = {f"tests/test_{number % 7}.py::test_{number}": number / 10 for number in range(60)}
    found = batches(tests)
    assert len(found) == 3 and sorted(test for batch in found for test in batch) == sorted(tests)
    assert found[0][0] == "tests/test_0.py::test_0"


@pytest.mark.proof
def test_only_a_quick_test_that_fails_counts_as_catching(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/test_a.py").write_text("import pytest\ndef test_a(): pass\ndef test_b(): 1/0\n@pytest.mark.proof\ndef test_c(): 1/0")
    assert first_failure(tmp_path, ["tests"], 600) == "tests/test_a.py::test_b"
    assert [first_failure(tmp_path, [f"tests/test_a.py::{name}"], 600) for name in ("test_a", "test_c", "test_gone")] == [None] * 3


@pytest.mark.lint
def test_every_listed_mutation_has_a_test_or_a_reason():
    assert [mutation for mutation in listed() if bool(mutation.caught_by) == bool(mutation.equivalent)] == []


@pytest.mark.lint
def test_every_listed_mutation_applies():
    """If you changed one of these lines, change it in tests/mutations.json too."""
    assert [(mutation.file, mutation.before) for mutation in listed() if mutated(mutation) is None] == []


@pytest.mark.lint
def test_every_listed_test_exists():
    names = {mutation.caught_by.partition("[")[0] for mutation in listed() if mutation.caught_by}
    for name in sorted(names):
        file, _separator, function = name.partition("::")
        assert f"def {function}" in (ROOT / file).read_text(encoding="utf-8"), name
