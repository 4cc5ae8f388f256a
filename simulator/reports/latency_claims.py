"""What the headline of a run that keeps up adds about latency. Stable queues alone do not mean that clients were served in time."""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.judges.thresholds import SERIOUS_REQUESTS
from simulator.reports.columns import LATENCIES, P99
from simulator.reports.facts import Fact
from simulator.reports.measures import late_limit_ms, late_share
from simulator.reports.result import Result
from simulator.reports.tables import latency_of
from simulator.reports.units import duration, percent
from simulator.scenarios.mistake import Phrase


def with_late_share(result: Result, worst: Fact) -> Iterator[Phrase]:
    """The claim of `worst` with the share of late requests, if there were many."""
    share, is_pass = late_share(result), worst.kind == "keeps_up"
    if share is not None and share >= SERIOUS_REQUESTS:
        but, also = N_("{claim}, but {share} of requests took over {time}"), N_("{claim}, and {share} of requests took over {time}")
        for claim in (worst.claim, *worst.briefs):
            yield Phrase(but if is_pass else also, claim=claim, share=percent(share), time=duration(late_limit_ms([result])))


def with_percentiles(result: Result, worst: Fact) -> Iterator[Phrase]:
    """The claim of a pass with its percentiles."""
    median_ms, p99_ms = latency_of(result, LATENCIES["p50"]), latency_of(result, P99)
    if worst.kind == "keeps_up" and median_ms is not None and p99_ms is not None:
        template = N_("{claim}; p50 latency is {median} and p99 {p99}")
        yield Phrase(template, claim=worst.claim, median=duration(median_ms), p99=duration(p99_ms))
