"""Changes a diagram so that a run measures what the spans of an entry service do, for a calibration that compares like with like."""

from collections.abc import Iterator
from math import ceil
from typing import cast

from simulator.importers.diagram.common import Json
from simulator.importers.traces.diagram import Diagram

ADMITTED = (1.0, 0.25, 0.0)
"""With known cores and unknown threads, a service accepts these shares of the most requests that the traces show at once, and at least one.

The others wait where no span shows them. An event loop accepts a request only between its tasks, so it may hide any part of the waiting.
"""


def as_traced(diagram: Diagram) -> Iterator[list[Json]]:
    """The components without the work outside their spans, once for each way to accept requests."""
    tried: list[list[Json]] = []
    for share in ADMITTED:
        if (parts := _components(diagram, share)) not in tried:
            tried.append(parts)
            yield parts


def _components(diagram: Diagram, admitted: float) -> list[Json]:
    limits, targets = diagram.model.limits, diagram.targets
    outside: dict[tuple[object, object], int] = {targets.of[key]: len(diagram.outside_steps(key)) for key in diagram.replay.steps}
    on_known_cores = {targets.components[name] for name in limits.speeds if name in (*limits.cores, *diagram.cores)}
    parts = []
    for part in diagram.components:
        changes: Json = {}
        if part["kind"] == "service":
            endpoints = cast(list[Json], part["endpoints"])
            changes["endpoints"] = [_traced(endpoint, outside[part["name"], endpoint["name"]]) for endpoint in endpoints]
        if part["name"] in on_known_cores and "min_threads" in part:
            changes["threads"] = max(1, ceil(admitted * cast(int, part["min_threads"])))
        parts.append(part | changes)
    return parts


def _traced(endpoint: Json, outside_steps: int) -> Json:
    return endpoint | {"steps": cast(list[Json], endpoint["steps"])[outside_steps:]}
