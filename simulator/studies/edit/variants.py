"""Any version of the configuration under the conditions of the baseline: the base itself, an edit, or an edit with lines reverted."""

import json
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import cached_property
from hashlib import sha256

from simulator.engine.words import N_
from simulator.importers.proxies.edits.moves import Move
from simulator.importers.proxies.edits.pairing import pair_pools
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.manifest_reasons import UNSELECTED
from simulator.importers.proxies.service_targets import explain_outage
from simulator.importers.proxies.setup import ProxySetup
from simulator.importers.proxies.typo_search import list_typos
from simulator.importers.proxies.typos import Typo
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.baseline import Baseline, PlannedPool
from simulator.studies.stress.balancer.faults import list_suite
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.balancer.plan import Details, check_servers_known
from simulator.studies.stress.balancer.pods.suite import SCALE_IN
from simulator.studies.stress.balancer.routes import PlannedRoute
from simulator.studies.stress.balancer.rows import find_product, list_rows
from simulator.studies.stress.request import StressRequest
from simulator.systems.load_balancer.config import Config

_ORPHANED = N_(
    "No route leads to {pool} any more, so its requests would fail. Check the name in its route, or remove the pool if it is retired."
)
_UNSELECTED = N_(
    "No Service selects the pods of {pool} any more, so its requests would fail. "
    "Check the Service's selector and the labels of the pods, or remove the Deployment if it is retired."
)
_OTHER_KIND = N_("Kubernetes manifests can be compared only with other manifests.")

Moves = Sequence[tuple[PlannedPool, Move]]
"""Each with the pool that it leaves."""


class PoolVariant:
    """One pool of a version. moves: those of all pools."""

    def __init__(self, planned: PlannedPool, setup: ProxySetup, moves: Moves) -> None:
        self.planned = planned
        self._arriving = [(source, move) for source, move in moves if move.pool == setup.upstream]
        leaving = [move for source, move in moves if source is planned]
        self.edited = planned.base.apply_edit(setup, leaving, [(source.base, move) for source, move in self._arriving])
        self.document, self.config = self.edited.document, get_balancer(self.edited.document)
        check_servers_known(self.document)

    @cached_property
    def details(self) -> Details:
        """The base's plan, with this strategy and these request classes. A Deployment that can no longer scale in loses that test."""
        details, product = self.planned.details, find_product(self.document)
        if self.config.deployment and all(test.key != SCALE_IN for test in list_suite(self.document, self.config)):
            details = details | {"tests": [test for test in details["tests"] if test["key"] != SCALE_IN]}
        rows = list_rows(self.document, StressRequest.model_validate({}), product, compares=False)
        routes = [self._divide_route(route) for route in details.get("routes", ())]
        own = list(range(len(self.edited.parents)))
        if self._arriving and not routes:
            routes = [PlannedRoute(route=0, method="", classes=own, late_ms=details["late_ms"])]
        routes += [self._plan_arrival(index, source, move) for index, (source, move) in enumerate(self._arriving, len(own))]
        return details | {"rows": rows, "product": product, "routes": routes}

    @property
    def traffic_factor(self) -> float:
        """Its requests, as a multiple of the base's."""
        before, after = (sum(log.rows for log in inputs.values()) for inputs in (self.planned.inputs, self.edited.inputs))
        return after / before if before else 1.0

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

    def _plan_arrival(self, index: int, source: PlannedPool, move: Move) -> PlannedRoute:
        """Requests keep their late limit. index: that of their class."""
        limits_ms = (route["late_ms"] for route in source.details.get("routes", ()) if move.parent in route["classes"])
        own = self.config.classes[index]
        return PlannedRoute(route=own.route, method=own.method, classes=[index], late_ms=next(limits_ms, source.details["late_ms"]))

    def _divide_route(self, route: PlannedRoute) -> PlannedRoute:
        return route | {"classes": [index for index, parent in enumerate(self.edited.parents) if parent in route["classes"]]}


class Variant:
    """pools: by the key of the base's pool; one that the version no longer uses is missing. added: the names of its other pools.

    emptied: the keys of the pools whose logged requests have all moved to others. Raises Mistake if the files cannot be read.
    """

    def __init__(self, baseline: Baseline, version: Version) -> None:
        self.version = version
        self.setup = baseline.setup if version == baseline.version else version.read(baseline.request.upstream)
        if (self.setup.product == "kubernetes") != (baseline.setup.product == "kubernetes"):
            raise Mistake("file", _OTHER_KIND)
        survey, setups = self.setup.survey, self.setup.list_pools()
        for name, error in survey.unread.items() if survey else ():
            if name not in baseline.refused:
                raise error
        setups = [setup for setup in setups if setup.upstream not in baseline.refused]
        pairs = pair_pools([pool.base.setup for pool in baseline.pools], setups)
        planned = {pool: setups[pairs[index]] for index, pool in enumerate(baseline.pools) if index in pairs}
        _check_services(planned)
        self.moves = _list_moves(baseline, self.setup, planned)
        try:
            self._build_pools(planned)
        except Mistake:  # a pool has room for only so many classes of requests
            if not self.moves:
                raise
            self.moves = []
            self._build_pools(planned)
        _check_routed([pool for pool in baseline.pools if pool.key not in self.emptied], self.setup)
        self.added = [setup.upstream for index, setup in enumerate(setups) if index not in pairs.values()]

    @cached_property
    def signatures(self) -> dict[str, str]:
        """Of each pool."""
        return {key: pool.signature for key, pool in self.pools.items()}

    @cached_property
    def typos(self) -> list[Typo]:
        """Its unknown lines and invalid values."""
        return list_typos(self.setup)

    def list_strayed(self) -> set[str]:
        """The requests that no longer go to their pool."""
        return {name for pool in self.pools.values() for name in pool.edited.strayed}

    def list_addresses(self) -> set[str]:
        """Those of all simulated servers."""
        return {address for pool in self.pools.values() for address in pool.edited.setup.selection.addresses}

    def _build_pools(self, setups: Mapping[PlannedPool, ProxySetup]) -> None:
        moved: Counter[PlannedPool] = Counter()
        for source, move in self.moves:
            moved[source] += int(move.rows.sum())
        targets = {move.pool for _source, move in self.moves}
        self.emptied = {pool.key for pool, count in moved.items() if pool.base.log and count == pool.base.log.rows}
        used = {pool: setup for pool, setup in setups.items() if pool.key not in self.emptied or setup.upstream in targets}
        self.pools = {pool.key: PoolVariant(pool, setup, self.moves) for pool, setup in used.items()}


def _check_services(setups: Mapping[PlannedPool, ProxySetup]) -> None:
    """Each version's rollout is simulated alone, which cannot show that the edited Service misses the base's pods."""
    for pool, setup in setups.items():
        base, edited = pool.base.setup.selection.service_targets, setup.selection.service_targets
        if base and edited and (template := explain_outage(base, edited)):
            raise Mistake("file", Phrase(template, pool=pool.name))


def _check_routed(pools: Sequence[PlannedPool], edited: ProxySetup) -> None:
    """The readers drop a route to a name that is not defined, so a typo in it shows as a pool that nothing leads to any more."""
    routes, defined = edited.configuration.list_routes(), set(edited.configuration.names())
    used, names = {route.pool for route in routes}, {route.name for route in routes}
    for pool in pools:
        own = pool.base.setup.list_routes() if pool.base.setup.upstream in defined - used else []
        if own and names.isdisjoint(route.name for route in own):
            is_unselected = edited.configuration.list_serverless().get(pool.base.setup.upstream) == UNSELECTED
            raise Mistake("file", Phrase(_UNSELECTED if is_unselected else _ORPHANED, pool=pool.name))


def _list_moves(baseline: Baseline, edited: ProxySetup, setups: Mapping[PlannedPool, ProxySetup]) -> Moves:
    """Only between pools that replay the log. setups: the edited ones."""
    logged = {pool: setup.upstream for pool, setup in setups.items() if pool.inputs}
    moves: list[tuple[PlannedPool, Move]] = []
    for pool in baseline.pools if edited is not baseline.setup else ():
        others = {name for other, name in logged.items() if other is not pool}
        moves += [(pool, move) for move in pool.base.requests.list_moves(edited.configuration, others)]
    return moves


def _list_active(config: Config) -> list[bool]:
    return [not (group.backup or group.disabled) for group in config.servers for _server in range(group.count)]
