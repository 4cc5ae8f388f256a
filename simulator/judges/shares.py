"""Whether one setup has a clearly smaller share of failed or late requests than another."""

from collections.abc import Sequence

from simulator.engine.client_measure import FAILED_OR_LATE
from simulator.judges.ordering import Scores, Verdict, relate
from simulator.judges.paired import difference

CLEAR_FACTOR = 3
"""Two shares that are this far apart on every seed differ, however few seeds there are."""


def relate_shares(first: Sequence[float], second: Sequence[float]) -> Verdict:
    """How one cell relates to another by the rule of all reports, from the failed or late shares of the same seeds.

    With two or three seeds, the interval can include 0 even for 0.3 % against 27 %. So a large factor on every seed counts too.
    """
    is_far_apart = _is_far_below(first, second) or _is_far_below(second, first)
    return relate_within(first, second, 0.0 if is_far_apart else difference(first, second).half)


def relate_within(first: Sequence[float], second: Sequence[float], noise: float) -> Verdict:
    """The rule of all reports, for a difference of the means that is known to within `noise`."""
    means = [sum(shares) / len(shares) for shares in (first, second)]
    scores = Scores(means, lambda _first, _second: noise, smallest=FAILED_OR_LATE.smallest, is_share=True)
    return relate([scores], 0, 1).verdict


def _is_far_below(first: Sequence[float], second: Sequence[float]) -> bool:
    return all(CLEAR_FACTOR * low < high for low, high in zip(first, second, strict=True))
