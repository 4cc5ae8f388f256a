"""Any version of the configuration under the conditions of the baseline: the base itself, an edit, or an edit with lines reverted."""

import json
from functools import cached_property
from hashlib import sha256

from simulator.importers.proxies.edits.pairing import pair_pools
from simulator.importers.proxies.edits.scenario import EditedPool
from simulator.importers.proxies.edits.versions import Version
from simulator.studies.edit.baseline import Baseline, PlannedPool
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.balancer.plan import Details, check_servers_known
from simulator.studies.stress.balancer.routes import PlannedRoute
from simulator.studies.stress.balancer.rows import list_rows
from simulator.studies.stress.request import StressRequest
from simulator.systems.load_balancer.config import Config


class PoolVariant:
    """One pool of a version."""

    def __init__(self, planned: PlannedPool, edited: EditedPool) -> None:
        self.planned, self.edited = planned, edited
        self.document, self.config = edited.document, get_balancer(edited.document)
        check_servers_known(self.document)

    @cached_property
    def details(self) -> Details:
        """The base's plan, with this strategy and these request classes."""
        details, product = self.planned.details, self.edited.setup.product
        rows = list_rows(self.document, StressRequest.model_validate({}), product, compares=False)
        routes = [self._divide_route(route) for route in details.get("routes", ())]
        return details | {"rows": rows, "product": product, "routes": routes}

    @cached_property
    def victims(self) -> list[int]:
        """The base's. One that the edit has taken out of rotation comes last, because its fault would then test nothing."""
        old, new = (_list_active(pool) for pool in (get_balancer(self.planned.document), self.config))
        kept = {server: self.edited.servers[server] for server in self.planned.pilot["victims"] if server in self.edited.servers}
        serving = [place for server, place in kept.items() if new[place] or not old[server]]
        others = sorted(range(len(new)), key=lambda place: not new[place])
        return list(dict.fromkeys([*serving, *others]))

    @cached_property
    def signature(self) -> str:
        """Equal for versions that get the same results."""
        return sha256(json.dumps([self.document.config, self.edited.parents, self.victims], sort_keys=True).encode()).hexdigest()

    def _divide_route(self, route: PlannedRoute) -> PlannedRoute:
        return route | {"classes": [index for index, parent in enumerate(self.edited.parents) if parent in route["classes"]]}


class Variant:
    """pools: by the key of the base's pool; one that the version no longer uses is missing. added: the names of its other pools.

    Raises Mistake if the files cannot be read.
    """

    def __init__(self, baseline: Baseline, version: Version) -> None:
        self.version = version
        self.setup = baseline.setup if version == baseline.version else version.read(baseline.request.upstream)
        survey, setups = self.setup.survey, self.setup.list_pools()
        for name, error in survey.unread.items() if survey else ():
            if name not in baseline.refused:
                raise error
        setups = [setup for setup in setups if setup.upstream not in baseline.refused]
        pairs = pair_pools([pool.base.setup for pool in baseline.pools], setups)
        planned = {pool: setups[pairs[index]] for index, pool in enumerate(baseline.pools) if index in pairs}
        self.pools = {pool.key: PoolVariant(pool, pool.base.apply_edit(setup)) for pool, setup in planned.items()}
        self.added = [setup.upstream for index, setup in enumerate(setups) if index not in pairs.values()]

    @cached_property
    def signatures(self) -> dict[str, str]:
        """Of each pool."""
        return {key: pool.signature for key, pool in self.pools.items()}

    def list_strayed(self) -> set[str]:
        """The requests that no longer go to their pool."""
        return {name for pool in self.pools.values() for name in pool.edited.strayed}

    def list_addresses(self) -> set[str]:
        """Those of all simulated servers."""
        return {address for pool in self.pools.values() for address in pool.edited.setup.selection.addresses}


def _list_active(config: Config) -> list[bool]:
    return [not (group.backup or group.disabled) for group in config.servers for _server in range(group.count)]
