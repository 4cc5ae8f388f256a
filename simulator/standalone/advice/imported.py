"""The calibration of an imported diagram and the warning about it, in the reader's language."""

from collections.abc import Mapping

from simulator.scenarios.trace_calibration import calibration_report
from simulator.standalone.told import said


def calibration_of(document: Mapping[str, object]) -> dict[str, object] | None:
    """The calibration in a stored scenario document, with its verdict; None if it has none."""
    return calibration_report(document, said)


def calibration_warnings(document: Mapping[str, object]) -> list[str]:
    """The calibration's verdict, unless it is good."""
    calibration = calibration_of(document)
    return [str(calibration["sentence"])] if calibration and not calibration["trusted"] else []
