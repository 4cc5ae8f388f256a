"""Translates the checkers' verdicts. Separate from the REST views, so that rendering a stage need not import them."""

from collections.abc import Mapping
from typing import cast

from simulator.reports.language import gettext
from simulator.reports.model import Report
from simulator.scenarios.mistake import Phrase

JsonObject = dict[str, object]


def translated_verdicts(judged: Mapping[str, object]) -> JsonObject:
    """The result of a check in the active language. Each "sentence" becomes "said"."""
    verdicts = [_translated(row) for row in _rows(judged, "verdicts")]
    anomalies = [_translated(row) | {"steps": [_translated(step) for step in _rows(row, "steps")]} for row in _rows(judged, "isolation")]
    reports = {name: value.document() for name, value in judged.items() if isinstance(value, Report)}
    return {**judged, **reports, "verdicts": verdicts, **({"isolation": anomalies} if anomalies else {})}


def _rows(parent: Mapping[str, object], name: str) -> list[JsonObject]:
    return cast(list[JsonObject], parent.get(name) or [])


def _translated(row: JsonObject) -> JsonObject:
    phrases = {"title": row.get("title"), "said": row["sentence"]}
    texts = {name: phrase.say(gettext) for name, phrase in phrases.items() if isinstance(phrase, Phrase)}
    return {name: value for name, value in row.items() if name != "sentence"} | texts
