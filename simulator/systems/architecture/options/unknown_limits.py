"""The limits of an imported diagram that its traces did not show, and those that were inferred from queueing."""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.links import POOLING_KINDS

NAMES = {
    "threads": N_("the threads of {name}"),
    "pool_size": N_("the connection pool from {name} to {target}"),
    "cores": N_("the cores of {name}"),
}
GROUPS = {"threads": N_("the threads of {names}"), "pool_size": N_("the connection pools of {names}"), "cores": N_("the cores of {names}")}
"""By option: the name of one limit, and of those of several components."""
UNRECORDED = N_(
    "The threads and connection pools of this diagram are unknown, and are treated as unlimited. Import its traces again to find them, "
    "or their lower bounds."
)


class Limit(NamedTuple):
    """An option of a component, or of its link to `target`. `value` is per instance; of an unknown limit, it is the lower bound."""

    option: str
    name: str
    target: str
    value: int


def unknown_limits(config: Config) -> list[Limit]:
    """The limits of which only a lower bound is known."""
    services = [part for part in config.parts if part.kind == "service"]
    limits = [Limit("threads", part.name, "", part.min_threads) for part in services if part.min_threads and not part.threads]
    callers = {part.name for part in config.parts if part.kind in POOLING_KINDS}
    for link in config.links:
        if link.min_pool_size and not link.pool_size and link.source in callers:
            limits.append(Limit("pool_size", link.source, link.target, link.min_pool_size))
    for part in config.parts:
        if (bound := getattr(part, "min_cores", None)) and "cores" in part.guessed:
            limits.append(Limit("cores", part.name, "", bound))
    return limits


def inferred_limits(config: Config) -> list[Limit]:
    """The limits that count as known because the traces show queueing at them."""
    owners = [*((part, part.name, "") for part in config.parts), *((link, link.source, link.target) for link in config.links)]
    return [
        Limit(option, name, target, value)
        for owner, name, target in owners
        for option in getattr(owner, "inferred", ())
        if option in NAMES and (value := getattr(owner, option, None))
    ]


def has_unrecorded_limits(config: Config, is_calibrated: bool, is_examined: bool = False) -> bool:
    """Whether the diagram comes from traces, but from a release that did not look for threads and pools, and some are still missing.

    is_examined: its calibration says that the import did look. The diagram no longer does once the user has confirmed every limit.
    """
    marks = ("inferred", "min_threads", "min_cores", "min_pool_size")
    if is_examined or any(getattr(owner, mark, None) for owner in (*config.parts, *config.links) for mark in marks):
        return False
    return (is_calibrated or _looks_traced(config)) and not _has_all_limits(config)


def _looks_traced(config: Config) -> bool:
    """For an import without a calibration. Others have no empirical times, and a hand-written diagram has no guesses."""
    return any(part.guessed for part in config.parts) and any('"law":"empirical"' in part.model_dump_json() for part in config.parts)


def _has_all_limits(config: Config) -> bool:
    kinds = {part.name: part.kind for part in config.parts}
    pools = [link.pool_size for link in config.links if kinds.get(link.source) == "service" and kinds.get(link.target) != "queue"]
    return all(pools) and all(part.threads for part in config.parts if part.kind == "service")


def by_option(limits: Sequence[Limit]) -> dict[str, list[str]]:
    """The names of the components, by the template of GROUPS."""
    options = dict.fromkeys(limit.option for limit in limits)
    return {GROUPS[option]: [*dict.fromkeys(limit.name for limit in limits if limit.option == option)] for option in options}
