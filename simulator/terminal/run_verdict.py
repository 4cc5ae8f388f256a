"""The verdict of a run as marked sentences, worst first."""

from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import restored
from simulator.terminal.fields import Fields
from simulator.terminal.page import Tone


class Finding(NamedTuple):
    """A sentence of the verdict, and what exactly happened."""

    tone: Tone
    sentence: str
    detail: str = ""


def invariant_sentence(document: ScenarioDocument, key: str) -> str:
    """What the invariant `key` states."""
    return next((check.sentence for check in document.facts.properties if check.key == key), key)


def violation_detail(violation: Fields) -> str:
    """What happened when an invariant was violated."""
    return str(restored({"template": violation.text("template"), "values": violation.part("values").raw}))
