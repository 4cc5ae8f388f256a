"""Turns a log into a Recording: reads its requests and finds out how much work each was."""

from simulator.importers.logs.doubts import doubts
from simulator.importers.logs.layout import cutter, first_rows
from simulator.importers.logs.lines import Limits
from simulator.importers.logs.log import read_requests
from simulator.importers.logs.mapping import Mapping
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.recordings.requests import Requests
from simulator.importers.logs.source import Source
from simulator.importers.logs.work import work_of

__all__ = ["Source", "head_rows", "read_source", "recorded"]


def head_rows(mapping: Mapping, head: list[str]) -> tuple[list[str], list[list[str]]]:
    """The columns of a file that begins with the lines `head`, and its first rows."""
    cutting = cutter(mapping, head)
    return cutting.columns, first_rows(cutting, head)


def read_source(source: Source, name: str, mapping: Mapping, limits: Limits, servers: int | None = None) -> Recording:
    """The requests in `source` as `mapping` says; Mistake where not one row can be read. servers: see `recorded`."""
    return recorded(read_requests(source, mapping, limits), name, servers)


def recorded(log: Requests, name: str, servers: int | None = None) -> Recording:
    """The Recording of `log`. servers: how many answer its requests today, which tells their work from their waiting."""
    work, reading = work_of(log, servers), log.reading
    return Recording(
        name, log.start_ns, work.demand_ns, log.offset_ns, list(reading.refused), reading.refused_total,
        list(dict.fromkeys([*reading.warnings, *doubts(log, work)])),
        duration_ns=log.duration_ns, endpoint=log.endpoint, endpoints=tuple(log.endpoints), status=log.status,
        asked=log.key, reading=reading, work_is=work.source, calibration=work.calibration)
