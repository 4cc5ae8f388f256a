"""Configure for a run or a comparison: which form it opens, and what that form begins with."""

from django.http import HttpRequest
from django.urls import reverse

from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.models import Run
from simulator.runs.my_work.grouping import find_base
from simulator.runs.program_runs.storage import is_recorded
from simulator.stage.run_setup import RunSetup, setup_of
from simulator.web import lookup


def configure_url(run: Run, who: Who) -> str | None:
    """For a run without a scenario: the form of the user's own scenario of which it is an edit, or else that of a new scenario."""
    if not _is_configurable(run, who):
        return None
    system, base = run.document["system"], find_base(run, who)
    if base and who.made(base) and base.document["system"] == system:
        return f"{reverse('scenario', args=[base.key])}?run={run.pk}"
    return f"{reverse('scenario-new', args=[system])}?run={run.pk}"


def edited_setup(request: HttpRequest, system: str, who: Who) -> RunSetup | None:
    """The setup of ?run=<uuid> or ?comparison=<uuid>, if the request names one of `system`."""
    comparison = lookup.comparison(request.GET["comparison"], who) if request.GET.get("comparison") else None
    if comparison:
        lanes = list(comparison.runs.order_by("lane"))
    else:
        lanes = [lookup.run(request.GET["run"], who)] if request.GET.get("run") else []
    if not lanes or lanes[0].document["system"] != system or not _is_configurable(lanes[0], who):
        return None
    setup = setup_of(lanes, comparison)
    for item in filter(None, [comparison, *lanes]):  # each may replay a private recording of its own
        setup = service.redact(setup, item, who)
    return {"document": service.parsed(setup["document"]).document(), "lanes": setup["lanes"]}


def _is_configurable(run: Run, who: Who) -> bool:
    return not is_recorded(run) and not service.hides_bug(run, who)
