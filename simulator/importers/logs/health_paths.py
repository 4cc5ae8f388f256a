"""Finds a path that a log shows to be safe for an HTTP health check.

The candidates are a fixed list. So /orders/7/status is none, and the result can be shared: it never has a name or token from the log.
"""

from functools import cache

import numpy as np

from simulator.importers.logs.endpoints import keys
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.methods import METHODS
from simulator.scenarios.recordings.requests import UNKNOWN, Requests

_NAMES = (
    *("readyz", "ready", "readiness", "healthz", "health", "healthcheck", "health-check", "health_check", "healthy", "heartbeat"),
    *("_health", "_healthz", "__health", "__heartbeat__", "__lbheartbeat__", "livez", "live", "liveness", "alive"),
    *("up", "ping", "_ping", "status", "_status"),
)
_PREFIXES = (
    *("", "/-", "/_", "/health", "/healthz", "/actuator", "/actuator/health", "/management", "/q", "/q/health", "/_ah", "/.well-known"),
    *("/internal", "/system", "/app", "/api", "/api/health", "/api/v1", "/api/v2", "/api/v3", "/v1", "/v2", "/v3"),
)
PATHS = (*(f"{prefix}/{name}{end}" for name in _NAMES for prefix in _PREFIXES for end in ("", "/")), "/")
"""The best first: readiness is what a load balancer wants to know, and the home page is the last resort."""


def match_health_paths(targets: Column) -> Column:
    """The index in PATHS for each key of a path with its query, and UNKNOWN for any other."""
    known, order = _sort_keys()
    places = np.searchsorted(known, targets).clip(max=len(known) - 1)
    return np.where(known[places] == targets, order[places], UNKNOWN).astype(np.int16)


def find_health_path(log: Requests, current: CurrentSetup | None) -> str:
    """The best of PATHS for which the pool's servers answered GET, and always with 2xx; "" if there is none."""
    if log.health is None or log.method is None or log.status is None or log.server is None:
        return ""
    rows = np.flatnonzero((log.health != UNKNOWN) & (log.method == METHODS.index("GET")))
    rows = rows[np.isin(log.server[rows], _list_pool(log, current or CurrentSetup()))]
    is_good = log.status[rows] // 100 == 2
    if log.failed is not None:
        is_good &= ~log.failed[rows]
    safe = np.setdiff1d(log.health[rows], log.health[rows[~is_good]])
    return PATHS[safe[0]] if len(safe) else ""


def _list_pool(log: Requests, current: CurrentSetup) -> list[int]:
    """The logged servers that belong to the pool. Where addresses cannot tell, they are those of the busiest endpoint."""
    configured = set(current.addresses)
    members = [index for index, name in enumerate(log.servers) if name in configured]
    may_mix_pools = current.foreign(log.servers) or 0 < len(configured) < len(log.servers)
    if members or may_mix_pools:
        return members
    assert log.server is not None and log.endpoint is not None, "the log has servers and paths"
    named = log.server != UNKNOWN
    if not named.any():
        return []
    busiest = log.endpoint == log.endpoint[named].min()
    return [int(server) for server in np.unique(log.server[named & busiest])]


@cache
def _sort_keys() -> tuple[Column, Column]:
    hashed = keys(PATHS)
    order = np.argsort(hashed, kind="stable")
    return hashed[order], order
