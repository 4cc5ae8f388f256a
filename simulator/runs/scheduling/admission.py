"""Admission control against a user's limit on simulated time, and this installation's memory and time limits."""

from collections.abc import Mapping

from django.conf import settings

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.limits import Limits, check_limits


def needs_to_fit(document: ScenarioDocument, inputs: Mapping[str, object] | None = None, varied: bool = False) -> None:
    """Raise Mistake (413) if one run of `document` cannot fit. `inputs` holds the recordings that it names.

    `varied` means that a journal or an experiment will change its servers or load. Call this for new work only: stored work must open
    under any limits.
    """
    check_limits(document, inputs or {}, Limits(settings.DISTVIZ_MEMORY_MB, settings.DISTVIZ_TASK_S), varied)


def check_duration(document: ScenarioDocument, who: Who) -> None:
    """Raises Mistake (413) if a run is longer than `who` may simulate."""
    most = who.budget.simulated_s
    if document.duration_ns > most * S:
        raise Mistake("duration_s", Phrase(N_("duration_s exceeds your limit of {most:,}."), most=most), status=413)
