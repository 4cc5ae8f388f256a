"""The calibration of an imported diagram, and warnings about it and about guessed values, in the reader's language."""

from collections.abc import Mapping

from django.utils.translation import gettext

from simulator.runs.told import said, told
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.trace_calibration import calibration_report
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.guess_note import guesses


def calibration_of(document: Mapping[str, object]) -> dict[str, object] | None:
    """The calibration in a stored scenario document, with its verdict; None if it has none."""
    return calibration_report(document, said)


def calibration_warnings(document: Mapping[str, object]) -> list[str]:
    """The calibration's verdict, unless it is good."""
    calibration = calibration_of(document)
    return [str(calibration["sentence"])] if calibration and not calibration["trusted"] else []


def guess_warnings(document: ScenarioDocument) -> list[str]:
    """For results of many runs, whose bottlenecks differ: a warning that names all guessed values."""
    found = guesses(document.options.parts) if isinstance(document.options, Config) else None
    return [gettext("All verdicts and capacities here rest on guessed values: {guesses}.").format(guesses=told(found))] if found else []
