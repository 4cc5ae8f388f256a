"""What pages and REST show of Hunts: JSON, texts in the language in force.

HUNT: as runs/hunts/creation.py gives it, with "url", "scenario" (key or null),
and "run" and "worst_run" as addresses of the stage at the moment when the promise is broken.
"""

from django.urls import reverse

from simulator.runs.hunts.creation import hunt_json
from simulator.runs.privacy.redaction import redact
from simulator.runs.models import Hunt
from simulator.web import shown


S = 1_000_000_000


def hunt(row: Hunt, who) -> dict:
    """A HUNT."""
    facts = hunt_json(row, who)
    return redact({
        **facts, "url": reverse("hunt", args=[row.pk]), "scenario": shown.scenario_key(row, who),
        "worst_run": moment(facts["worst_run"], facts["worst"]), "run": moment(facts["run"], facts["shrunk"]),
    }, row, who)


def moment(run: str | None, at: dict | None) -> str | None:
    """The address of a Run's stage at `at`["at_ns"]."""
    if run is None or at is None:
        return None
    return f"{reverse('run', args=[run])}?t={at['at_ns'] / S:.9f}"
