"""Configure for a run or a comparison: which form it opens, and what that form begins with."""

from typing import TypedDict

from django.http import HttpRequest
from django.urls import reverse

from simulator.runs import Mistake
from simulator.runs.access import Who, can_see
from simulator.runs.challenges.secret import hides_bug
from simulator.runs.models import Comparison, Run, Scenario
from simulator.runs.my_work.grouping import find_base
from simulator.runs.privacy.redaction import redact
from simulator.runs.program_runs.storage import is_recorded
from simulator.runs.revisions import revision_of
from simulator.runs.shelf import parse_first_pool, parsed
from simulator.stage.run_setup import RunSetup, setup_of
from simulator.web import lookup


class Source(TypedDict):
    """Where the values of a form come from.

    id: the run or comparison that a form started, of which this may be a branch.
    revision: that of the stored scenario if the run was made from exactly that, otherwise None.
    """

    id: str
    revision: str | None


def configure_url(run: Run, who: Who) -> str | None:
    """The form with the options of `run`: that of its scenario, of the user's own scenario of which it is an edit, or of a new one.

    None if its scenario's form has them anyway.
    """
    scenario = run.scenario if run.scenario and can_see(who, run.scenario) else None
    if not _is_configurable(run, who) or (scenario and _has_document_of(run.comparison or run, scenario)):
        return None
    system, base = run.document["system"], scenario or find_base(run, who)
    if base and (scenario or who.made(base)) and base.document["system"] == system:
        return f"{reverse('scenario', args=[base.key])}?run={run.pk}"
    return f"{reverse('scenario-new', args=[system])}?run={run.pk}"


def describe_source(request: HttpRequest, scenario: Scenario, who: Who) -> Source | None:
    """The run or comparison that the request names, as the source of an edit of `scenario`."""
    named = _find_named(request, who)
    if not named or not who.made(scenario):
        return None
    revision = revision_of(scenario.document) if _has_document_of(named, scenario) else None
    while named.parent:
        named = named.parent
    return {"id": str(named.pk), "revision": revision}


def edited_setup(request: HttpRequest, system: str, who: Who) -> RunSetup | None:
    """The setup of ?run=<uuid> or ?comparison=<uuid>, if the request names one of `system`."""
    named = _find_named(request, who)
    if not named:
        return None
    comparison = named if isinstance(named, Comparison) else None
    lanes = list(comparison.runs.order_by("lane")) if comparison else [named]
    if not lanes or lanes[0].document["system"] != system or not _is_configurable(lanes[0], who):
        return None
    setup = setup_of(lanes, comparison)
    for item in filter(None, [comparison, *lanes]):  # each may replay a private recording of its own
        setup = redact(setup, item, who)
    return {"document": parsed(setup["document"]).document(), "lanes": setup["lanes"]}


def _find_named(request: HttpRequest, who: Who) -> Run | Comparison | None:
    if request.GET.get("comparison"):
        return lookup.comparison(request.GET["comparison"], who)
    return lookup.run(request.GET["run"], who) if request.GET.get("run") else None


def _has_document_of(made: Run | Comparison, scenario: Scenario) -> bool:
    """A stored document may lack defaults that a run spells out."""
    try:
        return bool(made.document == scenario.document or made.document == parse_first_pool(scenario).document())
    except Mistake:
        return False


def _is_configurable(run: Run, who: Who) -> bool:
    return not is_recorded(run) and not hides_bug(run, who)
