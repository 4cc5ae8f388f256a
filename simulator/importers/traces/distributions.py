"""Fits a distribution to measured times, matching the mean exactly and the variance as closely as possible."""


from simulator.engine.clock import MS
from simulator.engine.words import N_
from simulator.importers.diagram.common import Json, rounded
from simulator.importers.traces.steps import Samples
from simulator.scenarios.mistake import Mistake

SHORTEST_MS = 0.0001
"""The smallest mean of a distribution. Anything shorter takes no time."""

_LONGEST_MS = 3_600_000
_MAX_STAGES, _MAX_SCV = 50, 10_000.0


def option_ms(time_ms: float) -> float:
    """A measured time as the option of a distribution. Raises Mistake if it is too long."""
    if time_ms > _LONGEST_MS:
        raise Mistake("file", N_("A processing step in the traces takes more than an hour on average, which exceeds the limit. Remove "
                                 "the affected spans from the file."))
    return rounded(time_ms)


def distribution(samples_ns: Samples, factor: float = 1.0) -> Json | None:
    """The options of a distribution for the samples scaled by `factor`; None if they take no time."""
    mean_ms = float(samples_ns.mean()) / MS * factor if len(samples_ns) else 0.0
    if mean_ms < SHORTEST_MS:
        return None
    scv = float(samples_ns.var()) / float(samples_ns.mean()) ** 2  # squared coefficient of variation
    mean: Json = {"mean_ms": option_ms(mean_ms)}
    if scv * _MAX_STAGES < 0.5:
        return {"law": "deterministic", **mean}
    if scv > 1.05:
        return {"law": "hyperexponential", **mean, "scv": rounded(min(scv, _MAX_SCV), 4)}
    stages = min(_MAX_STAGES, round(1 / scv))
    return {"law": "erlang", **mean, "stages": stages} if stages > 1 else {"law": "exponential", **mean}
