"""Streams a run's document as JSON, because a recording may have twenty million rows."""

from collections.abc import Iterator

from simulator.moved import forward
from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.models import Run
from simulator.standalone.exports.run_document import document_text

forward(__name__, "simulator.standalone.exports.run_document")


def pieces(run: Run, who: Who) -> Iterator[str]:
    """The JSON text of `service.export_document`. Errors are raised before the first piece."""
    yield from document_text(service.document_parts(run, who))
