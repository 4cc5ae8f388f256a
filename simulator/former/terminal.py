"""Former names of terminal: `simulate_report` and `run_verdict`."""

from collections.abc import Mapping
from typing import NamedTuple

from simulator.answers.advice.simulation_advice import Advice
from simulator.engine.action import Action
from simulator.inputs.simulation_inputs import Inputs
from simulator.reports.result import Result, Summary
from simulator.reports.run import run_report
from simulator.scenarios.document import ScenarioDocument
from simulator.terminal.screen import Screen
from simulator.terminal.simulate_report import Finished, report_text


class Details(NamedTuple):
    """The actions that were not performed, with the reasons, and a program's history."""

    refused: list[tuple[Action, str]]
    history: list[dict[str, object]]


def report(screen: Screen, options: Mapping[str, object], inputs: Inputs, summary: Summary, advice: Advice, details: Details) -> str:
    """The report of a run, and the commands to try next."""
    result = Result(inputs.document, {**summary, **advice.document(False)}, None, inputs.journal, advice.warnings)
    return report_text(screen, options, Finished(inputs, summary, advice, run_report(result), details.history))


def invariant_sentence(document: ScenarioDocument, key: str) -> str:
    """What the invariant `key` states."""
    return next((check.sentence for check in document.facts.properties if check.key == key), key)
