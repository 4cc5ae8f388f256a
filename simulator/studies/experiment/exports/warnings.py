"""The warnings of an experiment: about its cells' options, and the guessed values and unknown limits of an imported diagram."""

from simulator.advice.warnings import scenario_warnings
from simulator.rendering.told import said, told
from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.ignored_options import settings_of
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment.plan import cell_document, load_axis
from simulator.studies.experiment.results import Plan
from simulator.studies.question.verdict.limits import grouped, unrecorded_warning
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.unknown_limits import by_option, unknown_limits
from simulator.systems.architecture.results.guess_note import guesses

MAX_VALUES = 30
"""How many values of each axis of an experiment are checked."""


def guess_warnings(document: ScenarioDocument) -> list[str]:
    """For results of many runs, whose bottlenecks differ: a warning that names all guessed values."""
    found = guesses(document.options.parts) if isinstance(document.options, Config) else None
    return (
        [gettext("All verdicts and capacities here rest on guessed values: {guesses}.").format(guesses=told(dict(found)))] if found else []
    )


def limit_warnings(document: ScenarioDocument) -> list[str]:
    """The same for unknown limits."""
    limits = unknown_limits(document.options) if isinstance(document.options, Config) else []
    if not limits:
        return [said(warning)] if (warning := unrecorded_warning(document)) else []
    template = gettext("Above the traced load, these results may be too optimistic, because some limits are unknown: {limits}.")
    return [template.format(limits=said(grouped(by_option(limits))))]


def grid_warnings(document: ScenarioDocument, plan: Plan) -> list[Phrase]:
    """The warnings of an experiment's configurations."""
    cells = [cell_document(document, plan, at) for at in _list_checked_cells(document, plan)] or [document]
    # A setting that has no effect in one cell may be there for another, so only one that no cell uses deserves a warning.
    used: set[str] = set()
    for cell in cells:
        used.update(setting.name for setting in settings_of(cell.options) if not setting.obstacles)
    warnings = [warning for cell in cells for warning in scenario_warnings(cell, used)]
    return list(dict.fromkeys(warnings))


def _list_checked_cells(document: ScenarioDocument, plan: Plan) -> list[tuple[int, ...]]:
    """Their positions on the axes. A grid has too many to check all, so each axis is varied while the others keep their first value."""
    axes, load = plan["axes"], load_axis(document, plan)
    positions = set()
    for number, axis in enumerate(axes):
        # The load does not decide whether a setting has an effect.
        count = 1 if number == load else min(len(axis["values"]), MAX_VALUES)
        for index in range(count):
            at = [0] * len(axes)
            at[number] = index
            positions.add(tuple(at))
    return sorted(positions)
