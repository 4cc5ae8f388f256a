"""Turns measured times into the options of a distribution."""

from collections.abc import Sequence

from simulator.engine.clock import MS
from simulator.engine.words import N_
from simulator.importers.diagram.common import Json, rounded
from simulator.scenarios.mistake import Mistake

SHORTEST_MS = 0.0001
"""The smallest mean of a distribution. Anything shorter takes no time."""

NO_TIME: Json = {"law": "deterministic", "mean_ms": SHORTEST_MS}
_LONGEST_MS, _LONGEST_SAMPLE_MS = 3_600_000, 86_400_000


def option_ms(time_ms: float) -> float:
    """A measured time as the option of a distribution. Raises Mistake if it is too long."""
    if time_ms > _LONGEST_MS:
        raise Mistake(
            "file",
            N_(
                "A processing step in the traces takes more than an hour on average, which exceeds the limit. Remove "
                "the affected spans from the file."
            ),
        )
    return rounded(time_ms)


def distribution(samples_ns: Sequence[float], factor: float = 1.0) -> Json | None:
    """The empirical distribution of the samples, in their order, scaled by `factor`; None if they take no time."""
    mean_ms = sum(samples_ns) / len(samples_ns) / MS if samples_ns else 0.0
    if mean_ms * factor < SHORTEST_MS:
        return None
    mean: Json = {"mean_ms": option_ms(mean_ms * factor)}
    words = [f"{rounded(min(sample * factor / MS, _LONGEST_SAMPLE_MS), 3):g}" for sample in samples_ns]
    return {"law": "empirical", **mean, "samples": " ".join(words)} if len(set(words)) > 1 else {"law": "deterministic", **mean}
