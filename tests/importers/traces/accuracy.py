"""Measures how well imported diagrams reproduce their traces: `python -m tests.importers.traces.accuracy FILE...`.

Each file is imported with the defaults, and its scenario is run with a seed that the import did not use. The traced latencies are recounted
from the spans, without the call graph. A file with enough traces is also checked on requests that the diagram has not seen.
"""

import sys
from collections.abc import Iterable, Sequence
from io import BytesIO
from math import ceil
from pathlib import Path
from typing import NamedTuple

from simulator.importers.diagram.common import shortened
from simulator.importers.traces import calibrated_scenario, call_graph, read_traces
from simulator.importers.traces.names import endpoint, external_endpoint
from simulator.importers.traces.span import Span
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import prepare

TOLERANCE, SEED, REQUESTS_FOR_P99 = 0.15, 77, 100


class Accuracy(NamedTuple):
    """The relative errors at the most often traced entry endpoint. `p99` is None if it cannot be measured."""

    requests: int
    p50: float
    p99: float | None
    verdict: str

    @property
    def is_within(self) -> bool:
        """Whether every figure that can be measured is within the tolerance."""
        return abs(self.p50) <= TOLERANCE and abs(self.p99 or 0.0) <= TOLERANCE


def accuracy(spans: Sequence[Span], reference: Sequence[Span] | None = None) -> Accuracy:
    """Import `spans`, and compare a run with the root spans of `reference`, by default the same ones."""
    document = parse(dict(calibrated_scenario(call_graph(spans), "traces")))
    simulation = prepare(document, seed=SEED, keep=False)
    simulation.rush()
    simulated, entry = simulation.summary()["requests"][0]["latency_ms"], document.calibration.entries[0]
    traced = sorted(root_latencies_ms(reference or spans, entry.name))
    p50, p99 = (
        (simulated[name] or 0.0) / max(1e-6, traced[ceil(share * len(traced)) - 1]) - 1 for name, share in (("p50", 0.5), ("p99", 0.99))
    )
    return Accuracy(len(traced), p50, p99 if len(traced) >= REQUESTS_FOR_P99 else None, document.calibration.judged()[0])


def root_latencies_ms(spans: Sequence[Span], name: str) -> Iterable[float]:
    """The durations of the spans of "service endpoint" that neither have a parent in the file nor are the server side of a client span."""
    known = {(span.trace, span.id) for span in spans}
    parents = {(span.trace, span.parent) for span in spans} | {(span.trace, span.id) for span in spans if span.kind == "server"}
    called = {(span.trace, span.id) for span in spans if span.kind == "client"}
    return [
        (span.end_ns - span.start_ns) / 1e6
        for span in spans
        if (span.trace, span.parent) not in known
        and not (span.kind == "server" and (span.trace, span.id) in called)
        and name in (shortened(f"{span.service} {found}") for found in _endpoints(span, (span.trace, span.id) in parents))
    ]


def _endpoints(span: Span, has_children: bool) -> list[str]:
    """The names that the importer may give to a root span. A call to a service without spans has no path."""
    may_be_external = span.kind in ("client", "producer") and not has_children
    return [endpoint(span.operation, span.route), *[external_endpoint(span.operation, span.template)] * may_be_external]


def halves(spans: Sequence[Span]) -> tuple[list[Span], list[Span]]:
    """The spans of every other trace, in time order, and those of the rest."""
    traces = list(dict.fromkeys(span.trace for span in sorted(spans, key=lambda span: span.start_ns)))
    first = set(traces[::2])
    return [span for span in spans if span.trace in first], [span for span in spans if span.trace not in first]


def _row(found: Accuracy) -> str:
    return f"p50 {found.p50:+7.1%}  p99 " + ("      -" if found.p99 is None else f"{found.p99:+7.1%}")


def main(paths: Iterable[str]) -> None:
    """Print a row for each file, and the totals."""
    results, unseen = [], []
    for path in map(Path, paths):
        try:
            spans = read_traces(BytesIO(path.read_bytes())).spans
            results.append(found := accuracy(spans))
        except Mistake as refusal:
            print(f"{path.name[:50]:50} refused: {refusal}")
            continue
        split = [accuracy(*halves(spans))] if found.requests >= 2 * REQUESTS_FOR_P99 else []
        unseen += split
        print(f"{path.name[:50]:50} {found.requests:5}  {_row(found)}  {found.verdict:5}", *(f" unseen: {_row(half)}" for half in split))
    for title, group in (
        ("with p99", [found for found in results if found.p99 is not None]),
        ("p50 only", [found for found in results if found.p99 is None]),
        ("unseen half", unseen),
    ):
        print(f"{title}: {sum(found.is_within for found in group)} of {len(group)} within {TOLERANCE:.0%}")
    print("off without a warning:", sum(not found.is_within and found.verdict == "good" for found in results))


if __name__ == "__main__":
    main(sys.argv[1:])
