"""A proxy's setup for one upstream, read from its configuration file."""

import io
import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import BinaryIO

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.importers.proxies.derivation import Derived, Json, name_of
from simulator.importers.proxies.joined_files import Places, relocate_errors
from simulator.importers.proxies.located import LocatedConfiguration
from simulator.importers.proxies.log_routing import LogRouting
from simulator.importers.proxies.nginx.outline import find_position
from simulator.importers.proxies.pool_routes import assume_groups, read_routes, record_routes
from simulator.importers.proxies.pools import Survey, select, survey_pools
from simulator.importers.proxies.products import PRODUCTS, Configuration
from simulator.importers.proxies.report import Report, Text, condensed, report_on, warnings_in
from simulator.importers.proxies.routing import Route, check_route_count
from simulator.importers.proxies.selection import Selection, choose
from simulator.importers.proxies.source import MAIN, MAX_BYTES, refuse_template, text_of
from simulator.importers.proxy_signs import product_in
from simulator.importers.unsupported import unsupported_kind
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import Finding, ProductKey, ProxyOrigin
from simulator.scenarios.recordings.current import CurrentSetup

EXAMPLE_CLIENTS = 10_000

_CADDY_IMPORT = re.compile(r"^import [^\s;]{0,200}[*/]", re.M)
_TRAEFIK_ROUTERS = re.compile(r"""\b(?:http|tcp)["']?[:.][\s{]{0,100}["']?routers\b""")


@dataclass(frozen=True, repr=False)
class ProxySetup:
    """It holds the user's own lines and addresses, so only `origin` may be stored. files: the content of each, by its path.

    wanted: the upstream that the user named, if any. survey: all pools of the configuration, unless one was named.
    """

    product: ProductKey
    configuration: Configuration
    selection: Selection
    files: dict[str, bytes] = field(default_factory=dict)
    include_root: Path | None = None
    wanted: str | None = None
    survey: Survey | None = None

    def list_pools(self) -> "list[ProxySetup]":
        """The setup of each pool in use, those likely to get most traffic first. Only this one if the user named it."""
        return [replace(self, selection=selection) for selection in self.survey.used] if self.survey else [self]

    @property
    def included_paths(self) -> list[Path]:
        """The files that were read from the disk in addition to the main one."""
        return [Path(path) for path in self.files if path != MAIN]

    @property
    def upstream(self) -> str:
        """The name of the upstream, backend or cluster, as the file has it."""
        return self.selection.name

    @property
    def warnings(self) -> list[Phrase]:
        """What is not simulated and may matter. A scenario has more: see `warnings_of`."""
        return warnings_in(self._build_example_origin().report)

    def follow_origin(self, origin: ProxyOrigin) -> "ProxySetup":
        """The setup with the settings of the route that a scenario was imported with."""
        position = origin.routes[0].positions[0] if origin.routes else find_position(origin.directives)
        return self if position is None else self.follow_route(position)

    def follow_route(self, position: int) -> "ProxySetup":
        """The setup with the settings of one of the pool's routes, if it has that."""
        if position == self.selection.position or all(route.position != position for route in self.list_routes()):
            return self
        return replace(self, selection=select(self.configuration, self.upstream, position))

    def list_routes(self) -> list[Route]:
        """Those of the pool, by position."""
        pool = self.upstream
        return sorted((route for route in self.configuration.list_routes() if route.pool == pool), key=lambda route: route.position)

    def derive(self, clients: int = 0) -> Derived:
        """The options for a scenario with so many sources."""
        return PRODUCTS[self.product].derive(self.selection.directives, clients)

    def origin(self, derived: Derived, options: Json | None = None, findings: Iterable[Finding] = ()) -> ProxyOrigin:
        """What a scenario keeps."""
        return ProxyOrigin(
            product=self.product,
            upstream=self.selection.label,
            servers=len(derived.servers),
            strategy=derived.strategy,
            front_end=derived.front_end,
            directives=self.selection.places.relocate(self.selection.directives),
            options=options or {},
            report=condensed(self.selection.places.relocate([*self.selection.findings, *derived.findings, *findings])),
        )

    def report(self, render: Callable[[Phrase], Text]) -> Report[Text]:
        """Each relevant directive as used, approximated or ignored, with the example traffic."""
        return report_on(self._build_example_origin(), render)

    def current(self) -> CurrentSetup:
        """What the configuration says about the setup that wrote a log: the servers that get requests while all are healthy."""
        derived = self.derive()
        logged_as = [""] * len(derived.servers) if derived.front_end else self.selection.logged_as  # manifests have no addresses
        active = [(server, address) for server, address in zip(derived.servers, logged_as, strict=True) if server.is_active]
        return CurrentSetup(
            servers=len(active) or None,
            strategy=name_of(derived.options["strategy"]),
            hash=derived.hash,
            weights=tuple(float(server.weight) for server, _ in active),
            addresses=tuple(address for _, address in active if address),
            log_formats=tuple(dict.fromkeys(self.selection.log_formats)),
            routing=LogRouting(self.product, self.configuration),
            pool=self.upstream,
        )

    def _build_example_origin(self) -> ProxyOrigin:
        """With the routes that are simulated without a log."""
        findings: list[Finding] = []
        routes = read_routes(self, assume_groups(self, findings), EXAMPLE_CLIENTS)
        return record_routes(self.origin(self.derive(EXAMPLE_CLIENTS), findings=findings), self, routes)


def read(file: BinaryIO, filename: str, upstream: str | None = None, include_root: Path | None = None) -> ProxySetup:
    """The setup of `upstream`, or else of the pool that is likely to get most traffic. Mistake has the field "upstream" or "file".

    include_root: the folder below which includes and imports are read. With None, as for uploads, the disk is never touched.
    The product is recognised by the content, not by `filename`.
    """
    return read_files({MAIN: file.read(MAX_BYTES + 1)}, upstream, include_root)


@rare_collections()
def read_files(files: dict[str, bytes], upstream: str | None, include_root: Path | None) -> ProxySetup:
    """Like `read`, for the files of a folder or of an upload: see folders.py."""
    product, configuration = parse_files(files, include_root)
    check_route_count(len(configuration.list_routes()))
    if upstream:
        selection = select(configuration, choose(configuration.names(), upstream))
        return ProxySetup(product, configuration, selection, files, include_root, upstream)
    survey = survey_pools(configuration)
    return ProxySetup(product, configuration, survey.used[0], files, include_root, survey=survey)


def upstreams(file: BinaryIO, filename: str, include_root: Path | None = None) -> list[str]:
    """The names that `read` accepts as `upstream`. They may be host names, so they are not to be stored."""
    return parse_files({MAIN: file.read(MAX_BYTES + 1)}, include_root)[1].names()


def parse_files(files: dict[str, bytes], include_root: Path | None) -> tuple[ProductKey, Configuration]:
    """Parse the main file. An included file that is not among `files` is read from the disk and added to them."""
    text = text_of(io.BytesIO(files[MAIN]))
    if not text.strip():
        raise Mistake("file", N_("The file is empty."))
    product, places = product_in(text) or _guess_product(text), Places(text)
    try:
        if product is None:
            sentence = N_(
                "This is not a configuration of NGINX, HAProxy, Envoy, Caddy or Traefik: it has no upstream, backend or cluster. "
                "It has no Kubernetes manifests either."
            )
            raise Mistake("file", sentence)
        with relocate_errors(places.locate_line):
            if product != "kubernetes":  # a ConfigMap may hold any text
                refuse_template(text)
            configuration = PRODUCTS[product].parse(text, include_root, files)
            configuration.names()
    except Mistake:
        if product != "kubernetes" and (kind := unsupported_kind(text)):
            raise kind.error() from None
        raise
    return product, LocatedConfiguration(configuration, places) if places.parts else configuration


def _guess_product(text: str) -> ProductKey | None:
    """For a file without servers. Caddy's sites may all be in other files, and Traefik's services may come from Docker."""
    if _CADDY_IMPORT.search(text):
        return "caddy"
    return "traefik" if _TRAEFIK_ROUTERS.search(text) else None
