"""The doubts about limits that belong beside every result, as findings of the import report."""

from collections.abc import Iterator

from simulator.importers.report.entries import Finding
from simulator.importers.traces.diagram import Diagram
from simulator.importers.traces.limit_text import list_rejected, name_subject


def find_doubts(diagram: Diagram, rejected: Diagram | None) -> Iterator[Finding]:
    """rejected: the diagram that this one replaces."""
    limits = diagram.model.limits
    for subject, peak in limits.contradicted.items():
        yield Finding("", "trace_exceeded_limit", f"{name_subject(diagram, subject)} ({peak:,})")
    for service, cores in limits.fewer_cores.items():
        yield Finding("", "trace_fewer_cores", f"{name_subject(diagram, service)} ({cores:,})")
    for names in list_rejected(rejected, diagram).values() if rejected else ():
        yield from (Finding("", "trace_rejected_limit", name) for name in names)
