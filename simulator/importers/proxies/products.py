"""The supported proxies, each as the functions that read and write its configuration."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple, Protocol

from simulator.importers.proxies.caddy import options as caddy_options
from simulator.importers.proxies.caddy import selection as caddy_selection
from simulator.importers.proxies.caddy import vocabulary as caddy_vocabulary
from simulator.importers.proxies.caddy import writing as caddy_writing
from simulator.importers.proxies.derivation import MAX_COUNT, Derived, Json
from simulator.importers.proxies.envoy import edits as envoy_edits
from simulator.importers.proxies.envoy import options as envoy_options
from simulator.importers.proxies.envoy import selection as envoy_selection
from simulator.importers.proxies.envoy import vocabulary as envoy_vocabulary
from simulator.importers.proxies.envoy import writing as envoy_writing
from simulator.importers.proxies.haproxy import options as haproxy_options
from simulator.importers.proxies.haproxy import selection as haproxy_selection
from simulator.importers.proxies.haproxy import vocabulary as haproxy_vocabulary
from simulator.importers.proxies.haproxy import writing as haproxy_writing
from simulator.importers.proxies.nginx import options as nginx_options
from simulator.importers.proxies.nginx import selection as nginx_selection
from simulator.importers.proxies.nginx import vocabulary as nginx_vocabulary
from simulator.importers.proxies.nginx import writing as nginx_writing
from simulator.importers.proxies.plan import Edit, Goal, Plan
from simulator.importers.proxies.routing import Router
from simulator.importers.proxies.selection import Original, Selection, Words
from simulator.importers.proxies.traefik import edits as traefik_edits
from simulator.importers.proxies.traefik import options as traefik_options
from simulator.importers.proxies.traefik import selection as traefik_selection
from simulator.importers.proxies.traefik import vocabulary as traefik_vocabulary
from simulator.importers.proxies.traefik import writing as traefik_writing
from simulator.scenarios.proxy_origin import Directive, ProductKey

SERVER_KEYS = ("server", "endpoint")


class Configuration(Router, Protocol):
    """A parsed file."""

    def names(self) -> list[str]:
        """Its upstreams. Raises Mistake if it has none."""

    def list_serverless(self) -> dict[str, str]:
        """The pools with routes that lead to no servers, each with the cause."""

    def select(self, name: str, position: int | None = None, /) -> Selection:
        """What applies to one upstream on its route at `position`, or else on the one likely to get most traffic. Raises Mistake."""


class Product(NamedTuple):
    """`strategies` are those that a comparison offers, by directive. `example` stands in for a line that was not stored."""

    max_weight: int
    strategies: dict[str, Json]
    parse: Callable[[str, Path | None, dict[str, bytes]], Configuration]
    key: Callable[[Words], str]
    read: Callable[[Sequence[Directive], int], Derived]
    write: Callable[[Plan, Goal], bool]
    example: Callable[[Words, int], Original]
    edits: Callable[[Plan], list[Edit]]

    def derive(self, directives: Sequence[Directive], clients: int) -> Derived:
        """The options, the servers and the report. A server that is listed again fails with the first, so it is left out."""
        derived = self.read(directives, clients)
        lines = [directive for directive in directives if self.key(directive.words) in SERVER_KEYS]
        if len(lines) == len(derived.servers) and any(line.is_repeat for line in lines) and derived.servers[0].is_active:
            pairs = zip(derived.servers, lines, strict=True)
            derived.servers = [server._replace(disabled=True) if line.is_repeat else server for server, line in pairs]
        return derived


_NGINX = {title: nginx_options.strategy_of(title.split()) for title in ("round robin", "least_conn", "random two least_conn", "random")}
_HAPROXY = {
    f"balance {name}": haproxy_options.strategy_of(["balance", name]) for name in ("roundrobin", "leastconn", "random(2)", "random(1)")
}
_ENVOY: dict[str, Json] = {
    f"lb_policy: {name}": {"name": envoy_options.STRATEGIES[name]} for name in ("ROUND_ROBIN", "LEAST_REQUEST", "RANDOM")
}
_CADDY = {
    f"lb_policy {name}": caddy_options.strategy_of(name.split()) for name in ("random", "round_robin", "least_conn", "random_choose 2")
}
_TRAEFIK = {f"strategy: {name}": traefik_options.STRATEGIES[name] for name in ("wrr", "p2c", "leasttime")}

PRODUCTS: dict[ProductKey, Product] = {
    "nginx": Product(
        MAX_COUNT,
        _NGINX,
        nginx_selection.Configuration,
        nginx_vocabulary.key,
        nginx_options.derive,
        nginx_writing.write,
        nginx_writing.example,
        nginx_writing.edits,
    ),
    "haproxy": Product(
        haproxy_options.MAX_WEIGHT,
        _HAPROXY,
        haproxy_selection.Configuration,
        haproxy_vocabulary.key,
        haproxy_options.derive,
        haproxy_writing.write,
        haproxy_writing.example,
        haproxy_writing.edits,
    ),
    "envoy": Product(
        MAX_COUNT,
        _ENVOY,
        envoy_selection.Configuration,
        envoy_vocabulary.key,
        envoy_options.derive,
        envoy_writing.write,
        envoy_edits.example,
        envoy_edits.edits,
    ),
    "caddy": Product(
        MAX_COUNT,
        _CADDY,
        caddy_selection.Configuration,
        caddy_vocabulary.key,
        caddy_options.derive,
        caddy_writing.write,
        caddy_writing.example,
        caddy_writing.edits,
    ),
    "traefik": Product(
        MAX_COUNT,
        _TRAEFIK,
        traefik_selection.Configuration,
        traefik_vocabulary.key,
        traefik_options.derive,
        traefik_writing.write,
        traefik_edits.example,
        traefik_edits.edits,
    ),
}
