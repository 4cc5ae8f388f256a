"""Turns a log into a Recording: reads its requests and finds out how much work each was."""

from dataclasses import replace

from simulator.importers.logs.doubts import doubts
from simulator.importers.logs.health_paths import find_health_path
from simulator.importers.logs.layout import cutter, first_rows
from simulator.importers.decoding import Limits
from simulator.importers.logs.log import read_requests
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.methods import count_methods, method_finding
from simulator.importers.report.entries import with_finding
from simulator.scenarios.recordings.columns import Columns
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.failed import beyond_status, failure_warning, mostly_failed
from simulator.scenarios.recordings.methods import IDEMPOTENT, measure_unrepeated
from simulator.scenarios.recordings.recording import Recording, read_facts
from simulator.scenarios.recordings.requests import Requests
from simulator.importers.logs.source import Source
from simulator.importers.logs.own_responses import drop_own_responses
from simulator.importers.logs.work import work_of

__all__ = ["Source", "head_rows", "read_source", "recorded"]


def head_rows(mapping: Mapping, head: list[str]) -> tuple[list[str], list[list[str]]]:
    """The columns of a file that begins with the lines `head`, and its first rows."""
    cutting = cutter(mapping, head)
    return cutting.columns, first_rows(cutting, head)


def read_source(source: Source, name: str, mapping: Mapping, limits: Limits, servers: int | None = None,
                current: CurrentSetup | None = None) -> Recording:
    """The requests in `source` as `mapping` says; Mistake where not one row can be read. servers, current: see `recorded`."""
    return recorded(drop_own_responses(read_requests(source, mapping, limits, current)), name, servers, current)


def recorded(log: Requests, name: str, servers: int | None = None, current: CurrentSetup | None = None) -> Recording:
    """The Recording of `log`. servers, current: today's setup, which tells work from waiting. `log` may be reordered."""
    work, reading = work_of(log, servers, current), log.reading
    methods, health_path = count_methods(log), find_health_path(log, current)
    if methods:
        reading = replace(reading, import_report=with_finding(reading.import_report, method_finding(log, methods)))
    first = [failure_warning(log, work.is_replaced, work.demand_ns is not None)] if mostly_failed(log) else []
    warnings = list(dict.fromkeys([*first, *reading.warnings, *doubts(log, work), *work.notes]))
    known = {"arrival_ns": log.start_ns, "demand_ns": work.demand_ns, "duration_ns": log.duration_ns, "endpoint": log.endpoint,
             "status": log.status, "asked": log.key, "hashed": log.hashed, "failed": beyond_status(log), "kind": log.kind}
    columns, shift = Columns(), 0
    columns.update({role: column for role, column in known.items() if column is not None})
    if work.start_ns is not None:
        columns["arrival_ns"] = work.start_ns
        columns.count = len(work.start_ns)
        columns.sort("arrival_ns")
        shift = int(columns["arrival_ns"][0])
        columns["arrival_ns"] -= shift
    return Recording(
        name, columns["arrival_ns"], columns.get("demand_ns"), log.offset_ns + shift, list(reading.refused), reading.refused_total,
        warnings, duration_ns=columns.get("duration_ns"), endpoint=columns.get("endpoint"), endpoints=tuple(log.endpoints),
        status=columns.get("status"), asked=columns.get("asked"), reading=reading, work_is=work.source, calibration=work.calibration,
        hashed=columns.get("hashed"), fitted=work.fitted, failed=columns.get("failed"), kind=columns.get("kind"), kinds=log.kinds,
        non_idempotent_share=measure_unrepeated(methods, IDEMPOTENT), methods=methods, health_path=health_path,
        **read_facts(reading.import_report))
