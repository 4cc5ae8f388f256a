"""Configure for a run that was started from an edited form. Such a run has a document of its own, and no scenario."""

from typing import cast

from django.urls import reverse

from simulator.runs import access, service
from simulator.runs.access import Who
from simulator.runs.models import Run, Scenario
from simulator.web import lookup


def configure_url(run: Run, who: Who) -> str | None:
    """The form of the user's own or built-in scenario with the run's title, filled in from the run."""
    for scenarios in (access.mine(who, Scenario.objects.all()), access.visible(who, Scenario.objects.filter(builtin=True))):
        for key, title in scenarios.filter(document__system=run.document["system"]).values_list("key", "document__title"):
            if title == run.document["title"]:
                return f"{reverse('scenario', args=[key])}?run={run.pk}"
    return None


def edited_document(run_id: str | None, system: str, who: Who) -> dict[str, object] | None:
    """What the form of a scenario of `system` begins with, if it is not the scenario itself."""
    run = lookup.run(run_id, who) if run_id else None
    if run is None or run.document["system"] != system:
        return None
    return cast(dict[str, object], service.parsed(service.redacted_document(run, who)).document())
