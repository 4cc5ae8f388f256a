"""Whether a scenario can run within this installation's limits on memory and time."""

from collections.abc import Mapping

from django.conf import settings

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.limits import Limits, check_limits


def needs_to_fit(document: ScenarioDocument, inputs: Mapping[str, object] | None = None, varied: bool = False) -> None:
    """Mistake (413) where one run of `document` cannot fit; `inputs` has the recordings that it names.

    `varied`: a journal or an experiment will change its servers or its load.
    Call it for new work only: what is stored must open whatever the limits are.
    """
    check_limits(document, inputs or {}, Limits(settings.DISTVIZ_MEMORY_MB, settings.DISTVIZ_TASK_S), varied)
