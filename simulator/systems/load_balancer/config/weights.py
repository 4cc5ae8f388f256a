"""Which weights the servers have, and how the strategy is told to use them."""

from simulator.parts.balancing.strategies import named
from simulator.parts.balancing.strategies.power_of_two import PowerOfTwo
from simulator.systems.load_balancer.config import Config, ServerGroup


def set_weight(config: Config, group: ServerGroup) -> float | None:
    """The weight of a group's servers; None if it is their capacity."""
    return 1.0 if group.weight is None and config.equal_weights else group.weight


def has_unequal_weights(config: Config) -> bool:
    """Whether a weight is set explicitly and the servers' weights differ."""
    groups = [group for group in config.servers if not group.disabled]
    weights = {set_weight(config, group) or group.speed * group.slots for group in groups}
    return len(weights) > 1 and any(group.weight is not None for group in groups)


def uses_weights(config: Config) -> bool:
    """False for the power of two choices unless it is told to use weights, or weights were set that make a difference."""
    options: object = config.strategy
    if not isinstance(options, PowerOfTwo) or options.weighted:
        return True
    ramps = config.slow_start.window_ms is not None and any(set_weight(config, group) for group in config.servers)
    return ramps or has_unequal_weights(config)


def strategy_params(config: Config) -> tuple[float, ...]:
    """The strategy's options as its functions get them."""
    options: object = config.strategy
    if isinstance(options, PowerOfTwo) and uses_weights(config):
        options = options.model_copy(update={"weighted": True})
    return tuple(float(value) for value in named(config.strategy.name).params(options))
