"""Classes of requests, and which servers they choose from."""

from operator import not_

from pydantic import Field

from simulator.engine.words import N_
from simulator.parts.balancing.strategies import strategies
from simulator.parts.options import CHOSEN, Option, quantity
from simulator.systems.load_balancer.config.proxy import MAX_TIME_MS

CLASSES_AT_MOST = 32
MAX_ROUTES = 31
"""Besides the main route."""
ATTACKS_AT_MOST = 4
FAN_OUT_AT_MOST = 2000


class RequestClass(Option, title=N_("Request classes")):
    __doc__ = N_("A class of similar requests.")

    name: str = Field("", title=N_("Name"), max_length=40, description=N_("Name"), json_schema_extra={"unit": "", "source": CHOSEN})
    endpoint: str | None = Field(
        None, title=N_("Endpoint"), max_length=200, exclude_if=not_, json_schema_extra={"unit": "", "source": CHOSEN, "input": "endpoint", "only_set": True},
        description=N_("All recorded requests for this endpoint are assigned to this class. Empty: the class gets a share of the "
                       "requests that match no class's endpoint."))
    share: float = quantity(1.0, N_("Weight"), ge=0, le=1_000_000,
                            about=N_("This class's share of all requests, relative to the shares of the other classes."))
    demand: float = quantity(1.0, N_("Work multiplier"), ge=0.000_1, le=10_000,
                             about=N_("Multiplies the sampled service time of each request in this class."))
    priority: int = quantity(0, N_("Priority"), ge=0, le=9, about=N_("Servers with a priority queue serve requests with a higher "
                                                                     "priority value first."), when="/servers.*.discipline=priority")
    group: int | None = quantity(None, N_("Route to server group"), ge=1, le=100,
                                 about=N_("Path and host routing: requests in this class go only to this server group, as numbered "
                                          "above. Empty: all servers."))
    route: int = quantity(0, N_("Route"), ge=0, le=MAX_ROUTES, omit_default=True, when="/routes",
                          about=N_("The route whose timeouts and retries apply, as numbered under “Other routes”. 0: the main route."))
    method: str = Field("", title=N_("HTTP method"), max_length=20, exclude_if=not_,
                        json_schema_extra={"unit": "", "source": CHOSEN, "only_set": True},
                        description=N_("Labels the results of this class. Empty: unknown or mixed."))
    non_idempotent_share: float | None = quantity(
        None, N_("Non-idempotent requests"), ge=0, le=1, omit_default=True,
        about=N_("The fraction of this class's requests that must not be repeated. Empty: as set for all requests."))
    streamed_above_ms: float | None = quantity(
        None, N_("Streamed responses"), "ms", ge=0, le=MAX_TIME_MS, omit_default=True, when="/retries.try_timeout_ms | /routes",
        about=N_("A request of this class with a longer service time streams its response. Empty: as set for all requests."))
    kind: int | None = quantity(
        None, N_("Recorded route and method"), ge=0, le=1_000_000, omit_default=True, when="/arrivals.law=recorded",
        about=N_("The number that the recording gives to a route and method. All its requests are assigned to this class. "
                 "Empty: the class gets its requests by endpoint or by weight."))

    def is_recorded(self) -> bool:
        """Whether the recording decides which requests are of this class."""
        return bool(self.endpoint) or self.kind is not None


def own_groups(config) -> list[int]:
    """The groups of servers that some class of requests has for itself."""
    return sorted({one.group for one in config.classes if one.group is not None})


def drawn(classes: list[RequestClass]) -> list[RequestClass]:
    """The classes that requests come to by chance, not by their endpoint."""
    return [one for one in classes if not one.is_recorded()]


def group_classes(classes: list[RequestClass]) -> dict[tuple[int, str], list[int]]:
    """The indices of the classes, by route and method."""
    members: dict[tuple[int, str], list[int]] = {}
    for index, request_class in enumerate(classes):
        members.setdefault((request_class.route, request_class.method), []).append(index)
    return members


def only_told_apart(config) -> bool:
    """Whether classes change nothing but how requests are counted."""
    alike = {(one.demand, one.group) for one in config.classes} == {(1.0, None)} and len({one.priority for one in config.classes}) == 1
    own = {(kind.route, kind.non_idempotent_share, kind.streamed_above_ms) for kind in config.classes}
    treated_apart = own != {(0, None, None)}
    return alike and not treated_apart and not config.attacks


def has_several_attempts(config) -> bool:
    """Whether some request may be retried or hedged, or its attempts have a time limit."""
    policies = [route.retries for route in config.list_taken_routes()]
    return any(retries.retries or retries.try_timeout_ms is not None for retries in policies) or config.hedging.after_ms is not None


def by_zone(config) -> bool:
    """Whether balancers look at zones when they choose."""
    table = strategies()[config.strategy.name].build
    return config.zones.routing != "any" and config.zones.count > 1 and table is None and not own_groups(config)


def routes(config) -> int:
    """How many sets of servers a strategy chooses from, each with a memory of its own: all, then each group or each zone."""
    return 1 + (config.zones.count if by_zone(config) else len(own_groups(config)))


def names(config) -> list[str]:
    """What the kinds of requests are called, by number; [] where there is only one."""
    if not config.classes and not config.attacks:
        return []
    classes = [one.name or one.endpoint or f"class-{index + 1}" for index, one in enumerate(config.classes)] or ["requests"]
    return classes + [one.name or f"attack-{index + 1}" for index, one in enumerate(config.attacks)]
