"""The HTML report of a stored experiment."""

from simulator.answers.experiment_report.report import render, request_body
from simulator.moved import forward
from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.models import Experiment
from simulator.web import shown

forward(__name__, "simulator.answers.experiment_report.report", "simulator.former.web")


def html(row: Experiment, who: Who) -> str:
    """The report as `who` may see it, in the active language."""
    facts = service.experiment_json(row, who)
    return render(row, facts, shown.system(facts["system"]) or {}, service.redact(request_body(row), row, who))
