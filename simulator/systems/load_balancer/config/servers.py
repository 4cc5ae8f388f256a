"""Options of a group of servers: in which order they serve, when they stop, when they are slow, how they warm up."""

from typing import Annotated, Literal, Union

from pydantic import Field

from simulator.engine.words import N_
from simulator.parts.options import Option, not_below, quantity

TAIL_AT_SCALE = "J. Dean, L. A. Barroso, The tail at scale, Comm. ACM 56(2), 2013"
DISCIPLINES = {"fifo": N_("First come, first served"), "sharing": N_("Processor sharing"),
               "priority": N_("By priority")}


class ConstantLength(Option, title=N_("Constant")):
    __doc__ = N_("Every pause has the same duration.")

    law: Literal["deterministic"] = "deterministic"
    mean_ms: float = quantity(100.0, N_("Duration"), "ms", ge=0.001, le=3_600_000)


class ExponentialLength(Option, title=N_("Exponential")):
    __doc__ = N_("Many short pauses and a few longer ones.")

    law: Literal["exponential"] = "exponential"
    mean_ms: float = quantity(100.0, N_("Mean duration"), "ms", ge=0.001, le=3_600_000)


class ParetoLength(Option, title=N_("Bounded Pareto")):
    __doc__ = N_("Most pauses are short; a few are very long.")

    law: Literal["bounded_pareto"] = "bounded_pareto"
    minimum_ms: float = quantity(10.0, N_("Minimum"), "ms", ge=0.001, le=3_600_000)
    maximum_ms: float = quantity(2000.0, N_("Maximum"), "ms", ge=0.001, le=3_600_000)
    shape: float = quantity(1.5, N_("Shape"), ge=0.05, le=20, about=N_("Smaller values give a heavier tail."))

    _longest_is_longer = not_below("maximum_ms", "minimum_ms", N_("The maximum must be greater than the minimum."), may_equal=False)


Length = Annotated[Union[ConstantLength, ExponentialLength, ParetoLength], Field(discriminator="law")]


class Stops(Option, title=N_("GC pauses")):
    __doc__ = N_("Stop-the-world garbage collection: a server occasionally stops processing for a moment.")

    every_s: float | None = quantity(
        None, N_("Mean time between pauses"), "s", ge=0.000_1, le=86_400, source=TAIL_AT_SCALE,
        about=N_("Time from the end of one pause to the start of the next, exponentially distributed and independent for each server. "
                 "Empty: no pauses."))
    length: Length = quantity(ConstantLength(), N_("Pause duration"), when="every_s")


class Slowness(Option, title=N_("Correlated slowdowns")):
    __doc__ = N_("Several servers in the group occasionally slow down together because of a shared resource.")

    every_s: float | None = quantity(
        None, N_("Mean time between slowdowns"), "s", ge=0.000_1, le=86_400, source=TAIL_AT_SCALE,
        about=N_("Time from the end of one slowdown to the start of the next, exponentially distributed. Empty: no slowdowns."))
    mean_s: float = quantity(5.0, N_("Mean slowdown duration"), "s", when="every_s", ge=0.000_1, le=86_400)
    share: float = quantity(0.3, N_("Fraction of servers affected"), when="every_s", gt=0, le=1, about=N_(
        "The affected servers are chosen at random for each slowdown. At least one server is always affected."))
    factor: float = quantity(3.0, N_("Slowdown factor"), when="every_s", ge=0.01, le=1000)


class WarmUp(Option, title=N_("Warm-up")):
    __doc__ = N_("A new or restarted server starts cold: its caches are empty and its code is not yet JIT-compiled.")

    factor: float = quantity(1.0, N_("Cold-start slowdown"), ge=1, le=1000, about=N_("1: no slowdown."))
    time_s: float = quantity(10.0, N_("Warm-up time"), "s", when="factor>1", ge=0.001, le=86_400,
                             about=N_("The slowdown factor falls to 1 in ten equal steps over this time."))
