"""Which limits of a diagram that was imported from traces are given, inferred or unknown."""

from typing import Literal, NotRequired, TypedDict

from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import ServicePart
from simulator.systems.architecture.options.unknown_limits import Limit, has_unrecorded_limits, inferred_limits, unknown_limits

Origin = Literal["given", "inferred", "unknown"]


class LimitOrigin(TypedDict):
    """A Limit with its origin. The user gave `value` divided by `processes`, or multiplied by `instances`, where there is such a key."""

    option: str
    name: str
    target: str
    value: int
    origin: Origin
    processes: NotRequired[int]
    instances: NotRequired[int]


def limit_origins(config: Config) -> list[LimitOrigin]:
    """The inferred limits, the given ones and the unknown ones. Empty for a diagram from a release that did not tell them apart."""
    if has_unrecorded_limits(config, is_calibrated=True):
        return []
    inferred = inferred_limits(config)
    groups: dict[Origin, list[Limit]] = {
        "inferred": inferred,
        "given": [limit for limit in _not_guessed(config) if limit not in inferred],
        "unknown": unknown_limits(config),
    }
    services = {part.name: part for part in config.parts if part.kind == "service"}
    return [_with_origin(limit, origin, services.get(limit.name)) for origin, limits in groups.items() for limit in limits]


def _with_origin(limit: Limit, origin: Origin, service: ServicePart | None) -> LimitOrigin:
    found = LimitOrigin(option=limit.option, name=limit.name, target=limit.target, value=limit.value, origin=origin)
    if origin != "given" or service is None:
        return found
    if limit.option == "threads" and service.traced_processes and limit.value % service.traced_processes == 0:
        found["processes"] = service.traced_processes
    if limit.option == "cores" and service.instances > 1:
        found["instances"] = service.instances
    return found


def _not_guessed(config: Config) -> list[Limit]:
    of_components = [
        Limit(option, part.name, "", value)
        for part in config.parts
        if part.kind in ("service", "store", "cache")
        for option in ("threads", "cores")
        if option not in part.guessed and (value := getattr(part, option, None))
    ]
    return of_components + [Limit("pool_size", link.source, link.target, link.pool_size) for link in config.links if link.pool_size]
