"""Lists the remedies of a diagram without running it."""

from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.calls import Calls, name_link
from simulator.systems.architecture.remedies.menu import list_remedies
from simulator.systems.architecture.remedies.observed import ComponentLoad, Observed


def observe(config: Config) -> Observed:
    """Every component is troubled, so that all remedies apply that can."""
    names = [part.name for part in config.parts if part.kind != "clients"]
    requests = sum(len(part.asks) or 1 for part in config.clients)
    return Observed(
        late_ms=300,
        longest_ms=Calls(config).bound_durations_ms([50.0] * requests),
        held_s={name_link(one): 0.01 for one in config.links if one.pool_size},
        user_rate_per_s=0.2,
        components={name: ComponentLoad(calls_per_s=50, busy_cores=0.5, present=2, surge=5) for name in names},
        troubled=names,
        spare_instances=900,
        detection_ms=config.detection_ms,
    )


def find(config: Config) -> dict:
    return {remedy.key: remedy for remedy in list_remedies(config, observe(config))}
