"""Leaves out the requests that reached no server and, if a log comes with a proxy configuration, those for other upstreams."""

from dataclasses import fields, replace

import numpy as np

from simulator.engine.words import N_
from simulator.importers.logs.conditions import MAX_ALTERNATIVES, any_of, is_backend_and_server, parse_condition
from simulator.importers.logs.layout import column_indices, cutter, first_rows
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.remarks import EXCLUDED
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.columns import numbered
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.fit_notes import SERVER_ERROR
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.recordings.requests import Requests

_LEFT_OUT = N_("Requests that were left out because they did not go to the chosen upstream: {count:,}.")
_OWN_RESPONSES = N_("Requests that were left out because the proxy answered them itself: {count:,}.")
_NOT_ANSWERED = (0, 408, 429, 499)
"""Status codes of requests that may have been meant for a server: rate limited, or abandoned while they waited."""


def for_upstream(mapping: Mapping, head: list[str], current: CurrentSetup | None) -> Mapping:
    """`mapping` with a condition for the chosen upstream, unless it selects servers or backends itself."""
    if current is None or not current.addresses or not (mapping.server or mapping.backend):
        return mapping
    parser = cutter(mapping, head)
    places = {role: found[0] for role in ("server", "backend") if (found := column_indices(getattr(mapping, role) or "", parser.columns))}
    if any(parse_condition(condition, parser.columns, mapping).column in places.values() for condition in mapping.only or ()):
        return mapping
    rows = first_rows(parser, head)
    cells = {role: {row[place].strip() for row in rows} for role, place in places.items()}
    condition = _backend(mapping, cells, current) if is_backend_and_server(current.addresses[0]) else _not_others(mapping, cells, current)
    if condition is None and len(places) == 2:
        routes = {(row[places["backend"]].strip(), row[places["server"]].strip()) for row in rows}
        condition = _not_other_backends(mapping, routes, current)
    return mapping.model_copy(update={"only": [*(mapping.only or ()), condition]}) if condition else mapping


def _backend(mapping: Mapping, cells: dict[str, set[str]], current: CurrentSetup) -> str | None:
    """HAProxy logs the backend's name. If the first rows lack it, the log may be of a backend that was renamed."""
    name = current.addresses[0].partition("/")[0]
    if name in cells.get("backend", ()):
        return any_of(str(mapping.backend), [name])
    return any_of(str(mapping.server), [f"{name}/*"]) if any(cell.startswith(f"{name}/") for cell in cells.get("server", ())) else None


def _not_others(mapping: Mapping, cells: dict[str, set[str]], current: CurrentSetup) -> str | None:
    """NGINX logs only addresses. Unknown ones stay, because they may be servers that have since left this upstream."""
    others = sorted(address for address in current.other_addresses if len(address) < 100 and "*" not in address)[:MAX_ALTERNATIVES]
    if not others or cells.get("server", set()).isdisjoint(current.addresses):
        return None
    return any_of(f"{mapping.server}!", others)


def _not_other_backends(mapping: Mapping, routes: set[tuple[str, str]], current: CurrentSetup) -> str | None:
    """routes: backends with a server that they used. Traefik and Envoy log both, so the configured servers show which backend is meant."""
    own = {backend for backend, server in routes if server.strip('"').rpartition("://")[2] in current.addresses}
    others = sorted({backend for backend, server in routes if backend.strip('-"') and server.strip('-"')} - own)
    names = [name for name in others if len(name) < 100 and "*" not in name][:MAX_ALTERNATIVES]
    return any_of(f"{mapping.backend}!", names) if own and names else None


def drop_own_responses(log: Requests) -> Requests:
    """`log` without what the proxy answered itself, such as static files and cache hits. Its refusals and failures stay."""
    if log.server is None or log.status is None:
        return log
    kept = (log.server >= 0) | (log.status >= SERVER_ERROR) | np.isin(log.status, _NOT_ANSWERED)
    if log.failed is not None:
        kept |= log.failed
    if kept.all():
        return log
    columns = {field.name: column[kept] for field in fields(log) if isinstance(column := getattr(log, field.name), np.ndarray)}
    first = int(columns["start_ns"][0])
    columns["start_ns"] -= first
    if "key" in columns:
        columns["key"] = numbered(columns["key"])
    warning = Phrase(_OWN_RESPONSES, count=len(kept) - len(columns["start_ns"]))
    reading = replace(log.reading, warnings=[*log.reading.warnings, warning])
    return Requests(reading=reading, offset_ns=log.offset_ns + first, endpoints=log.endpoints, servers=log.servers, **columns)


def as_asked(recording: Recording, asked: Mapping, used: Mapping) -> Recording:
    """`recording` without the added condition, whose addresses must not be stored, and with a warning that explains its effect."""
    if used is asked or recording.reading is None:
        return recording
    warnings = [
        Phrase(_LEFT_OUT, **warning.values) if not asked.only and _counts_excluded(warning) else warning for warning in recording.warnings
    ]
    return replace(recording, warnings=warnings, reading=replace(recording.reading, mapping=asked.model_dump(mode="json")))


def _counts_excluded(warning: object) -> bool:
    return isinstance(warning, Phrase) and warning.template == EXCLUDED
