"""The files that a stress test can be downloaded as."""

import json
from collections.abc import Callable

from simulator.studies.stress.exports.files import as_csv
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.verdict.model import StressResult

FORMATS: dict[str, tuple[str, Callable[[StressResult], str]]] = {
    "json": ("application/json; charset=utf-8", lambda result: json.dumps(result.document(), ensure_ascii=False, indent=1)),
    "csv": ("text/csv; charset=utf-8", as_csv),
    "html": ("text/html; charset=utf-8", as_html),
}
"""The media type and the writer, by suffix."""
