"""Documents as they were: who left them so, and the way back. Of Scenarios, and of the choice for the home page."""

from typing import Any

from simulator.runs.access import Who
from simulator.runs.models import Scenario, Version

KEPT = 50
"""So many are kept of each, the newest."""


def keep(document: dict[str, Any] | None, who: Who, scenario: Scenario | None = None) -> None:
    """Remember that `who` left it as `document`."""
    Version.objects.create(scenario=scenario, document=document, author=who.user)
    older = Version.objects.filter(scenario=scenario).values_list("pk", flat=True)[KEPT:]
    Version.objects.filter(pk__in=list(older)).delete()


def keep_changed(scenario: Scenario, before: dict[str, Any], who: Who) -> None:
    """Remember a Scenario that `who` has just saved, and with the first change also what it was `before`."""
    if scenario.document == before:
        return
    if not scenario.versions.exists():
        Version.objects.create(scenario=scenario, document=before, author=scenario.owner, created=scenario.created)
    keep(scenario.document, who, scenario)
