"""Reads what a system declares for its reports (engine/findings.py), apart from its facts."""

import json
from collections.abc import Mapping

from pydantic import BaseModel

from simulator.engine.findings import Duration, Share, Text
from simulator.engine.system import System, find_system
from simulator.reports.result import Result, Summary
from simulator.reports.units import number, percent, time
from simulator.scenarios.mistake import Phrase


def phrase_of(text: Text | str) -> Phrase:
    """`text` with its values formatted. A custom system may give a plain string."""
    if isinstance(text, str):
        return Phrase(text)
    return Phrase(text.template, **{name: _format(value) for name, value in text.values.items()})


def declared_conditions(result: Result) -> list[Phrase]:
    """See `Findings.conditions`."""
    find = result.declared.conditions
    return [*map(phrase_of, find(result))] if find else []


def declared_warnings(result: Result) -> list[Phrase]:
    """See `Findings.warnings`."""
    find = result.declared.warnings
    return [*map(phrase_of, find(result))] if find else []


def unpromised(system: str, config: Mapping[str, object], summary: Summary) -> set[str]:
    """`unchecked_invariants` for a stored config, which has to be validated first."""
    facts = find_system(system)
    if facts is None or facts.reporting.findings.unchecked is None:
        return set()
    try:
        options = facts.config.model_validate_json(json.dumps(config))
    except ValueError:  # a stored run whose options no longer exist
        return set()
    return unchecked_invariants(facts, options, summary)


def unchecked_invariants(facts: System, options: BaseModel, summary: Summary) -> set[str]:
    """The keys of the invariants that were not checked, because these options do not guarantee them. The summary may be empty."""
    if facts.reporting.findings.unchecked is None:
        return set()
    metrics = {row["key"]: row["value"] for row in summary.get("metrics", ())}
    return facts.reporting.findings.unchecked(options, metrics) - {row["property"] for row in summary.get("breaches", ())}


def _format(value: float | str | Duration | Share | Text) -> str:
    if isinstance(value, Duration):
        return time(value.ns)
    if isinstance(value, Share):
        return percent(*value)
    if isinstance(value, Text):
        return phrase_of(value)
    return value if isinstance(value, str) else number(value)
