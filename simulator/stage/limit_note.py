"""The sentence with which the status line of an architecture qualifies a healthy state, if that rests on an unknown limit."""

import json

from simulator.rendering.told import told
from simulator.reports.language import gettext
from simulator.scenarios.document_json import ScenarioJson, list_parts
from simulator.scenarios.summary import RunSummary


def limit_note(document: ScenarioJson, summary: RunSummary) -> str | None:
    """A short form of the run's own note, or of the warning about an import that has no lower bounds."""
    values = summary.get("guess_note_values", {})
    if "limit" in values:
        return gettext("An unknown limit may be exceeded: {limit} (at least {bound}).").format(
            limit=told(values["limit"]), bound=values["bound"]
        )
    return gettext("Threads and connection pools are unknown, and treated as unlimited.") if _is_unrecorded(document) else None


def _is_unrecorded(document: ScenarioJson) -> bool:
    if document["system"] != "architecture":
        return False
    config, calibration = document["config"], document.get("calibration") or {}
    if not (calibration or any(part.get("guessed") for part in list_parts(document))):
        return False  # saves validating the diagram
    from simulator.systems.architecture.config import Config  # the pages of other systems do not load it
    from simulator.systems.architecture.options.unknown_limits import has_unrecorded_limits

    return has_unrecorded_limits(
        Config.model_validate_json(json.dumps(config)), bool(calibration), bool(calibration.get("limits_examined"))
    )
