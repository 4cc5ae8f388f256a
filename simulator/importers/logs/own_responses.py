"""Leaves out the requests that reached no server from a log that comes without a proxy configuration."""

from dataclasses import fields, replace

import numpy as np

from simulator.importers.logs.destinations import is_own_response
from simulator.importers.logs.pool_notes import OWN_RESPONSES
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import numbered
from simulator.scenarios.recordings.requests import Requests


def drop_own_responses(log: Requests) -> Requests:
    """`log` without what the proxy answered itself, such as static files and cache hits. Its refusals and failures stay."""
    if log.server is None or log.status is None or log.failed is None:
        return log
    kept = (log.server >= 0) | ~is_own_response(log.status, log.failed)
    if kept.all():
        return log
    columns = {field.name: column[kept] for field in fields(log) if isinstance(column := getattr(log, field.name), np.ndarray)}
    first = int(columns["start_ns"][0])
    columns["start_ns"] -= first
    if "key" in columns:
        columns["key"] = numbered(columns["key"])
    warning = Phrase(OWN_RESPONSES, count=len(kept) - len(columns["start_ns"]))
    reading = replace(log.reading, warnings=[*log.reading.warnings, warning])
    return Requests(reading=reading, offset_ns=log.offset_ns + first, endpoints=log.endpoints, servers=log.servers, kinds=(), **columns)
