"""Decides whether a stored run can be saved as an interactive HTML file."""

from dataclasses import fields

from simulator.browser_engine import interactive_file
from simulator.custom_systems.folder import engine_of
from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.inputs.simulation_inputs import Inputs
from simulator.runs.access import Who
from simulator.runs.models import Run, State
from simulator.runs.privacy.redaction import redacted_document, redacted_run
from simulator.scenarios.document import parse
from simulator.stage.data import RunData

_OF_SERVER = ("older", "comparison_id", "lane", "lane_title")


def check(run: Run) -> None:
    """Raise Mistake with the reason if it cannot. The file holds the whole scenario, so it must run as a stranger sees it.

    A hidden bug and a replayed log prevent that, and both are refused.
    """
    if run.state != State.DONE:
        raise interactive_file.refusal(N_("An interactive file needs a run that was simulated to its end."))
    if run.engine_version != engine_of(run.document):
        raise interactive_file.refusal(N_("An older engine computed this run. Run it again to save it as an interactive file."))
    document = parse(redacted_document(run, Who()))
    interactive_file.check(Inputs(document, journal=[Action(**action) for action in run.journal], seed=run.seed))


def run_data(run: Run) -> RunData:
    """A run that passed `check`, as a stranger sees it, and without its relations to other runs."""
    seen = redacted_run(run, Who())
    return RunData(**{field.name: getattr(seen, field.name) for field in fields(RunData) if field.name not in _OF_SERVER})
