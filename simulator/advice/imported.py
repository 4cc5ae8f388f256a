"""The calibration and import report of a diagram, and the warnings about them, in the reader's language."""

import json
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from simulator.rendering.told import said
from simulator.scenarios.import_report import ImportEntry, stored_entries
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.trace_calibration import CalibrationJson, calibration_report

if TYPE_CHECKING:  # a scenario that was not imported loads no importer
    from simulator.importers.report.rows import Row
    from simulator.systems.architecture.options.limit_origins import LimitOrigin


class ShownCalibration(CalibrationJson[str]):
    """A diagram's calibration with the origins of its limits."""

    limits: list["LimitOrigin"]


def calibration_of(document: Mapping[str, object]) -> ShownCalibration | None:
    """The calibration in a stored scenario document, with its verdict and the origins of the limits; None if it has none."""
    calibration = calibration_report(document, said)
    return {**calibration, "limits": _limits(document)} if calibration else None


def calibration_warnings(document: Mapping[str, object]) -> list[str]:
    """The calibration's verdict, unless it is good."""
    calibration = calibration_report(document, said)
    return [str(calibration["sentence"])] if calibration and not calibration["trusted"] else []


def import_rows(document: Mapping[str, object]) -> list["Row[str]"] | None:
    """The import report in a stored scenario document; None if it has none."""
    if not document.get("import_report"):
        return None
    from simulator.importers.report.rows import rows_of

    return rows_of(stored_entries(document), said)


def report_warnings(entries: Sequence[ImportEntry] | None) -> list[Phrase]:
    """The warning about the important entries of an import report."""
    if not entries:
        return []
    from simulator.importers.report.rows import warnings_of

    return warnings_of(entries)


def import_warnings(document: Mapping[str, object]) -> list[str]:
    """The reasons to distrust every result of an imported diagram."""
    return [*calibration_warnings(document), *map(said, report_warnings(stored_entries(document)))]


def _limits(document: Mapping[str, object]) -> list["LimitOrigin"]:
    if document["system"] != "architecture":
        return []
    from simulator.systems.architecture.config import Config  # the pages of other systems do not load it
    from simulator.systems.architecture.options.limit_origins import limit_origins

    return limit_origins(Config.model_validate_json(json.dumps(document["config"])))
