"""Keeps digests stable when a sentence of the trace is reworded.

Notes, violations and actions carry sentences. A trace holds their current wording, but its digest is computed over the wording that
was released. recorded_words.json has, for each system and for the shared code, {released wording: current wording}. When you reword such
a sentence, update or add its entry there; tests/scenarios/golden.json fails otherwise.
"""

import json
from collections.abc import Mapping
from importlib.resources import files

BY_SYSTEM: dict[str, dict[str, str]] = json.loads(files("simulator.engine.tracing").joinpath("recorded_words.json").read_bytes())
RECORDED = {current: released for texts in BY_SYSTEM.values() for released, current in texts.items()}
"""Current wording -> released wording."""

TABLES_WITH_SENTENCES = frozenset({"actions", "breaches", "notes"})


class Sentence(str):
    """A template filled with values. `recorded` is the same in the released wording."""

    recorded: str


class RestatedTemplate(str):
    """The template of a row that has changed in more than its wording. `recorded` has the released values of the changed fields."""

    recorded: Mapping[str, object]


def sentence(template: str, values: Mapping[str, object]) -> Sentence:
    """Fill `template` with `values`."""
    made = Sentence(template.format(**values) if values else template)
    made.recorded = recorded(template).format(**values) if values else recorded(template)
    return made


def recorded(template: str) -> str:
    """The released wording of `template`."""
    return RECORDED.get(template, template)


def as_recorded(row: Mapping[str, object]) -> Mapping[str, object]:
    """A row of one of TABLES_WITH_SENTENCES as the digest sees it."""
    template, said = row.get("template"), row.get("said")
    if isinstance(template, RestatedTemplate):
        return as_recorded({**row, **template.recorded})
    if isinstance(said, Sentence):
        return {**row, "said": said.recorded}
    return {**row, "template": RECORDED[template]} if isinstance(template, str) and template in RECORDED else row


def reworded(system: str) -> dict[str, str]:
    """Released wording -> current wording of the sentences that a stored trace of `system` may hold."""
    return BY_SYSTEM["shared"] | BY_SYSTEM.get(system, {})
