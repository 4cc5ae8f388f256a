"""The request rate of each entry endpoint, corrected for sampling."""

from typing import Literal, NamedTuple

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.importers.traces.components import is_service
from simulator.importers.traces.gaps import Gaps, gaps_between
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.scenarios.mistake import Mistake, Phrase

MAX_RATE_PER_S = 10_000_000
REQUESTS_FOR_A_RATE = 10
"""The minimum number of requests from which an arrival rate is estimated."""


class Traffic(NamedTuple):
    """Requests per second by entry endpoint, the most often traced first.

    sampling_rate: the fraction of requests that were traced; 1 if it is not known.
    source: the sampling rate was given by the user, is stated in the traces, is 1 by their queueing or is unknown;
        or the request rate itself is assumed.
    gaps: the gaps between requests that were left out of the rate, and the pauses between bursts that were not.
    """

    rates: dict[EndpointKey, float]
    sampling_rate: float
    source: Literal["given", "stated", "complete", "unknown", "assumed"]
    gaps: Gaps = Gaps()

    @property
    def per_s(self) -> float:
        """The total request rate."""
        return sum(self.rates.values())

    @property
    def is_guessed(self) -> bool:
        """Whether the real request rate may be quite different."""
        return self.source in ("unknown", "assumed")

    @property
    def is_complete(self) -> bool:
        """Whether the traces are taken to contain every request."""
        return self.source != "assumed" and self.sampling_rate > 0.99


def entries(graph: CallGraph) -> list[EndpointKey]:
    """The endpoints with root requests, busiest first. Raises Mistake if there are none."""
    found = [key for key, endpoint in graph.endpoints.items() if is_service(graph, key[0]) and endpoint.root_requests]
    if not found:
        raise Mistake("file", N_("The traces have no root span: every span has a parent or a FOLLOWS_FROM reference to another span."))
    return sorted(found, key=lambda key: (-graph.endpoints[key].root_requests, key))


def traffic_of(graph: CallGraph, sampling_rate: float | None) -> Traffic:
    """The measured rates. With too few traces, assume a rate that leaves the system idle 90 % of the time, up to 100 per second."""
    roots = {key: graph.endpoints[key].roots for key in entries(graph)}
    traced = sum(map(len, roots.values()))
    if traced < REQUESTS_FOR_A_RATE or graph.duration_ns <= 0:
        busy_ns = sum(float(graph.endpoints[key].latency_ns[visit]) for key, visits in roots.items() for visit in visits)
        per_s = max(0.001, min(100.0, 0.1 * traced * S / busy_ns if busy_ns else 100.0))
        return Traffic({key: per_s * len(visits) / traced for key, visits in roots.items()}, 1.0, "assumed")
    stated = [probability for visits in roots.values() for probability in visits.values() if probability]
    is_stated = 2 * len(stated) >= traced
    usual = len(stated) / sum(1 / probability for probability in stated) if is_stated else 1.0
    requests = {
        key: sum(1 / (sampling_rate or (probability if is_stated else 0) or usual) for probability in visits.values())
        for key, visits in roots.items()
    }
    total = sum(requests.values())
    gaps = gaps_between(graph.starts_ns)
    duration_ns = gaps.mean_ns * (len(graph.starts_ns) - 1) if gaps.excluded else graph.duration_ns
    per_s = max(0.001, total * (traced - 1) / traced / duration_ns * S)
    if per_s > MAX_RATE_PER_S:
        sentence = N_("The traces imply more than {most:,} requests per second. Check the timestamp unit.")
        raise Mistake("file", Phrase(sentence, most=MAX_RATE_PER_S), status=413)
    return Traffic(
        {key: per_s * count / total for key, count in requests.items()},
        traced / total,
        "given" if sampling_rate else "stated" if is_stated else "unknown",
        gaps,
    )
