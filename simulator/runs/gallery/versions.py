"""Version history of scenario documents and of the home page choice."""

from simulator.runs.access import Who
from simulator.runs.models import Scenario, Version

MAX_VERSIONS = 50
"""The number of versions retained for each document."""


def record(document: dict[str, object] | None, who: Who, scenario: Scenario | None = None) -> None:
    """Record `document` as a new version by `who`."""
    Version.objects.create(scenario=scenario, document=document, author=who.user)
    older = Version.objects.filter(scenario=scenario).values_list("pk", flat=True)[MAX_VERSIONS:]
    Version.objects.filter(pk__in=list(older)).delete()


def record_change(scenario: Scenario, before: dict[str, object], who: Who) -> None:
    """Record a change to a scenario. The first change also records the original document, `before`."""
    if scenario.document == before:
        return
    if not scenario.versions.exists():
        Version.objects.create(scenario=scenario, document=before, author=scenario.owner, created=scenario.created)
    record(scenario.document, who, scenario)
