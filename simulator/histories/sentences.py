"""Builds the checkers' sentences so that they also read well for clients and keys that are bare numbers or have no name."""

from collections.abc import Iterable, Mapping

from simulator.engine.words import N_
from simulator.judges.consistency.evidence import Evidence
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import Verdict
from simulator.scenarios.mistake import Phrase

CLIENT = (N_("client {number}"), N_("Client {number}"))
KEY = (N_("key {number}"), N_("Key {number}"))
PARTITION = (N_("partition {number}"), N_("Partition {number}"))
REGISTER = (N_("the register"), N_("The register"))
"""Each is (within a sentence, at its start)."""
NOUNS = {"client": CLIENT, "first": CLIENT, "second": CLIENT, "key": KEY, "partition": PARTITION}
"""By placeholder. Where `first` and `second` are offsets, they are integers and not text."""


def sentence(template: str, values: Mapping[str, object]) -> Phrase:
    """Fill `template`. A value may itself be a sentence, as {"template", "values"}."""
    other_is_client = "client" in values and "record" not in values
    nouns = NOUNS | {"other": CLIENT} if other_is_client else NOUNS
    return Phrase(template, **{name: _value(value, nouns.get(name), template.startswith(f"{{{name}}}")) for name, value in values.items()})


def verdict_rows(history: History, verdicts: Iterable[Verdict], titles: Mapping[str, str]) -> list[dict[str, object]]:
    """The verdicts as JSON, with `title` and `sentence` as Phrases."""
    rows = []
    for verdict in map(Evidence.of(history.operations).applied, verdicts):
        row = verdict.row()
        text = sentence(row.pop("template"), row.pop("values"))
        rows.append({"model": row["model"], "title": Phrase(titles[row["model"]]), "verdict": row["verdict"], "sentence": text} | row)
    return rows


def _value(value: object, noun: tuple[str, str] | None, at_start: bool) -> object:
    if isinstance(value, dict) and set(value) == {"template", "values"}:
        return sentence(value["template"], value["values"])
    if noun is KEY and value == "":
        return Phrase(REGISTER[at_start])
    if noun and isinstance(value, str) and value.isdecimal():
        return Phrase(noun[at_start], number=value)
    return value
