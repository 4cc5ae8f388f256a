"""The HTML report of a stored experiment."""

from simulator.runs.access import Who
from simulator.runs.experiments.presentation import experiment_json
from simulator.runs.models import Experiment
from simulator.runs.privacy.redaction import redact
from simulator.studies.experiment.exports.page import as_html, request_body
from simulator.web import shown


def html(row: Experiment, who: Who) -> str:
    """The report as `who` may see it, in the active language."""
    facts = experiment_json(row, who)
    return as_html(row, facts, shown.system(facts["system"]) or {}, redact(request_body(row), row, who))
