"""The types of what a hunt finds. All are stored as JSON, and their keys are part of the released formats."""

from collections.abc import Sequence
from typing import Literal, NotRequired, TypedDict

from simulator.scenarios import summary
from simulator.scenarios.summary import Step


class Breach(TypedDict):
    """A violation under a shrunk schedule. Its seed and its invariant are those of the Shrinking."""

    at_ns: int
    template: str
    values: summary.Values


class Violation(summary.Violation):
    """The first violation in a seed. In a hunt for a consistency model, `property` is that model."""

    seed: int


class Tally(TypedDict):
    """The result of some seeds. Tallies of different seeds can be merged in any order; see search.py."""

    done: int  # seeds
    events: int
    violations: int  # seeds with at least one
    properties: dict[str, int]  # by invariant: the seeds that violated it
    reached: dict[str, int]  # by coverage check: the seeds that reached it
    first: dict[str, Violation]  # by invariant: the earliest in simulated time
    earliest: list[Violation]  # at most one for each seed, by simulated time and then by seed
    unchecked: NotRequired[int]  # seeds without a verdict; only if there are some


class Reproduction(TypedDict):
    """An attempt in which the violation occurred again. The test of a program records no `breach`."""

    actions: list[Step]  # those of the attempt that had an effect
    breach: NotRequired[Breach]


class ShrinkingProgress(TypedDict):
    """The state of delta debugging between two attempts; see minimization.py."""

    state: Literal["began", "going", "done", "exhausted", "lost"]
    actions: list[Step]  # the shortest schedule so far that reproduces the violation
    size: int  # the next attempt leaves out this many actions,
    place: int  # from this index on
    shorter: bool  # whether this pass has removed an action
    tried: int  # attempts so far


class Shrinking(ShrinkingProgress):
    """The shrinking of one seed's fault schedule."""

    seed: int
    property: str
    schedule: list[Step]  # all actions up to the violation
    breach: Breach | None  # under `actions`; None until an attempt has reproduced it


class HuntJson(Tally):
    """A finished hunt, as `distviz hunt --json` prints it beside its report."""

    model: str  # empty if invariants were checked
    rate: float  # violations per seed
    interval: Sequence[float]  # the lower and upper bound of the rate, at 95 % confidence
    shrunk: Shrinking | None  # None without a violation


class Results(TypedDict):
    """A hunt so far."""

    tally: Tally
    shrinking: Shrinking | None  # None until all seeds are done, and without a violation
