"""The provenance of a recording, shown beside every result that uses it: how the log was parsed and where service times come from."""

from collections.abc import Callable
from typing import get_args

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.importers.logs.hashes import Hash, source_role
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.mapping import Format
from simulator.importers.logs.work import describe_source
from simulator.importers.report.rows import rows_of
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.recording import Recording

TITLES = {
    "csv": N_("CSV"),
    "jsonl": N_("JSON Lines"),
    "combined": N_("access log"),
    "pattern": N_("custom format"),
    "nginx": N_("NGINX"),
    "nginx_json": N_("NGINX, JSON"),
    "apache": N_("Apache"),
}
"""Titles of the formats that are not in known.py."""

OF_LINES = ("mapping", "refused_rows", "endpoints", "import_report", "facts")
"""Provenance fields that quote the log. They are shown only to users who may see the recording."""

_FEW = 20
_UNUSABLE = N_("No successful request has a duration above zero, so service times are sampled from a distribution.")


def provenance(recording: Recording, render: Callable[[str], object] = str) -> dict[str, object]:
    """The provenance of `recording` as JSON. `render` converts each sentence. Values that the log lacks are null.

    Keys: format, format_title, mapping, time_is, tick_s, rows, refused, refused_rows (line, reason), span_s, mean_demand_s,
    mean_duration_s (as logged), work_is, work (a sentence), warnings, calibration, endpoints, setup (Fitted.document), hashes (the
    values of Mapping.hash that the columns allow), failed (a count), import_report (see report/rows.py) and facts (Recording.facts).
    """
    reading = recording.reading
    details = (
        {
            "format": reading.format,
            "format_title": render(Phrase(title_of(reading.format))),
            "mapping": reading.mapping,
            "time_is": reading.time_is,
            "tick_s": reading.tick_ns / S,
        }
        if reading
        else {"format": None, "format_title": None, "mapping": None, "time_is": "start", "tick_s": 0.0}
    )
    duration, demand = _logged(recording.duration_ns), recording.demand_ns
    failed = recording.failures
    is_unusable = recording.work_is == "law" and len(duration)
    work = describe_source(recording.work_is, recording.fitted) if recording.work_is else None
    return details | {
        "rows": recording.rows,
        "refused": recording.refused_total,
        "refused_rows": [{"line": line, "reason": render(reason)} for line, reason in recording.refused],
        "span_s": recording.span_ns / S,
        "mean_demand_s": None if demand is None else float(demand.mean()) / S,
        "mean_duration_s": float(duration.mean()) / S if len(duration) else None,
        "work_is": recording.work_is or None,
        "work": work and render(Phrase(_UNUSABLE) if is_unusable else work),
        "warnings": [render(warning) for warning in recording.warnings],
        "calibration": recording.calibration and recording.calibration.document(render),
        "endpoints": endpoints(recording),
        "setup": recording.fitted and recording.fitted.document(),
        "hashes": [name for name in get_args(Hash) if reading and reading.mapping.get(source_role(name))],
        "failed": None if failed is None else int(np.count_nonzero(failed)),
        "import_report": rows_of(reading.import_report if reading else (), render),
        "facts": recording.facts,
    }


def title_of(form: str) -> str:
    """The display name of a format."""
    return KNOWN[form].title if form in KNOWN else TITLES.get(form, form)


def formats() -> dict[str, str]:
    """Display names by format key."""
    return {form: title_of(form) for form in get_args(Format)}


def endpoints(recording: Recording) -> list[dict[str, object]]:
    """Statistics of the most requested endpoints: name, requests, failed, mean_duration_ms, p99_duration_ms and mean_demand_ms."""
    if recording.endpoint is None or not recording.endpoints:
        return []
    found, failed = [], recording.failures
    for number, name in enumerate(recording.endpoints):
        indices = np.flatnonzero(recording.endpoint == number)
        duration = _logged(None if recording.duration_ns is None else recording.duration_ns[indices])
        found.append(
            {
                "name": name,
                "requests": len(indices),
                "failed": None if failed is None else int(np.count_nonzero(failed[indices])),
                "mean_duration_ms": float(duration.mean()) / MS if len(duration) else None,
                "p99_duration_ms": float(np.quantile(duration, 0.99)) / MS if len(duration) >= _FEW else None,
                "mean_demand_ms": None
                if recording.demand_ns is None or not len(indices)
                else float(recording.demand_ns[indices].mean()) / MS,
            }
        )
    return found


def _logged(duration: NDArray[np.int64] | None) -> NDArray[np.int64]:
    """The durations that are present in the log."""
    if duration is None:
        return np.zeros(0, np.int64)
    return duration if not len(duration) or duration.min() >= 0 else duration[duration >= 0]
