"""Streams a run's document as JSON, because a recording may have twenty million rows."""

from collections.abc import Iterator

from simulator.exports.run_document import document_text
from simulator.runs.access import Who
from simulator.runs.models import Run
from simulator.runs.runs.exports import document_parts


def pieces(run: Run, who: Who) -> Iterator[str]:
    """The JSON text of an exported run. Errors are raised before the first piece."""
    yield from document_text(document_parts(run, who))
