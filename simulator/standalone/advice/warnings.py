"""Collects the warnings that are shown beside a result: of its log, its proxy configuration and its options."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.importers import proxies
from simulator.importers.proxies.changes import Changes
from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.plan import cell_document, load_axis
from simulator.scenarios.experiments.results import Plan
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.warnings import setup_warnings
from simulator.standalone.advice.imported import calibration_warnings
from simulator.standalone.told import said

MAX_VALUES = 30
"""How many values of each axis of an experiment are checked."""

_INEXACT = N_("The lines to change do not give exactly the simulated setup, so these figures may not apply to them. {reason}")


def scenario_warnings(document: ScenarioDocument) -> list[Phrase]:
    """The warnings of a scenario's proxy configuration, and the settings that its strategy ignores."""
    return list(dict.fromkeys([*proxies.warnings_of(document), *setup_warnings(document)]))


def change_warnings(changes: Changes | None) -> list[Phrase]:
    """A warning if the lines to change do not give the setup that was simulated."""
    return [Phrase(_INEXACT, reason=note) for note in changes.notes[:1]] if changes and not changes.exact else []


def scenario_notes(document: ScenarioDocument) -> dict[str, object]:
    """{"warnings", "proxy": the directive report or null}, translated."""
    imported = calibration_warnings(document.document()) if document.calibration else []
    return {"warnings": [*imported, *map(said, scenario_warnings(document))], "proxy": proxies.report_of(document, said)}


def grid_warnings(document: ScenarioDocument, plan: Plan) -> list[Phrase]:
    """The warnings of an experiment's configurations. The axes are varied one at a time."""
    if document.facts.kernel != "traffic":
        return []
    axes, load = plan["axes"], load_axis(document, plan)
    positions = {
        tuple(index if other == number else 0 for other in range(len(axes)))
        for number, axis in enumerate(axes)
        for index in range(1 if number == load else min(len(axis["values"]), MAX_VALUES))
    }
    documents = [cell_document(document, dict(plan), at) for at in sorted(positions)] or [document]
    return list(dict.fromkeys(warning for cell in documents for warning in scenario_warnings(cell)))


def lane_warnings(lanes: Sequence[tuple[str, Sequence[str]]]) -> list[str]:
    """The warnings of a comparison from (title, warnings) of each lane. One that applies to only some lanes names them."""
    found = []
    for warning in dict.fromkeys(warning for _title, warnings in lanes for warning in warnings):
        titles = [title for title, warnings in lanes if warning in warnings]
        named = gettext("{lanes}: {warning}").format(lanes=gettext(", ").join(titles), warning=warning)
        found.append(warning if len(titles) == len(lanes) else named)
    return found
