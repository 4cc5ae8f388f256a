"""The timeouts and retries of each route of a pool, derived from the route's own directives and those that all routes share."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from simulator.importers.proxies.derivation import Json, nested
from simulator.importers.proxies.products import PRODUCTS, SERVER_KEYS
from simulator.scenarios.checked import checked
from simulator.scenarios.proxy_origin import Directive, Finding, ProductKey
from simulator.systems.load_balancer.config import Route


class Settings(NamedTuple):
    """route: with the proxy's own total timeout, whatever the client's. others: the options that are simulated only for the main route."""

    route: Route
    others: Json


class RouteReader:
    """directives: those of the pool with its main route. Equal routes are derived once, and without the servers, which may be many.

    findings: on the routes that were derived so far.
    """

    def __init__(self, product: ProductKey, directives: Sequence[Directive], clients: int = 0) -> None:
        self._product, self._clients = product, clients
        relevant = [directive for directive in directives if directive.scope not in ("outline", "move")]
        self._shared = drop_servers(product, (directive for directive in relevant if not _is_of_route(product, directive)))
        self._known: dict[tuple[tuple[str, ...], ...], Settings] = {}
        self.findings: list[Finding] = []
        self._main = [directive for directive in relevant if _is_of_route(product, directive)]

    @property
    def main(self) -> Settings:
        """Those of the main route. Raises Mistake."""
        return self.read(self._main)

    def read(self, directives: Sequence[Directive]) -> Settings:
        """The settings of the route that has these directives. Raises Mistake."""
        own = drop_servers(self._product, directives)
        identity = tuple(tuple(directive.words) for directive in own)
        if identity not in self._known:
            derived = PRODUCTS[self._product].derive([*self._shared, *own], self._clients)
            self.findings += derived.findings
            options = nested(derived.options)
            route = {name: options.pop(name) for name in Route.model_fields if name in options}
            self._known[identity] = Settings(checked(Route, route, "config"), options)
        return self._known[identity]


def drop_servers(product: ProductKey, directives: Iterable[Directive]) -> list[Directive]:
    """The directives that do not define a server."""
    return [directive for directive in directives if PRODUCTS[product].key(directive.words) not in SERVER_KEYS]


def limit_timeout(route: Route, client_timeout_ms: float | None) -> Route:
    """As a scenario has it: with the shorter of the proxy's total timeout and the client's."""
    return route.model_copy(update={"timeout_ms": min(filter(None, (route.timeout_ms, client_timeout_ms)), default=None)})


def _is_of_route(product: ProductKey, directive: Directive) -> bool:
    """Whether another route has its own in place of this directive. HAProxy's routes have all settings of their backend."""
    if product == "traefik":
        from simulator.importers.proxies.traefik.vocabulary import SIMULATED_MIDDLEWARES  # it loads the YAML reader

        return directive.scope == "route" or directive.words[0].partition(".")[0] in SIMULATED_MIDDLEWARES
    if product == "nginx":
        return directive.scope in ("route", "inherited")
    return product == "caddy" or (product in ("envoy", "kubernetes") and directive.scope != "pool")
