"""Limits on a trace export, each checked before the work that it bounds is done."""

from collections.abc import Iterator, Mapping, Sequence

from simulator.engine.words import N_
from simulator.importers.diagram.bounds import check_calls, check_limit
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.visits import Visit
from simulator.scenarios.mistake import Mistake, Phrase

MAX_CONTAINERS, MAX_VALUES = 8_000_000, 16_000_000
"""JSON objects and arrays, and the values in them. 128 MB of OTLP with short attributes has about 6 million of each."""

MAX_DOCUMENTS = 1_000_000
MAX_SERVICES = 99
MAX_SAMPLES = 20_000_000
"""An endpoint stores one sample per request for each endpoint that it ever calls."""


def bounded_json(pieces: Iterator[str]) -> Iterator[str]:
    """Pass the text through, rejecting it before parsing if it has too much structure. Brackets and commas in strings count too."""
    containers = values = 0
    for piece in pieces:
        containers += piece.count("{") + piece.count("[")
        values += piece.count(",")
        check_limit(containers, MAX_CONTAINERS, N_("The file has more than {most:,} JSON objects and arrays. Export fewer traces."))
        check_limit(values, MAX_VALUES, N_("The file has more than {most:,} JSON values. Export fewer traces."))
        yield piece


def check_documents(count: int) -> None:
    """Raise Mistake (413) if the file has too many top-level JSON values."""
    check_limit(count, MAX_DOCUMENTS, N_("The file has more than {most:,} JSON documents. Export fewer traces."))


def check_archived_text(size: int, limit: int) -> None:
    """Raise Mistake (413) if the files of an archive, which may be compressed themselves, have too much text."""
    check_limit(size, limit, N_("The file's uncompressed text must not exceed {most:,} bytes."))


def check_spans(count: int, limit: int) -> None:
    """Raise Mistake (413) if `count` spans exceed `limit`."""
    check_limit(count, limit, N_("The file has more than {most:,} spans. Export a shorter time range or fewer traces."))


def check_graph(visits: Mapping[EndpointKey, Sequence[Visit]]) -> None:
    """Raise Mistake (413) if the call graph of these visits, by endpoint, would be too large."""
    services = len({service for service, _name in visits})
    if services > MAX_SERVICES:
        sentence = N_("The traces contain {count:,} components, but a diagram is limited to {most:,}. Export fewer services.")
        raise Mistake("file", Phrase(sentence, count=services, most=MAX_SERVICES), status=413)
    calls = samples = 0
    for requests in visits.values():
        called = len({call.key for visit in requests for call in visit.calls})
        calls += called + len({call.key for visit in requests for call in visit.async_calls})
        samples += called * len(requests)
    check_calls(calls)
    check_limit(
        samples,
        MAX_SAMPLES,
        N_(
            "The call graph is too large: requests × distinct downstream calls, summed over all endpoints, "
            "exceeds {most:,}. Export fewer traces."
        ),
    )
