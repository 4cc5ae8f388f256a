"""Checks a scenario's beats against its run."""

from collections.abc import Iterable

from simulator.engine.simulation import Segment
from simulator.scenarios.document import ScenarioDocument

NEAR = 0.015
"""The maximum time between a beat and a notable event, as a fraction of the run's duration."""


def find_uneventful_beats(document: ScenarioDocument, segments: Iterable[Segment]) -> list[dict]:
    """The beats with no notable event nearby. The last beat is exempt, because the viewer triggers its event."""
    beats = document.story("en")[:-1]
    near_ns = NEAR * document.duration_ns
    for segment in segments:
        times_ns = _list_notable_times(segment.tables)
        beats = [beat for beat in beats if not any(abs(at_ns - beat["at_ns"]) <= near_ns for at_ns in times_ns)]
        if not beats:
            break
    return beats


def _list_notable_times(tables: dict) -> list[float]:
    """The times at which an action was applied, an invariant was violated, a coverage check was reached, an operation completed, or the
    number of in-flight requests changed.
    """
    found = []
    for name in ("actions", "breaches", "reached", "notes", "changes", "health"):
        found += [row["at_ns"] for row in tables.get(name, ())]
    found += [row["completed_ns"] for row in tables.get("operations", ()) if row["completed_ns"] is not None]
    samples = tables["samples"]
    in_flight = samples.get("in_system", ())
    found += [at_ns for at_ns, before, now in zip(samples["t_ns"][1:], in_flight, in_flight[1:], strict=False) if before != now]
    return found
