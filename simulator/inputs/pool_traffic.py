"""Matches the pools of a proxy configuration with the recordings that they replay."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies import ProxySetup
from simulator.importers.proxies.log_routing import drop_side_routes, read_endpoint
from simulator.importers.proxies.logged_routes import drop_routes
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pool_documents import list_pools, name_pool
from simulator.scenarios.recordings.recording import Recording

if TYPE_CHECKING:
    from simulator.importers.logs import SplitLog

_WHICH_POOL = N_(
    "The log was read without this configuration, and does not show which pool it is of. Read both together, or choose the upstream: "
    "{names}."
)
_TOO_FEW = N_("The log has too few requests that are known to be for the chosen upstream.")
_NAMES_LISTED = 30


class PoolTraffic(NamedTuple):
    """log: None if the pool gets a scenario's traffic, or an example. requests: its number in the log."""

    setup: ProxySetup
    log: Recording | None = None
    requests: int = 0


def order_pools(
    setup: ProxySetup, log: Recording | SplitLog | None, base: ScenarioDocument | None, recordings: Mapping[str, Recording]
) -> list[PoolTraffic]:
    """Every pool in use, the busiest first, unless `base` was imported for another. Raises Mistake.

    The first also gets the traffic of `base`, which may replay one of `recordings`.
    """
    pools = setup.list_pools()
    imported = name_pool(list_pools(base)[0], 0) if base and base.proxy else None
    if log and not isinstance(log, Recording) and any(pool.upstream in log.requests for pool in pools):
        traffic = [PoolTraffic(pool, log.recordings.get(pool.upstream), log.requests.get(pool.upstream, 0)) for pool in pools]
        traffic.sort(key=lambda pool: (pool.log is None, pool.setup.upstream != imported, -pool.requests))
        if traffic[0].log is None:
            raise Mistake("upstream", _TOO_FEW)
        return traffic
    recording = log if log is None or isinstance(log, Recording) else drop_routes(next(iter(log.recordings.values())))
    replayed = recording or next((recordings[key] for key in (base.recordings() if base else ()) if key in recordings), None)
    first = _find_pool(pools, replayed, imported) if replayed and len(pools) > 1 else pools[0]
    return [PoolTraffic(first, recording), *(PoolTraffic(pool) for pool in pools if pool is not first)]


def _find_pool(pools: list[ProxySetup], log: Recording, imported: str | None) -> ProxySetup:
    """The pool that the scenario was imported for, or else the only one that the log's endpoints can go to. Raises Mistake."""
    by_name = {pool.upstream: pool for pool in pools}
    if imported and imported in by_name:
        return by_name[imported]
    choices = (pools[0].configuration.choose_route(request) for request in map(read_endpoint, log.endpoints) if request.target)
    reached = by_name.keys() & {route.pool for choice in choices for route in drop_side_routes(choice.routes)}
    if len(reached) == 1:
        return by_name[reached.pop()]
    raise Mistake("upstream", Phrase(_WHICH_POOL, names=name_list(list(by_name), _NAMES_LISTED)))
