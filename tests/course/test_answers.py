"""Each question's answer is what its run shows, and no other choice is."""

import importlib
import pkgutil
import re

import pytest

from simulator.scenarios.course import library
from tests.course import answers
from tests.course.actors import operations
from tests.course.observed import Observed

pytestmark = pytest.mark.slow


def _reader(concept):
    name = concept.replace("-", "_")
    modules = [importlib.import_module(f"{answers.__name__}.{module.name}") for module in pkgutil.iter_modules(answers.__path__)]
    [reader] = {getattr(module, name) for module in modules if getattr(getattr(module, name, None), "__module__", "") == module.__name__}
    return reader


def _by_scenario():
    return sorted(library.chapter_keys(), key=lambda concept: library.page(concept).question.scenario)


@pytest.mark.proof
@pytest.mark.parametrize("concept", _by_scenario(), ids=lambda concept: f"{library.chapter_keys()[concept]}/{concept}")
def test_the_run_shows_the_answer_and_no_other_choice(concept):
    question = library.page(concept).question
    shown = _reader(concept)(*(Observed(question, lane) for lane in question.lanes or [None]))
    assert {key: bool(value) for key, value in shown.items()} == {choice.key: choice.key == question.answer for choice in question.choices}


def _value_labels(concept):
    return set(re.findall(r"(?a)\b([A-F])(\d{2,})\b", library.page(concept).question.model_dump_json()))


@pytest.mark.quick_rows(
    "logical-clock", "vector-clock", "read-repair", "eventual-consistency", "session-guarantees", "sequential-consistency"
)
@pytest.mark.parametrize("concept", [concept for concept in _by_scenario() if _value_labels(concept)])
def test_value_labels_name_the_client_that_wrote_the_value(concept):
    question = library.page(concept).question
    written = repr([operation["value"] for lane in question.lanes or [None] for operation in operations(Observed(question, lane))])
    assert [letter + serial for letter, serial in _value_labels(concept) if f"{ord(letter) - ord('A')}.{serial}'" not in written] == []
