"""The request rate of each entry endpoint, corrected for sampling."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.importers.traces.components import is_service
from simulator.importers.traces.gaps import Gaps, gaps_between
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.scenarios.mistake import Mistake, Phrase

MAX_RATE_PER_S = 10_000_000
_MIN_RATE_PER_S = 0.001
_MAX_ASSUMED_RATE_PER_S = 100.0
_ASSUMED_UTILISATION = 0.1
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

    def per_traced_request(self, graph: CallGraph) -> float:
        """The requests per second that one request in the traces stands for."""
        return self.per_s / sum(graph.endpoints[key].root_requests for key in self.rates)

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
    keys = entries(graph)
    traced = sum(len(graph.endpoints[key].roots) for key in keys)
    if traced < REQUESTS_FOR_A_RATE or graph.duration_ns <= 0:
        return _assume_traffic(graph, keys, traced)

    requests, source = _estimate_requests(graph, keys, sampling_rate)
    total = sum(requests.values())
    gaps = gaps_between(graph.starts_ns)
    duration_ns = gaps.mean_ns * (len(graph.starts_ns) - 1) if gaps.excluded else graph.duration_ns
    # From the first request to the last, there is one interval fewer than there are requests.
    per_s = max(_MIN_RATE_PER_S, total * (traced - 1) / traced / duration_ns * S)
    if per_s > MAX_RATE_PER_S:
        sentence = N_("The traces imply more than {most:,} requests per second. Check the timestamp unit.")
        raise Mistake("file", Phrase(sentence, most=MAX_RATE_PER_S), status=413)
    rates = {key: per_s * count / total for key, count in requests.items()}
    return Traffic(rates, traced / total, source, gaps)


def _assume_traffic(graph: CallGraph, keys: Sequence[EndpointKey], traced: int) -> Traffic:
    endpoints = {key: graph.endpoints[key] for key in keys}
    busy_ns = sum(float(endpoint.latency_ns[visit]) for endpoint in endpoints.values() for visit in endpoint.roots)
    per_s = _MAX_ASSUMED_RATE_PER_S
    if busy_ns:
        per_s = min(per_s, _ASSUMED_UTILISATION * traced * S / busy_ns)
    per_s = max(_MIN_RATE_PER_S, per_s)
    rates = {key: per_s * len(endpoint.roots) / traced for key, endpoint in endpoints.items()}
    return Traffic(rates, 1.0, "assumed")


def _estimate_requests(
    graph: CallGraph, keys: Sequence[EndpointKey], given_rate: float | None
) -> tuple[dict[EndpointKey, float], Literal["given", "stated", "unknown"]]:
    """The requests of each entry endpoint, traced or not. A trace that was sampled with probability p stands for 1 / p requests."""
    probabilities = {key: list(graph.endpoints[key].roots.values()) for key in keys}
    if given_rate:
        return {key: sum(1 / given_rate for _trace in own) for key, own in probabilities.items()}, "given"
    traced = sum(map(len, probabilities.values()))
    stated = [probability for own in probabilities.values() for probability in own if probability]
    if 2 * len(stated) < traced:
        return {key: float(len(own)) for key, own in probabilities.items()}, "unknown"
    usual = len(stated) / sum(1 / probability for probability in stated)  # for the traces that state none
    return {key: sum(1 / (probability or usual) for probability in own) for key, own in probabilities.items()}, "stated"
