"""Every operation whose cost grows with the size of a value is limited."""

from unittest.mock import Mock

import pytest

from simulator.course import work
from simulator.course.errors import LessonError
from simulator.course.expressions import Evaluator
from simulator.scenarios.mistake import Mistake
from tests.lessons.fixture import CHAPTER, TEXT
from tests.lessons.sample import build_lesson, parse_lesson

pytestmark = pytest.mark.slow

FLAT = tuple(range(1000))
NAMES = {
    "flat": FLAT,
    "deep": (FLAT,) * 1000,
    "table": dict.fromkeys(FLAT),
    "text": "a" * 1000,
    "rows": [dict.fromkeys("abcdefghijklmnop", number) for number in range(200)],
}


@pytest.fixture
def small_budget(monkeypatch):
    """With it, an operation that escapes fails its test instead of exhausting the memory."""
    monkeypatch.setattr(work, "MAX_WORK", 100_000)


def value_of(expression):
    return Evaluator({"other": str}).evaluate(expression, NAMES.__getitem__)


def test_the_real_budget_stops_the_text_of_a_repeated_list():
    with pytest.raises(Mistake, match="too much data"):
        value_of("len(str([deep for a in range(6)]))")


@pytest.mark.parametrize(
    "expression",
    [
        *(f"{function}(deep)" for function in ("str", "join", "max", "min", "sorted", "unique", "other")),
        *("str(object=deep)", "f'{deep}'", "split(deep, ',')", "get(table, deep)", "get(table, path=deep)", "percentile(deep, 50)"),
        *("deep == deep", "deep < deep", "flat in deep", "deep not in table", "{'a': 1, 'b': deep} in [{'a': 1, 'b': deep}]"),
        *("table[deep]", "{deep: 1}", "{deep: 1 for a in [1]}", "dict([[deep, 1]])", "{**[[deep, 1]]}"),
    ],
)
def test_a_nested_value_counts_in_full(small_budget, expression):
    with pytest.raises(Mistake, match="too much data"):
        value_of(expression)


@pytest.mark.parametrize(
    "operation",
    ["sum(flat)", "flat[:]", "flat + flat", "[*flat]", "-1 in flat", "dict(table)", "table | table", "'b' in text", "max(text)"],
)
def test_repeated_operations_add_up(small_budget, operation):
    value_of(operation)
    with pytest.raises(Mistake, match="too much data"):
        value_of(f"[{operation} for a in range(200)]")


@pytest.mark.parametrize(
    "condition",
    ["len(deep)", "first(deep)", "deep[0]", "deep != [1]", "get({'a': deep}, 'a')", "dict(a=deep)", "1 in table", "row in rows"],
)
def test_cheap_uses_of_large_values_stay_cheap(small_budget, condition):
    assert value_of(f"len([row for row in rows if {condition}])") == 200


def test_long_integers_count_as_many_steps():
    assert value_of("int('f' * 1000, 16) % 16") == 15
    with pytest.raises(Mistake, match="steps"):
        value_of("[int('f' * 90_000, 16) // 7 for a in range(3)]")


@pytest.mark.parametrize(("error", "reason"), [(MemoryError, "it needs too much memory"), (ValueError, "ValueError")])
def test_a_reason_is_never_empty(error, reason):
    with pytest.raises(Mistake, match=f": {reason}"):
        Evaluator({}).evaluate("name", Mock(side_effect=error))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("One busy server.", "=deep"),
        ("One busy server.", "'" + "{flat}" * 20 + "'"),
        ("when: =queued > 0", "when: =deep"),
        ("title: Result", "title: =deep"),
    ],
    ids=["field", "placeholders", "condition", "item"],
)
def test_a_large_fact_cannot_be_shown(small_budget, old, new):
    text = TEXT.replace("facts: {", "facts: {flat: =range(500), deep: '=[flat for a in flat]', ").replace(old, new, 1)
    with pytest.raises(LessonError, match="too much data") as raised:
        build_lesson(parse_lesson(text, f"{CHAPTER}.en.md"))
    assert new in text.splitlines()[raised.value.line - 1]
