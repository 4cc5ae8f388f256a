"""Which limits of a diagram that was imported from traces are given, inferred or unknown."""

from typing import Literal, NotRequired, TypedDict

from simulator.systems.architecture.config import Config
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
    return [_with_origin(config, limit, origin) for origin, limits in groups.items() for limit in limits]


def _with_origin(config: Config, limit: Limit, origin: Origin) -> LimitOrigin:
    found = LimitOrigin(option=limit.option, name=limit.name, target=limit.target, value=limit.value, origin=origin)
    service = next((part for part in config.parts if part.name == limit.name and part.kind == "service"), None)
    if origin != "given" or service is None:
        return found
    owner = next((link for link in config.links if (link.source, link.target) == (limit.name, limit.target)), service)
    if limit.option == "cores" and service.instances > 1:
        found["instances"] = service.instances
    if limit.option != "cores" and owner.traced_processes and limit.value % owner.traced_processes == 0:
        found["processes"] = owner.traced_processes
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
