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

LONG_RUNS = {
    "a-cache-in-front",
    "autoscaler",
    "bounded-queues",
    "commit-bug-to-find",
    "commit-deadlocks",
    "commit-heuristic-damage",
    "edge-everybody-reconnects",
    "edge-raw-or-means",
    "edge-update-in-waves",
    "edge-uplink-hour",
    "federated-first-rounds",
    "federated-privacy-budget",
    "federated-server-dies",
    "federated-two-digits",
    "federated-two-liars",
    "log-acks",
    "log-group-joins",
    "log-group-lost-work",
    "log-group-one-dies",
    "mapreduce-skewed-key",
    "processor-sharing",
    "raft-lagging-follower",
    "raft-one-way",
    "resize-modulo",
    "retry-storm",
    "store-cut-consistent",
    "store-pbs",
}
"""Questions on these scenarios are checked in the soak. In between, the recorded digests show if such a run changes."""


def _reader(concept):
    name = concept.replace("-", "_")
    modules = [importlib.import_module(f"{answers.__name__}.{module.name}") for module in pkgutil.iter_modules(answers.__path__)]
    [reader] = {getattr(module, name) for module in modules if getattr(getattr(module, name, None), "__module__", "") == module.__name__}
    return reader


def _list_cases():
    """By scenario, so that neighbours share their runs."""
    scenarios = {concept: library.page(concept).question.scenario for concept in library.chapter_keys()}
    ordered = sorted(scenarios, key=scenarios.get)
    return [pytest.param(concept, marks=pytest.mark.soak if scenarios[concept] in LONG_RUNS else ()) for concept in ordered]


def _labels_of_unwritten_values(question, runs):
    """A label such as C82 stands for the value "2.82" of the third client."""
    labels = set(re.findall(r"(?a)\b([A-F])(\d{2,})\b", question.model_dump_json()))
    if not labels:
        return []
    written = repr([operation["value"] for run in runs for operation in operations(run)])
    return [letter + serial for letter, serial in labels if f"{ord(letter) - ord('A')}.{serial}'" not in written]


@pytest.mark.quick_rows("consistency/logical-clock", "replication/read-repair", "load-balancing/least-connections")
@pytest.mark.parametrize("concept", _list_cases(), ids=lambda concept: f"{library.chapter_keys()[concept]}/{concept}")
def test_the_run_shows_the_answer_and_no_other_choice(concept):
    question = library.page(concept).question
    runs = [Observed(question, lane) for lane in question.lanes or [None]]
    shown = _reader(concept)(*runs)
    assert {key: bool(value) for key, value in shown.items()} == {choice.key: choice.key == question.answer for choice in question.choices}
    assert _labels_of_unwritten_values(question, runs) == []
