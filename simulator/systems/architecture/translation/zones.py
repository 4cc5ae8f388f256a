"""The placement of instances in zones."""

from collections import Counter
from collections.abc import Iterable

from simulator.systems.architecture.config import Config


def zones(config: Config, component_ids: Iterable[int]) -> list[int]:
    """The zone of each instance, from 1, given the component of each. A component without a zone is spread round robin over all."""
    result, placed = [], Counter[int]()
    for component_id in component_ids:
        part = config.parts[component_id]
        zone = 0 if part.kind == "clients" or part.kind == "function" else part.zone
        result.append((zone - 1 if zone else placed[component_id]) % config.zones.count + 1)
        placed[component_id] += 1
    return result
