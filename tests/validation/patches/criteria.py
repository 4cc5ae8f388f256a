"""What a default patch has to achieve on the real proxy: no case gets worse, and the faults get half as bad."""

from collections.abc import Callable, Mapping, Sequence
from statistics import fmean
from typing import NamedTuple

from tests.validation.patches.cases import FAULTS

ALLOWED_RISE = 1
"""In percentage points, beyond the spread."""


class Counts(NamedTuple):
    """Of one run. bad: failed or late. POSTs include PATCH requests. long: streams, uploads, exports and slow POSTs."""

    requests: int
    bad_requests: int
    posts: int
    bad_posts: int
    long: int
    unfinished: int
    repeated_posts: int


Runs = Mapping[str, Sequence[Counts]]
"""The repeats of each case."""


class Measure(NamedTuple):
    title: str
    read: Callable[[Counts], float]
    allowed_rise: float


class Change(NamedTuple):
    """Of a measure in a case. before, after: the means of the repeats."""

    case: str
    measure: str
    before: float
    after: float
    spread: float

    @property
    def is_harm(self) -> bool:
        return round(self.after - self.before - self.spread, 9) > MEASURES[self.measure].allowed_rise


MEASURES = {
    "requests": Measure("% of all requests", lambda run: _to_percent(run.bad_requests, run.requests), ALLOWED_RISE),
    "posts": Measure("% of POSTs", lambda run: _to_percent(run.bad_posts, run.posts), ALLOWED_RISE),
    "long": Measure("% of long requests", lambda run: _to_percent(run.unfinished, run.long), ALLOWED_RISE),
    "repeated_posts": Measure("POSTs that ran twice", lambda run: run.repeated_posts, 0),
}


def compare(before: Runs, after: Runs, case: str, measure: str) -> Change:
    """The spread is the range of the runs without the patch, so that an erratic patch earns no tolerance."""
    old, new = ([MEASURES[measure].read(run) for run in runs[case]] for runs in (before, after))
    return Change(case, measure, fmean(old), fmean(new), max(old) - min(old))


def list_harms(before: Runs, after: Runs) -> list[Change]:
    """In the cases that `after` has."""
    changes = (compare(before, after, case, measure) for case in after for measure in MEASURES)
    return [change for change in changes if change.is_harm]


def average_faults(runs: Runs) -> float:
    """The percentage of all requests that failed or were late, as the mean over the five faults."""
    return fmean(fmean(map(MEASURES["requests"].read, runs[fault])) for fault in FAULTS)


def halves_faults(before: Runs, after: Runs) -> bool:
    return average_faults(after) <= average_faults(before) / 2


def meets_criteria(before: Runs, after: Runs) -> bool:
    return halves_faults(before, after) and not list_harms(before, after)


def _to_percent(part: int, total: int) -> float:
    return 100 * part / total if total else 0
