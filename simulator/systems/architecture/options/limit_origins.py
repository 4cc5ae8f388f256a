"""Which limits of a diagram that was imported from traces are given, inferred or unknown."""

from typing import Literal, TypedDict

from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.unknown_limits import Limit, has_unrecorded_limits, inferred_limits, unknown_limits

Origin = Literal["given", "inferred", "unknown"]


class LimitOrigin(TypedDict):
    """A Limit with its origin."""

    option: str
    name: str
    target: str
    value: int
    origin: Origin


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
    return [
        LimitOrigin(option=limit.option, name=limit.name, target=limit.target, value=limit.value, origin=origin)
        for origin, limits in groups.items()
        for limit in limits
    ]


def _not_guessed(config: Config) -> list[Limit]:
    of_components = [
        Limit(option, part.name, "", value)
        for part in config.parts
        if part.kind in ("service", "store", "cache")
        for option in ("threads", "cores")
        if option not in part.guessed and (value := getattr(part, option, None))
    ]
    return of_components + [Limit("pool_size", link.source, link.target, link.pool_size) for link in config.links if link.pool_size]
