"""What the plan and the results of a study store about guessed numbers. A diagram's verdict must not load the load balancer for them."""

from typing import TypedDict

from simulator.scenarios.proxy_origin import Fact


class Extreme(TypedDict):
    """One guess at an end of its range, while the other numbers stay."""

    fact: Fact
    value: float


class Guesses(TypedDict):
    """facts: the numbers that no log shows, whether they were stated or guessed. extremes: only of those that were guessed."""

    facts: dict[Fact, float]
    extremes: list[Extreme]


class Flip(Extreme):
    """An extreme at which a cell gets the other verdict. share: of the requests that failed or were late there."""

    share: float
