"""Admission control against this installation's memory and time limits."""

from collections.abc import Mapping

from django.conf import settings

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.limits import Limits, check_limits


def needs_to_fit(document: ScenarioDocument, inputs: Mapping[str, object] | None = None, varied: bool = False) -> None:
    """Raise Mistake (413) if one run of `document` cannot fit. `inputs` holds the recordings that it names.

    `varied` means that a journal or an experiment will change its servers or load. Call this for new work only: stored work must open
    under any limits.
    """
    check_limits(document, inputs or {}, Limits(settings.DISTVIZ_MEMORY_MB, settings.DISTVIZ_TASK_S), varied)
