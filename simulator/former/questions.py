"""Former names of scenarios/questions."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TypedDict, cast

from simulator.answers.what_if import question, recovery
from simulator.answers.what_if.question import AGREEMENT as AGREEMENT
from simulator.answers.what_if.question import range_sentence as range_sentence
from simulator.answers.what_if.recovery import EFFECTS as EFFECTS
from simulator.answers.what_if.recovery import Rows
from simulator.answers.what_if.recovery import row_result as row_result
from simulator.answers.what_if.recovery import titles as titles
from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.reports import sentences
from simulator.reports.assumptions import fault_names
from simulator.reports.result import Result
from simulator.reports.units import time
from simulator.scenarios.document import FORMAT, ScenarioDocument, parse
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions.answers import Tone
from simulator.scenarios.questions.recovery_setup import Setup
from simulator.scenarios.questions.trials import Trial, situation
from simulator.systems.architecture.config import Config

DESCRIBED = ("crash", "pause", "slower", "zone_fails", "isolate", "partition", "cut", "delay_link", "lose", "deploy")


class Verdict(TypedDict):
    """`word` is the short answer. `helps`: the mitigation turns a failure somewhere on the map into a recovery."""

    word: str
    sentence: str
    details: list[str]
    tone: Tone
    helps: bool


def verdict(config: Config, setup: Setup, drawn: Rows, mitigated: Rows) -> Verdict | None:
    """The verdict on a recovery map; None until the row of the diagram's own load is known."""
    report = recovery.recovery_report(_document(config.model_dump(mode="json")), setup, drawn, mitigated, ())
    if report is None:
        return None
    tone = cast(Tone, next(tone for tone, severity in question.SEVERITIES.items() if severity is report.severity))
    details: list[str] = [Phrase(N_("{sentence}."), sentence=finding.title) for finding in report.findings]
    helps = recovery.helps(drawn, mitigated)
    return Verdict(word=recovery.WORDS[report.outcome], sentence=report.headline, details=details, tone=tone, helps=helps)


def definitions(setup: Setup) -> list[tuple[str, str]]:
    """(term, explanation) of everything that a reader needs to interpret the map."""
    return recovery.definitions(_document({}), setup)


def describe(faults: Iterable[Action]) -> list[Phrase]:
    """A phrase for each fault."""
    document = _document({})
    return [cast(Phrase, name) for fault in faults if fault.kind in DESCRIBED for name in fault_names(document, [fault])]


def healthy(document: ScenarioDocument) -> Trial:
    """The situation without its faults."""
    return replace(situation(document), actions=[])


def seconds(value: float) -> str:
    """A time with its unit."""
    return time(value * S)


def listed(items: Sequence[str], most: int = 3) -> str:
    """The first items, and the number of the others."""
    return sentences.listed([*items[:most], Phrase(N_("{count} more"), count=len(items) - most)] if items[most:] else items)


def _document(config: dict[str, object]) -> ScenarioDocument:
    return parse({"format": FORMAT, "system": "architecture", "config": config})


def has_unknown_limits(document: ScenarioDocument) -> bool:
    """See `Findings.has_unknown_limits`."""
    return document.facts.findings.has_unknown_limits(document.options, Result(document, {}).origin)
