"""What a scenario keeps of the proxy configuration that it was made from: no secrets, and host names and paths only in `names`."""

from operator import not_
from typing import Annotated, Literal

from pydantic import Field

from simulator.scenarios.content import Part, UncheckedJson

MAX_DIRECTIVES = 1500
MAX_FINDINGS = 300
MAX_WORDS = 40
MAX_WORD = 200

NAME = "<name>"
"""Stands for a name of the user's in a directive."""
LABEL = "patch.label"
"""The key of the directives that name the objects and containers of Kubernetes manifests."""

ProxyKey = Literal["nginx", "haproxy", "envoy", "caddy", "traefik"]
ProductKey = Literal[ProxyKey, "kubernetes"]
PROXY_NAMES = {"nginx": "NGINX", "haproxy": "HAProxy", "envoy": "Envoy", "caddy": "Caddy", "traefik": "Traefik"}
PRODUCT_NAMES = PROXY_NAMES | {"kubernetes": "Kubernetes"}
FrontEnd = Literal["kube_proxy", "ingress_nginx", "traefik_ingress", "envoy_gateway", "alb", "other"]
"""What balances the requests of a Kubernetes Deployment."""
FRONT_END_NAMES: dict[FrontEnd, str] = {
    "kube_proxy": "kube-proxy",
    "ingress_nginx": "ingress-nginx",
    "traefik_ingress": "Traefik",
    "envoy_gateway": "Envoy Gateway",
    "alb": "AWS ALB",
    "other": "Ingress controller",
}
Scope = Literal["process", "inherited", "route", "pool", "outline", "move"]
"""Where a directive is: the global settings, a block that others share, the location or frontend, or the upstream or backend.

The outline of all routes to an NGINX upstream sets no option. Only a patch needs it. The same holds for the lines that
move NGINX's routes from an address to a new upstream block.
"""

Fact = Literal["rate_per_s", "service_ms", "workers"]
"""The numbers of example traffic: see traffic_facts.py."""
FACT_FLAGS: dict[Fact, str] = {"rate_per_s": "--rate", "service_ms": "--service-time", "workers": "--workers"}
ApplicationFact = Literal["propagation_s", "startup_s", "on_sigterm"]
"""What a Deployment's manifest does not say: see application_facts.py."""
APPLICATION_FLAGS: dict[ApplicationFact, str] = {"propagation_s": "--propagation", "startup_s": "--startup", "on_sigterm": "--on-sigterm"}

Status = Literal["used", "approximated", "ignored"]
Word = Annotated[str, Field(min_length=1, max_length=MAX_WORD)]
LineNumber = Annotated[int, Field(ge=1, le=100_000_000)]


class Directive(Part):
    """A directive, reduced to keywords and numbers. `file` is empty for the main file.

    is_repeat: it lists the pool's only server once more.
    """

    scope: Scope
    words: list[Word] = Field(min_length=1, max_length=MAX_WORDS)
    file: str = Field(default="", max_length=100)
    line: LineNumber = 1
    is_repeat: bool = Field(default=False, exclude_if=not_)


class Finding(Part):
    """A row of the report. `reason` names its explanation, and `values` fill that in. A default has no lines."""

    directive: str = Field(max_length=200)
    file: str = Field(default="", max_length=100)
    lines: list[LineNumber] = Field(default_factory=list, max_length=MAX_DIRECTIVES)
    status: Status
    reason: str = Field(max_length=40)
    values: dict[str, int | Word] = Field(default_factory=dict, max_length=4)


class StoredRoute(Part):
    """A simulated route. positions: of the pool's routes that it stands for. directives: those of the first, unless it is the main route.

    is_fixed: a patch leaves its own settings as they are.
    """

    positions: list[Annotated[int, Field(ge=0)]] = Field(min_length=1, max_length=100_000)
    directives: list[Directive] = Field(default_factory=list, max_length=MAX_DIRECTIVES, exclude_if=not_)
    is_fixed: bool = Field(default=False, exclude_if=not_)


ServerNames = Annotated[list[Word | None], Field(max_length=1000)]
"""In the order of the servers' ids. None: it has no name."""


class LaneNames(Part):
    """The names of a lane that runs an edit of the file. groups: its option `servers`, from which later changes are followed."""

    servers: ServerNames
    groups: list[dict[str, UncheckedJson]] = Field(max_length=100)


class Names(Part):
    """The user's own words for the pool, for each server, and for each route: the main one, and then those of the option `routes`.

    They can be host names, addresses and paths, so only the owner of a scenario sees them.
    """

    pool: Word
    servers: list[Word] = Field(default_factory=list, max_length=1000)
    routes: list[Word] = Field(default_factory=list, max_length=100)
    lane: LaneNames | None = Field(default=None, exclude_if=not_)


class ProxyOrigin(Part):
    """`options` are the load balancer options that `directives` gave, and the servers: the setup that changes are measured from.

    guesses: the numbers of example traffic that nobody has stated. stated: the facts of a Deployment that somebody has.
    routes: the main one, and then those of the option `routes`. Empty if the main route stands for all.
    """

    product: ProductKey
    upstream: str = Field(max_length=40)
    servers: int = Field(ge=0, le=1000)
    strategy: str = Field(max_length=150)
    directives: list[Directive] = Field(max_length=MAX_DIRECTIVES)
    report: list[Finding] = Field(max_length=MAX_FINDINGS)
    options: dict[str, UncheckedJson]
    routes: list[StoredRoute] = Field(default_factory=list, max_length=100, exclude_if=not_)
    names: Names | None = Field(default=None, exclude_if=not_)
    guesses: dict[Fact, float] = Field(default_factory=dict, exclude_if=not_)
    stated: list[ApplicationFact] = Field(default_factory=list, max_length=3, exclude_if=not_)
    front_end: FrontEnd | None = Field(default=None, exclude_if=not_)

    def reports(self, reason: str) -> bool:
        """Whether a finding has this reason, such as "example_traffic"."""
        return any(finding.reason == reason for finding in self.report)

    def assumes_clients(self, population: int) -> bool:
        """Whether this is the number of clients that the import assumed for the file's sticky sessions or kept connections."""
        reasons = ("assumed_clients", "assumed_connections")
        return any(finding.reason in reasons and finding.values.get("count") == population for finding in self.report)
