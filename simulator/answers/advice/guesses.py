"""The warnings about the guessed values and unknown limits of an imported diagram, in the reader's language."""

from simulator.answers.what_if.limits import grouped, unrecorded_warning
from simulator.rendering.told import said, told
from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.unknown_limits import by_option, unknown_limits
from simulator.systems.architecture.results.guess_note import guesses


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
