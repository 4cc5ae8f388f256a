"""The time after which a scenario's requests count as late."""

from collections.abc import Mapping

from simulator.judges.lateness import default_limit_ms
from simulator.scenarios.document import ScenarioDocument


def late_limit_ms(document: ScenarioDocument, inputs: Mapping[str, object]) -> float | None:
    """That of its SLO, or else the default for its service times. None for a protocol. inputs: its recordings by key."""
    if document.facts.experiments.service_time_ms is None:
        return None
    if document.objective and document.objective.below_ms:
        return document.objective.below_ms
    return default_limit_ms(document.facts.experiments.service_time_ms(document.options, inputs))
