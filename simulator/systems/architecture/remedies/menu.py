"""The list of an architecture's remedies."""

from collections.abc import Iterator

from simulator.engine.remedy import SERVERS, Remedy
from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies import capacity, components, links, shedding
from simulator.systems.architecture.remedies.draft import Draft
from simulator.systems.architecture.remedies.observed import Observed

KINDS = {
    "strategy": N_("Strategy"),
    "timeouts": N_("Timeouts"),
    "deadlines": N_("Deadlines"),
    "retries": N_("Retries"),
    "circuit_breakers": N_("Circuit breakers"),
    "health_checks": N_("Health checks"),
    "limits": N_("Limits"),
    "shedding": N_("Load shedding"),
    "slow_start": N_("Slow start"),
    "pools": N_("Connection pools"),
    "caching": N_("Cache protection"),
    "autoscaling": N_("Autoscaling"),
    "functions": N_("Function settings"),
    "deploys": N_("Rolling deploys"),
    SERVERS: N_("Number of instances"),
}

MEASURED = (
    components.list_deploy_settings,
    components.list_cache_protection,
    components.list_gateway_limits,
    components.list_strategies,
    links.list_pools,
    links.list_slow_start,
    links.list_backoffs,
    links.list_timeouts,
    links.list_deadlines,
    links.list_breakers,
    links.list_more_retries,
    shedding.list_shedding,
    components.list_higher_limits,
    components.list_function_settings,
    components.list_autoscaling,
    components.list_health_checks,
)
"""Of equally good remedies the earlier is taken, so those come first that remove a cause or have the fewest side effects."""


def list_remedies(config: Config, observed: Observed | None = None) -> Iterator[Remedy]:
    """Those that apply to a diagram. Without `observed`, only those whose values follow from its options.

    With it they are advice, and so leave alone what an import made up.

    To combine two, apply the earlier one and find the key of the other among the remedies of the result, with the same `observed`.
    """
    draft = Draft(config, spares_assumed=observed is not None)
    yield from links.list_fewer_retries(draft)
    if observed is None:
        yield from components.list_single_flight(draft)
        yield from links.list_longer_timeout(draft)
    else:
        yield from (remedy for list_some in MEASURED for remedy in list_some(draft, observed))
    yield from components.list_removals(draft)
    yield from capacity.list_estimated_instances(draft) if observed is None else capacity.list_ladders(draft, observed)
