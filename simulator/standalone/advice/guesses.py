"""The warning about the guessed values of an imported diagram, in the reader's language."""

from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument
from simulator.standalone.told import told
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.results.guess_note import guesses


def guess_warnings(document: ScenarioDocument) -> list[str]:
    """For results of many runs, whose bottlenecks differ: a warning that names all guessed values."""
    found = guesses(document.options.parts) if isinstance(document.options, Config) else None
    return [gettext("All verdicts and capacities here rest on guessed values: {guesses}.").format(guesses=told(found))] if found else []
